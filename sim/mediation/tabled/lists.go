package tabled

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Only an option can have a neutral name. So an article of another kind becomes a choice among the values
// that the version has, if one of these is kept back.

// lists has such articles, by id.
type lists map[string]*list

type list struct {
	term   *terms.Term
	values []terms.Value // as they were met
}

func optionAt(i int) terms.Value { return terms.Choice(fmt.Sprint("v", i+1)) }

// option is a [names] that makes options of values. It leaves a wrong value, so that its move is refused again.
func (all lists) option(term string, v terms.Value) (string, terms.Value) {
	l := all[term]
	if l == nil || l.term.Fault(v) != "" {
		return term, v
	}
	if !slices.ContainsFunc(l.values, v.Equal) {
		l.values = append(l.values, v)
	}
	return term, optionAt(slices.IndexFunc(l.values, v.Equal))
}

// test returns a test that holds for the options of the same values.
func (all lists) test(x terms.Test) terms.Test {
	l := all[x.Term]
	if l == nil || len(x.Values) == 0 {
		return x
	}
	listed := terms.Test{Term: x.Term, Op: terms.OpIn}
	if x.Op == terms.OpNot {
		listed.Op, x.Op = terms.OpNot, terms.OpIn
	}
	for i, v := range l.values {
		if x.Holds([]terms.Setting{{Term: x.Term, Value: v}}) {
			listed.Values = append(listed.Values, optionAt(i))
		}
	}
	return listed
}

func (all lists) tests(limit []terms.Test) []terms.Test { return terse.Each(limit, all.test) }

func (all lists) party(p model.Party) model.Party {
	p.Scores = terse.Each(p.Scores, func(s model.Score) model.Score {
		s.Test = all.test(s.Test)
		return s
	})
	if p.Policy != nil {
		p.Policy = new(*p.Policy)
		for _, limits := range []*[][]terms.Test{&p.Policy.RedLines, &p.Policy.Needs, &p.Policy.Accepts} {
			*limits = terse.Each(*limits, all.tests)
		}
	}
	return p
}

func (all lists) term(x terms.Term) terms.Term {
	l := all[x.ID]
	if l == nil {
		return x
	}
	choice := terms.Term{ID: x.ID, Title: x.Title, Kind: terms.KindChoice, ReservedTo: x.ReservedTo}
	for i, v := range l.values {
		choice.Options = append(choice.Options, optionAt(i).Choice)
		choice.Titles = append(choice.Titles, labelOf(&x, v))
	}
	return choice
}

func labelOf(x *terms.Term, v terms.Value) string {
	switch {
	case v.Kind != terms.KindFlag:
		return strings.TrimSpace(x.Label(v) + " " + x.Unit)
	case v.Flag:
		return "yes"
	}
	return "no"
}

// addComputed adds the articles from whose values the rules compute something: a condition, a date, a pledge.
func (s set) addComputed(m terms.Move) {
	if m.Draft != nil {
		m.Draft = new(*m.Draft)
		m.Draft.Terms = nil
	}
	m.Set, m.Drop, m.Citing, m.Of = nil, nil, nil, nil
	names(s.add).move(m)
}
