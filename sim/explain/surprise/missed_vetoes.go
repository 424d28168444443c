package surprise

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// MissedVeto is a condition that steers a run, and tests a plan for "vetoed". A veto has stopped that plan,
// but the condition reads the stored outcome, which is "rejected".
type MissedVeto struct {
	Plan string
	Path []string // of the condition, for [edit.Places.At]
}

// MissedVetoes returns the conditions that were still in use when such a veto stopped its plan.
// It leaves out the steps that waited for the veto in vain: see [AwaitsVetoed].
func MissedVetoes(s *model.Scenario, r *sim.Report) (all []MissedVeto) {
	for i := range r.Plans {
		v := &r.Plans[i]
		if v.Outcome != terms.Rejected || veto.By(veto.BallotIn(s.AtStart()), v) == nil {
			continue
		}
		m := missed{scenario: s, report: r, vetoed: v}
		m.checkScript()
		m.checkAgreements()
		m.checkPolicies()
		all = append(all, m.found...)
	}
	return all
}

// missed collects the conditions that have missed the veto of one plan.
type missed struct {
	scenario *model.Scenario
	report   *sim.Report
	vetoed   *terms.PlanView
	found    []MissedVeto
}

func (m *missed) check(c terms.Condition, path ...string) {
	if testsOnlyVetoed(c, m.vetoed.ID) {
		m.found = append(m.found, MissedVeto{m.vetoed.ID, path})
	}
}

// checkEach checks the list of conditions under the key "requires" of a path.
func (m *missed) checkEach(requires []terms.Condition, path ...string) {
	if !testsOnlyVetoed(terms.Condition{All: requires}, m.vetoed.ID) {
		return
	}
	for i, c := range requires {
		m.check(c, slices.Concat(path, []string{"requires", strconv.Itoa(i)})...)
	}
}

func (m *missed) checkScript() {
	for i := range m.scenario.Script {
		step := &m.scenario.Script[i]
		if step.When != nil && m.scenario.Origin.IsEarlier() && m.wasWaiting(step) {
			m.check(conditionOf(step), "script", strconv.Itoa(i), "when")
		}
		if step.Move != nil && step.Move.If != nil && m.wasPending(step) {
			m.check(*step.Move.If, "script", strconv.Itoa(i), "if")
		}
	}
}

// wasWaiting reports whether the condition of a step was checked after the veto had stopped the plan.
func (m *missed) wasWaiting(step *model.Step) bool {
	timeline := m.report.Timeline
	ran := slices.IndexFunc(timeline, func(it sim.Item) bool { return it.Pos == step.Pos || it.Move != nil && it.Move.Pos == step.Pos })
	if ran < 0 {
		return !awaits(step, m.vetoed.ID, terms.Vetoed)
	}
	isDecision := func(e terms.Event) bool { return e.Kind == terms.EventDecided && e.Plan == m.vetoed.ID }
	ranLater := slices.ContainsFunc(timeline[:ran], func(it sim.Item) bool { return slices.ContainsFunc(it.Events, isDecision) })
	return ranLater && timeline[ran].At >= m.scenario.Charter.Zone.Add(m.vetoed.DecidedAt, step.After.Max)
}

// wasPending reports whether a conditional move was accepted, and could still have counted after the veto.
func (m *missed) wasPending(step *model.Step) bool {
	isAccepted := func(it sim.Item) bool {
		return it.Kind == sim.ItemMove && it.Move.Pos == step.Pos && it.Move.Code == ""
	}
	isOverEarlier := func(v terms.PlanView) bool {
		return v.ID == step.Move.Plan && v.Outcome != terms.Open && v.DecidedAt < m.vetoed.DecidedAt
	}
	return slices.ContainsFunc(m.report.Timeline, isAccepted) && !slices.ContainsFunc(m.report.Plans, isOverEarlier)
}

func (m *missed) checkAgreements() {
	for _, v := range m.report.Plans {
		plan, a := m.scenario.Plan(v.ID), v.Agreement
		if plan == nil || a == nil {
			continue
		}
		isOver := a.Status == terms.Expired || a.Status == terms.Collapsed
		if isOver && a.Until < m.vetoed.DecidedAt {
			continue
		}
		m.checkEach(plan.Draft.Requires, "plans", v.ID)
		for _, step := range plan.Draft.Steps {
			m.checkEach(step.Requires, "plans", v.ID, "steps", step.ID)
		}
		for _, lifetime := range plan.Draft.LongestOf {
			if lifetime.While != nil {
				m.check(*lifetime.While, "plans", v.ID, "lasts")
			}
		}
	}
}

func (m *missed) checkPolicies() {
	for _, party := range m.scenario.Parties {
		if party.Policy == nil {
			continue
		}
		for _, join := range party.Policy.Joins {
			m.checkEach(join.Requires, "capitals", party.Capital, "policy", "joins", join.Term)
		}
	}
}

// conditionOf returns what a step waits for, as far as that tests the outcomes of plans.
func conditionOf(step *model.Step) terms.Condition {
	if step.Trigger == nil {
		return *step.When
	}
	return outcomesIn(step.Trigger)
}

func outcomesIn(e *model.Expectation) terms.Condition {
	c := terms.Condition{Plan: e.Plan, Is: string(e.Outcome)}
	if e.Condition != nil {
		c = *e.Condition
	}
	c.Not = c.Not != e.Not
	for i := range e.All {
		c.All = append(c.All, outcomesIn(&e.All[i]))
	}
	for i := range e.Any {
		c.Any = append(c.Any, outcomesIn(&e.Any[i]))
	}
	return c
}

// testsOnlyVetoed reports whether a condition tests a plan for "vetoed" anywhere without treating "rejected" alike,
// as in "vetoed or rejected" and "not vetoed and not rejected".
func testsOnlyVetoed(c terms.Condition, plan string) bool {
	parts, negated := c.Any, false
	if len(c.All) > 0 {
		parts, negated = c.All, true
	}
	tests := func(part terms.Condition, outcome terms.Outcome) bool {
		return part.Plan == plan && part.Is == string(outcome)
	}
	allowsRejected := slices.ContainsFunc(parts, func(part terms.Condition) bool {
		return part.Not == negated && (tests(part, terms.Rejected) || tests(part, model.Failed))
	})
	for _, part := range parts {
		isCovered := allowsRejected && part.Not == negated && tests(part, terms.Vetoed)
		if !isCovered && testsOnlyVetoed(part, plan) {
			return true
		}
	}
	return tests(c, terms.Vetoed)
}
