package matrix

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Position is what the limits of a party make of one value, whatever the rest of a text says.
type Position struct {
	Refuses  bool    // it takes no text with this value
	OnlyWith []Trade // else: it takes one only if each of these is met
	Unsure   bool    // all limits that say so are unsure; with Needs, all its needs on the article are

	Needs bool // the value meets its needs on the article
	Sole  bool // and no other value does
}

// Trade has the ways around a red line on several articles. One of them is enough.
type Trade []Setting

// Setting has some values of an article.
type Setting struct {
	*Article
	Either []feasible.Choice
}

// Position returns the position of a party on a value. nil leaves the article out.
func (t *Table) Position(party string, a *Article, v *terms.Value) (x Position) {
	p, text := feasible.PartyOf(t.s, party).Policy, feasible.With(nil, a.ID, v)
	if p == nil {
		return x
	}
	refuses, firmly := rulesOut(p, text, a.ID)
	if firmly {
		return Position{Refuses: true}
	}
	firmTrade := false
	for i, line := range p.RedLines {
		about := func(test terms.Test) bool { return test.Term == a.ID }
		spares := slices.ContainsFunc(line, func(test terms.Test) bool { return about(test) && !test.Holds(text) })
		if !SpansArticles(line) || !slices.ContainsFunc(line, about) || spares {
			continue
		}
		firm := !p.IsUnsure("red_lines", i)
		if trade := t.around(p, line, a, text, false); trade != nil {
			x.OnlyWith, firmTrade = append(x.OnlyWith, trade), firmTrade || firm
		} else {
			refuses, firmly = true, firmly || firm && t.around(p, line, a, text, true) == nil
		}
	}
	switch {
	case refuses:
		return Position{Refuses: true, Unsure: !firmly}
	case x.OnlyWith != nil:
		x.Unsure = !firmTrade
		return x
	}
	firmNeed := false
	for i, need := range p.Needs {
		if slices.ContainsFunc(need, func(test terms.Test) bool { return test.Term == a.ID }) {
			x.Needs, firmNeed = true, firmNeed || !p.IsUnsure("needs", i)
		}
	}
	if x.Needs {
		taken := slices.DeleteFunc(slices.Clone(a.Choices), func(c feasible.Choice) bool {
			refuses, _ := rulesOut(p, feasible.With(nil, a.ID, &c.Low), a.ID)
			return refuses
		})
		x.Unsure, x.Sole = !firmNeed, len(taken) == 1 && taken[0].Low.Equal(taken[0].High)
	}
	return x
}

// rulesOut reports whether a policy refuses what a text says on some articles, whatever it says on
// the others, and whether a firm limit does.
func rulesOut(p *model.Policy, text []terms.Setting, articles ...string) (refuses, firmly bool) {
	for i, line := range p.RedLines {
		if !slices.ContainsFunc(line, func(t terms.Test) bool { return !slices.Contains(articles, t.Term) || !t.Holds(text) }) {
			refuses, firmly = true, firmly || !p.IsUnsure("red_lines", i)
		}
	}
	for i, need := range p.Needs {
		if slices.ContainsFunc(need, func(t terms.Test) bool { return slices.Contains(articles, t.Term) && !t.Holds(text) }) {
			refuses, firmly = true, firmly || !p.IsUnsure("needs", i)
		}
	}
	return refuses, firmly
}

// around returns the values of other articles that keep a red line, and that the party takes
// together with what a text says on one article. With firmOnly, its unsure limits do not count.
func (t *Table) around(p *model.Policy, line []terms.Test, a *Article, text []terms.Setting, firmOnly bool) (trade Trade) {
	for i := range t.s.Charter.Terms {
		id := t.s.Charter.Terms[i].ID
		if id == a.ID || !slices.ContainsFunc(line, func(test terms.Test) bool { return test.Term == id }) {
			continue
		}
		other := Setting{Article: t.Article(id)}
		for _, c := range other.Choices {
			both := feasible.With(text, id, &c.Low)
			keeps := slices.ContainsFunc(line, func(test terms.Test) bool { return test.Term == id && !test.Holds(both) })
			refuses, firmly := rulesOut(p, both, a.ID, id)
			if keeps && (!refuses || firmOnly && !firmly) {
				other.Either = append(other.Either, c)
			}
		}
		if other.Either != nil {
			trade = append(trade, other)
		}
	}
	return trade
}

// Condition writes the trades of a position: "only with 6: Automatic".
func (x Position) Condition(w wording.Words) string {
	var all []string
	for _, trade := range x.OnlyWith {
		var ways []string
		for _, v := range trade {
			ways = append(ways, cmp.Or(v.Number, v.Heading)+": "+v.Article.Either(w, v.Either))
		}
		all = append(all, strings.Join(ways, ", or "))
	}
	slices.Sort(all)
	return "only with " + strings.Join(slices.Compact(all), ", and ")
}

// PartiesDiffer reports whether a party stands against a value that a draft has, or that is known
// to suit another party. A limit against what nobody asks for is no dispute.
func (t *Table) PartiesDiffer(a *Article) bool {
	if len(a.judges.Parties) == 0 {
		return false
	}
	if t.Known == nil {
		t.Known = feasible.Know(t.s, nil)
	}
	for _, d := range t.drafts {
		if refuse, _ := a.Judge(d, feasible.ValueIn(d, a.ID)); len(refuse) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(a.Choices, func(c feasible.Choice) bool {
		refuse, _ := a.Judge(nil, &c.Low)
		return len(refuse) > 0 && slices.ContainsFunc(t.Parties, func(id string) bool {
			p := feasible.PartyOf(t.s, id).Policy
			indifferent := p != nil && p.AcceptsAll // it takes anything, so it asks for nothing
			reason := t.Known.Suits(id, a.ID, c.Low)
			return reason != feasible.Unknown && (reason != feasible.Listed || !indifferent)
		})
	})
}

// HasLimits reports whether a party has a red line or a need on the article.
func (a *Article) HasLimits() bool { return len(a.judges.Parties) > 0 }

// HasPoints reports whether a party has points for an article.
func (t *Table) HasPoints(a *Article) bool { return t.scored(a) != nil }
