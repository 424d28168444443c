package lint_test

import (
	"strings"
	"testing"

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
