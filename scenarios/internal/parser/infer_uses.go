package parser

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// The kind of an inferred term depends on what the file does with it, which is read after the terms. So a part
// of the parser that computes with words notes that, and the file is read again: see readRespelled.

// use is what a file does with the values of a term. A later one asks for more.
type use uint8

const (
	asWords  use = iota // it only names them
	asValues            // it scores or pledges them, or tests for others: they get a kind if all fit one
	asNumber            // it compares or adds them
	asLength            // it takes them for a length of time
)

// usedAs notes a use, and returns the term to go on with. If its kind can change, that has none, so that its values are not checked yet.
func (p *Parser) usedAs(t *terms.Term, u use) *terms.Term {
	isOfFile := p.Inference != nil && p.whole.Node != nil
	if !isOfFile || t.Kind != terms.KindChoice {
		return t
	}
	if u > p.uses[t.ID] {
		p.uses[t.ID], p.usesGrew = u, true
	}
	if p.usesGrew {
		return &terms.Term{ID: t.ID}
	}
	return t
}

// useInTest returns what a test does with the values of a term.
func (p *Parser) useInTest(t *terms.Term, test syntax.Value) use {
	x := p.Inference.Find(t.ID)
	if x == nil || x.Kind != terms.KindChoice {
		return asWords
	}
	isNamed := func(v syntax.Value) bool {
		_, found := p.sameOption(&x.Term, v)
		return found || len(syntax.SameWords(v.Text, x.Options)) > 0
	}
	op, operand, hasSign := spelling.CutComparisonSign(test.Text)
	switch {
	case op == terms.OpNot:
		test = test.WithText(operand, test.Pos)
	case isComparison(test.Text) && (hasSign || !isNamed(test)):
		if _, limit := spelling.Comparison(test.Text); isLength(limit) && !syntax.IsDigits(limit) {
			return asLength
		}
		return asNumber
	}
	hasLists := slices.ContainsFunc(x.values, func(v syntax.Value) bool { return v.Kind == syntax.List })
	if hasLists || !syntax.Every(test.AsList(), isNamed) {
		return asValues
	}
	return asWords
}

// isComparison is true of "> 5" and "more than ten days", but not of "under UN command".
func isComparison(text string) bool {
	op, limit := spelling.Comparison(text)
	if op == terms.OpIn || op == terms.OpNot {
		return false
	}
	first, _, _ := strings.Cut(limit, " ")
	_, notNumber := syntax.ReadNumber(first)
	return notNumber == nil || isLength(limit) || strings.ContainsFunc(first, unicode.IsDigit)
}
