package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// This file finds the claims in which "vetoed" or "recorded: consent" does not mean what an author may think.

// notReached returns the surprise about a step that never ran.
func (f *finder) notReached(i int) Surprise {
	step := &f.scenario.Script[i]
	for j := range f.report.Plans {
		v := &f.report.Plans[j]
		missesIt := v.Outcome == terms.Rejected && awaits(step, v.ID, terms.Vetoed) && !awaits(step, v.ID, terms.Rejected)
		if missesIt && f.scenario.Origin.IsEarlier() && veto.By(veto.BallotIn(f.scenario.AtStart()), v) != nil {
			return Surprise{Kind: AwaitsVetoed, Step: i, Plan: v.ID}
		}
	}
	return Surprise{Kind: NotReached, Step: i, Expected: f.expectsNoRun(i)}
}

// awaits reports whether the condition of a step asks for an outcome of a plan.
func awaits(step *model.Step, plan string, outcome terms.Outcome) bool {
	var asks func(terms.Condition) bool
	asks = func(c terms.Condition) bool {
		isIt := c.Plan == plan && c.Is == string(outcome)
		return !c.Not && (isIt || slices.ContainsFunc(c.All, asks) || slices.ContainsFunc(c.Any, asks))
	}
	claims := func(e model.Expectation) bool { return !e.Not && e.Plan == plan && e.Outcome == outcome }
	return step.When != nil && (asks(*step.When) || slices.ContainsFunc(step.Trigger.Leaves(), claims))
}

// NotVetoed returns the plan as the part has found it, if that should be vetoed and is not. Otherwise it returns nil.
func (p Part) NotVetoed(charter *terms.Charter) *terms.PlanView {
	if p.Outcome != terms.Vetoed || p.Not || p.Facts == nil || p.Facts.Plan == nil {
		return nil
	}
	if veto.By(veto.BallotIn(charter), p.Facts.Plan) != nil {
		return nil
	}
	return p.Facts.Plan
}

// ConsentAsAuthor returns a proposal or an amendment, if a claim looks for a consent move of its author, who has
// made none. Otherwise it returns nil, also for a nil claim.
func ConsentAsAuthor(r *sim.Report, claim *model.Expectation) *terms.Move {
	for _, e := range claim.Leaves() {
		if e.Recorded != terms.VerbConsent {
			continue
		}
		for _, capital := range e.By {
			if m := onlyAsAuthor(r, capital, e.Plan); m != nil {
				return m
			}
		}
	}
	return nil
}

// onlyAsAuthor is [ConsentAsAuthor] for one capital. If plan is "", any plan will do.
func onlyAsAuthor(r *sim.Report, capital, plan string) (text *terms.Move) {
	for i := range r.Timeline {
		m := r.Timeline[i].Move
		if m == nil || m.Capital != capital || plan != "" && m.Plan != plan {
			continue
		}
		if m.Verb == terms.VerbConsent {
			return nil
		}
		makesText := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend
		if makesText && m.Fate.Is == sim.FateCounted && !m.NoConsent && asksAuthor(r.Timeline[:i+1], &m.Move) {
			text = &m.Move
		}
	}
	return text
}

// asksAuthor reports whether the author of the text that ends a timeline has a vote on it.
func asksAuthor(timeline []sim.Item, text *terms.Move) bool {
	for _, item := range slices.Backward(timeline) {
		for _, e := range item.Events {
			if e.Kind == terms.EventStageOpened && e.Plan == text.Plan {
				return slices.Contains(e.Capitals, text.Capital)
			}
		}
	}
	return false
}
