package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Clauses tells which texts keep some red lines, needs and links, whatever the vote.
type Clauses struct {
	s *search
}

// NewClauses returns the clauses for limits of a scenario. A text can leave out any term that the
// draft does not set. Methods name a limit by its place in the list.
func NewClauses(s *scenarios.Scenario, limits []Limit, draft []terms.Setting) *Clauses {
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
