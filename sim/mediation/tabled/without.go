package tabled

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// Without returns a copy of a scenario in which some more articles are withheld, but none that a move or
// a condition names.
func Without(whole *model.Scenario, articles []string) *model.Scenario {
	named := set{}
	for _, step := range whole.Script {
		if step.Move == nil {
			continue
		}
		m := *step.Move
		if p := whole.Plan(m.Plan); p != nil && p.Working {
			continue
		} else if p != nil {
			named.addComputed(terms.Move{Draft: &p.Draft})
		}
		m.Draft = nil
		names(named.add).move(m)
	}
	s := new(*whole)
	for _, id := range articles {
		if !named.has(name{term: id}) {
			s.Withheld = append(slices.Clip(s.Withheld), id)
		}
	}
	return s
}

// withoutLimits returns a party without its limits and points on some articles.
func withoutLimits(p model.Party, isOut func(term string) bool) model.Party {
	p.Scores = slices.DeleteFunc(slices.Clone(p.Scores), func(x model.Score) bool { return isOut(x.Term) })
	if p.Policy == nil {
		return p
	}
	isAboutOne := func(limit []terms.Test) bool {
		return slices.ContainsFunc(limit, func(x terms.Test) bool { return isOut(x.Term) })
	}
	p.Policy = new(*p.Policy)
	for _, list := range []*[][]terms.Test{&p.Policy.RedLines, &p.Policy.Needs, &p.Policy.Accepts, &p.Policy.Unsure.RedLines, &p.Policy.Unsure.Needs} {
		*list = slices.DeleteFunc(slices.Clone(*list), isAboutOne)
	}
	return p
}

// isKeptOut reports whether the version must lack the reader's own cells on an article.
func (t *Table) isKeptOut(term string) bool {
	return t.own.Refers[term] != nil || slices.Contains(t.private.rows, term)
}

// lacksLimits is like isKeptOut, but a withheld article of a paper keeps the reader's limits. Without them,
// a paper that it refuses would seem to suit it.
func (t *Table) lacksLimits(term string) bool {
	return t.own.Refers[term] != nil || t.isKeptOut(term) && !t.shown.has(name{term: term})
}

// borrowed tells the sender of a version which of the reader's rows it lacks, because a cell refers to another party.
func borrowed(whole *model.Scenario, reader string) (notes []string) {
	own := partyOf(whole, reader)
	for _, x := range whole.Charter.Terms {
		if words := own.Refers[x.ID]; words != nil {
			notes = append(notes, fmt.Sprintf("Its position on %s is left out, because %s would reveal another party’s cell. "+
				"Spell out the position instead.",
				text.Quoted(text.OneLine(x.Name())), text.Quoted(text.OneLine(words[0]))))
		}
	}
	return notes
}

// partyOf returns an empty party for everyone.
func partyOf(s *model.Scenario, capital string) model.Party {
	if i := slices.IndexFunc(s.Parties, func(p model.Party) bool { return p.Capital == capital }); i >= 0 {
		return s.Parties[i]
	}
	return model.Party{}
}
