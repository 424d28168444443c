package parser

import (
	"github.com/parley-sim/parley/scenarios/internal/hook"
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

func init() {
	hook.ParseEarlier = func(file string, src []byte) (any, error) { return ParseEarlier(file, src) }
}
