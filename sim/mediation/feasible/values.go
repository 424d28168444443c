package feasible

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Choice is one value of an article, or a stretch of a range with both ends included.
type Choice struct {
	Low, High terms.Value

	// In a range without a step, a stretch can begin just above a number that a test names, or end
	// just below one.
	Above, Below bool
}

// Has reports whether a value is the choice, or lies in the stretch.
func (c Choice) Has(v terms.Value) bool {
	return c.Low.Equal(v) || v.Kind == terms.KindQuantity && c.Low.Quantity <= v.Quantity && v.Quantity <= c.High.Quantity
}

// Nearest returns the value of the choice that is nearest to another value, which can be nil. At an
// open end it prefers a whole number.
func (c Choice) Nearest(to *terms.Value) terms.Value {
	low, high := c.Low.Quantity, c.High.Quantity
	var n terms.Number
	switch {
	case to != nil && c.Has(*to):
		return *to
	case to != nil && to.Quantity > high && !c.Below:
		return c.High
	case to != nil && to.Quantity > high:
		n = floor(high, terms.One)
	case !c.Above:
		return c.Low
	default:
		n = floor(low, terms.One) + terms.One
	}
	if n < low || n > high {
		n = low + (high-low)/2
	}
	return terms.Quantity(n)
}

// floor rounds down to a multiple of step, also below zero.
func floor(n, step terms.Number) terms.Number { return n - (n%step+step)%step }

// IsRange reports whether a term is a number with too many values to list them.
func IsRange(t *terms.Term) bool {
	return t.Kind == terms.KindQuantity && (t.Step == 0 || (t.Max-t.Min)/t.Step >= 7)
}

// OnlyListed reports whether the tests of a range without a step name several single numbers, and no bound.
// In a party's copy, the numbers between them may be values that the file does not allow.
func OnlyListed(t *terms.Term, tests []terms.Test) bool {
	named := Named(tests)
	hasSeveral := slices.ContainsFunc(named, func(v terms.Value) bool { return !v.Equal(named[0]) })
	isOther := func(x terms.Test) bool { return x.Op != terms.OpIn }
	return t.Kind == terms.KindQuantity && t.Step == 0 && hasSeveral && !slices.ContainsFunc(tests, isOther)
}

// Stretches cuts the range of a quantity wherever one of the tests changes its result.
func Stretches(t *terms.Term, tests []terms.Test) []Choice {
	grain := max(t.Step, 1)
	last := t.Min + floor(t.Max-t.Min, grain)
	starts, named := []terms.Number{t.Min}, map[terms.Number]bool{}
	for _, v := range Named(tests) {
		at := t.Min + floor(v.Quantity-t.Min, grain)
		starts, named[v.Quantity] = append(starts, at, at+grain), true
	}
	slices.Sort(starts)
	var all []Choice
	for _, n := range starts {
		if v := terms.Quantity(n); n >= t.Min && n <= last && (all == nil || outcomes(tests, &all[len(all)-1].Low) != outcomes(tests, &v)) {
			all = append(all, Choice{Low: v, Above: t.Step == 0 && n > t.Min && !named[n]})
		}
	}
	for i := range all {
		all[i].High = terms.Quantity(last)
		if i+1 < len(all) {
			all[i].High, all[i].Below = terms.Quantity(all[i+1].Low.Quantity-grain), t.Step == 0 && !all[i+1].Above
		}
	}
	return all
}

// outcomes returns a key that two values of a term share if no test tells them apart.
func outcomes(tests []terms.Test, v *terms.Value) string {
	key := make([]byte, len(tests))
	for i := range tests {
		if holds(tests[i], v) {
			key[i] = 1
		}
	}
	return string(key)
}

// holds applies a test to a value of its term. nil is a text without the term.
func holds(t terms.Test, v *terms.Value) bool {
	if v == nil {
		return t.Holds(nil)
	}
	return t.Holds([]terms.Setting{{Term: t.Term, Value: *v}})
}

// Named returns the values that tests name.
func Named(tests []terms.Test) (all []terms.Value) {
	for _, t := range tests {
		all = append(all, t.Values...)
	}
	return all
}

// TestsByTerm returns, by the id of a term, all tests of it in score sheets, limits and links.
func TestsByTerm(s *model.Scenario) map[string][]terms.Test {
	all := map[string][]terms.Test{}
	add := func(lists ...[]terms.Test) {
		for _, tests := range lists {
			for _, t := range tests {
				all[t.Term] = append(all[t.Term], t)
			}
		}
	}
	for i := range s.Parties {
		for _, score := range s.Parties[i].Scores {
			all[score.Term] = append(all[score.Term], score.Test)
		}
		if p := s.Parties[i].Policy; p != nil {
			add(p.RedLines...)
			add(p.Needs...)
		}
	}
	for _, r := range s.Requirements {
		add(r.If, r.Then)
	}
	return all
}

// choicesOf returns choices of a term among which each outcome of the tests occurs. Those of a range
// or a list are all its values. Of other durations and sets, it takes the values in drafts and one
// for each further outcome; complete is false if there are too many of these.
func choicesOf(t *terms.Term, tests []terms.Test, inDrafts []terms.Value) (all []Choice, complete bool) {
	if IsRange(t) {
		return Stretches(t, tests), true
	}
	named, seen := Named(tests), map[string]bool{}
	slices.SortStableFunc(named, func(a, b terms.Value) int { return cmp.Compare(magnitude(&a), magnitude(&b)) })
	for _, v := range Values(t, slices.Concat(inDrafts, named)) {
		all, seen[outcomes(tests, &v)] = append(all, Choice{Low: v, High: v}), true
	}
	add := func(v terms.Value) {
		if key := outcomes(tests, &v); !seen[key] && t.Fault(v) == "" {
			all, seen[key] = append(all, Choice{Low: v, High: v}), true
		}
	}
	switch t.Kind {
	case terms.KindDuration:
		for _, by := range []terms.Duration{terms.Day, terms.Hour, 1} {
			for _, v := range named {
				add(terms.Span(max(v.Duration.Nominal()-by, 0)))
				add(terms.Span(v.Duration.Nominal() + by))
			}
		}
	case terms.KindSet: // a test asks whether a set contains another, so only unions differ
		add(terms.Set())
		for i := 0; i < len(all) && len(all) <= maxSets; i++ {
			for _, v := range named {
				add(terms.Set(slices.Concat(all[i].Low.Set, v.Set)...))
			}
		}
	}
	return all, t.Kind != terms.KindSet || len(all) <= maxSets
}

const maxSets = 1024

// Values returns the values that a user can choose for a term, numbers and durations from the
// smallest. If the term does not list its values, these are its ends, the named values, and the
// numbers next to them.
func Values(t *terms.Term, named []terms.Value) []terms.Value {
	all := []terms.Value{terms.Flag(true), terms.Flag(false), terms.Quantity(t.Min), terms.Quantity(t.Max)}
	for _, o := range t.Options {
		all = append(all, terms.Choice(o))
	}
	for _, d := range t.Durations {
		all = append(all, terms.Span(d))
	}
	step := cmp.Or(t.Step, terms.One)
	for n := t.Min; n < t.Max && !IsRange(t); n += step {
		all = append(all, terms.Quantity(n))
	}
	for _, v := range named {
		if all = append(all, v); t.Kind == terms.KindQuantity {
			at := t.Min + (v.Quantity-t.Min)/step*step
			all = append(all, terms.Quantity(at-step), terms.Quantity(at), terms.Quantity(at+step))
		}
	}
	listed := map[string]bool{}
	all = slices.DeleteFunc(all, func(v terms.Value) bool {
		if v.Kind != t.Kind || listed[v.String()] || t.Fault(v) != "" {
			return true
		}
		listed[v.String()] = true
		return false
	})
	slices.SortStableFunc(all, func(a, b terms.Value) int {
		return cmp.Or(cmp.Compare(a.Quantity, b.Quantity), cmp.Compare(a.Duration.Nominal(), b.Duration.Nominal()))
	})
	return all
}
