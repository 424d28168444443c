package account

import (
	"slices"

	"github.com/parley-sim/parley/sim"
)

// DecidingBetween returns the moves through which faults give a plan another fate than it has in a second run.
// If that run has no faults, they are [Plan.Deciding]. For an agreement that only follows the fate of
// another plan, they are the moves that decide that plan: see [Plan.Through].
func DecidingBetween(with, without *sim.Report, plan string) []Hindrance {
	run := RunOf(with.Scenario, with)
	run.noReplays = true
	b := bookAtEnd(run)
	var seen []string // plans can require each other
	for ; plan != "" && !slices.Contains(seen, plan); plan = changedRelative(with, without, plan) {
		if moves := b.deciding(planIn(with, plan), []*sim.Report{without}); len(moves) > 0 {
			return moves
		}
		seen = append(seen, plan)
	}
	return nil
}
