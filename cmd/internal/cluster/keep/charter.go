package keep

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// addCharter adds the capitals, groups, terms and procedures. They come from the record, since a backup has no other file.
func (m *mapping) addCharter(c *terms.Charter, newcomers ...string) {
	var capitals, groups, declared, procedures mapping
	for _, x := range c.Capitals {
		capitals.add(word(x.ID), capital(&x, slices.Contains(newcomers, x.ID)))
	}
	for _, x := range c.Groups {
		groups.add(word(x.Name), words(x.Capitals))
	}
	for _, x := range c.Terms {
		declared.add(word(x.ID), term(&x))
	}
	for _, x := range c.Procedures {
		procedures.addBlock(word(x.Name), procedure(&x, c.Zone))
	}
	m.addBlock("capitals", capitals)
	m.addBlock("groups", groups)
	m.addBlock("terms", declared)
	m.addBlock("procedures", procedures)
}

func capital(c *terms.Capital, isNewcomer bool) string {
	var m, weights mapping
	for _, w := range c.Weights {
		weights.add(word(w.Name), scenarios.WriteNumber(w.Value))
	}
	m.add("name", word(cmp.Or(c.Name, c.ID)))
	m.add("role", terse.Only(c.Role != terms.Mediator, word(c.Role)))
	m.add("weights", weights.String())
	m.add("voter", terse.Only(c.NonVoter, "false"))
	m.add("founder", terse.Only(isNewcomer, "false"))
	return m.String()
}

func term(t *terms.Term) string {
	var m mapping
	m.add(string(t.Kind), cmp.Or(allowed(t), "any"))
	m.add("step", number(t.Step))
	m.add("unit", word(t.Unit))
	m.add("title", word(t.Title))
	m.add("reserved_to", words(t.ReservedTo))
	return m.String()
}

// allowed writes the values that a term can have.
func allowed(t *terms.Term) string {
	switch t.Kind {
	case terms.KindChoice:
		var titled mapping
		for i, title := range t.Titles {
			titled.add(word(t.Options[i]), scenarios.WriteText(title))
		}
		return cmp.Or(titled.String(), words(t.Options))
	case terms.KindQuantity:
		return scenarios.WriteNumber(t.Min) + ".." + scenarios.WriteNumber(t.Max)
	case terms.KindDuration:
		return listOf(t.Durations, span)
	case terms.KindSet:
		return words(t.Members)
	}
	return "true"
}

func procedure(p *terms.Procedure, zone terms.Zone) (m mapping) {
	m.add("on_amendment", word(p.OnAmendment))
	m.add("proposers", words(p.Proposers))
	m.add("amenders", words(p.Amenders))
	m.add("callers", words(p.Callers))
	m.add("binds", words(p.Binds))
	var stages []string
	for i, s := range p.Stages {
		var stage mapping
		stage.add("name", terse.Only(s.Name != count(i+1), word(s.Name)))
		stage.add("members", words(s.Members))
		stage.add("rule", rule(s.Rule))
		stage.add("window", moment(terms.Moment{After: s.Window, At: s.Closes}, zone))
		stage.add("silence", word(s.Silence))
		stage.add("decides", word(decides(s)))
		stages = append(stages, "- "+stage.String())
	}
	m.addBlock("stages", stages)
	return m
}

// decides spells out the default in a stage with "no_objection_from", as a file must.
func decides(s terms.Stage) terms.DecisionTime {
	if s.Decides == "" && hasVetoList(s.Rule) {
		return terms.WhenWon
	}
	return s.Decides
}

func hasVetoList(r terms.Rule) bool {
	return r.Kind == terms.RuleNoObjectionFrom || slices.ContainsFunc(r.Rules, hasVetoList)
}

func rule(r terms.Rule) string {
	if r.Kind == terms.RuleUnanimous || r.Kind == terms.RuleConsensus {
		return string(r.Kind)
	}
	return scenarios.WriteRule(r)
}
