package feasible

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// TooNarrow returns the inferred terms on which a limit lies outside the values that the texts give them.
// A search tries only those values, so it then proves nothing by finding no deal.
func TooNarrow(s *model.Scenario) (ids []string) {
	if !s.InfersTerms {
		return nil
	}
	tests := map[string][]terms.Test{}
	for _, p := range s.Parties {
		if p.Policy != nil {
			for _, x := range slices.Concat(slices.Concat(p.Policy.RedLines, p.Policy.Needs)...) {
				tests[x.Term] = append(tests[x.Term], x)
			}
		}
		for _, x := range p.Scores {
			tests[x.Term] = append(tests[x.Term], x.Test)
		}
	}
	for i := range s.Charter.Terms {
		if t := &s.Charter.Terms[i]; hasUntriedAnswers(t, tests[t.ID]) {
			ids = append(ids, t.ID)
		}
	}
	return ids
}

// hasUntriedAnswers reports whether some comparisons judge a value that a term cannot have unlike all that it can.
func hasUntriedAnswers(t *terms.Term, tests []terms.Test) bool {
	var values []terms.Value
	if t.Kind == terms.KindQuantity {
		values = append(values, terms.Quantity(t.Min), terms.Quantity(t.Max))
	}
	for _, d := range t.Durations {
		values = append(values, terms.Span(d))
	}
	for _, x := range tests {
		values = append(values, aroundBound(x)...)
	}
	isTried := map[string]bool{}
	for _, v := range values {
		var answers []bool
		for _, x := range tests {
			answers = append(answers, x.Holds([]terms.Setting{{Term: t.ID, Value: v}}))
		}
		key := fmt.Sprint(answers)
		isTried[key] = isTried[key] || t.Fault(v) == ""
	}
	for _, tried := range isTried {
		if !tried {
			return true
		}
	}
	return false
}

// aroundBound returns the bound of a comparison, and its two neighbours.
func aroundBound(x terms.Test) []terms.Value {
	if x.Op == terms.OpIn || x.Op == terms.OpNot || len(x.Values) == 0 {
		return nil
	}
	switch v := x.Values[0]; v.Kind {
	case terms.KindQuantity:
		return []terms.Value{terms.Quantity(v.Quantity - 1), v, terms.Quantity(v.Quantity + 1)}
	case terms.KindDuration:
		return []terms.Value{terms.Span(max(0, v.Duration.Nominal()-1)), v, terms.Span(v.Duration.Nominal() + 1)}
	}
	return nil
}
