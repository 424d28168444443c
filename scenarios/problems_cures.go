package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// This section writes lines that an author can paste in place of a mistake.

// correctLines gives each problem with a suggested word its line, with all such words in it replaced.
// The problems must be in the order of the file.
func correctLines(problems []Problem) {
	const longest = 300
	lines := map[int]string{}
	var corrected []*Problem
	for i := range slices.Backward(problems) { // from the right, so that the columns stay true
		x := &problems[i]
		if x.Meant == "" || len(x.Line) > longest {
			continue
		}
		line := []rune(cmp.Or(lines[x.Pos.Line], x.Line))
		at := max(0, min(x.Pos.Column-1, len(line)))
		if rest, found := strings.CutPrefix(string(line[at:]), x.written); found {
			lines[x.Pos.Line] = string(line[:at]) + WriteText(x.Meant) + rest
			corrected = append(corrected, x)
		}
	}
	for _, x := range corrected {
		x.Corrected = printable(strings.TrimSpace(lines[x.Pos.Line]))
	}
}

// pair writes a key with its value.
func (e *entry) pair() string { return WriteText(e.key) + ": " + e.value.yaml() }

// misplaced returns the hint on an unknown key that belongs to another mapping than v, or "".
func (p *parser) misplaced(v value, e entry, known []string) string {
	isKeyOf := func(what string) bool { return slices.Contains(keysOf[what], e.key) }
	isSlip := func(of []string) bool { return meantWord(e.key, of) != "" || len(sameWords(e.key, of)) > 0 }
	knows := func(key string) bool { return slices.Contains(known, key) }
	isOfLink := knows("link") || knows("cut") || knows("hold") || knows("slow") || knows("rate")
	amended := p.scenario.Plan(p.withPlanID(v.at("amend")).text)
	switch {
	case knows("policy") && isKeyOf("policy"):
		return "move it into the policy: policy: {" + e.key + ": …}"
	case knows("window") && isKeyOf("rule"):
		clauses := v.only(keysOf["rule"]).yaml()
		if v.has("rule") {
			clauses = "{all: [" + v.at("rule").yaml() + ", " + clauses + "]}"
		}
		return "move it into the rule: rule: " + clauses
	case knows("stages") && isKeyOf("stage"):
		return "move it into each stage it applies to: " + e.pair()
	case knows("no_objection_from") && e.key == "veto":
		return "put it next to the rule, not inside it: " + e.pair()
	case knows("procedure") && isKeyOf("stage") && e.key != "name" && e.value.kind != mapping:
		return "move it into the procedure: " + e.pair()
	case knows("for") && knows("at") && isLength(e.value.text) && !isSlip(known):
		return fmt.Sprintf(`use "for: %s" to set a duration, or "until: %[1]s" to set an end time`, e.value.text)
	case knows("until") && knows("at") && NotationOf(e.value.text) != AsOffset && v.has("at") && !isSlip(known):
		return "to set an end time, use until: " + e.value.text
	case knows("when") && knows("at") && e.key == "if":
		return "to make the step wait for this condition, use when: " + e.value.yaml()
	case knows("not") && e.key == "within":
		return p.withinCure(e)
	case isOfLink && !isSlip(known):
		return "use [a, b] for a link, or {from: a, to: b} for one direction"
	case knows("propose") && e.key == "terms":
		return `move it into the plan, under "plans": ` + e.pair()
	case knows("amend") && e.key == "lasts" && p.whole.node != nil && amended != nil:
		return p.howToChange(amended, e.key, e.value)
	case knows("outcome") && p.scenario.Charter.Term(e.key) != nil && !isSlip(known):
		return "to test this plan's terms, use terms: {" + e.pair() + "}"
	case knows("amend") && p.inference.find(e.key) != nil:
		return "use set: {" + e.pair() + "}"
	}
	return ""
}

// suggestProcedure writes a procedure with some keys of a stage. Without a window, a vote that fails
// would never end. So it has one that is open for the whole script.
func (p *parser) suggestProcedure(stage value) string {
	if stage.has("stages") {
		return stage.yaml()
	}
	keys := namesOf(stage.entries, (*entry).pair)
	if stage.kind == scalar {
		keys = []string{"rule: " + stage.yaml()}
	} else if !stage.has("rule") {
		keys = append(keys, "rule: unanimous")
	}
	if !stage.has("window") {
		keys = append(keys, fmt.Sprintf("window: %dd", max(7, p.daysOfScript())))
	}
	return "{" + strings.Join(keys, ", ") + "}"
}

// hintAtProcedures says how to move the procedures that stand in plans to the top, beside those that are there.
func (p *parser) hintAtProcedures() string {
	plans, named := p.whole.at("plans"), p.scenario.Charter.Procedures
	p.addWork(plans.pos, nodeWork*len(plans.entries))
	var all, uses []string
	for _, x := range named {
		all = append(all, x.Name+": "+procedureIn(p.whole, x.Name).yaml())
	}
	for _, e := range plans.entries {
		switch own := plans.valueOf(e).at("procedure"); {
		case own.kind == mapping:
			whole, isKnown := p.completeProcedure(own)
			if !isKnown {
				return "define each procedure at the top level, as procedures: {NAME: {rule: …}}, " +
					"and refer to it by name in each plan"
			}
			all = append(all, "for-"+e.key+": "+p.suggestProcedure(whole))
			uses = append(uses, "procedure: for-"+e.key+" in "+e.key)
		case own.kind == null && len(named) == 1:
			uses = append(uses, "procedure: "+named[0].Name+" in "+e.key)
		}
	}
	return "use " + joinWords(uses, "and") + ", and replace any top-level procedure with " +
		"procedures: {" + strings.Join(all, ", ") + "}"
}

// completeProcedure returns what the procedure in a plan means. Without a rule, it changes some keys of the file's.
func (p *parser) completeProcedure(own value) (whole value, isKnown bool) {
	named := p.scenario.Charter.Procedures
	if len(named) != 1 || own.has("stages") {
		return own, own.has("rule") || own.has("stages")
	}
	base := procedureIn(p.whole, named[0].Name)
	rest := base.lacking(namesOf(own.entries, func(e *entry) string { return e.key })...)
	if own.has("rule") && base.has("stages") {
		return own, true
	}
	isInDoubt := own.has("rule") && len(rest.lacking("window").entries) > 0 // whether a veto goes with the old rule, say
	return own.withEntries(slices.Concat(own.entries, rest.entries)), base.has("rule") && !isInDoubt
}

// daysOfScript returns a number of days within which all steps with a time are made.
func (p *parser) daysOfScript() int64 {
	if p.days > 0 || p.whole.node == nil {
		return p.days
	}
	var last terms.Duration
	for _, step := range p.whole.at("script").asList() {
		at := step.at("at").text
		_, latest := spelling.LengthRange(at)
		if day, err := ReadInstantIn(at, p.scenario.Charter.Zone); err == nil {
			last = max(last, day.Sub(p.scenario.Start))
		} else if d, _, err := spelling.Day(at); err == nil {
			last = max(last, d)
		} else if d, err := ReadLength(latest); err == nil {
			last = max(last, p.sinceStart(d))
		}
	}
	p.days = int64(last/terms.Day) + 1
	return p.days
}

// byID refuses a list whose items have their id as a key, and returns the mapping that is meant, so
// that the rest of the file can be checked. Any other value stays as it is.
func (p *parser) byID(v value) value {
	if v.kind != list || len(v.entries) == 0 {
		return v
	}
	var all []entry
	for _, item := range v.asList() {
		i := item.index("id")
		if i < 0 {
			i = item.index("name")
		}
		if i < 0 || idFrom(item.entries[i].value.text) == "" {
			return v
		}
		rest := item.withEntries(slices.Delete(slices.Clone(item.entries), i, i+1))
		all = append(all, entry{key: idFrom(item.entries[i].value.text), pos: item.pos, value: rest.node})
	}
	meant := v.withEntries(all)
	p.problem(v.key, "", "use "+v.path+": "+meant.yaml(), "%q must be a mapping keyed by id, not a list", v.path)
	return meant
}

// checkPlanKeys reports the unknown keys of a plan, each with what its value suggests.
func (p *parser) checkPlanKeys(plans, plan value) {
	known := keysOf["plan"]
	var strays []entry
	for _, e := range plan.entries {
		if plan.kind != mapping || e.bare || slices.Contains(known, e.key) {
			continue
		}
		isSlip := nearestSpelling(e.key, known) != "" || len(sameWords(e.key, known)) > 0
		if isSlip || p.misplaced(plan, e, known) != "" {
			continue
		}
		key, meant := plan.keyOf(e), meantWord(e.key, append([]string{"about"}, known...))
		isText := meant == "about" || meant == "title" || e.key == "about"
		switch {
		case plans.has(e.value.text) && plans.at(e.value.text).path != plan.path: // no term, and several keys take a plan
			p.rejectKey(key, "a plan", known, "")
		case isText && plan.has("title"):
			p.rejectKey(key, "a plan", known, "remove it, or turn it into a comment: # "+e.pair())
		case isText && meant != "title":
			p.rejectKey(key, "a plan", known, "use title: "+e.value.yaml())
		case isText, meant != "" && meant != "verified_by" && plan.has("terms"): // checkMapping suggests that key
		case p.inference != nil || p.scenario.Charter.Term(e.key) != nil:
			strays = append(strays, e)
		}
	}
	p.rejectStrayTerms(plan, strays)
	p.checkMapping(plan, "a plan", known)
}

// rejectStrayTerms reports in one message the keys of a plan that belong below its "terms".
func (p *parser) rejectStrayTerms(plan value, strays []entry) {
	if len(strays) == 0 {
		return
	}
	all := slices.Concat(asSettings(plan.at("terms")).entries, strays)
	names := joinWords(namesOf(strays, func(e *entry) string { return e.key }), "and")
	hint := "to include " + names + " in the plan, use terms: " + flatText(all)
	p.rejectKey(plan.keyOf(strays[0]), "a plan", keysOf["plan"], hint)
	for _, e := range strays {
		p.follows(plan.keyOf(e))
		p.broken[spelling.Key(e.key)] = true
	}
}

// This section answers mistakes in conditions. Where it cannot know the meaning, it shows a form, and nothing to paste.

// rejectEmpty refuses a mapping that has no subject.
func (p *parser) rejectEmpty(v value) {
	subjects := "consented, pledged, plan, step, bound, violated, all, any or a term name"
	if p.inWhen {
		subjects = "recorded, refused, leader, " + subjects
	}
	if v.at("not").kind == mapping {
		p.reject(v, `"not" must be in the same mapping as the condition it negates: {…, not: true}`)
		return
	}
	p.reject(v, "the condition has nothing to test; add %s", subjects)
}

// rejectsKeys refuses a claim with a key that cannot stand there, and reports whether it had one.
func (p *parser) rejectsKeys(v value) bool {
	for _, x := range v.entries {
		var why string
		isSubject := slices.Contains(expectationKinds, x.key) || x.key == "consented"
		switch {
		case x.key == "on" && !p.namesTerm(x.key):
			why = `unknown key "on"; use "node" to check one node's state, or "at" for a time`
		case x.key == "consented" && hasExpectationKind(v), isSubject && (v.has("any") || v.has("all")):
			why = "cannot combine two conditions in one mapping; split them with {all: [{…}, {…}]}"
		case x.key == "not" && x.value.kind == mapping:
			p.rejectEmpty(v)
			return true
		case !p.inWhen:
			continue
		case (slices.Contains(runKeys, x.key) || notInWhen[x.key] != "") && p.namesTerm(x.key):
			if v.has("node") && !p.namesTerm("node") { // the rest can be a condition of the record
				continue
			}
			why = fmt.Sprintf("%q is both a keyword and a term name, and is read as the term here; rename the term, "+
				`or move this test to its own entry under "all"`, x.key)
		case notInWhen[x.key] != "":
			why = fmt.Sprintf("a step cannot wait for %q: %s", x.key, notInWhen[x.key])
		default:
			continue
		}
		p.reject(v.keyOf(x), "%s", why)
		return true
	}
	return false
}

// rejectCondition refuses a condition that is a word or a sentence, and names no plan or step.
func (p *parser) rejectCondition(v value) {
	if p.broken[spelling.Key(v.text)] {
		p.follows(v)
		return
	}
	hint := p.suggest(v, append(p.planWords(), p.stepWords()...))
	if meant := p.meant[v.pos].to; meant != "" && countWords(v.text) > countWords(meant) { // the other word can be "not"
		hint = ""
		delete(p.meant, v.pos)
	}
	if hint == "" {
		hint = "use {plan: PLAN, is: STATE} for a state, or {consented: CAPITAL} for a consent"
		if p.inWhen {
			hint = "use {plan: PLAN, is: STATE} for a state, or {recorded: VERB, by: CAPITAL} for a move"
		}
	}
	p.problem(v.pos, v.path, hint,
		"unknown plan or obligation %s; use a plan or obligation id, or write the condition as a mapping",
		quote(v.text))
}

func countWords(text string) int {
	return len(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }))
}

// rejectConditionKey refuses an unknown key of a condition.
func (p *parser) rejectConditionKey(v value, e entry) {
	keys := keysOf["condition"]
	if p.inWhen {
		keys = union(keys, slices.DeleteFunc(slices.Clone(runKeys), p.namesTerm)...)
	}
	if hint := p.runKeyCure(v, e); hint != "" {
		p.problem(e.pos, v.path, hint, "%s cannot be used with this condition", quote(e.key))
		return
	}
	path, hint := child(v.path, e.key), p.suggest(v.keyOf(e), append(p.termWords(), keys...))
	if cure := p.claimCure(e, p.inWhen); cure != "" {
		path, hint = v.path, cure // its other keys, such as by, are no further mistakes
		delete(p.meant, e.pos)
	}
	last := len(keys) - 1
	listed := strings.Join(keys[:last], ", ") + " and " + keys[last] // joinWords would leave some out
	p.problem(e.pos, path, hint, "unknown key %s; expected a term or a condition key (%s)", quote(e.key), listed)
}

// runKeyCure returns the form that works for one of [runKeys] in a condition that cannot have it. Otherwise it returns "".
func (p *parser) runKeyCure(v value, e entry) string {
	isClaim := p.inWhen || isInside(v.path, "expect")
	switch {
	case !slices.Contains(runKeys, e.key) || p.namesTerm(e.key):
		return ""
	case isClaim && e.key == "within" && v.has("consented"):
		return p.withinCure(e) + "; to set a deadline for a consent, use {recorded: consent, by: CAPITAL, " + e.pair() + "}"
	case isClaim && e.key == "within":
		return p.withinCure(e)
	case isClaim:
		return "move it to a separate mapping: {all: [{…}, {…}]}"
	case slices.Contains(stateKeys, e.key):
		return ""
	case e.key == "within" && !v.has("recorded") && !slices.ContainsFunc(stateKeys, v.has):
		return `this condition cannot have a time limit; to check it at that time, move it under "expect" and use at: ` +
			e.value.yaml()
	}
	return "this condition is not supported here; to make a step wait for it, use when: " + v.yaml()
}

// withinCure is for "within" in a claim that has no time limit.
func (p *parser) withinCure(e entry) string {
	if p.inWhen {
		return "to test the condition from that time on, add at: " + e.value.yaml() + ` next to "when"`
	}
	return "to check the condition at that time, use at: " + e.value.yaml()
}

// claimCure rewrites an entry such as veto: truce, vetoed: truce or truce: vetoed. For others, it returns "".
func (p *parser) claimCure(e entry, takesMoves bool) string {
	isPlan := func(id string) bool { return p.scenario.Plan(id) != nil }
	write, word := "instead of "+e.pair()+", use ", e.value.text
	switch {
	case isMove(e.key) && takesMoves && isPlan(word):
		return write + "recorded: " + e.key + ", plan: " + e.value.yaml()
	case isMove(e.key) && takesMoves:
		return "to test for a move, use {recorded: " + e.key + ", by: CAPITAL}"
	case slices.Contains(planStates(), e.key) && isPlan(word):
		return write + "plan: " + e.value.yaml() + ", is: " + e.key
	case slices.Contains(planStates(), word) && isPlan(e.key):
		return write + "plan: " + WriteText(e.key) + ", is: " + word
	case slices.Contains(stateKeys, e.key) && !takesMoves:
		return write + "is: " + e.value.yaml()
	}
	return ""
}

// This section finds valid lines that would play another story than they tell: see [reader.mislead].

// checkRedLineWords checks a comparison for being a red line such as "at most 10 km". People say so what they
// accept, but a red line has what they refuse.
func (p *parser) checkRedLineWords(t *terms.Term, v value, op terms.Op, limit string) {
	opposite := map[terms.Op]terms.Op{terms.OpAtMost: terms.OpMore, terms.OpAtLeast: terms.OpLess}[op]
	first, _ := utf8.DecodeRuneInString(v.text)
	beginsWithWords := unicode.IsLetter(first) && !strings.HasPrefix(v.text, limit)
	if opposite == "" || !beginsWithWords || !strings.Contains(v.path, ".red_lines") {
		return
	}
	line := func(op terms.Op) string { return fmt.Sprintf("%s: %q", WriteText(t.ID), string(op)+" "+limit) }
	hint := fmt.Sprintf("to accept %s, use %s; to refuse it, use %s", v.text, line(opposite), line(op))
	p.mislead(v.pos, v.path, hint, "this red line may be reversed: it refuses %s and accepts everything else",
		v.text)
}

// checkPlanKeysInSet checks what an amendment sets for a key of its plan or procedure. That would become a new term.
func (p *parser) checkPlanKeysInSet(id string, set value) {
	plan := p.scenario.Plan(id)
	if plan == nil || p.whole.node == nil || set.kind != mapping {
		return
	}
	for _, e := range set.entries {
		key, t := strings.ReplaceAll(spelling.Key(e.key), "-", "_"), p.inference.find(e.key)
		if key == "lasts" && p.inference == nil && len(sameWords(e.key, p.termWords())) == 0 {
			p.problem(e.pos, set.valueOf(e).path, p.howToChange(plan, key, e.value),
				`an amendment can only change terms, and "lasts" is not a term`)
		}
		switch {
		case t == nil || sets(plan.Draft.Terms, t.ID) || plan.Draft.LastsTerm == t.ID:
		case slices.Contains(keysOf["procedure"], key):
			p.doubt(set.keyOf(e), "%q is read as a new term, because amendments cannot change the procedure; rename the term, "+
				"or set %q in the procedure", e.key, key)
		case slices.Contains(keysOf["plan"], key):
			p.mislead(e.pos, set.valueOf(e).path, p.howToChange(plan, key, e.value),
				"%q is read as a new term; amendments cannot change the %q setting of plan %q",
				e.key, key, id)
		}
	}
}

// howToChange says what to write so that a key of a plan gets another value during the talks.
func (p *parser) howToChange(plan *Plan, key string, to *node) string {
	d := &plan.Draft
	isNewLength := key == "lasts" && isLength(to.text)
	switch {
	case isNewLength && d.LastsTerm != "":
		return fmt.Sprintf("use set: {%s: %s}", d.LastsTerm, to.yaml())
	case isNewLength && d.LongestOf == nil && p.inference.find("length") == nil && p.scenario.Charter.Term("length") == nil:
		hint := fmt.Sprintf("use set: {length: %s} here, and lasts: length in the plan", to.yaml())
		if d.Lasts > 0 {
			hint += ", with length: " + WriteValue(terms.Span(d.Lasts)) + " among its terms"
		}
		if p.inference == nil {
			hint += `; under "terms", add length: {duration: any}`
		}
		return hint
	}
	return fmt.Sprintf("rename the term, or propose a new plan to change this setting: %s-2: {based_on: %[1]s, %s: %s}",
		plan.ID, key, to.yaml())
}

// joint reads a proposal or an amendment by several. Before format 2 each makes it, so all but one are refused.
func (p *parser) joint(s *Step, v value) {
	m := s.Move
	makesText := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend
	switch {
	case !makesText || len(s.By) < 2 || !p.format2:
	case m.NoConsent:
		p.reject(v.at("by"), `"consents: false" cannot be used with more than one capital; use "by: %s"`,
			s.By[0])
	default:
		s.Others = &terms.Move{Verb: terms.VerbConsent, Plan: m.Plan}
	}
}
