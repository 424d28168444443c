package briefing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
)

// isTooNarrow reports whether a limit lies outside the values that a search tries.
func (t *Talks) isTooNarrow() bool { return feasible.TooNarrow(t.s) != nil }

// triedValues says over which inferred values a search went, and how to widen them. It is "" for declared terms.
func (t *Talks) triedValues() string {
	if !t.s.InfersTerms || t.reader != "" {
		return ""
	}
	tried := filled(terse.Each(t.s.Charter.Terms, valuesOf)...)
	if len(tried) == 0 {
		return ""
	}
	return "Only values inferred from the plans were tried (" + strings.Join(tried, "; ") + "). " +
		"To try others, declare them: " + t.s.BlankDeclaration()
}

func valuesOf(t terms.Term) string {
	var values []string
	switch t.Kind {
	case terms.KindFlag:
		return ""
	case terms.KindQuantity:
		span := scenarios.WriteNumber(t.Min) + terse.Only(t.Max > t.Min, " to "+scenarios.WriteNumber(t.Max))
		values = []string{strings.TrimSpace(span + " " + t.Unit)}
	case terms.KindDuration:
		values = terse.Each(t.Durations, terms.Duration.Words)
	case terms.KindSet:
		values = t.Members
	default:
		values = t.Options
	}
	return t.Name() + ": " + some(values, "or")
}

// triedInDispute is like triedValues, for the terms on which some plans fail. The example is a private draft,
// because a file that declares one term must declare them all.
func (t *Talks) triedInDispute(failed []Remedy) (note, example string) {
	if !t.s.InfersTerms {
		return "", ""
	}
	var disputed []terms.Term
	for _, r := range failed {
		for _, x := range t.s.Charter.Terms {
			isNew := !slices.ContainsFunc(disputed, func(y terms.Term) bool { return y.ID == x.ID })
			if !isNew || x.Kind == terms.KindFlag || !slices.Contains(r.disputed, x.ID) {
				continue
			}
			disputed = append(disputed, x)
			example = cmp.Or(example, t.draftToTry(r.paper, x))
		}
	}
	if disputed == nil {
		return "", ""
	}
	note = "For the terms in dispute, only the values in the file were tried (" + strings.Join(terse.Each(disputed, valuesOf), "; ") + ")."
	if !slices.ContainsFunc(disputed, func(x terms.Term) bool { return len(x.Options) != 1 }) {
		names := some(terse.Each(disputed, func(x terms.Term) string { return x.Name() }), "and")
		note = "No compromise was tried, because the file has only one value for " + terse.Only(len(disputed) > 1, "each of ") + names + "."
	}
	return wording.Clean(note + " To try another value, add a private draft with that value to the file's plans, as in"), example
}

// draftToTry writes a private draft that gives a term of a plan another value.
func (t *Talks) draftToTry(p *paper, term terms.Term) string {
	id := "idea"
	for n := 2; t.s.Plan(id) != nil; n++ {
		id = fmt.Sprint("idea-", n)
	}
	return fmt.Sprintf("plans: {%s: {based_on: %s, working: true, terms: {%s: YOUR VALUE}}}",
		id, scenarios.WriteText(p.plan.ID), scenarios.WriteText(term.ID))
}
