package parser_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestShortFormsRefuse(t *testing.T) {
	for file, want := range map[string]string{
		testutil.FileWithPlans("{x: [north, soth]}") + testutil.Format1:    `did you mean "south"?`,
		testutil.FileWithPlans("{x: 1, X: 2}"):                             "duplicate",
		testutil.FileWithPlans("{x: [[a]]}"):                               "must be a single value, not another list",
		testutil.FileWithPlans("{x: 5,000}"):                               "a comma ends the value",
		testutil.FileWithPlans("{x: " + strings.Repeat("a", 70_000) + "}"): "bytes",
		testutil.FileWithPlans("{x: 1}") + "terms:\n":                      "unknown term",
		testutil.FileWithPlans("[A b]") + "Terms: {a-b: {flag: true}}\n":   "expected a mapping",
		testutil.ShortFile + "name: a\ntitle: b\n":                         `"name" is an alias for "title"`,
		testutil.ShortFile + "procedures: {a: {rule: 2/3}}\n":              "cannot be used together",
		manyTerms(parser.MaxTerms + 1):                                     "at most 2000",
	} {
		if _, err := parser.Parse("-", []byte(file)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%.300s: got %.300v, want %q", file, err, want)
		}
	}
}

func TestAnOwnRuleComesFirst(t *testing.T) {
	for _, own := range []string{"rules: {majority: {yes: 1}}", "Rules: {Majority: {yes: 1}}"} {
		if r := testutil.ParseAfterHints(t, testutil.ShortFile+own).Charter.Procedures[0].Stages[0].Rule; r.Kind != terms.RuleYes {
			t.Errorf("%s: got the rule %s", own, r)
		}
	}
}

func TestIDOfAFileWithoutOne(t *testing.T) {
	for file, want := range map[string]string{
		"a/My talks (2).yaml": "my-talks-2", "Río.yml": "Río", "-": "untitled", "": "untitled", "!.yaml": "untitled",
		strings.Repeat("ab ", 40): strings.Repeat("ab-", 19) + "ab",
	} {
		s, err := parser.Parse(file, []byte(testutil.ShortFile))
		if err != nil || s.ID != want || testutil.ParseAfterHints(t, string(edit.WithID([]byte(testutil.ShortFile), s.ID))).ID != want {
			t.Errorf("%q: got %v, %v, want %s", file, s, err, want)
		}
	}
}

func TestWhichOutcomesAnExpectationAllows(t *testing.T) {
	for expected, want := range map[terms.Outcome]bool{"": true, model.Failed: true, terms.Vetoed: true, terms.Lapsed: false} {
		if got := (&model.Expectation{Outcome: expected}).Allows(terms.Vetoed); got != want {
			t.Errorf("%q allows a veto: %v", expected, got)
		}
	}
}
