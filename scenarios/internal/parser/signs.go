package parser

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/lazy"
)

// A derived id drops the signs of its name, so D+30 and D-30 have the same one. This file tells them apart.

var (
	minusSign      = lazy.Compile(`(?:^|[ (])\p{Pd}(\d)|(\S)\p{Pd}(?:$|[ )])`)
	punctuation    = lazy.Compile(`[()"“”·]|[,.:;](?:-|$)`)
	markAfterWord  = lazy.Compile(`(\pL\pL)-?['!?/&]`)
	markWithinWord = lazy.Compile(`(\pL)['.,](\pL)`)
)

// signedKey keeps the letters, digits and signs of a name. It drops ordinary punctuation, as in "Korea, South".
func signedKey(name string) string {
	key := nameKey(minusSign().ReplaceAllString(spelling.Word(name), "${2}−${1}"))
	key = punctuation().ReplaceAllString(key, "-")
	key = markAfterWord().ReplaceAllString(key, "${1}-")
	key = markWithinWord().ReplaceAllString(key, "${1}-${2}")
	return strings.ReplaceAll(key, "-", "")
}

// DiffersInSign reports whether a word has the same derived id as a name, but other signs: "Plan C" and "Plan C+".
// The derived id itself, plan-c, counts as the name, unless the signs are all that it changes, as with c and c+.
func DiffersInSign(word, name string) bool {
	if word == name || nameKey(word) == nameKey(name) || !shareID(word, name) {
		return false
	}
	looksLikeID := name == strings.ToLower(name) && !strings.Contains(name, " ")
	if !looksLikeID && strings.ReplaceAll(word, "_", "-") == syntax.IDFromName(name) {
		return false
	}
	return signedKey(word) != signedKey(name)
}

func shareID(a, b string) bool {
	return spelling.Key(syntax.IDFromName(a)) == spelling.Key(syntax.IDFromName(b))
}

func hasSign(name string) bool {
	return name != "" && signedKey(name) != signedKey(syntax.IDFromName(name))
}

const mergedNames = "%s is read as %s, because symbols in names are ignored"

var dashAsMinus = lazy.Compile(`[\p{Pd}−](\d|$| )`)

// renamingCure says how to keep two names apart that differ only in signs.
func renamingCure(word, name string) string {
	for _, signed := range []string{word, name} {
		spelled := dashAsMinus().ReplaceAllString(strings.ReplaceAll(signed, "+", " plus "), " minus ${1}")
		if !shareID(spelled, signed) {
			return fmt.Sprintf("to keep the names distinct, write %s as %s throughout the file",
				message.Quote(signed), message.Quote(strings.Join(strings.Fields(spelled), " ")))
		}
	}
	return "to keep the names distinct, spell out the symbol"
}

func signCure(word, name string) string {
	return renamingCure(word, name) + "; if they are the same, use " + message.Quote(name)
}

// checkSign checks whether a word has found an inferred term only because its id lacks a sign.
func (p *Parser) checkSign(word syntax.Value, t *InferredTerm) {
	if name := t.name.Text; DiffersInSign(word.Text, name) {
		p.Mislead(word.Pos, word.Path, signCure(word.Text, name), mergedNames, message.Quote(word.Text), message.Quote(name))
	}
}

// noteOtherSign does the same for a word that is respelled as an id. The next pass no longer sees the word.
func (p *Parser) noteOtherSign(word syntax.Value, id string) {
	name := p.nameBehind(id)
	if p.derived[nameKey(word.Text)] == id || !DiffersInSign(word.Text, name) || len(p.merges) == syntax.MaxProblems {
		return
	}
	warning := p.NewProblem(word.Pos, word.Path, signCure(word.Text, name), fmt.Sprintf(mergedNames, message.Quote(word.Text), message.Quote(name)))
	warning.Misread, warning.Detail.Misleads = true, true
	p.merges = append(p.merges, warning)
}

// nameBehind returns the name of the plan, term or capital that gives an id, or else the id.
func (p *Parser) nameBehind(id string) string {
	name := p.Scenario.Charter.Name(id)
	if plan := p.Scenario.Plan(id); plan != nil && plan.WrittenName != "" {
		name = plan.WrittenName
	} else if plan != nil {
		name = plan.Draft.Title
	} else if t := p.Scenario.Charter.Term(id); t != nil {
		name = t.Name()
	}
	if shareID(name, id) {
		return name
	}
	return id
}
