// Package shared has what both the model and the parser need, and what users must not see.
// The model cannot import the parser, and every name that the model exports is public for ever.
package shared

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// UnderCharter is set by the parser, for the deprecated method Scenario.Under. Both scenarios are a *model.Scenario.
var UnderCharter func(scenario any, stored *terms.Charter, src []byte) any

// FailedOutcomes has the outcomes for which the word "failed" stands.
var FailedOutcomes = []terms.Outcome{terms.Vetoed, terms.Rejected, terms.Lapsed, terms.Withdrawn}

// HasLimit reports whether a list of red lines or needs has one with exactly these tests.
func HasLimit(all [][]terms.Test, limit []terms.Test) bool {
	same := func(a, b terms.Test) bool {
		return a.Term == b.Term && a.Op == b.Op && slices.EqualFunc(a.Values, b.Values, terms.Value.Equal)
	}
	return slices.ContainsFunc(all, func(x []terms.Test) bool { return slices.EqualFunc(x, limit, same) })
}
