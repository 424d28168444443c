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
	subjects := "consented, pledged, plan, step, bound, violated, all, any or the name of a term"
	if p.inWhen {
		subjects = "recorded, refused, leader, " + subjects
	}
	if v.at("not").kind == mapping {
		p.reject(v, "not stands beside what it denies, in the form {…, not: true}")
		return
	}
	p.reject(v, "the condition does not say what must hold: add %s", subjects)
}

// rejectsKeys refuses a claim with a key that cannot stand there, and reports whether it had one.
func (p *parser) rejectsKeys(v value) bool {
	for _, x := range v.entries {
		var why string
		isSubject := slices.Contains(expectationKinds, x.key) || x.key == "consented"
		switch {
		case x.key == "on" && !p.namesTerm(x.key):
			why = "there is no key on: for what one node holds, write node; for a time, write at"
		case x.key == "consented" && hasExpectationKind(v), isSubject && (v.has("any") || v.has("all")):
			why = "this is about two things: give each its own mapping, in the form {all: [{…}, {…}]}"
		case x.key == "not" && x.value.kind == mapping:
			p.rejectEmpty(v)
			return true
		case !p.inWhen:
			continue
		case (slices.Contains(runKeys, x.key) || notInWhen[x.key] != "") && p.namesTerm(x.key):
			if v.has("node") && !p.namesTerm("node") { // the rest can be a condition of the record
				continue
			}
			why = fmt.Sprintf("under when, %s means the term of that name: test it in its own part of all, or rename it", x.key)
		case notInWhen[x.key] != "":
			why = fmt.Sprintf("a step cannot wait for %s: %s", x.key, notInWhen[x.key])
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
		hint = "a state has the form {plan: PLAN, is: STATE}, and a consent {consented: CAPITAL}"
		if p.inWhen {
			hint = "a state has the form {plan: PLAN, is: STATE}, and a move {recorded: VERB, by: CAPITAL}"
		}
	}
	p.problem(v.pos, v.path, hint, "there is no plan or step %s; a name alone means that a plan is adopted, or a step is done",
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
		p.problem(e.pos, v.path, hint, "%s does not go with this condition", quote(e.key))
		return
	}
	path, hint := child(v.path, e.key), p.suggest(v.keyOf(e), append(p.termWords(), keys...))
	if cure := p.claimCure(e, p.inWhen); cure != "" {
		path, hint = v.path, cure // its other keys, such as by, are no further mistakes
		delete(p.meant, e.pos)
	}
	last := len(keys) - 1
	listed := strings.Join(keys[:last], ", ") + " and " + keys[last] // joinWords would leave some out
	p.problem(e.pos, path, hint, "%s is neither a key of a condition (%s) nor a term", quote(e.key), listed)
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
		return "give it its own mapping, in the form {all: [{…}, {…}]}"
	case slices.Contains(stateKeys, e.key):
		return ""
	case e.key == "within" && !v.has("recorded") && !slices.ContainsFunc(stateKeys, v.has):
		return "this condition has no time limit; to check it at that time, write it under expect, with at: " + e.value.yaml()
	}
	return "this condition is stored in the record, so it cannot see the run; to let a step wait, write when: " + v.yaml()
}

// withinCure is for "within" in a claim that has no time limit.
func (p *parser) withinCure(e entry) string {
	if p.inWhen {
		return "to test the condition from that time on, write at: " + e.value.yaml() + " beside when"
	}
	return "to check the condition at that time, write at: " + e.value.yaml()
}

// claimCure rewrites an entry such as veto: truce, vetoed: truce or truce: vetoed. For others, it returns "".
func (p *parser) claimCure(e entry, takesMoves bool) string {
	isPlan := func(id string) bool { return p.scenario.Plan(id) != nil }
	write, word := "in place of "+e.pair()+", write ", e.value.text
	switch {
	case isMove(e.key) && takesMoves && isPlan(word):
		return write + "recorded: " + e.key + ", plan: " + e.value.yaml()
	case isMove(e.key) && takesMoves:
		return "a move has the form {recorded: " + e.key + ", by: CAPITAL}"
	case slices.Contains(planStates(), e.key) && isPlan(word):
		return write + "plan: " + e.value.yaml() + ", is: " + e.key
	case slices.Contains(planStates(), word) && isPlan(e.key):
		return write + "plan: " + WriteText(e.key) + ", is: " + word
	case slices.Contains(stateKeys, e.key) && !takesMoves:
		return write + "is: " + e.value.yaml()
	}
	return ""
}
