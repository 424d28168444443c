package parser

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// ParseAgenda reads a file of format 2 that declares no terms, for a conference with an open agenda. The result has only
// its charter and its plans. A term is words unless a plan computes with it, whatever the parties' limits do with it.
// For any other file, and for one with a mistake in these parts, the result is nil.
func ParseAgenda(origin model.Origin, file string, src []byte) *model.Scenario {
	p, err := ReadRespelled(file, src, func(p *Parser, f syntax.Value) {
		p.Origin, p.Scenario.Origin = origin, origin
		p.readUpToPlans(f)
	})
	if err != nil || !p.Defaults.OwnWords || p.Inference == nil {
		return nil
	}
	return p.Scenario
}

// takesAnyWords reports whether a term is one of words on an open agenda.
func (p *Parser) takesAnyWords(t *terms.Term) bool {
	return t.Kind == terms.KindChoice && p.Scenario.Charter.Rules().HasOpenAgenda()
}
