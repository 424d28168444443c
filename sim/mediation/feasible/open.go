package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Open returns the values of a term that nobody refuses and, if a text can pass, that such a text
// was found to have. After an objection to a number, no other is known to be open.
func (p *Prospect) Open(term string) []Choice {
	if p.ObjectionsToNumber(term) != nil {
		return nil
	}
	m := p.spaces[0].problem
	v, matters := m.index[term]
	if !matters {
		var named []terms.Value
		for _, x := range p.said.byTerm[term] {
			named = append(named, *x.value)
		}
		all, _ := choicesOf(p.file.Charter.Term(term), nil, named)
		return all
	}
	x, searched := &m.vars[v], slices.ContainsFunc(p.spaces, func(sp *space) bool { return sp.passing != nil })
	var open []int
	for o := range x.absent() {
		if !p.isRefused(x, o) && (!searched || p.canPassWith(v, o)) {
			open = append(open, o)
		}
	}
	return p.choices(x, open)
}

// isRefused reports whether a party with a vote refuses an option, whatever else a text has.
func (p *Prospect) isRefused(x *variable, option int) bool {
	return slices.ContainsFunc(p.Parties, func(id string) bool {
		refused, _ := judge(PartyOf(p.s, id).Policy, x.ID, x.value(option))
		return refused
	})
}

func (p *Prospect) canPassWith(v, option int) bool {
	return slices.ContainsFunc(p.spaces, func(sp *space) bool { return sp.canHave(v, option) })
}

// IsDeadlocked reports whether a text can pass only by leaving out a term, because each of its values is
// refused by parties that cannot be outvoted.
func (p *Prospect) IsDeadlocked(term string) bool {
	m := p.spaces[0].problem
	v, matters := m.index[term]
	if !matters || !p.CanPass || ValueIn(p.Nearest.Text, term) != nil {
		return false
	}
	for o := range m.vars[v].absent() {
		if !p.isRefused(&m.vars[v], o) || p.canPassWith(v, o) {
			return false
		}
	}
	return true
}

// MustLeaveOutATerm reports whether a text can pass only by leaving out one of the terms that count, because each text
// with all of them is refused by parties that cannot be outvoted. It is false if a search was cut.
func (p *Prospect) MustLeaveOutATerm(counts func(term string) bool) bool {
	m := p.spaces[0].problem
	isLeftOut := func(x variable) bool { return counts(x.ID) && ValueIn(p.Nearest.Text, x.ID) == nil }
	if !p.CanPass || !slices.ContainsFunc(m.vars, isLeftOut) {
		return false
	}
	hasVote := func(capital string) bool { return slices.Contains(p.Parties, capital) }
	mayPass := func(sp *space) bool {
		s := sp.fullSearch(sp.vote, sp.starts[0], counts)
		return s.run(s.root()) != nil || s.cut
	}
	return m.refuseEveryFullText(hasVote, counts) && !slices.ContainsFunc(p.spaces, mayPass)
}

// AnyDeal returns the deals for one draft that nobody wrote, as if all were as near: each article with
// its open values. It is nil if an article has none, since somebody is outvoted on each.
func (p *Prospect) AnyDeal() *Deal {
	d := *p.Nearest
	d.Refusing, d.Tied = nil, nil
	for _, x := range d.draft() {
		open := p.Open(x.Term)
		if open == nil {
			return nil
		}
		d.Tied = append(d.Tied, Change{Term: x.Term, Either: open})
	}
	slices.SortFunc(d.Tied, func(a, b Change) int { return p.place[a.Term] - p.place[b.Term] })
	return &d
}

// canHave reports whether a text with an option was found to pass.
func (sp *space) canHave(v, option int) bool {
	if sp.passing == nil || sp.passing.passesWith(v, option) || sp.roomy().passesWith(v, option) {
		return sp.passing != nil
	}
	s := sp.newSearch(sp.vote, sp.passing.text, 0, false, &effort{left: searchSteps / 50})
	for w, o := range sp.starts[0] { // what the draft leaves out can be left out
		s.costs[w][o] = 0
	}
	for o := range s.costs[v] {
		if o != option {
			s.costs[v][o] = never
		}
	}
	return s.run(s.root()) != nil
}

// roomy returns a text that passes with points to spare, so that most single changes leave it passing.
func (sp *space) roomy() *found {
	for more := 4; sp.spacious == nil; more /= 2 {
		s := sp.newSearch(sp.vote, sp.starts[0], 0, false, &effort{left: searchSteps / 10})
		for k := range s.clauses {
			var step terms.Number
			for _, points := range s.clauses[k].points {
				step = max(step, slices.Max(points)-slices.Min(points))
			}
			s.least[k] += step / 4 * terms.Number(more)
		}
		if more == 0 || slices.Equal(s.least, sp.passing.least) {
			sp.spacious = sp.passing
		} else if s.run(s.root()) != nil {
			s.least, sp.spacious = sp.passing.least, &found{search: s, node: s.best}
		}
	}
	return sp.spacious
}
