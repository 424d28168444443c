package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// isUnneededFallback reports whether a step waits for the failure of a plan that was adopted, or moves on a plan
// that only such steps propose.
func (f *finder) isUnneededFallback(step *model.Step) bool {
	if f.awaitsFailure(step) {
		return true
	}
	if step.Move == nil {
		return false
	}
	isProposed := false
	for i := range f.scenario.Script {
		other := &f.scenario.Script[i]
		if other.Move == nil || other.Move.Verb != terms.VerbPropose || other.Move.Plan != step.Move.Plan {
			continue
		}
		if !f.awaitsFailure(other) || len(f.items[other.Pos]) > 0 {
			return false
		}
		isProposed = true
	}
	return isProposed
}

func (f *finder) awaitsFailure(step *model.Step) bool {
	if step.Trigger != nil {
		return f.claimsFailure(*step.Trigger)
	}
	return step.When != nil && f.needsFailure(*step.When)
}

// needsFailure reports whether a condition can hold only if a plan fails that the run has adopted.
func (f *finder) needsFailure(c terms.Condition) bool {
	if c.Not {
		return false
	}
	return f.wasAverted(c.Plan, terms.Outcome(c.Is)) || needs(c.All, c.Any, f.needsFailure)
}

// claimsFailure is needsFailure for a condition with the keys of an expectation.
func (f *finder) claimsFailure(e model.Expectation) bool {
	if e.Not {
		return false
	}
	if e.Condition != nil {
		return f.needsFailure(*e.Condition)
	}
	return f.wasAverted(e.Plan, e.Outcome) || needs(e.All, e.Any, f.claimsFailure)
}

// needs reports whether one required part passes a test, or each of the alternatives.
func needs[Part any](required, alternatives []Part, test func(Part) bool) bool {
	hasOtherWay := slices.ContainsFunc(alternatives, func(p Part) bool { return !test(p) })
	return slices.ContainsFunc(required, test) || len(alternatives) > 0 && !hasOtherWay
}

// wasAverted reports whether an outcome is a failure, and the plan was adopted instead.
func (f *finder) wasAverted(plan string, outcome terms.Outcome) bool {
	failures := []terms.Outcome{model.Failed, terms.Vetoed, terms.Rejected, terms.Lapsed, terms.Withdrawn}
	isAdopted := func(v terms.PlanView) bool { return v.ID == plan && v.Outcome == terms.Adopted }
	return slices.Contains(failures, outcome) && slices.ContainsFunc(f.report.Plans, isAdopted)
}
