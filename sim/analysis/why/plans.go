package why

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/surprise"
)

// This file chooses the plans to explain.

// PlansToExplain returns the plans that need an explanation: those that are not in force at the
// end, were not replaced, and wait for more than their start date. If there are none, it returns all plans.
// Any other plan whose outcome a fault changed comes last.
func PlansToExplain(r *sim.Report) []string {
	return union(failedOrAll(r, r.Plans), changedByFaults(r)...)
}

// PlansToTell returns the plans that a reader asks about: those of the failed expectations of a run or, without
// any, [PlansToExplain] among those that a capital tried to propose. It always includes the plans whose outcome a
// fault changed. Without failed expectations, the plans whose proposals were never committed come first.
func PlansToTell(s *model.Scenario, r *sim.Report) []string {
	ids := plansOfFailedExpectations(s, r)
	if len(ids) > 0 {
		return union(ids, changedByFaults(r)...)
	}
	var tried []terms.PlanView
	for _, v := range r.Plans {
		isNeverCommitted := wasNeverCommitted(r, &v)
		if isNeverCommitted {
			ids = append(ids, v.ID)
		}
		if isNeverCommitted || v.Version > 0 {
			tried = append(tried, v)
		}
	}
	if len(tried) == 0 {
		return PlansToExplain(r)
	}
	return union(ids, slices.Concat(failedOrAll(r, tried), changedByFaults(r))...)
}

func plansOfFailedExpectations(s *model.Scenario, r *sim.Report) (ids []string) {
	for i, f := range r.Findings {
		if f.Held || f.Unjudged {
			continue
		}
		for _, part := range surprise.Deciding(&s.Expect[i], f.Facts) {
			ids = union(ids, part.PlanID())
		}
	}
	return ids
}

// failedOrAll returns those of some plans that have failed, have ended or are undecided, or else all of them.
func failedOrAll(r *sim.Report, plans []terms.PlanView) []string {
	var failed, all []string
	for i := range plans {
		all = append(all, plans[i].ID)
		if phaseIn(r, &plans[i]) != inForce {
			failed = append(failed, plans[i].ID)
		}
	}
	if len(failed) > 0 {
		return failed
	}
	return all
}

// changedByFaults returns the plans of which the report of a run says that a fault changed their outcome.
func changedByFaults(r *sim.Report) (ids []string) {
	if r.Scenario == nil || !r.Scenario.HasFaults() {
		return nil
	}
	for _, p := range account.WithoutReplays(r) {
		if p.Cause == account.Fault {
			ids = append(ids, p.View.ID)
		}
	}
	return ids
}
