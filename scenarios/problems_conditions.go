package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// This file answers mistakes in conditions. Where it cannot know the meaning, it shows a form, and nothing to paste.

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
