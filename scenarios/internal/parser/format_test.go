package parser_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

// withValues returns a file whose plan and amendment give x two values. South has some keys.
func withValues(a, b, south string) string {
	return "capitals: {north: , isle: , south: {" + south + "}}\n" + testutil.ShortProcedure + "plans: {truce: {terms: {x: " + a + "}}}\n" +
		"script:\n  - {at: 0h, propose: truce, by: isle}\n  - {at: 1d, amend: truce, set: {x: " + b + "}, by: isle}\n"
}

func TestTheFormatChoosesOnlyDefaults(t *testing.T) {
	for _, x := range []struct{ top, stage, want string }{
		{"", "", "8 true true fails-at-deadline"},
		{"format: 1", "", "3 false false at-close"},
		{testutil.Format2, "", "8 true true fails-at-deadline"},
		{testutil.Format2 + "answers_wait: false\nhorizon: 30d", ", decides: at-close", "8 false false at-close"},
		{"format: 1\nanswers_wait: true\nhorizon: auto", ", decides: fails-at-deadline", "4 true true fails-at-deadline"},
		{"format: 3\nnew_key: 1", "", "upgrade Parley"},
		{"format: yaml", "", "use \"format: 2\""},
	} {
		s, err := parser.Parse("-", []byte(strings.Replace(testutil.ShortFile, "5d", "5d, veto: south"+x.stage, 1)+x.top))
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintln(s.Charter.Edition, s.AnswersWait, s.RunsOn, s.Charter.Procedures[0].Stages[0].Decides)
		}
		if !strings.Contains(got, x.want) || strings.Contains(got, "unknown key") {
			t.Errorf("%q: got %s, want %s", x.top, got, x.want)
		}
	}
}

func TestFailedStandsInAConditionUnlessAStageHasThatName(t *testing.T) {
	file := testutil.ShortFile + "  - {when: {plan: truce, is: [failed, expired]}, say: Over, by: isle}\n"
	if c := testutil.ParseAfterHints(t, file).Script[2].When; len(c.Any) != 5 || c.Any[2].Is != string(terms.Lapsed) {
		t.Errorf("got %v", c)
	}
	if c := testutil.ParseAfterHints(t, strings.Replace(file, "5d", "5d, name: failed", 1)).Script[2].When; len(c.Any) != 2 {
		t.Errorf("with such a stage: got %v", c)
	}
}

func TestAFileThatIsValidOnlyInFormat1IsOfferedThatLine(t *testing.T) {
	file := testutil.FileOfParts(testutil.OlderScript + "{at: 1d, amend: p, set: {lasts: 7d}, by: a}]")
	for line, isOffered := range map[string]bool{"": true, testutil.Format2: false, "seed: x": false} {
		if _, err := parser.Parse("-", []byte(file+line)); err == nil || strings.Contains(err.Error(), `add "format: 1"`) != isOffered {
			t.Errorf("with %q: got %v", line, err)
		}
	}
	if _, err := parser.Parse("-", []byte(file+"format: 1")); err != nil {
		t.Error(err)
	}
}
