package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
)

// isCause reports whether the account names a move as one through which a fault has decided.
func (f *finder) isCause(m *sim.Played) bool {
	isIt := func(h account.Hindrance) bool {
		isAlike := h.Move.Capital == m.Capital && h.Move.Verb == m.Verb && h.Move.Plan == m.Plan && h.Move.Step == m.Step
		return isAlike && (h.Made == 0 || h.Made == model.NonZero(m.Fate.Made))
	}
	return slices.ContainsFunc(f.accounts(), func(p *account.Plan) bool { return slices.ContainsFunc(p.Deciding, isIt) })
}

func (f *finder) expectsOutcome(plan string, outcome terms.Outcome) bool {
	return slices.ContainsFunc(f.expected, func(e model.Expectation) bool {
		isAtTheEnd := e.At == nil || e.At.Min >= f.scenario.Longest()
		return e.Plan == plan && e.Outcome == outcome && !e.Not && (isAtTheEnd || outcome != terms.Open)
	})
}

// expectsNoEffect reports whether the file expects that a move is refused, or never recorded.
func (f *finder) expectsNoEffect(m *terms.Move) bool {
	return slices.ContainsFunc(f.expected, func(e model.Expectation) bool {
		isNever := e.Recorded == m.Verb && e.Not && e.At == nil && e.Within == nil
		isNever = isNever && (len(e.Nodes) == 0 || len(e.Nodes) == len(f.scenario.Parties))
		isNever = isNever && (e.Times <= 1 || len(e.By) == 1 && e.Times == CountRecorded(f.report, &e)+1)
		return (isNever || e.Refused == m.Verb && !e.Not) && isAbout(&e, m)
	})
}

// CountRecorded counts the moves of a run that fit an expectation with "recorded".
func CountRecorded(r *sim.Report, e *model.Expectation) (n int) {
	for i := range r.Record {
		if x := &r.Record[i]; !x.Result.Refused && x.Move.Verb == e.Recorded && isAbout(e, &x.Move) {
			n++
		}
	}
	return n
}

func (f *finder) expectsRecord(m *terms.Move) bool {
	return slices.ContainsFunc(f.expected, func(e model.Expectation) bool {
		return e.Recorded == m.Verb && !e.Not && isAbout(&e, m)
	})
}

func isAbout(e *model.Expectation, m *terms.Move) bool {
	return (len(e.By) == 0 || slices.Contains(e.By, m.Capital)) && (e.Plan == "" || e.Plan == m.Plan)
}

// expectsNoRun reports whether the file expects that a step has no move, or does not need the step.
func (f *finder) expectsNoRun(i int) bool {
	step := &f.scenario.Script[i]
	isAwaited := func(capital string) bool {
		m := *step.Move
		m.Capital = capital
		return !f.expectsNoEffect(&m)
	}
	if step.Move != nil && !slices.ContainsFunc(step.By, isAwaited) {
		return true
	}
	lacksItsFault := f.report.NotPlayed > 0 && step.Trigger.AboutNodes()
	return lacksItsFault || f.isBranchNotTaken(i)
}

// isBranchNotTaken reports whether the condition of a step never came true, and need not: the run went as its file
// expects, or the step is a fallback.
func (f *finder) isBranchNotTaken(i int) bool {
	step := &f.scenario.Script[i]
	fails := func(x sim.Finding) bool { return !x.Held && !x.Unjudged }
	isAsExpected := len(f.report.Findings) > 0 && !slices.ContainsFunc(f.report.Findings, fails)
	cameTrue := slices.ContainsFunc(f.report.Postponed, func(p sim.Postponed) bool { return p.Step == i })
	return step.When != nil && !cameTrue && (isAsExpected || f.isUnneededFallback(step))
}
