package scenarios

import "slices"

// nodes reads one node or more: what [parser.someCapitals] reads, and the word everything.
func (p *parser) nodes(v value) []string { return p.someOf(v, p.findNodes) }

// findNodes returns the nodes that one word names. Unlike everyone, everything includes the observers.
func (p *parser) findNodes(v value) []string {
	if !p.isEverything(v) || len(p.idsNamed(v, p.capitalWords())) > 0 {
		return p.findCapitals(v)
	}
	p.addWork(v.pos, nodeWork*len(p.scenario.Charter.Capitals))
	return p.capitalWords()
}

// isEverything reports whether a value is that word, and no capital or group has it as its id.
func (p *parser) isEverything(v value) bool { return v.is("everything") && !p.isTaken(v.text) }

// leaders reads the word after "leader" in a condition, and returns those of its nodes that can lead.
func (p *parser) leaders(v value) []string {
	var named []string
	if p.groups.done[v.text] == nil && len(sameWords(v.text, p.capitalWords())) > 0 {
		named = []string{p.oneCapital(v)} // a capital wins over a group that is spelled alike
	} else {
		named = p.findNodes(v)
	}
	voters := slices.DeleteFunc(slices.Clone(named), func(id string) bool {
		c := p.scenario.Charter.Capital(id)
		return c == nil || !c.VotesInRaft()
	})
	if len(voters) == 0 {
		p.checkLeader(v, named...)
	}
	return voters
}

// leaderClaim reads a mapping with the key "leader". Of several nodes, one is enough.
func (p *parser) leaderClaim(v value) (e Expectation) {
	what := v.at("leader")
	if p.meansNobody(what) {
		return Expectation{NoLeader: true}
	}
	ids := p.leaders(what)
	if len(ids) == 1 {
		return Expectation{Leader: ids[0]}
	}
	for _, id := range ids {
		e.Any = append(e.Any, p.claim(v.lacking("at", "not").withValue("leader", what.withText(id, what.pos))))
	}
	return e
}
