package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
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
	if veto, given := v.get("veto"); given && !v.has("rule") {
		p.problem(veto.key, child(v.path, "rule"), "add a rule, such as rule: majority",
			`"veto" requires "rule", because a unanimous vote gives every member a veto`)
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

// rule reads a rule, or the name of a rule. If the rule has a mistake, the result has no Kind.
func (p *parser) rule(v value) (r terms.Rule) {
	before := len(p.problems)
	switch v.kind {
	case scalar:
		r = p.findRule(v)
	case mapping:
		r = p.clauses(v)
	default:
		p.reject(v, "a rule must be a rule name or a mapping such as {yes: 9}, not %s", v.describe())
	}
	if len(p.problems) > before || slices.ContainsFunc(r.Rules, func(part terms.Rule) bool { return part.Kind == "" }) {
		return terms.Rule{}
	}
	return r
}

// findRule returns the rule with the name v: one from "rules:" in the file, or a rule that every
// scenario has, such as unanimous.
func (p *parser) findRule(v value) terms.Rule {
	if r, known := p.rules.find(p, v); known {
		p.used[child("rules", v.text)] = true
		return r
	}
	return p.shortRule(v)
}

// clauses reads a rule that is a mapping. Each key except "of" and "among" is a rule, and all of these rules
// must be met:
//
//	{yes: 9, no_objection_from: [...]}
func (p *parser) clauses(v value) terms.Rule {
	p.checkMapping(v, "a rule", keysOf["rule"])
	var all []terms.Rule
	for _, e := range v.entries {
		if e.key != "of" && e.key != "among" {
			all = append(all, p.clause(v, e))
		}
	}
	of, hasOf := v.get("of")
	if hasOf && !v.has("weight") && !v.has("share") {
		p.reject(of.atKey(), `"of" requires "weight" or "share"; add one of them, or remove "of"`)
	}
	among, hasAmong := v.get("among")
	if hasAmong {
		p.narrow(all, among)
	}
	switch {
	case len(all) == 0 && (hasOf || hasAmong): // rejected above
		return terms.Rule{}
	case len(all) == 0:
		p.reject(v, "the rule has no requirements; add one, such as {yes: 9} (available keys: %s)", commaList(keysOf["rule"]))
		return terms.Rule{}
	case len(all) == 1:
		return all[0]
	}
	return terms.Rule{Kind: terms.RuleAll, Rules: all}
}

// narrow reads the key "among" into the clauses beside it that count members.
func (p *parser) narrow(clauses []terms.Rule, among value) {
	ids, used := p.someCapitals(among), false
	for i := range clauses {
		if r := &clauses[i]; r.Kind == terms.RuleShare || r.Kind == terms.RuleYes || r.Kind == terms.RuleQuorum {
			r.Among, used = ids, true
		}
	}
	if !used {
		p.reject(among.atKey(), `"among" requires "share", "yes" or "quorum"; add one of them, or remove "among"`)
	}
}

// clause reads one key of a rule. The parameter f is the whole rule, and e is the key with its
// value.
func (p *parser) clause(f value, e entry) terms.Rule {
	r, v := terms.Rule{Kind: terms.RuleKind(e.key)}, f.valueOf(e)
	switch r.Kind {
	case terms.RuleYes:
		r.N = p.positive(v)
	case terms.RuleConsensusMinus, terms.RuleAllBut:
		r.N = p.wholeNumber(v, 0)
	case terms.RuleUnanimous, terms.RuleConsensus:
		p.checkTrue(v)
	case terms.RuleConsentOf, terms.RuleNoObjectionFrom:
		r.Capitals = p.someCapitals(v)
	case terms.RuleWeight:
		if r.Number = p.number(v); r.Number <= 0 {
			p.reject(v, "the required weight must be greater than 0")
		}
		names := p.weightNames()
		help := "a weight name: " + joinWords(names, "or")
		if len(names) == 0 {
			help = `a weight name such as "votes", defined for each capital with weights: {votes: 10}`
		}
		r.Of = p.weightName(p.need(f, "of", help), names)
	case terms.RuleShare:
		p.share(&r, v)
		r.Of = terms.Members
		if of, given := f.get("of"); given {
			r.Of = p.weightName(of, append(p.weightNames(), terms.Members, terms.Cast, terms.Present))
		}
	case terms.RuleQuorum:
		p.quorum(&r, v)
	case terms.RuleAll, terms.RuleAny:
		for _, x := range v.asList() {
			part := p.rule(x)
			if part.Kind == "" { // a mistake in a part is a mistake in the whole rule
				r.Kind = ""
			}
			r.Rules = append(r.Rules, part)
		}
		if len(r.Rules) == 0 {
			p.reject(v, "%s needs a list of at least one rule", quote(e.key))
		}
	}
	return r
}

// quorum reads how many must take a position: a number of members, or a share.
func (p *parser) quorum(r *terms.Rule, v value) {
	op, rest := spelling.Comparison(v.text)
	n, err := spelling.Whole(rest)
	switch {
	case isDigits(v.text), err == nil && n > 1 && (op == terms.OpIn || op == terms.OpAtLeast): // 1.0 is a share
		r.N = p.positive(v.withText(rest, v.pos))
	case err == nil && n > 0 && op == terms.OpMore:
		r.N = p.positive(v.withText(rest, v.pos)) + 1
	default:
		if p.share(r, v); err == nil && n == 1 && !strings.ContainsAny(rest, ".,") { // older files mean a share by it
			p.doubt(v, `%s is read as a share, so all members must vote; `+
				`use "quorum: 100%%" if that is intended, or "quorum: 1" for one member`, quote(v.text))
		}
	}
}

// addRuleWork counts the work that a rule causes: see [reader.addWork]. The more members vote under
// the rule, the more work it is.
func (p *parser) addRuleWork(at Position, r *terms.Rule, members int) {
	eachRule(r, func(part *terms.Rule) { p.addWork(at, nodeWork*(1+members+len(part.Capitals)+len(part.Among))) })
}

// eachRule calls visit for a rule and for all the rules inside it.
func eachRule(r *terms.Rule, visit func(*terms.Rule)) {
	visit(r)
	for i := range r.Rules {
		eachRule(&r.Rules[i], visit)
	}
}

// weightNames lists the names of all weights that the capitals have, such as "votes".
func (p *parser) weightNames() []string {
	var names []string
	for _, c := range p.scenario.Charter.Capitals {
		for _, w := range c.Weights {
			names = append(names, w.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// weightName reads the value of the key "of" in a rule: "votes" in {weight: 10, of: votes}. The
// parameter "known" lists the allowed names.
func (p *parser) weightName(v value, known []string) string {
	name := p.word(v)
	if len(known) == 0 {
		p.reject(v, "unknown voting weight %s; define it for the relevant capitals, as in weights: {votes: 10}", quote(name))
	} else if !slices.Contains(known, name) {
		p.rejectUnknown(v, "weight", known)
	}
	return name
}

// share reads the share that a rule requires, and stores it in the rule. The share can be "55%",
// "0.55" or "2/3". With "> 50%", the rule requires more than half.
func (p *parser) share(r *terms.Rule, v value) {
	op, rest := spelling.Comparison(p.word(v))
	strict := op == terms.OpMore
	part, whole, err := spelling.Share(rest)
	if op != terms.OpIn && op != terms.OpAtLeast && !strict {
		err = fmt.Errorf("unsupported comparison in share %s", quote(v.text))
	}
	switch {
	case err != nil:
		also := ""
		if r.Kind == terms.RuleQuorum {
			also = "a number of members, or "
		}
		p.reject(v, `%v; expected %sa share such as 55%%, 0.55, 2/3 or "> 50%%"`, err, also)
	case part > whole:
		hint := ""
		if part <= 100*terms.One && unicode.IsDigit(rune(v.text[len(v.text)-1])) {
			hint = "did you mean " + quote(v.text+"%") + "?"
		}
		p.problem(v.pos, v.path, hint, "invalid share %q; expected at most 1 (100%%), such as 0.55 or 55%%", v.text)
	case part < 0 || part == 0 && !strict:
		p.reject(v, "a share must be greater than 0")
	}
	if r.Number, r.Strict = part, strict; whole != terms.One {
		r.Over = whole
	}
}
