package report

import (
	"context"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/surprise"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

var pendingEvents = map[surprise.Event]string{
	surprise.Entry:    "%s can enter into force",
	surprise.Expiry:   "%s expires",
	surprise.Owed:     "obligation %s is due",
	surprise.Deadline: "the deadline for obligation %s",
	surprise.Exit:     "the notice period for %s ends",
	surprise.Close:    "the vote on %s closes",
}

// The kinds of warnings about expectations: see [planWarning].
type (
	pendingKind struct {
		event        surprise.Event
		isOverturned bool
	}
	notVetoedKind struct {
		outcome terms.Outcome
		hasVeto bool
	}
)

// ofExpectations warns of expectations that the end of the run, or the choice of a word, has decided.
func (w warner) ofExpectations(r *sim.Report) (all []planWarning) {
	s := w.Scenario
	overturned := w.overturned(r)
	for i := range min(len(s.Expect), len(r.Findings)) {
		found := &r.Findings[i]
		if found.Unjudged {
			continue
		}
		before := len(all)
		for _, part := range surprise.Deciding(&s.Expect[i], found.Facts) {
			if !part.ReadsOldCopy(r) {
				all = append(all, w.ofExpectation(r, part, found.Held)...)
			}
		}
		if p := overturned[i]; p != nil && len(all) == before {
			all = append(all, w.ofOverturned(&s.Expect[i], p))
		}
	}
	return all
}

// overturned is [surprise.Overturned]. Every agreement with "lasts" expires, so that is news only to an author
// who has not chosen when the run ends.
func (w warner) overturned(r *sim.Report) map[int]*surprise.Pending {
	if len(w.Scenario.Expect) == 0 {
		return nil
	}
	_, hasHorizon := w.places().At("horizon")
	return surprise.Overturned(context.Background(), r, !hasHorizon || w.Scenario.RunsOn)
}

func (w warner) ofOverturned(e *model.Expectation, p *surprise.Pending) planWarning {
	event := fmt.Sprintf(pendingEvents[p.Event], p.Of)
	told := fmt.Sprintf("this expectation passes only because the run ends (after %s) before %s", w.horizon, event)
	cure := addAtTop("horizon: "+p.Horizon(w.Scenario).String()) + `, or use "at" to say when the expectation must hold`
	warning := Warning{w.Scenario.LineInFile(e.Pos.Line), text.OneLine(told), cure}
	return planWarning{warning, e.Plan, pendingKind{p.Event, true}, p.Horizon(w.Scenario)}
}

func (w warner) ofExpectation(r *sim.Report, part surprise.Part, held bool) (all []planWarning) {
	s, e := w.Scenario, part.Expectation
	line := s.LineInFile(e.Pos.Line)
	if p := surprise.AfterTheEnd(r, e, held); p != nil {
		event := fmt.Sprintf(pendingEvents[p.Event], p.Of)
		told := fmt.Sprintf("this expectation is checked when the run ends (after %s), which is before %s", w.horizon, event)
		warning := Warning{line, text.OneLine(told), addAtTop("horizon: " + p.Horizon(s).String())}
		all = append(all, planWarning{warning, part.PlanID(), pendingKind{event: p.Event}, p.Horizon(s)})
	}
	isForetold := slices.ContainsFunc(s.Warnings, func(p model.Problem) bool { return p.Pos == e.Pos })
	if v := part.NotVetoed(&s.Charter); v != nil && !held && !isForetold {
		all = append(all, whyNotVetoed(line, v)...)
	}
	return all
}

func whyNotVetoed(line int, v *terms.PlanView) []planWarning {
	const writeFailed = `to match any lost vote, use "outcome: failed"`
	hasVeto := slices.ContainsFunc(v.Because, func(r terms.Reason) bool { return r.Kind == terms.ReasonVeto })
	warn := func(reason, cure string) []planWarning {
		return []planWarning{{Warning: Warning{line, v.ID + reason, cure}, plan: v.ID, kind: notVetoedKind{v.Outcome, hasVeto}}}
	}
	switch {
	case v.Outcome == terms.Open && len(v.Vetoes) > 0:
		cure := "to expect the veto itself, use {recorded: veto, plan: " + scenarios.WriteText(v.ID) + "}"
		return warn(" is still open: a plan is not vetoed until its vote has closed", cure)
	case v.Outcome == terms.Rejected && hasVeto:
		return warn(" is rejected: it was outvoted, even without the veto", writeFailed)
	case v.Outcome == terms.Rejected:
		return warn(" is rejected: it lost the vote with no veto in effect", writeFailed)
	}
	return nil
}

// ofMissedVeto warns of a [surprise.MissedVeto].
func (w warner) ofMissedVeto(plan string, at model.Position) Warning {
	told := "this condition treats " + plan + ` as "rejected", not "vetoed": its voting rule records a veto as a rejection`
	return Warning{w.Scenario.LineInFile(at.Line), text.OneLine(told), `to match any lost vote, use "failed" instead of "vetoed"`}
}

// ofAuthors warns of the claims that look for a consent move of a capital that has consented by writing the text.
func (w warner) ofAuthors(r *sim.Report) (all []Warning) {
	s := w.Scenario
	check := func(claim *model.Expectation, at model.Position) {
		m := surprise.ConsentAsAuthor(r, claim)
		if m == nil {
			return
		}
		told := `"recorded: consent" matches only explicit consents, not ` + w.WhoseAmid(m.Capital) + " " + wording.MoveNoun(m)
		capital, plan := scenarios.WriteText(m.Capital), scenarios.WriteText(m.Plan)
		cure := fmt.Sprintf("to include consent given by proposing or amending, use {consented: %s, to: %s}", capital, plan)
		all = append(all, Warning{s.LineInFile(at.Line), text.OneLine(told), cure})
	}
	for i := range s.Script {
		check(s.Script[i].Trigger, s.Script[i].Pos)
	}
	for i := range s.Expect {
		check(&s.Expect[i], s.Expect[i].Pos)
	}
	return all
}
