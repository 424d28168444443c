package lint_test

import (
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestAnInheritedEndGetsNoWarning(t *testing.T) {
	file := testutil.FileWithPlans("{length: 14d}, lasts: length", "{length: 7d}, based_on: p0") + "script: [{at: 0h, propose: p1, by: isle}]"
	if warnings := testutil.ParseAfterHints(t, file).Warnings; len(warnings) > 0 {
		t.Error(warnings)
	}
}
