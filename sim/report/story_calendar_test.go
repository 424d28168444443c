package report_test

import (
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// TestCalendar compares a report with a golden file. Its duty is missed for weeks, but the timeline
// has one line for each capital's first miss, and the end counts them.
func TestCalendar(t *testing.T) {
	golden.Check(t, "testdata/calendar.txt", story(t, playDirect(t, "calendar"), report.Options{}))
}
