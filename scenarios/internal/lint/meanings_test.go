package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestWithinThatEndsBeforeTheProposal(t *testing.T) {
	for rest, isTold := range map[string]bool{
		"expect: [{plan: truce, is: adopted, within: 3d}]":                                  true,
		"expect: [{plan: truce, is: adopted, within: 4d}]":                                  false,
		"expect: [{recorded: propose, plan: truce, within: 3d, not: true}]":                 false,
		"expect: [{recorded: say, within: 3d}]":                                             false,
		"  - {when: {plan: truce, is: adopted, within: 3d, not: true}, say: No, by: north}": true,
		"  - {when: {recorded: consent, within: 3d, not: true}, say: No, by: north}":        true,
		"  - {when: {recorded: consent, within: day 8, not: true}, say: No, by: north}":     false,
	} {
		got := testutil.ProblemsOfTruce("format: 2", "5d", "day 5", rest)
		if strings.Contains(got, `ends before "truce" is proposed`) != isTold || !isTold && got != "" {
			t.Errorf("%s: got %q", rest, got)
		}
	}
}

func TestSecondsThatSeemToLimitTheNodes(t *testing.T) {
	const crash = "  - {at: 10s, crash: leader}\nexpect: "
	for rest, want := range map[string]string{
		crash + "[{at: 13s, leader: [north, south]}]":                          "",
		crash + "[{recorded: say, within: 20s}]":                               "add {slowest: commit, under: 20s}",
		crash + "[{recorded: say, within: 20s}, {slowest: commit, under: 1s}]": "",
	} {
		s, err := scenarios.Parse("test.yaml", []byte("format: 2\ncapitals: [north, south, isle]\nscript:\n"+rest))
		if err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprint(s.Warnings)
		if !strings.Contains(got, want) || strings.Contains(got, "slowest") != (want != "") {
			t.Errorf("%s: got %s, want %q", rest, got, want)
		}
	}
}
