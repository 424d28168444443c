package briefing

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// A headline names no party. Of several plans, it names only one that is alone in force.

// overall returns the answer of page 1. If that says what could pass, it also returns the family.
func (t *Talks) overall() (Answer, *family) {
	var a Answer
	var main *family
	all, signed := t.families(), terse.Filter(t.papers, t.isSigned)
	if signed == nil && len(all) == 1 && t.isOpen(all[0]) && !t.isVotedOn(all[0]) {
		a, main = t.couldPass(all[0]), all[0]
	}
	if t.hasOverview() {
		return t.afterOverview(a), main
	}
	if main != nil {
		return a, main
	}
	a.gist.outcomes = t.outcomes()
	papers := terse.Filter(t.papers, func(p *paper) bool { return p.from == nil && (!p.plan.Working || p.holder != "") })
	switch {
	case signed != nil:
		a.Headline = t.adopted(signed)
	case !slices.ContainsFunc(papers, func(p *paper) bool { return t.current(p.plan.ID).view != nil }):
		a.Headline = "Nobody has proposed anything."
	case len(papers) == 1:
		a.Headline = t.vote(t.current(papers[0].plan.ID))
	default: // all but one at most are assumed positions
		a.Headline = nonePassed(len(papers))
		a.say(terse.Only(t.book != t.alone, onlyMadeMoves))
	}
	return a, nil
}

// outcomes returns the outcome of each proposed plan, or the status of its agreement.
func (t *Talks) outcomes() map[string]string {
	all := map[string]string{}
	for _, v := range t.book.State.Plans() {
		all[v.ID] = string(v.Outcome)
		if v.Agreement != nil {
			all[v.ID] = string(v.Agreement.Status)
		}
	}
	return all
}

// isVotedOn reports whether the said answers to each draft of a family come before what could pass.
func (t *Talks) isVotedOn(f *family) bool {
	return !slices.ContainsFunc(f.drafts(), func(p *paper) bool {
		return !t.leadsWithVote(p, t.prospectOf(f)) || t.book.IsSimulated(p.view)
	})
}

// nonePassed says that none of n papers has passed.
func nonePassed(n int) string {
	return [...]string{"No plan has been proposed yet.", "The draft has not passed.", "Neither plan has passed.",
		"No plan has passed."}[min(n, 3)]
}

// vote says how the vote on a proposed paper stands.
func (t *Talks) vote(p *paper) string {
	if t.book.IsSimulated(p.view) {
		return text.UpperFirst(t.named(p)) + " " + fate(p.view, true) + "."
	}
	return text.UpperFirst(t.named(p)) + " " + fateIn(t.alone, p.plan.ID, false) + "."
}

// adopted returns the headline for signed papers that are rivals, or the only plan. It is about one only if the record sets that apart:
// it alone is in force or, of those in force, has troubles.
func (t *Talks) adopted(signed []*paper) string {
	rank := func(p *paper) int {
		x := viewIn(t.alone, p.plan.ID).Agreement
		return map[terms.Status]int{terms.InForce: 4, terms.Awaiting: 2}[x.Status] + min(len(troubles(x)), 1)
	}
	highest := slices.Max(terse.Each(signed, rank))
	if first := terse.Filter(signed, func(p *paper) bool { return rank(p) == highest }); len(first) == 1 {
		return t.accountOf(first[0]).headline()
	}
	haveEnded := !slices.ContainsFunc(signed, t.isSignedAndNotOver)
	which := standing.AllOf(len(signed))
	if all := count(t.s.Plans, func(p model.Plan) bool { return !p.Working }); all > len(signed) {
		which = standing.Number(len(signed)) + " of " + standing.Number(all)
	}
	return text.UpperFirst(which) + " plans were adopted" + terse.Only(haveEnded, ", and have ended") + "."
}
