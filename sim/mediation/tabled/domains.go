package tabled

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// AddDomains lists what a version still tells of the values that its file allows, although nobody has tabled them.
// The charter and the record are the version's own, so the list cannot miss what the filter has left.
func (all *Texts) AddDomains(charter *terms.Charter, record []terms.Entry) {
	moves := terse.Each(record, func(e terms.Entry) terms.Move { return e.Move })
	for _, x := range charter.Terms {
		switch {
		case x.Kind == terms.KindSet, x.Kind == terms.KindQuantity && keepsEnds(&x, moves):
			all.AddDomain(&x)
		case x.Step != 0:
			all.Add("Step size of "+quoted(x.Name()), x.Step.String()+", from "+x.Min.String())
		}
	}
}

// AddDomain lists all values that an article allows.
func (all *Texts) AddDomain(x *terms.Term) {
	if x.Kind == terms.KindQuantity {
		scale := x.Min.String() + " to " + labelOf(x, terms.Quantity(x.Max))
		if x.Step != 0 {
			scale += ", in steps of " + x.Step.String()
		}
		all.Add("Scale of "+quoted(x.Name()), scale)
		return
	}
	options := terse.Each(x.Options, func(id string) string { return x.Label(terms.Choice(id)) })
	values := slices.Concat(options, terse.Each(x.Durations, terms.Duration.String), x.Members)
	all.Add("Values of "+quoted(x.Name()), strings.Join(values, "; "))
}

// keepsEnds reports whether a quantity has the ends of the file in a version. A scale of a few values does.
// So does a range that has refused a move: the refusal has told it to all, and the version must refuse again.
func keepsEnds(x *terms.Term, moves []terms.Move) bool {
	refuses := false
	check := names(func(term string, v terms.Value) (string, terms.Value) {
		if term == x.ID && v.Kind == terms.KindQuantity && x.Fault(v) != "" {
			refuses = true
		}
		return term, v
	})
	for _, m := range moves {
		check.move(terms.Move{Term: m.Term, Value: m.Value, Set: m.Set})
		if m.Draft != nil {
			check.move(terms.Move{Set: m.Draft.Terms})
		}
	}
	return refuses || !feasible.IsRange(x)
}
