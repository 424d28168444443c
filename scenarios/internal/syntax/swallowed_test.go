package syntax_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestAValueThatLosesItsEnd(t *testing.T) {
	for term, want := range map[string]int{"annex: 1.10": 1, "annex: 10": 0, "annex: 1.1": 0,
		"gate: Gate #4": 1, "- Open gate #4": 1, "gate: Gate # the 4th": 0, `gate: "Gate #4"`: 0} {
		s := testutil.ParseAfterHints(t, testutil.FileWithPlans()+"  p:\n    terms:\n      "+term+"\nscript: [{at: 0h, propose: p, by: isle}]\n"+testutil.Format1)
		if len(s.Warnings) != want {
			t.Errorf("%s: got %v", term, s.Warnings)
		}
	}
}

func TestAHashThatCutsAValueIsRefusedOrWarnedOf(t *testing.T) {
	for written, isRefused := range map[string]bool{"x:\n      - Gate #4": true, "x: The road\n        to gate #4": true,
		"- Open gate  #4": true, "x: The road to gate\n        #4": false} {
		file := strings.Replace(testutil.ShortFile, "{terms: {buffer: 20 km, monitors: UN}}", "\n    terms:\n      "+written, 1)
		if s := testutil.ParseAfterHints(t, file+"format: 1\n"); len(s.Warnings) != 1 || !strings.Contains(s.Warnings[0].String(), ` #4"`) {
			t.Errorf("%q: got the warnings %v", written, s.Warnings)
		}
		if _, err := parser.Parse("-", []byte(file+testutil.Format2)); (err != nil) != isRefused {
			t.Errorf("%q: got the error %v", written, err)
		}
	}
}
