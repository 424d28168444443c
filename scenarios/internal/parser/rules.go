package parser

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/lint"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// procedures reads how the capitals decide on plans, as in procedures: {plan: {stages: [...]}}.
func (p *Parser) procedures(f syntax.Value) {
	v := p.byID(f.At("procedures"))
	one, isOne := f.Get("procedure")
	isNamed := func(e syntax.Entry) bool {
		return e.Key != "stages" && (e.Value.HasKey("stages") || e.Value.HasKey("rule"))
	}
	switch {
	case isOne && f.Has("procedures"):
		hint := "use procedure: " + OnlyProcedure + " in the plans that need this procedure, " +
			"and move its definition to procedures: " +
			OnlyProcedure + ": " + one.YAML()
		p.Problem(one.KeyPos, one.Path, hint, `"procedure" and "procedures" cannot be used together`)
	case one.Kind == syntax.Mapping && slices.ContainsFunc(one.Entries, isNamed):
		p.Problem(one.KeyPos, "", "use procedures: "+one.YAML(), `named procedures belong under "procedures"`)
		v = one
	case v.At("rule").Kind == syntax.Scalar:
		p.Problem(v.KeyPos, "", "use procedure: "+p.suggestProcedure(v), `an unnamed procedure belongs under "procedure"`)
		one = v
		fallthrough
	case isOne:
		p.Scenario.Charter.Procedures = []terms.Procedure{p.procedure(OnlyProcedure, one)}
		return
	}
	for _, e := range p.Named(v, "{plan: {stages: [...]}}", syntax.KeysOf["procedure"]) {
		p.Scenario.Charter.Procedures = append(p.Scenario.Charter.Procedures, p.procedure(e.Key, v.ValueOf(e)))
	}
}

// procedure reads one procedure, and checks that the members of each stage can meet its rule: three
// members cannot give nine consents.
func (p *Parser) procedure(name string, v syntax.Value) terms.Procedure {
	p.checkProcedureKeys(name, v)
	proc := terms.Procedure{
		Name:        name,
		OnAmendment: readOneOf(p, v, "on_amendment", "amendment mode", terms.Restart, terms.Stay),
		Proposers:   syntax.ReadKey(v, "proposers", p.someVoters),
		Amenders:    syntax.ReadKey(v, "amenders", p.someVoters),
		Callers:     syntax.ReadKey(v, "callers", p.someCapitals),
		Binds:       syntax.ReadKey(v, "binds", p.someCapitals),
	}
	items := lint.StagesIn(v)
	if len(items) == 0 {
		p.Reject(v.At("stages"), "a procedure needs at least one stage, such as %s", p.suggestProcedure(v.Only(nil)))
	}
	before := len(p.Problems)
	for i, x := range items {
		s := p.stage(x, strconv.Itoa(i+1))
		if slices.ContainsFunc(proc.Stages, func(t terms.Stage) bool { return t.Name == s.Name }) {
			p.Reject(x, "duplicate stage name %s; rename one of the stages", message.Quote(s.Name))
		}
		proc.Stages = append(proc.Stages, s)
	}
	if len(p.Problems) > before {
		return proc // rules or members with mistakes cannot be checked against each other
	}
	for i, x := range items {
		if proc.Stages[i].Rule.Kind == "" || len(proc.Stages[i].Members) == 0 {
			continue // the rule or the members have a mistake, which has been reported
		}
		if _, err := p.Scenario.Charter.StageBallot(&proc, i, nil); err != nil {
			p.Reject(x.At("rule"), "in stage %s: %v", message.Quote(proc.Stages[i].Name), err)
		}
	}
	return proc
}

// checkProcedureKeys checks that a procedure has either stages, or the keys of its one stage.
func (p *Parser) checkProcedureKeys(name string, v syntax.Value) {
	if v.Path == "procedure" {
		name = v.Path
	}
	known := syntax.KeysOf["procedure"]
	switch {
	case v.Kind == syntax.List:
		meant := "{stages: " + v.YAML() + "}"
		if !syntax.Every(v.AsList(), func(stage syntax.Value) bool { return stage.Has("rule") }) {
			meant = p.suggestProcedure(v.Only(nil))
		}
		p.Problem(v.Pos, v.Path, "use "+name+": "+meant, "a procedure must be a mapping, not a list")
	case len(v.Entries) == 0:
		hint := "use " + name + ": " + p.suggestProcedure(v)
		if v.Kind == syntax.Scalar && !p.namesRule(v.Text) {
			hint = "use " + name + ": " + p.suggestProcedure(v.WithText("RULE", v.Pos)) + ", with a rule such as majority, 2/3 or {yes: 2}"
		}
		p.Problem(v.Pos, v.Path, cmp.Or(p.SpaceHint(v.Pos.Line), hint), `a procedure must be a mapping with "rule" or "stages"`)
	case v.Has("stages"):
		known = known[:slices.Index(known, "stages")+1]
	}
	p.checkMapping(v, "a procedure", known)
}

// stage reads one stage of a procedure. If the file does not name the stage, its name is the
// parameter "name".
func (p *Parser) stage(v syntax.Value, name string) terms.Stage {
	p.checkMapping(v, "a stage", syntax.KeysOf["stage"])
	s := terms.Stage{Name: name, Members: p.everyone()}
	if x, given := v.Get("name"); given {
		if s.Name = p.Word(x); s.Name == "" || len(s.Name) > syntax.MaxID {
			p.Reject(x, "a stage name must be 1 to %d bytes long", syntax.MaxID)
		}
	}
	if x, given := v.Get("members"); given {
		s.Members = p.someVoters(x)
	}
	if veto, given := v.Get("veto"); given && !v.Has("rule") {
		p.Problem(veto.KeyPos, syntax.ChildPath(v.Path, "rule"), "add a rule, such as rule: majority",
			`"veto" requires "rule", because a unanimous vote gives every member a veto`)
	}
	x := p.Need(v, "rule", `a voting rule, such as "rule: unanimous" or "rule: majority"`)
	s.Rule = p.Rule(x)
	if v.Has("veto") {
		p.addVeto(&s, v)
	}
	p.addRuleWork(x.Pos, &s.Rule, len(s.Members))
	window := syntax.ReadKey(v, "window", p.endMoment)
	s.Window, s.Closes = window.After, window.At
	s.Silence = p.silence(v, &s.Rule)
	s.Decides = cmp.Or(readOneOf(p, v, "decides", "decision mode", terms.WhenWon, terms.AtClose, terms.FailsAtDeadline), s.Decides)
	if s.Decides == terms.FailsAtDeadline {
		p.Scenario.Charter.Edition = max(p.Scenario.Charter.Edition, editionOfFailsAtDeadline)
	}
	return s
}

// stageNames lists the names of the stages that decide on a plan.
func (p *Parser) stageNames(plan *model.Plan) []string {
	proc := p.Scenario.Charter.Procedure(plan.Draft.Procedure)
	if proc == nil {
		return nil
	}
	return syntax.NamesOf(proc.Stages, func(s *terms.Stage) string { return s.Name })
}

// Rule reads a rule, or the name of a rule. If the rule has a mistake, the result has no Kind.
func (p *Parser) Rule(v syntax.Value) (r terms.Rule) {
	before := len(p.Problems)
	switch v.Kind {
	case syntax.Scalar:
		r = p.findRule(v)
	case syntax.Mapping:
		r = p.clauses(v)
	default:
		p.Reject(v, "a rule must be a rule name or a mapping such as {yes: 9}, not %s", v.Describe())
	}
	if len(p.Problems) > before || slices.ContainsFunc(r.Rules, func(part terms.Rule) bool { return part.Kind == "" }) {
		return terms.Rule{}
	}
	return r
}

// findRule returns the rule with the name v: one from "rules:" in the file, or a rule that every
// scenario has, such as unanimous.
func (p *Parser) findRule(v syntax.Value) terms.Rule {
	if r, known := p.rules.find(p, v); known {
		p.used[syntax.ChildPath("rules", v.Text)] = true
		return r
	}
	return p.shortRule(v)
}

// clauses reads a rule that is a mapping. Each key except "of" and "among" is a rule, and all of these rules
// must be met:
//
//	{yes: 9, no_objection_from: [...]}
func (p *Parser) clauses(v syntax.Value) terms.Rule {
	p.checkMapping(v, "a rule", syntax.KeysOf["rule"])
	if i := slices.IndexFunc(v.Entries, isMisplacedShare); i >= 0 {
		x := v.ValueOf(v.Entries[i])
		p.Problem(x.Pos, x.Path, "use "+withShares(v.Node, p.usualWeightName()),
			`%s is a share, but %q takes an absolute number; a share belongs under "share"`, message.Quote(x.Text), v.Entries[i].Key)
		return terms.Rule{}
	}
	var all []terms.Rule
	for _, e := range v.Entries {
		if e.Key != "of" && e.Key != "among" {
			all = append(all, p.clause(v, e))
		}
	}
	of, hasOf := v.Get("of")
	if hasOf && !v.Has("weight") && !v.Has("share") {
		p.Reject(of.AtKey(), `"of" requires "weight" or "share"; add one of them, or remove "of"`)
	}
	among, hasAmong := v.Get("among")
	if hasAmong {
		p.narrow(all, among)
	}
	switch {
	case len(all) == 0 && (hasOf || hasAmong): // rejected above
		return terms.Rule{}
	case len(all) == 0:
		p.Reject(v, "the rule has no requirements; add one, such as {yes: 9} (available keys: %s)", message.CommaList(syntax.KeysOf["rule"]))
		return terms.Rule{}
	case len(all) == 1:
		return all[0]
	}
	return terms.Rule{Kind: terms.RuleAll, Rules: all}
}

// narrow reads the key "among" into the clauses beside it that count members.
func (p *Parser) narrow(clauses []terms.Rule, among syntax.Value) {
	ids, used := p.someCapitals(among), false
	for i := range clauses {
		if r := &clauses[i]; r.Kind == terms.RuleShare || r.Kind == terms.RuleYes || r.Kind == terms.RuleQuorum {
			r.Among, used = ids, true
		}
	}
	if !used {
		p.Reject(among.AtKey(), `"among" requires "share", "yes" or "quorum"; add one of them, or remove "among"`)
	}
}

// clause reads one key of a rule. The parameter f is the whole rule, and e is the key with its
// value.
func (p *Parser) clause(f syntax.Value, e syntax.Entry) terms.Rule {
	r, v := terms.Rule{Kind: terms.RuleKind(e.Key)}, f.ValueOf(e)
	switch r.Kind {
	case terms.RuleYes:
		r.N = p.Positive(v)
	case terms.RuleConsensusMinus, terms.RuleAllBut:
		r.N = p.WholeNumber(v, 0)
	case terms.RuleUnanimous, terms.RuleConsensus:
		p.CheckTrue(v)
	case terms.RuleConsentOf, terms.RuleNoObjectionFrom:
		r.Capitals = p.someCapitals(v)
	case terms.RuleWeight:
		if r.Number = p.Number(v); r.Number <= 0 {
			p.Reject(v, "the required weight must be greater than 0")
		}
		names := p.weightNames()
		help := "a weight name: " + message.JoinWords(names, "or")
		if len(names) == 0 {
			help = `a weight name such as "votes", defined for each capital with weights: {votes: 10}`
		}
		r.Of = p.weightName(p.Need(f, "of", help), names)
	case terms.RuleShare:
		p.share(&r, v)
		r.Of = terms.Members
		if of, given := f.Get("of"); given {
			r.Of = p.weightName(of, append(p.weightNames(), terms.Members, terms.Cast, terms.Present))
		}
	case terms.RuleQuorum:
		p.quorum(&r, v)
	case terms.RuleAll, terms.RuleAny:
		for _, x := range v.AsList() {
			part := p.Rule(x)
			if part.Kind == "" { // a mistake in a part is a mistake in the whole rule
				r.Kind = ""
			}
			r.Rules = append(r.Rules, part)
		}
		if len(r.Rules) == 0 {
			p.Reject(v, "%s needs a list of at least one rule", message.Quote(e.Key))
		}
	}
	return r
}

// quorum reads how many must take a position: a number of members, or a share.
func (p *Parser) quorum(r *terms.Rule, v syntax.Value) {
	op, rest := spelling.Comparison(v.Text)
	n, err := spelling.Whole(rest)
	switch {
	case syntax.IsDigits(v.Text), err == nil && n > 1 && (op == terms.OpIn || op == terms.OpAtLeast): // 1.0 is a share
		r.N = p.Positive(v.WithText(rest, v.Pos))
	case err == nil && n > 0 && op == terms.OpMore:
		r.N = p.Positive(v.WithText(rest, v.Pos)) + 1
	default:
		if p.share(r, v); err == nil && n == 1 && !strings.ContainsAny(rest, ".,") { // older files mean a share by it
			p.Mislead(v.Pos, v.Path, `use "quorum: 100%" if that is intended, or "quorum: 1" for one member`,
				"%s is read as a share, so all members must vote", message.Quote(v.Text))
		}
	}
}

// addRuleWork counts the work that a rule causes: see [syntax.Reader.AddWork]. The more members vote under
// the rule, the more work it is.
func (p *Parser) addRuleWork(at model.Position, r *terms.Rule, members int) {
	lint.EachRule(r, func(part *terms.Rule) { p.AddWork(at, syntax.NodeWork*(1+members+len(part.Capitals)+len(part.Among))) })
}

// weightNames lists the names of all weights that the capitals have, such as "votes".
func (p *Parser) weightNames() []string {
	var names []string
	for _, c := range p.Scenario.Charter.Capitals {
		for _, w := range c.Weights {
			names = append(names, w.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// weightName reads the value of the key "of" in a rule: "votes" in {weight: 10, of: votes}. The
// parameter "known" lists the allowed names.
func (p *Parser) weightName(v syntax.Value, known []string) string {
	name := p.Word(v)
	if len(known) == 0 {
		p.Reject(v, "unknown voting weight %s; define it for the relevant capitals, as in weights: {votes: 10}", message.Quote(name))
	} else if !slices.Contains(known, name) {
		p.rejectUnknown(v, "weight", known)
	}
	return name
}

// share reads the share that a rule requires, and stores it in the rule. The share can be "55%",
// "0.55" or "2/3". With "> 50%", the rule requires more than half.
func (p *Parser) share(r *terms.Rule, v syntax.Value) {
	op, rest := spelling.Comparison(p.Word(v))
	strict := op == terms.OpMore
	part, whole, err := spelling.Share(rest)
	if op != terms.OpIn && op != terms.OpAtLeast && !strict {
		err = fmt.Errorf("unsupported comparison in share %s", message.Quote(v.Text))
	}
	switch {
	case err != nil:
		also := ""
		if r.Kind == terms.RuleQuorum {
			also = "a number of members, or "
		}
		p.Reject(v, `%v; expected %sa share such as 55%%, 0.55, 2/3 or "> 50%%"`, err, also)
	case part > whole:
		hint := ""
		if part <= 100*terms.One && unicode.IsDigit(rune(v.Text[len(v.Text)-1])) {
			hint = "did you mean " + message.Quote(v.Text+"%") + "?"
		}
		p.Problem(v.Pos, v.Path, hint, "invalid share %q; expected at most 1 (100%%), such as 0.55 or 55%%", v.Text)
	case part < 0 || part == 0 && !strict:
		p.Reject(v, "a share must be greater than 0")
	}
	if r.Number, r.Strict = part, strict; whole != terms.One {
		r.Over = whole
	}
}
