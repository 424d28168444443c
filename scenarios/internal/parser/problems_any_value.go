package parser

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// This file recognizes the ways in which authors try to test for any value of a term, as in a red line on "territory".

// anyValueWords are the words that authors put in place of a value.
var anyValueWords = []string{"any", "anything", "any value", "*", "set", "present", "true", "yes"}

// anyValueCure returns the hint that shows the test for any value of a term.
func anyValueCure(term string) string {
	return "to test for any value of the term, use {" + spelling.WriteText(term) + ": {set: true}}"
}

// rejectsTermAlone refuses tests that only name a term, as in "territory" or {term: territory}. It reports whether they did.
func (p *Parser) rejectsTermAlone(v syntax.Value) bool {
	name := v
	if v.Kind == syntax.Mapping && len(v.Entries) == 1 {
		e := v.Entries[0]
		if (e.Key == "term" || slices.Contains(anyValueWords, e.Key)) && !p.namesTerm(e.Key) {
			name = v.ValueOf(e)
		}
	}
	if name.Kind != syntax.Scalar || !p.namesTerm(name.Text) {
		return false
	}
	hint := anyValueCure(name.Text) + "; for one value, use {" + spelling.WriteText(name.Text) + ": VALUE}"
	p.Problem(v.Pos, v.Path, hint, "the term %s needs a value to test for", message.Quote(name.Text))
	return true
}

// rejectsEmptyTest refuses a test without a value, as in {territory} or {territory: {any: true}}. It reports whether it was one.
func (p *Parser) rejectsEmptyTest(t *terms.Term, v syntax.Value) bool {
	isAnyKey := func(e syntax.Entry) bool { return e.Key != "set" && slices.Contains(anyValueWords, e.Key) }
	isEmpty := v.Kind == syntax.Null || v.Kind == syntax.Mapping && syntax.Every(v.Entries, isAnyKey)
	if isEmpty {
		p.Problem(v.KeyPos, v.Path, anyValueCure(t.ID), "missing value")
	}
	return isEmpty
}

// rejectsAnyWord refuses a test that has a word such as "any" in place of a value, and reports whether it had one.
func (p *Parser) rejectsAnyWord(t *terms.Term, v syntax.Value) bool {
	if !isAnyValueWord(v) || !p.refusesWord(t, v) {
		return false
	}
	available := ""
	if t.Kind == terms.KindChoice {
		available = " (available: " + message.CommaList(t.Options) + ")"
	}
	p.Problem(v.Pos, v.Path, anyValueCure(t.ID), "%s is not a value of %s%s", message.Quote(v.Text), t.ID, available)
	return true
}

func isAnyValueWord(v syntax.Value) bool {
	return v.Kind == syntax.Scalar && slices.Contains(anyValueWords, strings.ToLower(v.Text))
}

// refusesWord reports whether one of [anyValueWords] is certainly not a value of a term.
func (p *Parser) refusesWord(t *terms.Term, v syntax.Value) bool {
	switch t.Kind {
	case terms.KindFlag:
		_, err := syntax.ReadFlag(v.Text)
		return err != nil
	case terms.KindChoice:
		return !p.takesAnyWords(t) && !syntax.IsAmong(p.option(t, v), t.Options)
	case terms.KindSet:
		return !p.namesCapitals(v.Text)
	}
	return t.Kind != "" // a term without a kind has a mistake, which has been reported
}
