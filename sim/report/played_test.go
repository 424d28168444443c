package report_test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/golden"
	"github.com/parley-sim/parley/sim/report"
)

// playDirect plays a scenario without machines. If the folder testdata does not have the scenario,
// playDirect takes it from package scenarios.
func playDirect(t *testing.T, id string) *report.Run {
	t.Helper()
	file := filepath.Join("testdata", id+".yaml")
	src, err := os.ReadFile(file)
	if err != nil {
		if file, src, err = scenarios.Open(id); err != nil {
			t.Fatal(err)
		}
	}
	s, err := scenarios.Parse(file, src)
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Play(context.Background(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: r.On, Report: r, NoMachines: true}
}

// TestAgreements compares reports about agreements with golden files.
func TestAgreements(t *testing.T) {
	for _, id := range []string{"korea-1953", "gaza-phases-2025", "council-mandate", "agreements", "titles"} {
		t.Run(id, func(t *testing.T) {
			golden.Check(t, "testdata/"+id+".txt", story(t, playDirect(t, id), report.Options{}))
		})
	}
}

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

// TestStepsOfRunningConference checks the state of a step that was confirmed.
// Also without the record, a report knows when the step was said to be done.
func TestStepsOfRunningConference(t *testing.T) {
	r := playDirect(t, "gaza-phases-2025").Report
	var b strings.Builder
	if err := report.WritePlans(&b, &r.Scenario.Charter, r.Plans, nil, report.Options{Width: 1000}); err != nil {
		t.Fatal(err)
	}
	if want := "done 2025-02-27, 4 days late; confirmed by Doha"; !strings.Contains(b.String(), want) {
		t.Errorf("got the plans\n%s\nwant in them: %s", &b, want)
	}
}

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

// ceasefire is the beginning of the scenarios for TestReasons. One capital can be cut off without
// stopping the others.
const ceasefire = `
scenario: ceasefire
start: 2026-03-02
horizon: 60d
capitals:
  north: {policy: {needs: [{prisoners: ">= 200"}]}}
  south: {policy: consent}
  lake: {policy: consent}
  isle: {policy: {replies_in: 3d, red_lines: [{observers: lake}]}}
terms:
  observers: {choice: [un, lake], title: Who watches the line}
  prisoners: {quantity: 0..1000, title: Prisoners}
procedures:
  vote:
    stages: [{name: vote, rule: {all: [{consent_of: [north, south]}, {yes: 3, no_objection_from: isle}]}, window: 14d, decides: at-close}]
plans:
  truce:
    terms: {observers: lake, prisoners: 300}
    steps: {release: {by: north, within: 10d, verified_by: lake}}
script:
  - {at: 0h, propose: truce, by: south}
`

// TestReasons checks that a report does not take a technical fault for a decision, that it names
// everybody who stopped a plan, and that a step is late only if its capital was late.
func TestReasons(t *testing.T) {
	const tooLate = "Because of a partition, Isle's veto of truce was not recorded in time. Without the partition, the plan would have been vetoed on 5 March 2026."
	unnamed := strings.NewReplacer("Because of a partition", "Because of a fault", "Because of the crash of Isle's node", "Because of a fault",
		"the partition", "faults", "the crash", "faults", "a partition", "a fault")
	for _, c := range []struct {
		name, old, new string // the change to the scenario: a text in it, and what replaces it
		script         string // more steps
		want, not      string
	}{
		{name: "late veto", script: "{at: 2d, isolate: isle}, {at: 20d, heal: everything}", want: tooLate, not: "Isle did not vote"},
		{name: "veto never recorded", script: "{at: 2d, isolate: isle}", want: tooLate, not: "Isle did not vote"},
		{name: "late consent", old: "observers: lake, p", new: "observers: un, p", script: "{at: 0h, isolate: north}, {at: 20d, heal: everything}",
			want: "Because of a partition, North's consent to truce was not recorded in time.", not: "consent from North"},
		{name: "crash before the veto", script: "{at: 2d, crash: isle}",
			want: "Because of the crash of Isle's node, Isle's veto of truce was never sent. Without the crash, the plan would have been vetoed"},
		{name: "fault that changes nothing", old: "observers: lake, p", new: "observers: un, p", script: "{at: 2d, isolate: isle}, {at: 20d, heal: everything}",
			want: "Because of a partition, Isle's consent to truce was delayed. Without the partition, the outcome would be the same."},
		{name: "veto and unmet need", old: "prisoners: 300", new: "prisoners: 100", want: "North holds back its consent: the plan does not meet its need “Prisoners: at least 200”."},
		{name: "veto and silence", old: `{policy: {needs: [{prisoners: ">= 200"}]}}`, want: "North has not consented, either."},
		{name: "late confirmation", old: "observers: lake, p", new: "observers: un, p", script: "{at: 8d, do: release, by: north}, {at: 17d, confirm: release, by: lake}",
			want: "done 10 March 2026, on time; confirmed by Lake on 19 March 2026"},
		{name: "late statement", old: "observers: lake, p", new: "observers: un, p",
			script: "{at: 4d, isolate: north}, {at: 5d, do: release, by: north}, {at: 20d, heal: everything}",
			want:   "Because of a partition, North's statement that “release” is done was delayed."},
		{name: "late step", old: "observers: lake, p", new: "observers: un, p", script: "{at: 15d, do: release, by: north}, {at: 20d, confirm: release, by: lake}",
			want: "done 17 March 2026, 3 days late; confirmed by Lake on 22 March 2026"},
	} {
		src := strings.Replace(ceasefire, c.old, c.new, 1)
		for _, step := range strings.SplitAfter(c.script, "}, ") {
			if step != "" {
				src += "  - " + strings.TrimSuffix(step, ", ") + "\n"
			}
		}
		s, err := scenarios.Parse("ceasefire.yaml", []byte(src))
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.Play(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, noMachines := range []bool{false, true} {
			got := story(t, &report.Run{Scenario: s, Seed: s.Seed, On: r.On, Report: r, NoMachines: noMachines}, report.Options{Width: 1000})
			want := c.want
			if noMachines {
				want = unnamed.Replace(want)
			}
			if !strings.Contains(got, want) || c.not != "" && strings.Contains(got, c.not) {
				t.Errorf("%s: got the report\n%s\nwant in it: %s\nand not: %s", c.name, got, want, c.not)
			}
		}
	}
}
