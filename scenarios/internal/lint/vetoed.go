package lint

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// The state machine reads the stored outcome of a plan, which is often "rejected" after a veto.

// VetoTest is a place in the file that asks whether a plan is stored as vetoed.
type VetoTest struct {
	Plan string
	At   syntax.Value
}

// checkVetoes reports the lines that would make a veto count for less than the file says.
func (p *Linter) checkVetoes(f syntax.Value) {
	for _, x := range p.VetoTests {
		if p.isNeverStoredVetoed(x.Plan, x.At) {
			p.refuseOwnFile(x.At, failedCure, neverVetoed, x.Plan)
		}
	}
	for i := range p.Scenario.Charter.Procedures {
		proc := &p.Scenario.Charter.Procedures[i]
		for j, x := range StagesIn(ProcedureIn(f, proc.Name)) {
			p.checkAwaitsVetoers(proc, j, x)
		}
	}
}

const (
	neverVetoed = "%s can never end as vetoed, because its rule records a blocked plan as rejected"
	failedCure  = `use "failed" instead of "vetoed"`
)

// refuseOwnFile reports an error. In stored text, which nobody can correct, it is only a warning.
func (p *Linter) refuseOwnFile(v syntax.Value, cure, format string, args ...any) {
	if p.Origin == model.OwnFile {
		p.Problem(v.Pos, v.Path, cure, format, args...)
	} else {
		p.Warn(v, "%s; %s", fmt.Sprintf(format, args...), cure)
	}
}

// lintVetoed warns about the steps that wait in vain for "vetoed".
func (p *Linter) lintVetoed(f syntax.Value) {
	steps := f.At("script").AsList()
	for i := range p.Scenario.Script {
		p.lintWaitForVetoed(&p.Scenario.Script[i], steps[i])
	}
}

func (p *Linter) lintWaitForVetoed(step *model.Step, v syntax.Value) {
	if step.When == nil {
		return
	}
	tests := append(outcomeTests(step.Trigger.Leaves()), *step.When)
	for _, plan := range TestedOnlyForVetoed(tests...) {
		amends := step.Move != nil && step.Move.Verb == terms.VerbAmend && step.Move.Plan == plan
		if amends && awaitsVetoed(step, plan) && !p.canReopen(plan) {
			p.Warn(v.At("when"), `this amendment comes too late: %s is not "vetoed" until its vote has closed. `+
				"To amend as soon as a veto is cast, use when: {recorded: veto, plan: %s}", plan, spelling.WriteText(plan))
			continue
		}
		p.lintAwaitedPlan(plan, v.At("when"))
	}
}

// awaitsVetoed reports whether a step can run only after a plan has ended as vetoed.
func awaitsVetoed(step *model.Step, plan string) bool {
	var inCondition func(terms.Condition) bool
	inCondition = func(c terms.Condition) bool {
		return !c.Not && (c.Plan == plan && c.Is == string(terms.Vetoed) || slices.ContainsFunc(c.All, inCondition))
	}
	var inClaim func(model.Expectation) bool
	inClaim = func(e model.Expectation) bool {
		return !e.Not && (e.Plan == plan && e.Outcome == terms.Vetoed || slices.ContainsFunc(e.All, inClaim))
	}
	return inCondition(*step.When) || step.Trigger != nil && inClaim(*step.Trigger)
}

// canReopen reports whether a plan can be proposed again after it has failed.
func (p *Linter) canReopen(plan string) bool {
	p.AddWork(model.Position{Line: 1, Column: 1}, len(p.Scenario.Script))
	proposals := 0
	for i := range p.Scenario.Script {
		if m := p.Scenario.Script[i].Move; m != nil && m.Verb == terms.VerbPropose && m.Plan == plan {
			proposals++
		}
	}
	return proposals > 1 || p.hasOtherAuthors
}

func (p *Linter) lintAwaitedPlan(id string, when syntax.Value) {
	switch {
	case !p.isNeverStoredVetoed(id, when):
	case p.Origin.IsEarlier(): // its "when" reads the stored outcome
		p.Warn(when, neverVetoed+"; "+failedCure, id)
	case !p.givesVeto(p.Scenario.Charter.Procedure(p.Scenario.Plan(id).Draft.Procedure), when.Pos):
		p.Warn(when, "%s can never end as vetoed, because its rule grants no veto; "+failedCure, id)
	}
}

func (p *Linter) isNeverStoredVetoed(id string, v syntax.Value) bool {
	plan := p.Scenario.Plan(id)
	if plan == nil || slices.Contains(p.StageNames(plan), string(terms.Vetoed)) {
		return false
	}
	return !p.canEndVetoed(p.Scenario.Charter.Procedure(plan.Draft.Procedure), v.Pos)
}

// outcomeTests returns the outcomes that some claims name, as conditions.
func outcomeTests(claims []model.Expectation) (all []terms.Condition) {
	for _, e := range claims {
		all = append(all, terms.Condition{Plan: e.Plan, Is: string(e.Outcome)})
	}
	return all
}

// TestedOnlyForVetoed lists the plans that some conditions test for "vetoed", without also allowing for "rejected".
func TestedOnlyForVetoed(all ...terms.Condition) []string {
	covered := plansTestedFor(all, terms.Rejected, model.Failed)
	return slices.DeleteFunc(plansTestedFor(all, terms.Vetoed), func(id string) bool { return slices.Contains(covered, id) })
}

func plansTestedFor(all []terms.Condition, outcomes ...terms.Outcome) (plans []string) {
	for _, c := range all {
		if slices.Contains(outcomes, terms.Outcome(c.Is)) {
			plans = syntax.Union(plans, c.Plan)
		}
		plans = syntax.Union(plans, plansTestedFor(slices.Concat(c.All, c.Any), outcomes...)...)
	}
	return plans
}

// givesVeto reports whether the no of one capital can stop some stage. In doubt it is true.
func (p *Linter) givesVeto(proc *terms.Procedure, at model.Position) bool {
	for i := range proc.Stages {
		ballot, err := p.Scenario.Charter.StageBallot(proc, i, nil)
		if err != nil {
			return true
		}
		for j := range ballot.Voters() {
			p.AddWork(at, len(ballot.Voters()))
			if ballot.Vetoes(j) {
				return true
			}
		}
	}
	return len(p.reservers()) > 0
}
