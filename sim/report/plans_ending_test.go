package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

func TestPlanThatRequiresLapsedPlan(t *testing.T) {
	r := playDirect(t, "agreements")
	for i := range r.Report.Plans {
		if p := &r.Report.Plans[i]; p.ID == "courts" {
			p.Outcome = terms.Lapsed
		}
	}
	want := "This plan cannot enter into force because “The courts” has lapsed."
	if got := story(t, r, report.Options{}); !strings.Contains(got, want) {
		t.Errorf("got the report\n%s\nwant this line in it: %s", got, want)
	}
}

// TestTechnicalReasonWithoutMachines checks reports that leave out the machines. If a move was not
// recorded in time, or a plan failed without the answer of a capital whose machine was down, the
// report must name a technical reason.
func TestTechnicalReasonWithoutMachines(t *testing.T) {
	const late, silent = "paris's amendment to “the paris text” was not recorded in time", "moscow could no longer vote"
	amend := sim.Wait{Capital: "paris", Verb: terms.VerbAmend, Plan: "truce", Since: at(3 * day), Until: at(30 * day)}
	inTime := amend
	inTime.Until, inTime.Ended = at(4*day), true
	crash := sim.Item{Kind: sim.ItemFault, At: at(day), Fault: &scenarios.Fault{Kind: scenarios.FaultCrash, Capitals: []string{"moscow"}}}
	restart := sim.Item{Kind: sim.ItemFault, At: at(2 * day), Fault: &scenarios.Fault{Kind: scenarios.FaultRestart, Capitals: []string{"moscow"}}}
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
		run := newRun(r)
		run.NoMachines = true
		got := strings.ToLower(story(t, run, report.Options{Width: 1000}))
		if strings.Contains(got, "because of a fault") != (c.want != "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got the report\n%s\nwant this technical reason (none if \"\"): %q", c.name, got, c.want)
		}
	}
}
