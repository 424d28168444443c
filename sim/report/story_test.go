package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
)

// TestStepsOfRunningConference checks the state of a step that was confirmed.
// Also without the record, a report knows when the step was said to be done.
func TestStepsOfRunningConference(t *testing.T) {
	r := playDirect(t, "gaza-phases-2025").Report
	var b strings.Builder
	if err := report.WritePlansOfCharter(&b, &r.Scenario.Charter, r.Plans, nil, report.Options{Width: 1000}); err != nil {
		t.Fatal(err)
	}
	if want := "done 2025-02-27, 4 days late; confirmed by Doha"; !strings.Contains(b.String(), want) {
		t.Errorf("got the plans\n%s\nwant in them: %s", &b, want)
	}
}
