package scenarios

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// linter looks for probable mistakes in a scenario that has been read without errors.
type linter struct {
	*parser

	settings map[string][]terms.Setting // by the id of a plan: what it sets, in its draft or by an amendment
	proposed map[string]terms.Duration  // by the id of a plan: how long after the start the script can first propose it
}

// lint adds warnings about what is allowed, but is probably a mistake. The file must have no
// errors. Other warnings are added where a value is read: see [reader.warn].
func (p *linter) lint(f value) {
	p.settings, p.proposed = map[string][]terms.Setting{}, map[string]terms.Duration{}
	for i := range p.scenario.Plans {
		p.settings[p.scenario.Plans[i].ID] = slices.Clip(p.scenario.Plans[i].Draft.Terms)
	}
	for _, s := range p.scenario.Script {
		if s.Move == nil {
			continue
		}
		p.settings[s.Move.Plan] = append(p.settings[s.Move.Plan], s.Move.Set...)
		if s.Move.Verb == terms.VerbPropose {
			at := terms.Duration(0) // a step without "at" can run at any time
			if s.At != nil {
				at = s.At.Min
			}
			if first, known := p.proposed[s.Move.Plan]; !known || at < first {
				p.proposed[s.Move.Plan] = at
			}
			p.used[child("plans", s.Move.Plan)] = true
		}
	}
	if plan := p.scenario.OpenedByBargainer(); plan != nil {
		p.used[child("plans", plan.ID)] = true
	}
	for _, e := range p.expectedLeaves() {
		if e.Not && e.Recorded+e.Refused == "" { // perhaps nobody should propose the plan
			p.used[child("plans", e.Plan)] = true
		}
	}
	p.lintUnused(f)
	for i := range p.scenario.Charter.Procedures {
		proc := &p.scenario.Charter.Procedures[i]
		for j, x := range stagesIn(procedureIn(f, proc.Name)) {
			p.lintStage(proc, j, x)
		}
	}
	for i := range p.scenario.Plans {
		p.lintAgreement(&p.scenario.Plans[i], f.at("plans", p.scenario.Plans[i].ID), p.wholePlans[i].has("lasts"))
	}
	p.lintCycles(f.at("plans"))
	p.lintWeights(f.at("capitals"))
	p.lintConditionalConsents(f.at("script").asList())
	p.lintNeeds(f)
	p.lintAccepts(f)
	p.lintOnlyNotes(f)
	p.lintScript(f.at("script").asList())
	p.lintExpectations(f.at("expect").asList())
	p.lintVetoed(f)
	p.lintPlusTimes(f.at("script").asList())
	p.lintUnsettled(f.at("script").asList())
	p.lintRandomDelays(f.at("script").asList())
	p.lintOpenWithin(f)
	p.lintEarlyWithin(f)
	p.lintStart()
	for _, v := range negatable(f) {
		p.lintNegations(v)
	}
	p.lintScores(f)
	p.lintOtherwise(f)
	p.lintBargains(f)
	p.lintTrailingLogs(f.at("machines"))
}

// hasProgram reports whether a program plays one of the capitals.
func (p *linter) hasProgram() bool {
	return slices.ContainsFunc(p.scenario.Parties, func(x Party) bool { return x.Policy != nil && len(x.Policy.Program) > 0 })
}
