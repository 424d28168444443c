package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Grounds says how much is known of the consents on which a deal counts. If several values serve, or
// several texts are as near, it holds for each of them.
type Grounds struct {
	Ask    []string // the parties that are not known to accept its text
	Blank  []string // those of them that have no move, paper, points or policy
	IfOnly []string // the parties that have consented to it with a condition

	// Firm says that it passes even if each party objects of which nothing is known on its articles, or
	// whose own paper has another value than one that is not known to suit it.
	Firm bool
}

// Grounds returns on what a deal rests.
func (d *Deal) Grounds() (g Grounds) {
	sp, answers, values := d.space, slices.Clone(d.answers), d.values()
	for party := range answers {
		p := PartyOf(sp.file, sp.s.Parties[party].Capital)
		if d.Tied != nil { // who is outvoted depends on the text
			answers[party] = sp.vote.usual[party]
		}
		countedOn := answers[party] == terms.Consent || answers[party] == terms.Absent && sp.vote.scripted[party]
		if !countedOn || !isAsked(d.ballots, party) {
			continue
		}
		known, unknown := d.suits(p, values)
		if known {
			continue
		}
		if slices.ContainsFunc(sp.said.Versions, func(v *Version) bool { return slices.Contains(v.IfOnly, p.Capital) && isAmong(v.Text, values) }) {
			g.IfOnly = append(g.IfOnly, p.Capital)
			continue
		}
		g.Ask = append(g.Ask, p.Capital)
		blank := sp.isBlank(party)
		if blank && p.Policy == nil && !sp.hasMoved(p.Capital) {
			g.Blank = append(g.Blank, p.Capital)
		}
		saysOtherwise := slices.ContainsFunc(unknown, func(c Change) bool {
			return !slices.ContainsFunc(c.Either, func(x Choice) bool { return !sp.SaysOtherwise(p.Capital, c.Term, x) })
		})
		if blank || saysOtherwise || p.Policy == nil {
			answers[party] = terms.Object
		}
	}
	g.Firm = sp.vote.wins(d.ballots, answers)
	return g
}

// values returns each article of a deal, with the values that it can have.
func (d *Deal) values() (all []Change) {
	draft := d.draft()
	for _, c := range d.AllChanges() {
		if c.MayStay && c.From != nil {
			c.Either = append(slices.Clip(c.Either), Choice{Low: *c.From, High: *c.From})
		}
		if draft = With(draft, c.Term, nil); c.Either != nil {
			all = append(all, c)
		}
	}
	for _, x := range draft {
		all = append(all, Change{Term: x.Term, Either: []Choice{{Low: x.Value, High: x.Value}}})
	}
	return all
}

func (d *Deal) draft() []terms.Setting {
	return d.space.drafts[slices.IndexFunc(d.space.drafts, func(x Draft) bool { return x.Plan == d.Plan })].Text
}

// isAmong reports whether a text has just some articles, each with one of its values.
func isAmong(text []terms.Setting, values []Change) bool {
	return len(text) == len(values) && len(text) > 0 && !slices.ContainsFunc(values, func(c Change) bool {
		v := ValueIn(text, c.Term)
		return v == nil || !c.has(*v)
	})
}

// suits is like [Said.KnownToAccept], for some text with the values of a deal.
func (d *Deal) suits(p *model.Party, values []Change) (known bool, unknown []Change) {
	sp := d.space
	hasConsented := slices.ContainsFunc(sp.said.Versions, func(v *Version) bool {
		isEmpty := len(d.Text) == 0 && v == sp.said.Last(d.Plan) // texts without articles are all alike
		return slices.Contains(v.Consented, p.Capital) && (isEmpty || isAmong(v.Text, values))
	})
	if hasConsented || p.Policy != nil && (p.Policy.AcceptsAll || policy.IsScored(p)) {
		return true, nil
	}
	for _, c := range values {
		if !slices.ContainsFunc(c.Either, func(x Choice) bool {
			some, _ := sp.SuitsWithin(p.Capital, c.Term, x)
			return some != nil
		}) {
			unknown = append(unknown, c)
		}
	}
	return p.Policy != nil && len(values) > 0 && unknown == nil, unknown
}

// hasMoved reports whether the script has a party make a move on some plan.
func (sp *space) hasMoved(capital string) bool {
	return slices.ContainsFunc(sp.file.Script, func(x model.Step) bool {
		return x.Move != nil && x.Move.Plan != "" && slices.Contains(x.By, capital)
	})
}

// isBlank reports whether nothing is recorded of what a party would take.
func (sp *space) isBlank(party int) bool {
	p := &sp.s.Parties[party]
	concerns := func(k int) bool { // a red line on other articles says nothing about these
		l := &sp.clauses[k].Limit
		return l.Kind != RedLine || slices.ContainsFunc(sp.drafts[0].Text, func(x terms.Setting) bool { return l.IsAbout(x.Term) })
	}
	if slices.ContainsFunc(sp.of[party], concerns) || len(p.Scores) > 0 || p.Policy != nil && (len(p.Policy.Accepts) > 0 || positionsByAnswer[p.Policy.Otherwise] != terms.Consent) {
		return false
	}
	return !slices.ContainsFunc(sp.said.Versions, func(v *Version) bool {
		related := slices.ContainsFunc(v.Text, func(x terms.Setting) bool { return ValueIn(sp.drafts[0].Text, x.Term) != nil })
		return related && (slices.Contains(v.Consented, p.Capital) || slices.Contains(v.IfOnly, p.Capital))
	})
}

// Evades returns the parties whose objections a deal only steps around, and the articles that these
// cite. Such an objection is to a number, or it cites no article and nothing else stands against the
// draft. Then any change would do, and none means anything.
func (d *Deal) Evades() (capitals, numbers []string) {
	for _, c := range d.AllChanges() {
		if c.Evades != nil {
			capitals, numbers = append(capitals, c.Evades...), append(numbers, c.Term)
		}
	}
	sp, draft := d.space, d.draft()
	if capitals != nil || len(d.Changes) == 0 || BrokenLinks(sp.s, draft) != nil {
		return capitals, numbers
	}
	cited, answers := sp.WithCited(), make([]terms.Position, len(d.answers))
	for party, p := range sp.s.Parties {
		stance := stancesOf[policy.Assess(cited, p.Capital, draft).Stance()]
		answers[party] = sp.vote.position(party, stance)
		if stance == accepts && isAsked(d.ballots, party) && sp.said.Against(p.Capital, draft) != nil {
			capitals = append(capitals, p.Capital)
		}
	}
	if !sp.vote.wins(d.ballots, answers) {
		return nil, nil
	}
	return capitals, nil
}

var stancesOf = map[policy.Stance]stances{policy.Accepts: accepts, policy.HoldsBack: holdsBack, policy.Refuses: refuses}
