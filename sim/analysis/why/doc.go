// Package why explains how a plan ended, and finds small changes of the scenario that would have
// led to another outcome, such as an adoption or a longer agreement.
//
// The causes are the steps of the run that led to the outcome, in the words of the run's report.
// Each cause is marked as political or technical.
//
// A [Change] is an edit of the scenario file that an author could make. A [Flip] is a change, or
// several changes together, that lead to the goal (see [Goal]). A flip shows what the outcome
// depended on: with these changes, the plan would have ended in another way (Lewis, "Causation",
// The Journal of Philosophy 70, 1973).
//
// Single changes are tried first. Then pairs are tried, mostly of changes that are not enough alone.
// Three or more changes are tried together only if all of them are answers of capitals, longer votes,
// the values of the nearest text that can pass, or removals of faults. A text that breaks a link between terms is no flip.
// The length of a vote and the time of a move change by an hour, six hours,
// a day, two days or a week. These changes are never tried together with those of another kind.
//
// A change is made in a copy of the parsed scenario, since parsing takes longer than a run. Terms
// and plans that cannot matter are left out. Each flip that is listed is then made in the text of
// the file and played again. If it ends in another way, the whole search is repeated on the text.
//
// A sentence such as "More time would not have helped" is a claim about many changes. An answer has
// it only after all these changes were played together, and none of these runs is missing.
//
// Everything else stays as in the file. Policies and steps with "when" react to a change. Other
// steps of the script do not. If a stage opens at another time, policies draw other random
// delays. So a change must also lead to the goal with the old delays: otherwise it is chance.
// The removal of faults is exempt: if the plan reaches the goal without any fault, such a flip is always listed first.
//
// # Conclusions
//
// "No capital alone could have changed the outcome" needs these runs for each capital: each of its answers
// changed, all its answers changed together, and the same answer given to every version without delay.
//
// "X alone could have changed the outcome by objecting to every text" needs a run in which X does just that, in
// place of its policy and its scripted answers. That run is not listed as a change.
//
// "More time would not have helped" needs these runs: each vote longer, all votes longer together, and votes that
// outlast every delay in the file. The last kind is played with and without the script's "call" steps.
//
// # What is not listed
//
// A change is not listed if it works only because a later answer or amendment is then refused, or because a veto,
// an objection or an abstention is then cleared, late or kept out by a fault. The removal of a fault is listed even
// so. If the goal is that a plan fails, a change that only leaves its vote open at the end does not reach the goal.
// The text lists such changes separately if nothing makes the plan fail. In the same way, it lists the removal of
// the faults that decided an adoption, even if the goal is a longer agreement.
//
// The lines on whether a deal exists are computed without faults. So they are left out if a plan ends with
// other terms than it would without faults, for example because a fault has kept out an amendment.
//
// # Limits of the search
//
// While there are more than 1,500 pairs, groups of pairs are left out in this order: the pairs of two
// answers, the pairs of two values, and all other pairs with a value. A term on which no capital has a
// limit, a score or a condition cannot matter, so changes of its value need no run.
//
// The groups of three or more changes are these: more capitals that consent, all answers of one capital,
// more time for all votes, the nearest text that can pass, and the nearest text that all capitals accept.
//
// There is one exception to the rule that a text must keep the links between terms. A text that breaks a link
// is listed if the plan's own text breaks it too, and no text that keeps the link can pass.
//
// If a link between nodes is too slow for Raft, each run takes long. Real Raft then plays only the changes that
// would help if that link were cut, and the others are counted as not tried. [Options.RaftRuns] overrides this.
//
// If capitals bargain, each run is a whole negotiation, so longer talks get fewer runs. The pairs are left
// out first, and then some single changes of each kind. With 5 parties and 28 terms, all single changes
// are played, and no pairs. [Options.Negotiations] overrides this.
package why
