package tabled

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// names is called with each article and value that something names, and returns what stands in its place.
// For an article alone, the value is the zero Value. The methods return copies.
type names func(term string, v terms.Value) (string, terms.Value)

// each keeps nil apart from an empty list, as JSON does.
func each[T, U any](all []T, of func(T) U) []U {
	if all == nil {
		return nil
	}
	result := make([]U, len(all))
	for i, x := range all {
		result[i] = of(x)
	}
	return result
}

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
	x.Values = each(x.Values, func(v terms.Value) terms.Value {
		_, v = n(x.Term, v)
		return v
	})
	x.Term = n.term(x.Term)
	return x
}

func (n names) tests(all []terms.Test) []terms.Test { return each(all, n.test) }

func (n names) condition(c terms.Condition) terms.Condition {
	c.All, c.Any = each(c.All, n.condition), each(c.Any, n.condition)
	c.Pledged = n.term(c.Pledged)
	if c.Test != nil {
		c.Test = new(n.test(*c.Test))
	}
	return c
}

func (n names) draft(d terms.Draft) terms.Draft {
	d.Terms = each(d.Terms, n.setting)
	d.Requires = each(d.Requires, n.condition)
	d.LastsTerm = n.term(d.LastsTerm)
	d.LongestOf = each(d.LongestOf, func(l terms.Lifetime) terms.Lifetime {
		l.Term = n.term(l.Term)
		if l.While != nil {
			l.While = new(n.condition(*l.While))
		}
		return l
	})
	d.Steps = each(d.Steps, func(s terms.Step) terms.Step {
		s.Requires = each(s.Requires, n.condition)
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
	m.Set = each(m.Set, n.setting)
	m.Drop, m.Citing, m.Of = each(m.Drop, n.term), each(m.Citing, n.term), each(m.Of, n.term)
	return m
}

func (n names) party(p model.Party) model.Party {
	p.Scores = each(p.Scores, func(s model.Score) model.Score {
		s.Term, s.Test = n.term(s.Term), n.test(s.Test)
		return s
	})
	if p.Policy != nil {
		own := *p.Policy
		own.RedLines, own.Needs, own.Accepts = each(own.RedLines, n.tests), each(own.Needs, n.tests), each(own.Accepts, n.tests)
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
