package scenarios

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Conditions that steer a run read the stored outcome, which is often "rejected" after a veto.

// vetoTest is a place in the file that asks whether a plan is stored as vetoed.
type vetoTest struct {
	plan string
	at   value
}

// noteVetoTests keeps the tests of a whole condition, such as an "if", until all procedures are known.
func (p *parser) noteVetoTests(v value, c terms.Condition) {
	if p.nesting > 1 || p.inWhen {
		return
	}
	for _, plan := range testedOnlyForVetoed(c) {
		isNoted := func(x vetoTest) bool { return x.plan == plan && x.at.pos == v.pos }
		if !slices.ContainsFunc(p.vetoTests, isNoted) {
			p.vetoTests = append(p.vetoTests, vetoTest{plan, v})
		}
	}
}

// lintVetoed warns about the uses of "vetoed" that a veto cannot meet.
func (p *linter) lintVetoed(f value) {
	for _, x := range p.vetoTests {
		p.lintVetoTest(x.plan, x.at)
	}
	steps := f.at("script").asList()
	for i := range p.scenario.Script {
		p.lintWaitForVetoed(&p.scenario.Script[i], steps[i])
	}
}

func (p *linter) lintWaitForVetoed(step *Step, v value) {
	if step.When == nil {
		return
	}
	tests := append(outcomeTests(step.Trigger.Leaves()), *step.When)
	for _, plan := range testedOnlyForVetoed(tests...) {
		if m := step.Move; m != nil && m.Verb == terms.VerbAmend && m.Plan == plan {
			p.warn(v.at("when"), `this amendment comes too late: %s is not "vetoed" until its vote has closed. `+
				"To amend as soon as a veto is cast, use when: {recorded: veto, plan: %s}", plan, WriteText(plan))
			continue
		}
		p.lintVetoTest(plan, v.at("when"))
	}
}

func (p *linter) lintVetoTest(id string, v value) {
	plan := p.scenario.Plan(id)
	if plan == nil || slices.Contains(p.stageNames(plan), string(terms.Vetoed)) {
		return
	}
	if !p.canEndVetoed(p.scenario.Charter.Procedure(plan.Draft.Procedure), v.pos) {
		p.warn(v, "%s can never end as vetoed, because "+
			`its rule records a blocked plan as rejected. Use "failed" instead of "vetoed"`, id)
	}
}

// outcomeTests returns the outcomes that some claims name, as conditions.
func outcomeTests(claims []Expectation) (all []terms.Condition) {
	for _, e := range claims {
		all = append(all, terms.Condition{Plan: e.Plan, Is: string(e.Outcome)})
	}
	return all
}

// testedOnlyForVetoed lists the plans that some conditions test for "vetoed", without also allowing for "rejected".
func testedOnlyForVetoed(all ...terms.Condition) []string {
	covered := plansTestedFor(all, terms.Rejected, Failed)
	return slices.DeleteFunc(plansTestedFor(all, terms.Vetoed), func(id string) bool { return slices.Contains(covered, id) })
}

func plansTestedFor(all []terms.Condition, outcomes ...terms.Outcome) (plans []string) {
	for _, c := range all {
		if slices.Contains(outcomes, terms.Outcome(c.Is)) {
			plans = union(plans, c.Plan)
		}
		plans = union(plans, plansTestedFor(slices.Concat(c.All, c.Any), outcomes...)...)
	}
	return plans
}

// givesVeto reports whether the no of one capital can stop some stage. In doubt it is true.
func (p *linter) givesVeto(proc *terms.Procedure, at Position) bool {
	for i := range proc.Stages {
		ballot, err := p.scenario.Charter.StageBallot(proc, i, nil)
		if err != nil {
			return true
		}
		for j := range ballot.Voters() {
			p.addWork(at, len(ballot.Voters()))
			if ballot.Vetoes(j) {
				return true
			}
		}
	}
	return len(p.reservers()) > 0
}
