package tabled

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
)

// AddDomains lists what a version still tells of the values that its file allows, although nobody has tabled them.
// The charter and the record are the version's own, so the list cannot miss what the filter has left.
func (all *Texts) AddDomains(charter *terms.Charter, record []terms.Entry) {
	moves := terse.Each(record, func(e terms.Entry) terms.Move { return e.Move })
	for _, x := range charter.Terms {
		if hasRefused(&x, moves) {
			all.AddDomain(&x)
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

// hasRefused reports whether the range or the capitals that a term allows have refused a move. Only then does a
// version keep them: the refusal has told them to all, and the version must refuse again.
func hasRefused(x *terms.Term, moves []terms.Move) bool {
	if x.Kind != terms.KindQuantity && x.Kind != terms.KindSet {
		return false
	}
	refuses := false
	check := names(func(term string, v terms.Value) (string, terms.Value) {
		if term == x.ID && v.Kind == x.Kind && x.Fault(v) != "" {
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
	return refuses
}
