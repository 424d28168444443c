package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Knowledge says what is known of the values of the articles.
type Knowledge struct {
	s      *scenarios.Scenario
	tabled map[string][]tabled // by term
	rank   map[string]int      // by capital: its place in the alphabetical order
}

// tabled is a value in a tabled paper.
type tabled struct {
	value *terms.Value
	by    string
}

// Know returns what a file and some drafts say about values.
func Know(s *scenarios.Scenario, drafts ...Draft) *Knowledge {
	k, ids := &Knowledge{s, map[string][]tabled{}, map[string]int{}}, []string(nil)
	for _, p := range s.Parties {
		ids = append(ids, p.Capital)
	}
	for i, id := range Alphabetical(&s.Charter, ids) {
		k.rank[id] = i
	}
	for _, d := range drafts {
		for i := 0; i < len(d.Text) && !d.Working; i++ {
			k.tabled[d.Text[i].Term] = append(k.tabled[d.Text[i].Term], tabled{&d.Text[i].Value, d.By})
		}
	}
	return k
}

func (k *Knowledge) party(capital string) int {
	return slices.IndexFunc(k.s.Parties, func(p scenarios.Party) bool { return p.Capital == capital })
}

// InDraft reports whether a tabled paper has a value.
func (k *Knowledge) InDraft(term string, v terms.Value) bool {
	return slices.ContainsFunc(k.tabled[term], func(x tabled) bool { return x.value.Equal(v) })
}

// Suits reports whether a value is known to suit a party: it needs or accepts the value, has points
// for its article, or has proposed it; and no limit of its own refuses the value alone.
func (k *Knowledge) Suits(capital, term string, v terms.Value) bool {
	p := PartyOf(k.s, capital)
	refused, needed := judge(p.Policy, term, &v)
	return !refused && (needed || p.Policy.AcceptsValue(terms.Setting{Term: term, Value: v}) ||
		slices.ContainsFunc(p.Scores, func(s scenarios.Score) bool { return s.Term == term }) ||
		slices.ContainsFunc(k.tabled[term], func(x tabled) bool { return x.by == capital && x.value.Equal(v) }))
}

// judge reports whether a policy, which can be nil, refuses a value whatever else a text says, and
// whether it needs something of its term.
func judge(p *scenarios.Policy, term string, v *terms.Value) (refused, needed bool) {
	if p == nil {
		return false, false
	}
	for _, line := range p.RedLines {
		refused = refused || !slices.ContainsFunc(line, func(t terms.Test) bool { return t.Term != term || !holds(t, v) })
	}
	for _, need := range p.Needs {
		for _, t := range need {
			needed, refused = needed || t.Term == term, refused || t.Term == term && !holds(t, v)
		}
	}
	return refused, needed
}

// Open returns the values of a term that nobody refuses and, if a text can pass, that such a text
// was found to have.
func (p *Prospect) Open(term string) []Choice {
	m := p.spaces[0].model
	v, matters := m.index[term]
	if !matters {
		var named []terms.Value
		for _, x := range p.tabled[term] {
			named = append(named, *x.value)
		}
		all, _ := choicesOf(p.s.Charter.Term(term), nil, named)
		return all
	}
	x, searched := &m.vars[v], slices.ContainsFunc(p.spaces, func(sp *space) bool { return sp.passing != nil })
	var open []int
	for o := range x.absent() {
		refused := slices.ContainsFunc(p.Parties, func(id string) bool {
			refused, _ := judge(PartyOf(p.s, id).Policy, term, x.value(o))
			return refused
		})
		if !refused && (!searched || slices.ContainsFunc(p.spaces, func(sp *space) bool { return sp.canHave(v, o) })) {
			open = append(open, o)
		}
	}
	return x.choices(open)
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
