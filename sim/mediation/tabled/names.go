package tabled

import (
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// names is called with each article and value that something names, and returns what stands in its place.
// For an article alone, the value is the zero Value. The methods return copies.
type names func(term string, v terms.Value) (string, terms.Value)

func (n names) term(id string) string {
	if id != "" {
		id, _ = n(id, terms.Value{})
	}
	return id
}

func (n names) setting(x terms.Setting) terms.Setting {
	x.Term, x.Value = n(x.Term, x.Value)
	return x
}

func (n names) test(x terms.Test) terms.Test {
	x.Values = terse.Each(x.Values, func(v terms.Value) terms.Value {
		_, v = n(x.Term, v)
		return v
	})
	x.Term = n.term(x.Term)
	return x
}

func (n names) tests(all []terms.Test) []terms.Test { return terse.Each(all, n.test) }

func (n names) condition(c terms.Condition) terms.Condition {
	c.All, c.Any = terse.Each(c.All, n.condition), terse.Each(c.Any, n.condition)
	c.Pledged = n.term(c.Pledged)
	if c.Test != nil {
		c.Test = new(n.test(*c.Test))
	}
	return c
}

func (n names) draft(d terms.Draft) terms.Draft {
	d.Terms = terse.Each(d.Terms, n.setting)
	d.Requires = terse.Each(d.Requires, n.condition)
	d.LastsTerm = n.term(d.LastsTerm)
	d.LongestOf = terse.Each(d.LongestOf, func(l terms.Lifetime) terms.Lifetime {
		l.Term = n.term(l.Term)
		if l.While != nil {
			l.While = new(n.condition(*l.While))
		}
		return l
	})
	d.Steps = terse.Each(d.Steps, func(s terms.Step) terms.Step {
		s.Requires = terse.Each(s.Requires, n.condition)
		s.AfterTerm, s.WithinTerm = n.term(s.AfterTerm), n.term(s.WithinTerm)
		return s
	})
	return d
}

func (n names) move(m terms.Move) terms.Move {
	if m.Draft != nil {
		m.Draft = new(n.draft(*m.Draft))
	}
	if m.If != nil {
		m.If = new(n.condition(*m.If))
	}
	if m.Value != nil {
		_, v := n(m.Term, *m.Value)
		m.Value = &v
	}
	m.Term = n.term(m.Term)
	m.Set = terse.Each(m.Set, n.setting)
	m.Drop, m.Citing, m.Of = terse.Each(m.Drop, n.term), terse.Each(m.Citing, n.term), terse.Each(m.Of, n.term)
	return m
}

func (n names) party(p model.Party) model.Party {
	p.Scores = terse.Each(p.Scores, func(s model.Score) model.Score {
		s.Term, s.Test = n.term(s.Term), n.test(s.Test)
		return s
	})
	if p.Policy != nil {
		own := *p.Policy
		own.RedLines, own.Needs, own.Accepts = terse.Each(own.RedLines, n.tests), terse.Each(own.Needs, n.tests), terse.Each(own.Accepts, n.tests)
		own.Joins = nil // its pledges are in the record
		p.Policy = &own
	}
	return p
}

// ValuesIn returns each value that a move names, whether in a text, a pledge or a condition.
func ValuesIn(m terms.Move) (all []terms.Setting) {
	names(func(term string, v terms.Value) (string, terms.Value) {
		if v.Kind != (terms.Value{}).Kind {
			all = append(all, terms.Setting{Term: term, Value: v})
		}
		return term, v
	}).move(m)
	return all
}
