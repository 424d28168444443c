// Package bargain plays a capital whose policy says "bargains: true".
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// Such a capital follows four rules:
//
//  1. It answers with a reason, never with a number (answer.go). It consents if the text is worth
//     what it demands now. Its demand falls from its best deal to its walk-away, and gets there
//     shortly before the deadline.
//  2. It takes turns (turns.go). When all have answered, a mediator drafts, or else the objector
//     whose last offer is oldest. A silent capital holds nobody up.
//  3. It drafts from the record alone (draft.go, estimate.go): the text that is best for itself and
//     most like those that the others could live with. If no text can pass, it says so (impasse.go).
//  4. When the time is nearly over, it goes back to a text that enough capitals could live with.
//
// A [Capital] holds its own limits and score sheet, and nothing of anybody else's. All else it
// reads from the record ([Talks]), so it needs no memory that a crash could lose. The package knows
// nothing of machines: its caller asks when a move is due, and makes the move.
//
// Only [Compare] and [BetterText] read several sheets. They are for the report and for expectations,
// and no capital calls them.
//
// Without a scripted proposal, a party with points opens with its best deal. A capital never says that no
// deal exists because of a sampled term, or of a search that stopped early. An unmet need of a capital
// that votes by policy counts as a red line; an objection without a known reason counts against one version.
//
// # Turns
//
// A mediator drafts one reply time after the last vote. Capitals that consented come after the objectors.
// If a capital has nothing to offer, or its node is down, the next one drafts a minute later.
//
// Nobody waits for a silent capital longer than the longest replies_in. A capital without a policy gets a
// tenth of the voting window, unless it did not vote on the previous version. If a vote closes because all
// have voted (decides: at-close), the drafter proposes the plan again. Nobody drafts if the votes could
// not arrive before a fixed deadline.
//
// A version is safe if the capitals that accepted it or said "not yet" are enough to pass it. When the
// demands have reached the walk-aways, the drafter keeps the current version if it is safe. Otherwise it
// returns to the safe version that all seem to like best.
//
// # The drafting formula
//
// The drafter never offers a deal that it would not accept yet, that breaks a constraint, or that is known
// to fail in some stage.
//
// For each other capital, the drafter keeps two counts for each value:
//
//   - a: 1 for each text with this value that the capital offered or accepted, and 1/2 for each "not yet".
//   - b: 1 for each objection that cites the value, and 3 for each "too little". The terms of one red
//     line share this count.
//
// The value's estimate is (a+1) / (a+3b+2). A number or duration that nobody has tried is estimated from
// its neighbours. A deal's estimate is the mean over its terms, less 0.9 times that of the worst deal.
//
// The drafter offers the deal with the greatest product of its own points and all the estimates. If the
// voting rule can do without some members, the estimate of each member that it needs counts three times.
// Each earlier offer of the same text multiplies the product by 0.9. As long as only red lines are in
// the way, a drafter without points changes as few terms of the first text as it can.
package bargain
