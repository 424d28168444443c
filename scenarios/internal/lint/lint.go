package lint

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// Linter looks for probable mistakes in a scenario that has been read without errors.
type Linter struct {
	*syntax.Reader

	Scenario   *model.Scenario
	Used       map[string]bool // the paths of the terms, rules, procedures and plans that the file uses
	Incidents  []string        // the texts of the reports of violations
	WholePlans []syntax.Value  // with what each plan takes from the one that it is based on
	VetoTests  []VetoTest

	// These come from the parser.
	Everyone     func() []string
	SomeCapitals func(syntax.Value) []string
	StageNames   func(*model.Plan) []string
	Voters       func(ids []string) []terms.Voter

	settings map[string][]terms.Setting // by the id of a plan: what it sets, in its draft or by an amendment
	proposed map[string]terms.Duration  // by the id of a plan: how long after the start the script can first propose it

	hasOtherAuthors bool // bargainers or programs can write texts that the file does not have
}

// Lint adds warnings about what is allowed, but is probably a mistake. The file must have no
// errors. Other warnings are added where a value is read: see [syntax.Reader.Warn].
// Only checkVetoes and checkNegations add errors.
func (p *Linter) Lint(f syntax.Value) {
	p.checkVetoes(f) // first, because too much work ends the linting
	for _, v := range negatable(f) {
		p.checkNegations(v)
	}
	p.settings, p.proposed = map[string][]terms.Setting{}, map[string]terms.Duration{}
	p.hasOtherAuthors = p.hasProgram() || p.Scenario.Bargains()
	for i := range p.Scenario.Plans {
		p.settings[p.Scenario.Plans[i].ID] = slices.Clip(p.Scenario.Plans[i].Draft.Terms)
	}
	for _, s := range p.Scenario.Script {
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
			p.Used[syntax.ChildPath("plans", s.Move.Plan)] = true
		}
	}
	if plan := p.Scenario.OpenedByBargainer(); plan != nil {
		p.Used[syntax.ChildPath("plans", plan.ID)] = true
	}
	for _, e := range p.expectedLeaves() {
		if e.Not && e.Recorded+e.Refused == "" { // perhaps nobody should propose the plan
			p.Used[syntax.ChildPath("plans", e.Plan)] = true
		}
	}
	p.lintUnused(f)
	for i := range p.Scenario.Charter.Procedures {
		proc := &p.Scenario.Charter.Procedures[i]
		for j, x := range StagesIn(ProcedureIn(f, proc.Name)) {
			p.lintStage(proc, j, x)
		}
	}
	for i := range p.Scenario.Plans {
		p.lintAgreement(&p.Scenario.Plans[i], f.At("plans", p.Scenario.Plans[i].ID), p.WholePlans[i].Has("lasts"))
	}
	p.lintCycles(f.At("plans"))
	p.lintWeights(f.At("capitals"))
	p.lintConditionalConsents(f.At("script").AsList())
	p.lintNeeds(f)
	p.lintAccepts(f)
	p.lintOnlyNotes(f)
	p.lintScript(f.At("script").AsList())
	p.lintExpectations(f.At("expect").AsList())
	p.lintVetoed(f)
	p.lintUnsettled(f.At("script").AsList())
	p.lintOpenWithin(f)
	p.lintEarlyWithin(f)
	p.lintSeconds(f)
	p.lintScores(f)
	p.lintOtherwise(f)
	p.lintBargains(f)
	p.lintTrailingLogs(f.At("machines"))
}

// hasProgram reports whether a program plays one of the capitals.
func (p *Linter) hasProgram() bool {
	return slices.ContainsFunc(p.Scenario.Parties, func(x model.Party) bool { return x.Policy != nil && len(x.Policy.Program) > 0 })
}
