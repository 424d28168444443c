package scenarios

// Unread is something that may be a limit, and that only its author's words hold: a cell of a spreadsheet
// that an import could not read. The mediator's briefing quotes it. Nothing is computed from it.
type Unread struct {
	Party   string // the id of the capital that it is about, or ""
	Term    string // the id of the term, or ""
	Heading string // what it stood under, such as "Red line"
	Words   string
}

// unread reads the key "unread".
func (p *parser) unread(f value) {
	for _, x := range f.at("unread").asList() {
		p.checkMapping(x, `an "unread" entry`, keysOf["unread"])
		u := Unread{Party: readKey(x, "party", p.oneCapital), Heading: readKey(x, "heading", p.text)}
		if v, given := x.get("term"); given {
			if t := p.useTerm(v); t != nil {
				u.Term = t.ID
			}
		}
		u.Words = p.text(p.need(x, "words", "a description of the limit"))
		p.scenario.Unread = append(p.scenario.Unread, u)
	}
}

// wordsByTerm reads the keys "written" and "refers" of a capital.
func (p *parser) wordsByTerm(v value) map[string][]string {
	all := map[string][]string{}
	for _, e := range p.pairs(v, "{troops: Same as North}") {
		t := p.findTerm(v.keyOf(e))
		if t == nil {
			continue
		}
		for _, cell := range v.valueOf(e).asList() {
			all[t.ID] = append(all[t.ID], p.text(cell))
		}
	}
	return all
}
