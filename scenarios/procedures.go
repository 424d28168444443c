package scenarios

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
)

// procedures reads how the capitals decide on plans, as in procedures: {plan: {stages: [...]}}.
func (p *parser) procedures(f value) {
	v := p.byID(f.at("procedures"))
	one, isOne := f.get("procedure")
	isNamed := func(e entry) bool { return e.key != "stages" && (e.value.hasKey("stages") || e.value.hasKey("rule")) }
	switch {
	case isOne && f.has("procedures"):
		hint := "use procedure: " + onlyProcedure + " in the plans that need this procedure, " +
			"and move its definition to procedures: " +
			onlyProcedure + ": " + one.yaml()
		p.problem(one.key, one.path, hint, `"procedure" and "procedures" cannot be used together`)
	case one.kind == mapping && slices.ContainsFunc(one.entries, isNamed):
		p.problem(one.key, "", "use procedures: "+one.yaml(), `named procedures belong under "procedures"`)
		v = one
	case v.at("rule").kind == scalar:
		p.problem(v.key, "", "use procedure: "+p.suggestProcedure(v), `an unnamed procedure belongs under "procedure"`)
		one = v
		fallthrough
	case isOne:
		p.scenario.Charter.Procedures = []terms.Procedure{p.procedure(onlyProcedure, one)}
		return
	}
	for _, e := range p.named(v, "{plan: {stages: [...]}}", keysOf["procedure"]) {
		p.scenario.Charter.Procedures = append(p.scenario.Charter.Procedures, p.procedure(e.key, v.valueOf(e)))
	}
}

// procedure reads one procedure, and checks that the members of each stage can meet its rule: three
// members cannot give nine consents.
func (p *parser) procedure(name string, v value) terms.Procedure {
	p.checkProcedureKeys(name, v)
	proc := terms.Procedure{
		Name:        name,
		OnAmendment: readOneOf(p, v, "on_amendment", "amendment mode", terms.Restart, terms.Stay),
		Proposers:   readKey(v, "proposers", p.someVoters),
		Amenders:    readKey(v, "amenders", p.someVoters),
		Callers:     readKey(v, "callers", p.someCapitals),
		Binds:       readKey(v, "binds", p.someCapitals),
	}
	items := stagesIn(v)
	if len(items) == 0 {
		p.reject(v.at("stages"), "a procedure needs at least one stage, such as %s", p.suggestProcedure(v.only(nil)))
	}
	before := len(p.problems)
	for i, x := range items {
		s := p.stage(x, strconv.Itoa(i+1))
		if slices.ContainsFunc(proc.Stages, func(t terms.Stage) bool { return t.Name == s.Name }) {
			p.reject(x, "duplicate stage name %s; rename one of the stages", quote(s.Name))
		}
		proc.Stages = append(proc.Stages, s)
	}
	if len(p.problems) > before {
		return proc // rules or members with mistakes cannot be checked against each other
	}
	for i, x := range items {
		if proc.Stages[i].Rule.Kind == "" || len(proc.Stages[i].Members) == 0 {
			continue // the rule or the members have a mistake, which has been reported
		}
		if _, err := p.scenario.Charter.StageBallot(&proc, i, nil); err != nil {
			p.reject(x.at("rule"), "in stage %s: %v", quote(proc.Stages[i].Name), err)
		}
	}
	return proc
}

// checkProcedureKeys checks that a procedure has either stages, or the keys of its one stage.
func (p *parser) checkProcedureKeys(name string, v value) {
	if v.path == "procedure" {
		name = v.path
	}
	known := keysOf["procedure"]
	switch {
	case v.kind == list:
		p.problem(v.pos, v.path, "use "+name+": {stages: "+v.yaml()+"}", "a procedure must be a mapping, not a list")
	case len(v.entries) == 0:
		hint := cmp.Or(p.spaceHint(v.pos.Line), "use "+name+": "+p.suggestProcedure(v))
		p.problem(v.pos, v.path, hint, `a procedure must be a mapping with "rule" or "stages"`)
	case v.has("stages"):
		known = known[:slices.Index(known, "stages")+1]
	}
	p.checkMapping(v, "a procedure", known)
}

// stage reads one stage of a procedure. If the file does not name the stage, its name is the
// parameter "name".
func (p *parser) stage(v value, name string) terms.Stage {
	p.checkMapping(v, "a stage", keysOf["stage"])
	s := terms.Stage{Name: name, Members: p.everyone()}
	if x, given := v.get("name"); given {
		if s.Name = p.word(x); s.Name == "" || len(s.Name) > maxID {
			p.reject(x, "a stage name must be 1 to %d bytes long", maxID)
		}
	}
	if x, given := v.get("members"); given {
		s.Members = p.someVoters(x)
	}
	x := p.need(v, "rule", `a voting rule, such as "rule: unanimous" or "rule: majority"`)
	s.Rule = p.rule(x)
	if v.has("veto") {
		p.addVeto(&s, v)
	}
	p.addRuleWork(x.pos, &s.Rule, len(s.Members))
	window := readKey(v, "window", p.endMoment)
	s.Window, s.Closes = window.After, window.At
	s.Silence = p.silence(v, &s.Rule)
	s.Decides = cmp.Or(readOneOf(p, v, "decides", "decision mode", terms.WhenWon, terms.AtClose, terms.FailsAtDeadline), s.Decides)
	if s.Decides == terms.FailsAtDeadline {
		p.scenario.Charter.Edition = editionOfFormat2
	}
	return s
}

// stageNames lists the names of the stages that decide on a plan.
func (p *parser) stageNames(plan *Plan) []string {
	proc := p.scenario.Charter.Procedure(plan.Draft.Procedure)
	if proc == nil {
		return nil
	}
	return namesOf(proc.Stages, func(s *terms.Stage) string { return s.Name })
}
