package briefing

import (
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// Answer returns the top of the workbench for the tab of a plan. Without a headline, the page shows
// how the vote stands. A press cannot wait, so a hard search gives up sooner than for a briefing.
func (t *Talks) Answer(plan string) Answer {
	t.search().Quick()
	p := t.current(plan)
	x := t.answerFor(p)
	x.say(terse.Each(t.staleIn(t.familyOf(p)), t.staleLine)...)
	return x
}

func (t *Talks) answerFor(p *paper) Answer {
	f := t.familyOf(p)
	inForce := terse.Filter(f.papers, t.isSignedAndNotOver)
	switch {
	case t.isSigned(p):
		return t.accountOfRun(p).answer()
	case len(inForce) == 1 && !p.plan.Working:
		return t.accountOfRun(inForce[0]).answer()
	case inForce != nil && !p.plan.Working:
		return Answer{Headline: t.adopted(inForce)}
	case len(t.matrixOf(f).Articles) == 0 && t.wouldBeAdopted(p):
		return Answer{Headline: t.vote(p)}
	case len(t.matrixOf(f).Articles) == 0:
		return Answer{}
	}
	q, found := t.about(p)
	q.shown = p
	q.answer(found)
	failsInRun := p.view != nil && p.agreement() == nil
	switch {
	case failsInRun && q.gist.kind == outvotes: // "could pass" would contradict the outcome on the tab
		return Answer{}
	case t.inWords(f), !t.leadsWithVote(p, found) && q.unwilling == nil:
		return q.Answer
	case found.Limits == 0 || len(q.drafts) == 1 && found.Supposed().AsIs != nil: // the search adds nothing to the vote
		return Answer{}
	}
	return Answer{Lead: append([]Phrase{{Text: q.Headline + terse.Only(q.Lead != nil, " ")}}, q.Lead...), Tables: q.Tables, Offers: q.Offers}
}

// leadsWithVote reports whether how the vote on a paper stands comes before what could pass: the
// parties have answered, and it is not their limits that keep the paper from passing.
func (t *Talks) leadsWithVote(p *paper, found *feasible.Prospect) bool {
	if !t.hasHistory() || p.view == nil || p.agreement() != nil || p.plan.Working {
		return false
	}
	return found.Unblocked != nil || found.AsIs != nil || found.Limits == 0
}

// IsUnwritten reports whether a plan is still the text that an import made for a sheet without a draft.
func (t *Talks) IsUnwritten(plan string) bool {
	return t.s.Plan(plan) != nil && t.current(plan).unwritten
}

// IsUnfounded reports whether a run adopts a plan only because too little is recorded against it.
func (t *Talks) IsUnfounded(plan string) bool {
	p := t.current(plan)
	return p.agreement() != nil && !t.isSigned(p) && !t.wouldBeAdopted(p)
}

// accountOfRun tells a signed paper with the days of the run, since the workbench shows that run beside it.
// Policies and faults can give it other days than the said moves alone.
func (t *Talks) accountOfRun(p *paper) *account {
	a, run := t.accountOf(p), viewIn(t.book, p.plan.ID)
	said, played := a.view.Agreement, run.Agreement
	if a.view.DecidedAt != run.DecidedAt || said.Since != played.Since || said.Until != played.Until {
		a.book, a.view = t.book, run
	}
	return a
}

// answer returns an adopted plan for the workbench, which shows its steps and its answers below.
func (a *account) answer() Answer {
	x := Answer{Headline: a.headline()}
	x.say(a.outcome()...)
	x.say(a.countOfSteps(), a.book.Refusers(a.book.Alphabetical(a.book.All(&a.view, true))))
	x.say(a.exits()...)
	x.say(a.walkOuts()...)
	if table := a.accusations(); table.Rows != nil {
		table.Title = "Accusations"
		x.Tables = []Table{table}
	}
	return x
}
