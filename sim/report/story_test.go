package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// TestStepsOfRunningConference checks the state of a step that was confirmed.
// Also without the record, a report knows when the step was said to be done.
func TestStepsOfRunningConference(t *testing.T) {
	r := reporttest.PlayDirect(t, "gaza-phases-2025").Report
	var b strings.Builder
	if err := report.WritePlans(wording.WordsForCommands(&r.Scenario.Charter), &b, r.Plans, nil, report.Options{Width: 1000}); err != nil {
		t.Fatal(err)
	}
	if want := "done 2025-02-27, 4 days late; confirmed by Doha"; !strings.Contains(b.String(), want) {
		t.Errorf("got the plans\n%s\nwant in them: %s", &b, want)
	}
}

// TestTechnicalReasonWithoutMachines checks reports that leave out the machines. If a move was not
// recorded in time, or a plan failed without the answer of a capital whose machine was down, the
// report must name a technical reason.
func TestTechnicalReasonWithoutMachines(t *testing.T) {
	const late, silent = "a fault held up paris's amendment", "a fault kept moscow from voting"
	amend := sim.Wait{Capital: "paris", Verb: terms.VerbAmend, Plan: "truce", Since: at(3 * day), Until: at(30 * day)}
	inTime := amend
	inTime.Until, inTime.Ended = at(4*day), true
	crash := sim.Item{Kind: sim.ItemFault, At: at(day), Fault: &model.Fault{Kind: model.FaultCrash, Capitals: []string{"moscow"}}}
	restart := sim.Item{Kind: sim.ItemFault, At: at(2 * day), Fault: &model.Fault{Kind: model.FaultRestart, Capitals: []string{"moscow"}}}
	for _, c := range []struct {
		name     string
		waits    []sim.Wait
		timeline []sim.Item
		want     string
	}{
		{"an amendment was never recorded", []sim.Wait{amend}, nil, late},
		{"an amendment was recorded in time", []sim.Wait{inTime}, nil, ""},
		{"a node was down", nil, []sim.Item{crash}, silent},
		{"a node was restarted in time", nil, []sim.Item{crash, restart}, ""},
	} {
		r := newReport(truce())
		r.Waits, r.Timeline = c.waits, c.timeline
		r.Plans = []terms.PlanView{{ID: "truce", Version: 1, Outcome: terms.Lapsed, DecidedAt: at(20 * day), Tally: terms.Tally{Absent: []string{"moscow"}}}}
		lapse := []terms.Event{{Time: at(20 * day), Kind: terms.EventDecided, Plan: "truce"}}
		r.Record = []terms.Entry{{Index: 9, Move: terms.Move{Verb: terms.VerbClock, Time: at(20 * day)}, Result: terms.Result{Events: lapse}}}
		run := reporttest.NewRun(r)
		run.NoMachines = true
		got := strings.ToLower(reporttest.Story(t, run, report.Options{Width: 1000}))
		if strings.Contains(got, "a fault") != (c.want != "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got the report\n%s\nwant this technical reason (none if \"\"): %q", c.name, got, c.want)
		}
	}
}
