package parser

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// ParseFrom is like [Parse] for a text with any origin.
func ParseFrom(origin model.Origin, file string, src []byte) (*model.Scenario, error) {
	if origin == model.OwnFile {
		return Parse(file, src)
	}
	p, err := ReadRespelled(file, src, func(p *Parser, f syntax.Value) {
		p.Origin, p.Scenario.Origin = origin, origin
		p.Read(f)
	})
	if err != nil {
		return nil, err
	}
	p.Scenario.Warnings = syntax.SortProblems(p.Warnings)
	return p.Scenario, nil
}

// UnderCharter returns the scenario with the text src for a stored charter, which can be nil. That is s itself,
// unless only [model.StoredUpTo9] gives the terms the kinds that they have there.
func UnderCharter(s *model.Scenario, stored *terms.Charter, src []byte) *model.Scenario {
	if stored == nil || hasKindsOf(s, stored) {
		return s
	}
	earlier, err := ParseFrom(model.StoredUpTo9, s.File, src)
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
