package parser

import (
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// unread reads the key "unread".
func (p *Parser) unread(f syntax.Value) {
	for _, x := range f.At("unread").AsList() {
		p.checkMapping(x, `an "unread" entry`, syntax.KeysOf["unread"])
		u := model.Unread{Party: syntax.ReadKey(x, "party", p.oneCapital), Heading: syntax.ReadKey(x, "heading", p.Text)}
		if v, given := x.Get("term"); given {
			if t := p.useTerm(v); t != nil {
				u.Term = t.ID
			}
		}
		u.Words = p.Text(p.Need(x, "words", "a description of the limit"))
		p.Scenario.Unread = append(p.Scenario.Unread, u)
	}
}

// wordsByTerm reads the keys "written" and "refers" of a capital.
func (p *Parser) wordsByTerm(v syntax.Value) map[string][]string {
	all := map[string][]string{}
	for _, e := range p.Pairs(v, "{troops: Same as North}") {
		t := p.findTerm(v.KeyOf(e))
		if t == nil {
			continue
		}
		for _, cell := range v.ValueOf(e).AsList() {
			all[t.ID] = append(all[t.ID], p.Text(cell))
		}
	}
	return all
}
