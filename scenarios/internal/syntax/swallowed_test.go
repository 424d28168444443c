package syntax_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestAValueThatLosesItsEnd(t *testing.T) {
	for term, want := range map[string]int{"annex: 1.10": 1, "annex: 10": 0, "annex: 1.1": 0,
		"gate: Gate #4": 1, "- Open gate #4": 1, "gate: Gate # the 4th": 0, `gate: "Gate #4"`: 0} {
		s := testutil.ParseAfterHints(t, testutil.FileWithPlans()+"  p:\n    terms:\n      "+term+"\nscript: [{at: 0h, propose: p, by: isle}]")
		if len(s.Warnings) != want {
			t.Errorf("%s: got %v", term, s.Warnings)
		}
	}
}

func TestAHashThatCutsAValueIsWarnedOf(t *testing.T) {
	for _, written := range []string{"x:\n      - Gate #4", "x: The road\n        to gate #4", "- Open gate  #4", "x: The road to gate\n        #4"} {
		for _, line := range []string{"", testutil.Format2} {
			file := strings.Replace(testutil.ShortFile, "{terms: {buffer: 20 km, monitors: UN}}", "\n    terms:\n      "+written, 1) + line
			if s := testutil.ParseAfterHints(t, file); len(s.Warnings) != 1 || !strings.Contains(s.Warnings[0].Text, ` #4"`) {
				t.Errorf("%q: got the warnings %v", written, s.Warnings)
			}
		}
	}
}
