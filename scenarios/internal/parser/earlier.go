package parser

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// Releases up to 0.9.0 made numbers and lengths of values such as "20 km" and 0600 hours. What they have stored
// beside the text of a file still has those.

// ParseEarlier is like [Parse], but infers the terms of a file without "format: 2" as releases up to 0.9.0 did.
func ParseEarlier(file string, src []byte) (*model.Scenario, error) {
	p, err := ReadRespelled(file, src, func(p *Parser, f syntax.Value) {
		p.isEarlier = true
		p.Read(f)
	})
	if err != nil {
		return nil, err
	}
	p.Scenario.Warnings = syntax.SortProblems(p.Warnings)
	return p.Scenario, nil
}

// UnderCharter returns the scenario with the text src for a stored charter, which can be nil. That is s itself,
// unless only [ParseEarlier] gives the terms the kinds that they have there.
func UnderCharter(s *model.Scenario, stored *terms.Charter, src []byte) *model.Scenario {
	if stored == nil || hasKindsOf(s, stored) {
		return s
	}
	earlier, err := ParseEarlier(s.File, src)
	if err != nil || !hasKindsOf(earlier, stored) {
		return s
	}
	return earlier
}

// hasKindsOf reports whether each term that a scenario shares with a stored charter has the same kind in both.
func hasKindsOf(s *model.Scenario, stored *terms.Charter) bool {
	return !slices.ContainsFunc(s.Charter.Terms, func(t terms.Term) bool {
		other := stored.Term(t.ID)
		return other != nil && other.Kind != t.Kind
	})
}
