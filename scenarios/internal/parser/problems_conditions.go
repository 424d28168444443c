package parser

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/lint"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file answers mistakes in conditions. Where it cannot know the meaning, it shows a form, and nothing to paste.

// rejectEmpty refuses a mapping that has no subject.
func (p *Parser) rejectEmpty(v syntax.Value) {
	subjects := "consented, pledged, plan, step, bound, violated, all, any or a term name"
	if p.inWhen {
		subjects = "recorded, refused, leader, " + subjects
	}
	if v.At("not").Kind == syntax.Mapping {
		p.Reject(v, `"not" must be in the same mapping as the condition it negates: {…, not: true}`)
		return
	}
	p.Reject(v, "the condition has nothing to test; add %s", subjects)
}

// rejectsKeys refuses a claim with a key that cannot stand there, and reports whether it had one.
func (p *Parser) rejectsKeys(v syntax.Value) bool {
	for _, x := range v.Entries {
		var why string
		isSubject := slices.Contains(expectationKinds, x.Key) || x.Key == "consented"
		switch {
		case x.Key == "on" && !p.namesTerm(x.Key):
			why = `unknown key "on"; use "node" to check one node's state, or "at" for a time`
		case x.Key == "consented" && hasExpectationKind(v), isSubject && (v.Has("any") || v.Has("all")):
			why = "cannot combine two conditions in one mapping; split them with {all: [{…}, {…}]}"
		case x.Key == "not" && x.Value.Kind == syntax.Mapping:
			p.rejectEmpty(v)
			return true
		case !p.inWhen:
			continue
		case (slices.Contains(runKeys, x.Key) || notInWhen[x.Key] != "") && p.namesTerm(x.Key):
			if v.Has("node") && !p.namesTerm("node") { // the rest can be a condition of the record
				continue
			}
			why = fmt.Sprintf("%q is both a keyword and a term name, and is read as the term here; rename the term, "+
				`or move this test to its own entry under "all"`, x.Key)
		case notInWhen[x.Key] != "":
			why = fmt.Sprintf("a step cannot wait for %q: %s", x.Key, notInWhen[x.Key])
		default:
			continue
		}
		p.Reject(v.KeyOf(x), "%s", why)
		return true
	}
	return false
}

// rejectCondition refuses a condition that is a word or a sentence, and names no plan or step.
func (p *Parser) rejectCondition(v syntax.Value) {
	if p.Broken[spelling.Key(v.Text)] {
		p.Follows(v)
		return
	}
	hint := p.suggest(v, append(p.planWords(), p.stepWords()...))
	if meant := p.Meant[v.Pos].To; meant != "" && countWords(v.Text) > countWords(meant) { // the other word can be "not"
		hint = ""
		delete(p.Meant, v.Pos)
	}
	if cure := p.consentCure(v); cure != "" {
		hint = cure
		delete(p.Meant, v.Pos)
	}
	if hint == "" {
		hint = "use {plan: PLAN, is: STATE} for a state, or {consented: CAPITAL} for a consent"
		if p.inWhen {
			hint = "use {plan: PLAN, is: STATE} for a state, or {recorded: VERB, by: CAPITAL} for a move"
		}
	}
	p.Problem(v.Pos, v.Path, hint,
		"unknown plan or obligation %s; use a plan or obligation id, or write the condition as a mapping",
		message.Quote(v.Text))
}

func countWords(text string) int {
	return len(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }))
}

// rejectConditionKey refuses an unknown key of a condition.
func (p *Parser) rejectConditionKey(v syntax.Value, e syntax.Entry) {
	keys := syntax.KeysOf["condition"]
	if p.inWhen {
		keys = syntax.Union(keys, slices.DeleteFunc(slices.Clone(runKeys), p.namesTerm)...)
	}
	if hint := p.runKeyCure(v, e); hint != "" {
		p.Problem(e.Pos, v.Path, hint, "%s cannot be used with this condition", message.Quote(e.Key))
		return
	}
	path, hint := syntax.ChildPath(v.Path, e.Key), p.suggest(v.KeyOf(e), append(p.termWords(), keys...))
	if cure := p.claimCure(e, p.inWhen); cure != "" {
		path, hint = v.Path, cure // its other keys, such as by, are no further mistakes
		delete(p.Meant, e.Pos)
	}
	last := len(keys) - 1
	listed := strings.Join(keys[:last], ", ") + " and " + keys[last] // joinWords would leave some out
	p.Problem(e.Pos, path, hint, "unknown key %s; expected a term or a condition key (%s)", message.Quote(e.Key), listed)
}

// runKeyCure returns the form that works for one of [runKeys] in a condition that cannot have it. Otherwise it returns "".
func (p *Parser) runKeyCure(v syntax.Value, e syntax.Entry) string {
	isClaim := p.inWhen || syntax.IsPathInside(v.Path, "expect")
	switch {
	case !slices.Contains(runKeys, e.Key) || p.namesTerm(e.Key):
		return ""
	case e.Key == "within" && !isScenarioTime(e.Value.Text):
		return p.withinCure(e)
	case isClaim && e.Key == "within" && v.Has("consented"):
		return p.withinCure(e) + "; to set a deadline for a consent, use {recorded: consent, by: CAPITAL, " + e.Pair() + "}"
	case isClaim && e.Key == "within":
		return p.withinCure(e)
	case isClaim:
		return "move it to a separate mapping: {all: [{…}, {…}]}"
	case slices.Contains(stateKeys, e.Key):
		return ""
	case e.Key == "within" && !v.Has("recorded") && !slices.ContainsFunc(stateKeys, v.Has):
		return `this condition cannot have a time limit; to check it at that time, move it under "expect" and use at: ` +
			e.Value.YAML()
	}
	return "this condition is not supported here; to make a step wait for it, use " + p.asWhen(v)
}

// asWhen writes a condition under "when" for a hint. If it would be refused there, it returns only the key.
func (p *Parser) asWhen(v syntax.Value) string {
	if p.inWhen || !p.canRead(func(trial *Parser) { trial.when(&model.Step{}, v) }) {
		return `"when"`
	}
	return "when: " + v.YAML()
}

// fitsIf reports whether a condition can stand under "if".
func (p *Parser) fitsIf(v syntax.Value) bool {
	var c terms.Condition
	return p.canRead(func(trial *Parser) { c = trial.condition(v, ownPlan) }) && !lint.HasNegation(&c)
}

// canRead reports whether read finds no mistake. What it finds is not reported.
func (p *Parser) canRead(read func(trial *Parser)) bool {
	trial := *p
	trial.Reader, trial.nesting = p.WithoutFindings(), 0
	err := trial.Catch(func() { read(&trial) })
	p.Work = trial.Work
	return err == nil
}

// withinCure is for "within" in a claim that has no time limit.
func (p *Parser) withinCure(e syntax.Entry) string {
	switch {
	case !isScenarioTime(e.Value.Text):
		return `remove "within"; a limit in Raft time is a separate expectation, such as {slowest: failover, under: 3s}`
	case p.inWhen:
		return "to test the condition from that time on, add at: " + e.Value.YAML() + ` next to "when"`
	}
	return "to check the condition at that time, use at: " + e.Value.YAML()
}

// isScenarioTime reports whether a text is written as a time of the scenario: a duration, a day or a date.
func isScenarioTime(text string) bool {
	whole, _ := ReadFraction(text)
	return isLength(whole) || NotationOf(text) != model.AsOffset
}

// claimCure rewrites an entry such as veto: truce, vetoed: truce or truce: vetoed. For others, it returns "".
func (p *Parser) claimCure(e syntax.Entry, takesMoves bool) string {
	isPlan := func(id string) bool { return p.Scenario.Plan(id) != nil }
	write, word := "instead of "+e.Pair()+", use ", e.Value.Text
	switch {
	case syntax.IsMoveVerb(e.Key) && takesMoves && isPlan(word):
		return write + "recorded: " + e.Key + ", plan: " + e.Value.YAML()
	case syntax.IsMoveVerb(e.Key) && takesMoves:
		return "to test for a move, use {recorded: " + e.Key + ", by: CAPITAL}"
	case slices.Contains(PlanStates(), e.Key) && isPlan(word):
		return write + "plan: " + e.Value.YAML() + ", is: " + e.Key
	case slices.Contains(PlanStates(), word) && isPlan(e.Key):
		return write + "plan: " + spelling.WriteText(e.Key) + ", is: " + word
	case slices.Contains(stateKeys, e.Key) && !takesMoves:
		return write + "is: " + e.Value.YAML()
	}
	return ""
}
