package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestShortFormsRefuse(t *testing.T) {
	for file, want := range map[string]string{
		withTexts("{x: [north, soth]}"):                       `did you mean "south"?`,
		withTexts("{x: 1, X: 2}"):                             "duplicate",
		withTexts("{x: [[a]]}"):                               "must be a single value, not another list",
		withTexts("{x: 5,000}"):                               "a comma ends the value",
		withTexts("{x: " + strings.Repeat("a", 70_000) + "}"): "bytes",
		withTexts("{x: 1}") + "terms:\n":                      "unknown term",
		withTexts("[A b]") + "Terms: {a-b: {flag: true}}\n":   "expected a mapping",
		shortFile + "name: a\ntitle: b\n":                     `"name" is an alias for "title"`,
		shortFile + "procedures: {a: {rule: 2/3}}\n":          "cannot be used together",
		manyTerms(maxTerms + 1):                               "at most 2000",
	} {
		if _, err := Parse("-", []byte(file)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%.300s: got %.300v, want %q", file, err, want)
		}
	}
}

func TestAnOwnRuleComesFirst(t *testing.T) {
	for _, own := range []string{"rules: {majority: {yes: 1}}", "Rules: {Majority: {yes: 1}}"} {
		if r := cured(t, shortFile+own).Charter.Procedures[0].Stages[0].Rule; r.Kind != terms.RuleYes {
			t.Errorf("%s: got the rule %s", own, r)
		}
	}
}

func TestIDOfAFileWithoutOne(t *testing.T) {
	for file, want := range map[string]string{
		"a/My talks (2).yaml": "my-talks-2", "Río.yml": "Río", "-": "untitled", "": "untitled", "!.yaml": "untitled",
		strings.Repeat("ab ", 40): strings.Repeat("ab-", 19) + "ab",
	} {
		s, err := Parse(file, []byte(shortFile))
		if err != nil || s.ID != want || cured(t, string(WithID([]byte(shortFile), s.ID))).ID != want {
			t.Errorf("%q: got %v, %v, want %s", file, s, err, want)
		}
	}
}

func TestWhichOutcomesAnExpectationAllows(t *testing.T) {
	for expected, want := range map[terms.Outcome]bool{"": true, Failed: true, terms.Vetoed: true, terms.Lapsed: false} {
		if got := (&Expectation{Outcome: expected}).Allows(terms.Vetoed); got != want {
			t.Errorf("%q allows a veto: %v", expected, got)
		}
	}
}
