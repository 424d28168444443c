package agenda

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Listed returns the plans that all capitals can read: all but the working plans that no listed plan names.
func Listed(s *model.Scenario) []model.Plan {
	listed := &model.Scenario{Plans: slices.DeleteFunc(slices.Clone(s.Plans), func(p model.Plan) bool { return p.Working })}
	for i := 0; i < len(listed.Plans); i++ { // the list can grow
		for _, id := range listed.Plans[i].Draft.Plans(s.PlanOfStep) {
			if p := s.Plan(id); p != nil && listed.Plan(id) == nil {
				listed.Plans = append(listed.Plans, *p)
			}
		}
	}
	return listed.Plans
}

// Extra is what a charter tells of a term, and no listed plan does.
type Extra struct {
	Term    *terms.Term
	IsWhole bool          // no listed plan names the term
	Values  []terms.Value // of a quantity, these are its bounds
}

// Unlisted returns the terms and values of a fixed agenda that no listed plan has.
func Unlisted(s *model.Scenario) (all []Extra) {
	named, used := map[string]bool{}, map[string][]terms.Value{}
	note := terms.Rewriter{Term: func(id string) string {
		named[id] = true
		return id
	}, Value: func(id string, v terms.Value) terms.Value {
		used[id] = append(used[id], v)
		for _, member := range v.Set {
			used[id] = append(used[id], terms.Set(member))
		}
		return v
	}}
	for _, p := range Listed(s) {
		note.Draft(p.Draft)
	}
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		values := slices.DeleteFunc(declared(t), func(v terms.Value) bool { return slices.ContainsFunc(used[t.ID], v.Equal) })
		if !named[t.ID] || len(values) > 0 || hasUnusedNumber(t, used[t.ID]) {
			all = append(all, Extra{t, !named[t.ID], values})
		}
	}
	return all
}

// hasUnusedNumber reports whether a term is a range with a number that is not among some values.
func hasUnusedNumber(t *terms.Term, used []terms.Value) bool {
	if t.Kind != terms.KindQuantity {
		return false
	}
	for n := t.Min; n <= t.Max; n += max(t.Step, 1) { // it ends at the first gap
		if !slices.ContainsFunc(used, terms.Quantity(n).Equal) {
			return true
		}
	}
	return false
}

// declared lists the values that stand in the declaration of a term.
func declared(t *terms.Term) (values []terms.Value) {
	for _, option := range t.Options {
		values = append(values, terms.Choice(option))
	}
	for _, d := range t.Durations {
		values = append(values, terms.Span(d))
	}
	for _, member := range t.Members {
		values = append(values, terms.Set(member))
	}
	if t.Kind == terms.KindQuantity {
		values = append(values, terms.Quantity(t.Min), terms.Quantity(t.Max))
	}
	return values
}
