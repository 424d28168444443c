package parser_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestDatesWithoutStart(t *testing.T) {
	const crash = "  - {at: day 2, crash: south, for: 7d}"
	for _, c := range []struct{ head, window, proposal, rest, want string }{
		{"", "5d", "2026-03-01", "", `"start: 2026-03-01"`},
		{"format: 1", "5d", "2025-02-15", "", `"start: 2025-02-15"`},
		{"format: 2", "5d", "2025-03-01", "", `"start: 2025-03-01"`},
		{"format: 2", "5d", "2040-03-01", "", `"start: 2040-03-01"`},
		{"format: 2", "5d", "2025-06-01", crash, `"start: 2025-06-01"`},
		{"format: 2", "2025-06-01", "day 1", "", `"start: DATE"`},
		{"format: 2\nstart: 2025-01-01", "5d", "2025-06-01", "", ""},
		{"format: 2", "5d", "2025-01-20", "  - {at: 2025-06-01, say: Hello, by: south}", ""},
		{"format: 2", "5d", "2015-02-12", "", ""},
		{"format: 2", "5d", "day 100", "", ""},
	} {
		got := testutil.ProblemsOfTruce(c.head, c.window, c.proposal, c.rest)
		if !strings.Contains(got, c.want) || c.want == "" && got != "" || strings.Contains(got, "longer horizon") {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
