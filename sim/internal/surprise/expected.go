package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/instant"
)

// isCause reports whether the account names a move as one through which a fault has decided.
func (f *finder) isCause(m *sim.Played) bool {
	isIt := func(h account.Hindrance) bool {
		isAlike := h.Move.Capital == m.Capital && h.Move.Verb == m.Verb && h.Move.Plan == m.Plan && h.Move.Step == m.Step
		return isAlike && (h.Made == 0 || h.Made == instant.Set(m.Fate.Made))
	}
	return slices.ContainsFunc(f.accounts(), func(p *account.Plan) bool { return slices.ContainsFunc(p.Deciding, isIt) })
}

func (f *finder) expectsOutcome(plan string, outcome terms.Outcome) bool {
	return slices.ContainsFunc(f.scenario.Expect, func(e scenarios.Expectation) bool {
		return e.Plan == plan && e.Outcome == outcome && !e.Not && (e.At == nil || outcome != terms.Open)
	})
}

// expectsNoEffect reports whether the file expects that a move is refused, or never recorded.
func (f *finder) expectsNoEffect(m *terms.Move) bool {
	return slices.ContainsFunc(f.scenario.Expect, func(e scenarios.Expectation) bool {
		isNever := e.Recorded == m.Verb && e.Not && e.At == nil && e.Within == nil
		return (isNever || e.Refused == m.Verb && !e.Not) && isAbout(&e, m)
	})
}

func (f *finder) expectsRecord(m *terms.Move) bool {
	return slices.ContainsFunc(f.scenario.Expect, func(e scenarios.Expectation) bool {
		return e.Recorded == m.Verb && !e.Not && isAbout(&e, m)
	})
}

func isAbout(e *scenarios.Expectation, m *terms.Move) bool {
	return (len(e.By) == 0 || slices.Contains(e.By, m.Capital)) && (e.Plan == "" || e.Plan == m.Plan)
}

// expectsNoRun reports whether the file expects that a step has no move, or an outcome other than the one that it waits for.
func (f *finder) expectsNoRun(step *scenarios.Step) bool {
	isAwaited := func(capital string) bool {
		m := *step.Move
		m.Capital = capital
		return !f.expectsNoEffect(&m)
	}
	if step.Move != nil && !slices.ContainsFunc(step.By, isAwaited) {
		return true
	}
	return step.When != nil && f.rulesOut(*step.When)
}

// rulesOut reports whether a condition waits for an end of a vote, and the file rightly expects another.
func (f *finder) rulesOut(c terms.Condition) bool {
	switch {
	case c.Not:
		return c.Plan != "" && f.expectsOutcome(c.Plan, terms.Outcome(c.Is))
	case len(c.Any) > 0:
		return !slices.ContainsFunc(c.Any, func(part terms.Condition) bool { return !f.rulesOut(part) })
	case !slices.Contains(terms.Outcomes(), terms.Outcome(c.Is)):
		return slices.ContainsFunc(c.All, f.rulesOut)
	}
	for i, e := range f.scenario.Expect {
		hasHeld := i < len(f.report.Findings) && f.report.Findings[i].Held
		if hasHeld && e.Plan == c.Plan && e.At == nil && e.Outcome != "" && e.Allows(terms.Outcome(c.Is)) == e.Not {
			return true
		}
	}
	return false
}
