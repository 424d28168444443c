package report_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestARecordAloneGivesNoOldVetoAsAReason(t *testing.T) {
	run := reporttest.PlayOnMachines(t, `capitals: [north, south]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {zone: wide}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1d, veto: truce, citing: zone, by: south}
  - {at: 2d, amend: truce, set: {zone: narrow}, by: north}
`)
	w, plan := wording.WordsForCommands(&run.Scenario.Charter), &run.Report.Plans[0]
	for i := range run.Report.Record {
		w.Take(&run.Report.Record[i])
	}
	const want = "No vote from South has been recorded for this version; earlier, it had vetoed version 1."
	if got := wording.TextsOf(w.Ending(plan).Lines); !slices.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := report.PlanLine(w, plan); !strings.HasSuffix(got, "; consents: 1 of 2; no vote counted from South") {
		t.Errorf("the line of status is %q", got)
	}
}

// A reader of parley skip sees no table, so a stage that passes needs a line of its own.
func TestEventsSayThatAStagePassed(t *testing.T) {
	run := reporttest.PlayOnMachines(t, `format: 2
capitals: [north, south]
procedure: {stages: [{name: draft, rule: unanimous, window: 1d, silence: consent}, {name: final, rule: unanimous, window: 1d}]}
script: [{propose: truce, terms: {zone: wide}, by: north}]
`)
	var lines []string
	for _, e := range run.Report.Record {
		lines = append(lines, report.Events(&run.Scenario.Charter, e.Result.Events)...)
	}
	reporttest.WantOnce(t, strings.Join(lines, " "), "truce passes stage “draft”. truce is put to North and South, until", "truce v1 has LAPSED.")
}
