package briefing

import (
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/analyst/feasible"
)

// isTooNarrow reports whether a limit lies outside the values that a search tries.
func (t *Talks) isTooNarrow() bool { return feasible.TooNarrow(t.s) != nil }

// triedValues says over which inferred values a search went, and how to widen them. It is "" for declared terms.
func (t *Talks) triedValues() string {
	if !t.s.InfersTerms || t.reader != "" {
		return ""
	}
	tried := filled(each(t.s.Charter.Terms, valuesOf)...)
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
		span := scenarios.WriteNumber(t.Min) + only(t.Max > t.Min, " to "+scenarios.WriteNumber(t.Max))
		values = []string{strings.TrimSpace(span + " " + t.Unit)}
	case terms.KindDuration:
		values = each(t.Durations, terms.Duration.Words)
	case terms.KindSet:
		values = t.Members
	default:
		values = t.Options
	}
	return t.Name() + ": " + some(values, "or")
}
