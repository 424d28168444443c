package page

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/meaning"
)

// Two files can give one term other kinds and units: 10 km is a choice unless the file declares or computes with it,
// and a stored 10 can be kilometres or miles. So their values are written out, and compared by their meaning.

// reading rewrites the values of one run, so that they equal those of another run exactly if they read the same.
// The results are only for comparison.
type reading struct {
	own, other *model.Scenario
	keys       meaning.Keys
}

func (r reading) settings(all []terms.Setting) []terms.Setting {
	all = slices.Clone(all)
	for i := range all {
		all[i].Value = r.value(all[i].Term, all[i].Value)
	}
	return all
}

func (r reading) plan(v terms.PlanView) *terms.PlanView {
	v.Terms = r.settings(v.Terms)
	return &v
}

func (r reading) move(m terms.Move) terms.Move {
	m.Set = r.settings(m.Set)
	if m.Draft != nil {
		m.Draft = new(*m.Draft)
		m.Draft.Terms = r.settings(m.Draft.Terms)
	}
	if m.Value != nil {
		m.Value = new(r.value(m.Term, *m.Value))
	}
	return m
}

func (r reading) value(term string, v terms.Value) terms.Value {
	own, other := r.own.Charter.Term(term), r.other.Charter.Term(term)
	if own == nil || other == nil {
		return v
	}
	words := scenarios.WriteValue(v)
	switch v.Kind {
	case terms.KindQuantity:
		words = strings.TrimSpace(v.Quantity.String() + " " + own.Unit)
	case terms.KindChoice:
		if words = own.Label(v); hasUntitled(other, v.Choice) { // a title that only one file gives is no other value
			words = v.Choice
		}
		if other.Kind == terms.KindSet { // a list that is kept as words has lost its brackets
			words = "[" + strings.Trim(words, "[]") + "]"
		}
		if other.Kind == terms.KindSet || other.Kind == terms.KindFlag {
			if x, err := scenarios.NewWords(&r.other.Charter, nil).Value("", term, words); err == nil {
				words = scenarios.WriteValue(x)
			}
		}
	}
	key := r.key(term, words)
	if r.declaresTwo(r.own, own, key) || r.declaresTwo(r.other, other, key) {
		return terms.Choice(scenarios.ValueKey(words))
	}
	return terms.Choice(key)
}

// key is the same for all spellings of a value. The name of the term is no unit: "troops: 500" means 500 troops.
func (r reading) key(term, words string) string {
	if n, err := scenarios.ReadNumber(words, term); err == nil && !strings.HasPrefix(words, "0") { // 0600 can be a time of day
		words = n.String()
	}
	return r.keys.Of(terms.Choice(words))
}

// declaresTwo reports whether a file lists two spellings as options of their own, such as the articles 1.1 and 1.10.
func (r reading) declaresTwo(s *model.Scenario, t *terms.Term, key string) bool {
	isOther := func(option string) bool { return r.key(t.ID, t.Label(terms.Choice(option))) != key }
	return !s.InfersTerms && len(slices.DeleteFunc(slices.Clone(t.Options), isOther)) > 1
}

// hasUntitled reports whether a term has an option, and shows it without a title.
func hasUntitled(t *terms.Term, option string) bool {
	return slices.ContainsFunc(t.Options, func(x string) bool {
		return scenarios.ValueKey(x) == scenarios.ValueKey(option) && t.Label(terms.Choice(x)) == x
	})
}
