package why

import (
	"slices"

	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/account"
)

// This file removes several faults together. If each of them is enough to spoil a plan, no single change shows them.

// removalRuns is how many runs on real Raft may look for the fewest faults to remove, besides the default budget.
const removalRuns = 12

func (c *Change) removesFault() bool { return c.fault != nil }

func onlyRemovesFaults(t *trial) bool {
	return !slices.ContainsFunc(t.changes, func(c *Change) bool { return !c.removesFault() })
}

func (f *Flip) onlyRemovesFaults() bool {
	return !slices.ContainsFunc(f.Changes, func(c Change) bool { return !c.removesFault() })
}

// withRemoval reports whether the plan reaches the goal without any fault. If so, it makes sure that one of
// the flips only removes faults.
func (x *changeSearch) withRemoval(found []*trial) (_ []*trial, faultsAreInTheWay bool) {
	isOther := func(c *Change) bool { return !c.removesFault() || c.variant != "" }
	all := &trial{changes: slices.DeleteFunc(slices.Clone(x.changes), isOther), isRemoval: true}
	if len(all.changes) == 0 || x.options.Singles && len(all.changes) > 1 {
		return found, false
	}
	if x.options.RaftRuns == 0 {
		defer func(left int) { x.budget = min(x.budget, left) }(x.budget)
		x.budget += removalRuns
	}
	x.playWithoutMachines(all) // it counts as tried only if it is of use
	if all.result == leftOut {
		x.play(all)
	}
	if !all.succeeds() || slices.ContainsFunc(found, onlyRemovesFaults) {
		return found, all.succeeds()
	}
	return append(found, x.fewestRemovals(all)), true
}

// fewestRemovals puts back the faults that do not keep the plan from the goal. It begins with those that the account blames.
func (x *changeSearch) fewestRemovals(best *trial) *trial {
	isEnough := func(changes []*Change) (bool, error) {
		if len(changes) == 0 {
			return false, nil
		}
		t := &trial{changes: changes, isRemoval: true}
		x.play(t)
		if !t.succeeds() || t.evades || t.stalled {
			return false, x.ctx.Err()
		}
		best = t
		return true, nil
	}
	isBlameless := func(c *Change) bool {
		return !slices.ContainsFunc(x.told.Culprits, func(f *account.Failure) bool { return f.Pos == c.fault.Pos })
	}
	// The only error is that of the context, which the caller reads.
	_, _ = isEnough(slices.DeleteFunc(slices.Clone(best.changes), isBlameless))
	_, _ = faultfile.Fewest(best.changes, isEnough)
	return best
}
