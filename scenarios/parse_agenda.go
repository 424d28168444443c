package scenarios

import "github.com/parley-sim/parley/node/terms"

// ParseAgenda reads a file of format 2 that declares no terms, for a conference with an open agenda. The result has only
// its charter and its plans. A term is words unless a plan computes with it, whatever the parties' limits do with it.
// For any other file, and for one with a mistake in these parts, the result is nil.
func ParseAgenda(file string, src []byte) *Scenario {
	p, err := readRespelled(file, src, func(p *parser, f value) { p.readUpToPlans(f) })
	if err != nil || !p.format2 || p.inference == nil {
		return nil
	}
	return p.scenario
}

// takesAnyWords reports whether a term is one of words on an open agenda.
func (p *parser) takesAnyWords(t *terms.Term) bool {
	return t.Kind == terms.KindChoice && p.scenario.Charter.Rules().HasOpenAgenda()
}
