package scenarios

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Releases up to 0.9.0 made numbers and lengths of values such as "20 km" and 0600 hours. What they have stored
// beside the text of a file still has those.

// ParseEarlier is like [Parse], but infers the terms of a file without "format: 2" as releases up to 0.9.0 did.
func ParseEarlier(file string, src []byte) (*Scenario, error) {
	p, err := readRespelled(file, src, func(p *parser, f value) {
		p.isEarlier = true
		p.read(f)
	})
	if err != nil {
		return nil, err
	}
	p.scenario.Warnings = sortProblems(p.warnings)
	return p.scenario, nil
}

// Under returns the scenario with the text src for a stored charter, which can be nil. That is s itself, unless
// only [ParseEarlier] gives the terms the kinds that they have there.
func (s *Scenario) Under(stored *terms.Charter, src []byte) *Scenario {
	fits := func(s *Scenario) bool {
		return !slices.ContainsFunc(s.Charter.Terms, func(t terms.Term) bool {
			other := stored.Term(t.ID)
			return other != nil && other.Kind != t.Kind
		})
	}
	if stored == nil || fits(s) {
		return s
	}
	if earlier, err := ParseEarlier(s.File, src); err == nil && fits(earlier) {
		return earlier
	}
	return s
}
