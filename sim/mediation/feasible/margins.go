package feasible

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Margin says how far the walk-away of a party can rise: above BreakEven, no text can pass.
type Margin struct {
	Capital             string
	WalkAway, BreakEven terms.Number
	Exact               bool // else BreakEven can be higher
}

// Margins returns, if a text can pass, the margins of the parties whose points it needs, the
// narrowest first.
func (p *Prospect) Margins() (all []Margin) {
	for _, id := range p.Parties {
		m, own := Margin{Capital: id, Exact: true}, p.spaces[0].of[p.party(id)]
		if len(own) == 0 || p.spaces[0].clauses[own[len(own)-1]].Kind != WalkAway {
			continue
		}
		k, known, needed := own[len(own)-1], false, true
		for _, sp := range p.spaces {
			if sp.passing == nil {
				continue
			}
			e := &effort{left: searchSteps / 5}
			s := sp.newSearch(sp.vote, sp.starts[0], 0, false, e)
			if s.least[k] = terms.Number(never); s.run(s.root()) != nil {
				needed = false
				break
			}
			s = sp.newSearch(sp.vote, sp.starts[0], 0, false, e)
			if best := sp.clauses[k].score(s.mostPoints([]int{k}, sp.passing.text)); !known || best > m.BreakEven {
				m.WalkAway, m.BreakEven, known = s.least[k], best, true
			}
			m.Exact = m.Exact && !e.cut
		}
		if known && needed {
			all = append(all, m)
		}
	}
	slices.SortStableFunc(all, func(a, b Margin) int { return cmp.Compare(a.BreakEven-a.WalkAway, b.BreakEven-b.WalkAway) })
	return all
}

// mostPoints returns the text that passes with the greatest sum of points for the parties of some
// walk-aways. The given text passes. It replaces the costs of the search.
func (s *search) mostPoints(walks, text []int) []int {
	for _, k := range walks {
		for i, v := range s.clauses[k].vars {
			points := s.clauses[k].points[i]
			for o, most := 0, slices.Max(points); o < len(points); o++ {
				if s.costs[v][o] < never {
					s.costs[v][o] += int64(most - points[o])
				}
			}
		}
	}
	if n := s.improve(text); n != nil { // nil only if the points are too large to be costs
		return n.text
	}
	return text
}

// improve returns the cheapest text that passes, given one that does. It first keeps the parties
// that accept this one, which is quick, and then lets others take their place.
func (s *search) improve(text []int) *node {
	n := s.root()
	given, cost := &node{text: text, roles: make([]role, len(s.clauses)), may: n.may}, int64(0)
	for v, o := range text {
		cost += s.costs[v][o]
	}
	if given.cost = cost; cost < s.bound {
		s.best, s.bound = given, cost
	}
	same := n.copy()
	for party, may := range n.may {
		if s.stance(given, party) == accepts {
			s.commit(same, party, may&-may)
		}
	}
	if !slices.Equal(same.may, n.may) {
		return s.run(same, n)
	}
	return s.run(n)
}
