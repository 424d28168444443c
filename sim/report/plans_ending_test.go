package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

func TestAgreementThatCannotStartDoesNotWait(t *testing.T) {
	const file = `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 2d}
plans:
  lost: {terms: {a: 1}, steps: {retreat: {by: north}}}
  brief: {terms: {b: 1}, lasts: 1d}
  later: {terms: {c: 1}}
  stuck: {terms: {d: 1}, requires: {plan: lost, is: adopted}}
  last: {terms: {e: 1}, requires: %s}
script:
  - {at: 0h, propose: lost, by: north}
  - {at: 0h, propose: brief, by: [north, south]}
  - {at: 0h, propose: stuck, by: [north, south]}
  - {at: 5d, propose: last, by: [north, south]}
`
	const lost, later = "{plan: lost, is: adopted}", "{plan: later, is: adopted}"
	for requires, because := range map[string]string{ // "": it can still start
		lost:                                    "lost has lapsed",
		"{plan: brief, is: in-force}":           "brief has expired",
		"{plan: stuck, is: in-force}":           "lost has lapsed",
		"{step: retreat, is: done}":             "lost has lapsed",
		"{plan: brief, is: adopted, not: true}": "brief is adopted",
		"{all: [" + later + ", " + lost + "]}":  "lost has lapsed",
		"{any: [" + later + ", " + lost + "]}":  "",
		later:                                   "",
	} {
		_, got := reportOf(t, fmt.Sprintf(file, requires))
		_, got, _ = strings.Cut(got, "Result last")
		wanted := []string{"ADOPTED, but CANNOT START", "cannot enter into force because " + because, "last waits"}
		if because == "" {
			wanted = []string{"ADOPTED, and WAITS", "last waits"}
		}
		for _, want := range wanted {
			if !strings.Contains(got, want) {
				t.Errorf("%s: got %s\nwant %s", requires, got, want)
			}
		}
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
		run := newRun(r)
		run.NoMachines = true
		got := strings.ToLower(story(t, run, report.Options{Width: 1000}))
		if strings.Contains(got, "because of a fault") != (c.want != "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got the report\n%s\nwant this technical reason (none if \"\"): %q", c.name, got, c.want)
		}
	}
}
