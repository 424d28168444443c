// Package deals compares all deals that the terms of a scenario allow: which of them each capital
// accepts by its score sheet, which pass the rule, and which are best by the measures of bargaining
// theory.
//
// # What a deal is
//
// A red line is something that a capital does not accept in a deal. A need is a condition that a
// capital wants each deal to meet. A link ([scenarios.Requirement]) is a condition between terms,
// "if ..., then ...". It forbids deals, whatever the capitals want.
//
// A deal gives a value to each term that a score sheet, a red line, a need, a link or the plan
// names. A deal can also leave a term out: if a red line, a need or a link asks whether the term is
// set, or if no value of the term is at least as good for everybody. So whoever accepts a text that
// is not counted also accepts one that is.
//
// If the file gives no step for a quantity, or no list of values for a duration, there are too many
// possible values. Then only some of them are compared, and a note says which.
//
// # Who accepts what
//
// A score sheet says how many points the values of the terms are worth to a capital. The score of a
// deal is the sum of these points.
//
// The walk-away of a capital is the lowest score that it accepts. Without a walk_away in the file it
// is 0 for a capital that concedes or bargains; any other then refuses no deal for its points. A
// capital with a score sheet accepts a deal if the deal's score is not lower than the walk-away, and
// if the deal respects all red lines and needs of this capital. A capital without a sheet accepts what
// its policy consents to. Capitals without a vote are left out.
//
// A deal passes if it wins every stage. Those that accept it consent. The others answer as in a run:
// they object, but stay silent if a need is not met and no red line is crossed. If the deal sets a
// term that is reserved to some capitals, these must consent, too. A capital with neither a policy
// nor a sheet answers as the script has it, or not at all. The result also counts the deals that pass
// if such capitals consent.
//
// [Prospects] and [Overview] need no count, so they also answer for large files.
//
// # Which deals are best
//
// Only deals that respect the red lines and needs of all capitals with a sheet are compared. The
// surplus of a capital is its score minus its walk-away.
//   - Pareto frontier: no other deal is worth at least as much to every capital, and more to one.
//   - Nash: the greatest product of surpluses, if no surplus is negative (Nash, "The
//     Bargaining Problem", Econometrica 18, 1950; for more than two capitals as in Harsanyi, "A
//     Simplified Bargaining Model for the n-Person Cooperative Game", International Economic Review
//     4, 1963).
//   - Egalitarian: the smallest surplus is as great as possible (Kalai, "Proportional Solutions to
//     Bargaining Situations", Econometrica 45, 1977).
//   - Greatest sum: the sum of the scores is as great as possible (Bentham; Harsanyi, "Cardinal
//     Welfare, Individualistic Ethics, and Interpersonal Comparisons of Utility", Journal of
//     Political Economy 63, 1955).
//
// Unlike the Nash point, the last two measures compare the points of one capital with those of
// another.
//
// # How it counts
//
// Values of a term are in one class if no score sheet, red line, need or link treats them
// differently. Of the deals whose values are in the same classes, only one is compared with others,
// but all are counted. So no figure is an estimate.
package deals
