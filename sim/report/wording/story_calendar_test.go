package wording_test

import (
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/golden"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// TestCalendar compares a report with a golden file. Its duty is missed for weeks, but the timeline
// has one line for each capital's first miss, and the end counts them.
func TestCalendar(t *testing.T) {
	golden.Check(t, "testdata/calendar.txt", reporttest.Story(t, reporttest.PlayDirect(t, "testdata/calendar.yaml"), report.Options{}))
}
