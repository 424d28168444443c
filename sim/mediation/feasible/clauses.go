package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Clauses tells which texts keep some red lines, needs and links, whatever the vote.
type Clauses struct {
	s *search
}

// NewClauses returns the clauses for limits of a scenario. A text can leave out any term that the
// draft does not set. Methods name a limit by its place in the list.
func NewClauses(s *model.Scenario, limits []Limit, draft []terms.Setting) *Clauses {
	m := newModel(s, limits, draft)
	return &Clauses{m.newSearch(nil, m.optionsOf(draft), 0, false, &effort{left: 20 * searchSteps})}
}

// Exact reports whether everything was tried so far. If not, texts were taken to exist.
func (c *Clauses) Exact() bool { return !c.s.cut }

// keep returns a node whose text keeps some limits. If the search is cut, it is nil and ok is true.
func (c *Clauses) keep(some []int) (n *node, ok bool) {
	n = c.s.root()
	for _, k := range some {
		n.roles[k] = watched
	}
	return c.attempt(n, c.s.settle)
}

func (c *Clauses) attempt(n *node, settle func(*node) bool) (_ *node, ok bool) {
	before := c.s.cut
	if c.s.cut = c.s.partial; !c.s.spend(1) || !settle(n) {
		n = nil
	}
	ok = n != nil || c.s.cut
	c.s.cut = before || n == nil && ok
	return n, ok
}

// CanKeep reports whether a text keeps some limits.
func (c *Clauses) CanKeep(some ...int) bool {
	_, ok := c.keep(some)
	return ok
}

// Core reduces limits that no text keeps to those without any one of which a text keeps the rest.
func (c *Clauses) Core(some []int) []int {
	for i := len(some) - 1; i >= 0; i-- {
		if fewer := slices.Delete(slices.Clone(some), i, i+1); !c.CanKeep(fewer...) {
			some = fewer
		}
	}
	return some
}

// Zone says whether a value, or nil for a term that is left out, is in a text that keeps some limits,
// and whether all these values can be combined. Some text must keep the limits.
func (c *Clauses) Zone(some []int) (has func(term string, v *terms.Value) bool, combine bool) {
	s, options := c.s, make([][]int, len(c.s.vars))
	base, _ := c.keep(some)
	for v := range s.vars {
		for o := range s.vars[v].options {
			ok := base == nil || base.text[v] == o
			if !ok {
				_, ok = c.attempt(base.copy(), func(n *node) bool { return s.fix(n, v, o) && s.settle(n) })
			}
			if ok {
				options[v] = append(options[v], o)
			}
		}
	}
	return func(term string, value *terms.Value) bool {
		v, matters := s.index[term]
		return !matters || slices.Contains(options[v], s.vars[v].optionOf(value))
	}, !slices.ContainsFunc(some, func(k int) bool { return s.clauses[k].canBreak(options) })
}

// RefuseEveryFullText reports whether each text that sets all terms breaks a red line, a need or a walk-away of a
// capital that counts. It is false if the links allow no such text, or if the search was cut.
func RefuseEveryFullText(s *model.Scenario, counts func(capital string) bool) bool {
	return newModel(s, withWalkAways(s)).refuseEveryFullText(counts, func(string) bool { return true })
}

func (m *problem) refuseEveryFullText(counts, mustSet func(id string) bool) bool {
	var links, all []int
	for k := range m.clauses {
		if c := &m.clauses[k]; c.Kind == Link {
			links, all = append(links, k), append(all, k)
		} else if counts(c.Capital) {
			all = append(all, k)
		}
	}
	c := &Clauses{m.fullSearch(nil, m.optionsOf(nil), mustSet)}
	return c.CanKeep(links...) && !c.CanKeep(all...)
}

// fullSearch returns a search for any text that sets some terms.
func (m *problem) fullSearch(vote *Vote, start []int, mustSet func(term string) bool) *search {
	s := m.newSearch(vote, start, 0, true, &effort{left: searchSteps})
	for v := range m.vars {
		if x := &m.vars[v]; mustSet(x.ID) {
			s.costs[v][x.absent()] = never
		}
	}
	return s
}
