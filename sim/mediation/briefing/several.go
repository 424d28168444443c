package briefing

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	accounts "github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// realPlans returns one paper for each plan that is not a private draft.
func (t *Talks) realPlans() []*paper {
	return terse.Filter(t.papers, func(p *paper) bool { return p.from == nil && !p.plan.Working })
}

// hasOverview reports whether the talks have several plans whose endings are worth summing up.
// A table of positions on one question has none: it asks what could pass.
func (t *Talks) hasOverview() bool {
	plans, families := t.realPlans(), t.families()
	switch {
	case len(plans) < 2:
		return false
	case !IsTableOfPositions(t.s), t.reader != "" && t.hasHistory(): // a party's version has its moves in the record only
		return true
	case !slices.ContainsFunc(plans, func(p *paper) bool { return p.at != undated }):
		return false
	case t.saidOnly: // nobody has been asked, so a plan that lapses has not failed
		return false
	}
	return len(families) > 1 || !t.isOpen(families[0])
}

// endingIn returns how a plan ends in a book.
func endingIn(book *standing.Book, plan string) overview.Ending {
	v := viewIn(book, plan)
	x := book.Account(&v)
	if isRefusedIn(book, plan) {
		x.Absence = accounts.ProposalRefused
	}
	return overview.EndingOf(x)
}

// isRefusedIn reports whether a plan has no version although somebody has proposed it.
func isRefusedIn(book *standing.Book, plan string) bool {
	isProposal := func(e terms.Entry) bool { return e.Move.Verb == terms.VerbPropose && e.Move.Plan == plan }
	return viewIn(book, plan).Version == 0 && slices.ContainsFunc(book.Record, isProposal)
}

// endingOf returns what an overview needs to know of a plan, in the run with the policies.
func (t *Talks) endingOf(p *paper) overview.Plan {
	id := p.plan.ID
	v, ending := viewIn(t.book, id), endingIn(t.book, id)
	isComputed := t.book.IsSimulated(&v) || ending != endingIn(t.alone, id)
	return overview.Plan{Name: t.listName(p), Ending: ending, IsComputed: isComputed}
}

func (t *Talks) listName(p *paper) string { return t.w.ListedPlan(p.plan.ID) }

// overviewOf returns the overview of two or more plans. If it says "would", the legend explains that.
func (t *Talks) overviewOf(plans []*paper) (sentences []string, legend string) {
	endings := terse.Each(plans, t.endingOf)
	saysWould := slices.ContainsFunc(endings, func(p overview.Plan) bool { return p.IsComputed })
	return overview.Sentences(endings), terse.Only(saysWould, "“Would” marks an outcome that follows if the parties vote as assumed.")
}

// besideOverview returns what an overview would hide about the adopted plans, such as violations.
func (t *Talks) besideOverview(plans []*paper) (warnings []string) {
	var onlyAdopted, bySilence []string
	for _, p := range terse.Filter(plans, t.isSigned) {
		a := t.accountOf(p)
		switch x := a.view.Agreement; {
		case !a.fact:
			onlyAdopted = append(onlyAdopted, t.listName(p))
			continue
		case standing.IsOver(x):
			continue
		case troubles(x) != nil:
			warnings = append(warnings, t.named(p)+" has "+text.Join(troubles(x), "and")+".")
		}
		if a.book.BySilence(&a.view) != nil {
			bySilence = append(bySilence, t.listName(p))
		}
	}
	if onlyAdopted != nil {
		warnings = append(warnings, "The moves actually made adopt "+some(onlyAdopted, "and")+".")
	}
	switch {
	case bySilence != nil && t.saidOnly: // the file may just lack the answers
		warnings = append(warnings, "Some answers to "+some(bySilence, "and")+" are not recorded, and silence counts as consent.")
	case bySilence != nil:
		warnings = append(warnings, "Adopted by silence: "+some(bySilence, "and")+".")
	}
	return warnings
}

// afterOverview returns an answer that begins with the overview of all plans. The given answer, which can be empty, follows.
func (t *Talks) afterOverview(rest Answer) Answer {
	sentences, legend := t.overviewOf(t.realPlans())
	details := slices.Concat(sentences[1:], t.besideOverview(t.realPlans()))
	a := Answer{Headline: sentences[0], Tables: rest.Tables, Offers: rest.Offers, gist: rest.gist}
	a.gist.outcomes = t.outcomes()
	a.say(details...)
	a.say(legend, rest.Headline, rest.lead())
	a.inShort = filled(append(details, rest.Headline)...)
	return a
}
