package contrast

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/account"
)

// MayBeCause reports whether the moves of a row can have changed how the plan ends. A row can also show
// a move on an unrelated plan, or one that came when both runs had settled the plan.
func MayBeCause(c *Contrast, r *Row) bool {
	isRelated := func(m *terms.Move) bool { return c.isRelated(m.Plan) }
	return slices.ContainsFunc(r.Moves, isRelated) && !c.followsEnd(r)
}

// isRelated reports whether the moves on some plan bear on the compared plan. So do the moves on no plan, such as pledges.
func (c *Contrast) isRelated(plan string) bool {
	isSuccessor := func(p *account.Plan) bool { return account.Successor(p.View.Agreement) == plan }
	isTriggered := func(r Row) bool { return r.Trigger != nil && r.Trigger.Move.Plan == plan }
	if plan == "" || plan == c.Plan || slices.Contains(c.awaited, plan) {
		return true
	}
	return slices.ContainsFunc(c.Outcomes[:], isSuccessor) || slices.ContainsFunc(c.Rows, isTriggered)
}

// dependsOn reports whether the compared plan is some plan, waits for it in the script or as an agreement,
// or is replaced by it. Any plan can depend on the moves on no plan.
func (x *comparison) dependsOn(plan string) bool {
	related := []string{"", x.plan}
	for _, r := range x.runs {
		related = append(related, awaitedPlans(r.Scenario, x.plan)...)
		if a := r.outcome.View.Agreement; a != nil {
			related = append(related, account.Successor(a))
			related = append(related, terms.PlansIn(nil, a.WaitsFor...)...)
		}
	}
	return slices.Contains(related, plan)
}

// awaitedPlans returns the plans that are named by the "when" of the steps with a move on a plan.
func awaitedPlans(s *model.Scenario, plan string) (ids []string) {
	var addTrigger func(e model.Expectation)
	addTrigger = func(e model.Expectation) {
		ids = append(ids, e.Plan)
		if e.Condition != nil {
			ids = append(ids, terms.PlansIn(nil, *e.Condition)...)
		}
		for _, part := range e.Parts() {
			addTrigger(part)
		}
	}
	for i := range s.Script {
		switch step := &s.Script[i]; {
		case step.Move == nil || step.Move.Plan != plan:
		case step.Trigger != nil:
			addTrigger(*step.Trigger)
		case step.When != nil:
			ids = append(ids, terms.PlansIn(nil, *step.When)...)
		}
	}
	return ids
}

// followsEnd reports whether the moves of a row were made after the plan had ended in both runs.
func (c *Contrast) followsEnd(r *Row) bool {
	base, changed := endOf(c.Outcomes[Base].View), endOf(c.Outcomes[Changed].View)
	if base == 0 || changed == 0 {
		return false
	}
	end := max(base, changed)
	isInTime := func(cell Cell) bool { return cell.At != 0 && cell.At <= end }
	return !slices.ContainsFunc(r.Cells[:], isInTime) && (r.Delay == nil || r.Delay.From > end)
}

// endOf returns when a plan failed or its agreement ended, or 0 if a move can still change its fate.
func endOf(v *terms.PlanView) terms.Instant {
	switch a := v.Agreement; {
	case a != nil && (a.Status == terms.Expired || a.Status == terms.Collapsed):
		return a.Until
	case a != nil, v.Outcome == terms.Open:
		return 0
	}
	return v.DecidedAt
}
