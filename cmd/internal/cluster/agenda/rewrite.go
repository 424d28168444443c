package agenda

import (
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
)

// Rewriter copies moves and drafts with other names and values. A function that is nil changes nothing.
type Rewriter struct {
	Term      func(id string) string
	Value     func(term string, v terms.Value) terms.Value // it gets the old id
	Condition func(c *terms.Condition)                     // it gets each copy, and can change it
}

func (r Rewriter) term(id string) string {
	if id == "" || r.Term == nil {
		return id
	}
	return r.Term(id)
}

func (r Rewriter) value(term string, v terms.Value) terms.Value {
	if r.Value == nil {
		return v
	}
	return r.Value(term, v)
}

// Text copies the settings of a text, in their order.
func (r Rewriter) Text(text []terms.Setting) []terms.Setting {
	return terse.Each(text, func(s terms.Setting) terms.Setting {
		return terms.Setting{Term: r.term(s.Term), Value: r.value(s.Term, s.Value)}
	})
}

func (r Rewriter) condition(c terms.Condition) terms.Condition {
	c.All, c.Any, c.Pledged = terse.Each(c.All, r.condition), terse.Each(c.Any, r.condition), r.term(c.Pledged)
	if old := c.Test; old != nil {
		values := terse.Each(old.Values, func(v terms.Value) terms.Value { return r.value(old.Term, v) })
		c.Test = &terms.Test{Term: r.term(old.Term), Op: old.Op, Values: values}
	}
	if r.Condition != nil {
		r.Condition(&c)
	}
	return c
}

func (r Rewriter) optional(c *terms.Condition) *terms.Condition {
	if c == nil {
		return nil
	}
	return new(r.condition(*c))
}

// Draft copies a draft.
func (r Rewriter) Draft(d terms.Draft) terms.Draft {
	d.Terms, d.Requires, d.LastsTerm = r.Text(d.Terms), terse.Each(d.Requires, r.condition), r.term(d.LastsTerm)
	d.LongestOf = terse.Each(d.LongestOf, func(l terms.Lifetime) terms.Lifetime {
		l.Term, l.While = r.term(l.Term), r.optional(l.While)
		return l
	})
	d.Steps = terse.Each(d.Steps, func(s terms.Step) terms.Step {
		s.AfterTerm, s.WithinTerm, s.Requires = r.term(s.AfterTerm), r.term(s.WithinTerm), terse.Each(s.Requires, r.condition)
		return s
	})
	return d
}

// Move copies a move.
func (r Rewriter) Move(m terms.Move) *terms.Move {
	if m.Draft != nil {
		m.Draft = new(r.Draft(*m.Draft))
	}
	if m.Value != nil {
		m.Value = new(r.value(m.Term, *m.Value))
	}
	m.Set, m.Term, m.If = r.Text(m.Set), r.term(m.Term), r.optional(m.If)
	m.Drop, m.Citing, m.Of = terse.Each(m.Drop, r.term), terse.Each(m.Citing, r.term), terse.Each(m.Of, r.term)
	return &m
}
