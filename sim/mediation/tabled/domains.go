package tabled

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
)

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

// IsOffScale reports whether the rules refused a move for a number, a duration or a capital that its term does not
// allow. A version leaves out such a move: it has changed nothing, and its refusal tells what the term allows.
func (t *Table) IsOffScale(e *terms.Entry) bool {
	return e.Result.Code == terms.RefusedMalformed && slices.ContainsFunc(ValuesIn(e.Move), func(x terms.Setting) bool {
		term := t.whole.Charter.Term(x.Term)
		return term != nil && term.Kind != terms.KindChoice && term.Kind == x.Value.Kind && term.Fault(x.Value) != ""
	})
}
