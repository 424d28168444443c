package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
)

// TestRecordOfAdoptedPlan checks the words for moves about a plan. After the plan is adopted, a
// consent needs other words than before.
func TestRecordOfAdoptedPlan(t *testing.T) {
	r := playDirect(t, "agreements").Report
	var b strings.Builder
	write := report.RecordWriter(&b, &r.Scenario.Charter, report.Options{})
	for i := range r.Record {
		if err := write(&r.Record[i]); err != nil {
			t.Fatal(err)
		}
	}
	for _, want := range []string{"MOVE AT INDEX WHO WHAT YES", "South consents to ", "Isle joins ", "South objects to "} {
		if !strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) {
			t.Errorf("the record has no line %q:\n%s", want, &b)
		}
	}
}

func TestOnlyANewPartyJoinsLater(t *testing.T) {
	file := scriptedFile("rule: majority, window: 5d", "at: 1d, consent: truce, by: [north, isle, south]", "")
	run, table := reportOf(t, file)
	for _, got := range []string{table, story(t, run, report.Options{})} {
		if strings.Count(got, " join") != 1 || !strings.Contains(got, "South joins") {
			t.Errorf("want only South to join later:\n%s", got)
		}
	}
}
