package why

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// This file leaves out the changes that reach the goal, and would mislead a reader about why they do.

// withoutMisleading returns the trials that are worth listing.
func (x *changeSearch) withoutMisleading(found []*trial) []*trial {
	isEnough := map[string]bool{} // by lost moves, since many trials lose the same
	return slices.DeleteFunc(found, func(t *trial) bool {
		key := fmt.Sprint(t.lost)
		if _, known := isEnough[key]; !known && len(t.lost) > 0 {
			isEnough[key] = x.succeedsWithout(t.lost)
		}
		removesFault := t.hasOnly(KindFault) // the vote then ends when it should, and a later no is rightly too late
		if t.evades || isEnough[key] && !removesFault {
			x.tried.Void++
			x.misleading++
			return true
		}
		return t.stalled || len(t.changes) == 2 && slices.ContainsFunc(t.changes, x.succeedsAlone)
	})
}

// succeedsAlone asks the present goal, since the single changes can have been played for another one: see addOtherLists.
func (x *changeSearch) succeedsAlone(c *Change) bool {
	return slices.ContainsFunc(x.singles, func(t *trial) bool {
		alone := t.changes[0]
		succeeds := t.view != nil && !t.unlinked && x.goal.reached(t.view)
		return succeeds && alone.target == c.target && alone.variant == c.variant && alone.extent == c.extent
	})
}

// scriptedMove is the move of one capital in a step of the script.
type scriptedMove struct {
	step    int
	capital string
}

// lostIn returns the answers and amendments that count without changes, and that a run refuses. It looks only
// at the stage in which each plan ends there: those to later stages are refused because of that end.
func (x *changeSearch) lostIn(r *sim.Report) (lost []scriptedMove) {
	for _, vote := range x.rounds {
		if !slices.Contains(x.plans, vote.plan) || vote.stage != planOf(r, vote.plan).Stage {
			continue
		}
		for _, m := range append(slices.Clone(vote.answers), vote.closedBy) {
			if m == nil || m.Policy || !m.IsAnswer() && m.Verb != terms.VerbAmend {
				continue
			}
			if isRefusedIn(r, m) {
				lost = append(lost, scriptedMove{x.stepOf(m), m.Capital})
			}
		}
	}
	return lost
}

func isRefusedIn(r *sim.Report, m *sim.Played) bool {
	return slices.ContainsFunc(r.Timeline, func(it sim.Item) bool {
		x := it.Move
		isRefused := x != nil && x.Code != "" && x.Code != terms.RefusedNotAllowed // to take a right away is what a rule is for
		return isRefused && x.First == m.First && x.Capital == m.Capital && x.Verb == m.Verb && x.Plan == m.Plan
	})
}

// succeedsWithout reports whether the unchanged file reaches the goal if only some moves are not made.
func (x *changeSearch) succeedsWithout(moves []scriptedMove) bool {
	t := &trial{probe: func(v *variant) {
		for _, m := range moves {
			v.Script[m.step].By = without(v.Script[m.step].By, m.capital)
		}
	}}
	x.play(t)
	return t.succeeds()
}
