package tabled

import (
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// names is called with each article and value that something names, and returns what stands in its place.
// For an article alone, the value is the zero Value. The methods return copies.
type names func(term string, v terms.Value) (string, terms.Value)

func (n names) rewriter() terms.Rewriter {
	return terms.Rewriter{
		Term: func(id string) string {
			id, _ = n(id, terms.Value{})
			return id
		},
		Value: func(term string, v terms.Value) terms.Value {
			_, v = n(term, v)
			return v
		},
	}
}

// move meets the condition of a pledge before its value. A copy lists the options in the order in which they are met.
func (n names) move(m terms.Move) terms.Move {
	r := n.rewriter()
	condition := r.Condition(m.If)
	m.If = nil
	m = *r.Move(m)
	m.If = condition
	return m
}

func (n names) party(p model.Party) model.Party {
	r := n.rewriter()
	p.Scores = terse.Each(p.Scores, func(s model.Score) model.Score {
		s.Term, s.Test = r.RewriteTerm(s.Term), r.Test(s.Test)
		return s
	})
	if p.Policy != nil {
		own := *p.Policy
		own.RedLines, own.Needs, own.Accepts = terse.Each(own.RedLines, r.Tests), terse.Each(own.Needs, r.Tests), terse.Each(own.Accepts, r.Tests)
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
