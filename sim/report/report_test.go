package report_test

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/golden"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestGolden(t *testing.T) {
	for name, run := range cases() {
		t.Run(name, func(t *testing.T) {
			golden.Check(t, "testdata/"+name+".txt", reporttest.Story(t, run, report.Options{}))
			var q, j, x bytes.Buffer
			if err := report.Summary(&q, run, report.Options{}); err != nil {
				t.Fatal(err)
			}
			golden.Check(t, "testdata/"+name+".quiet.txt", q.String())
			if err := reporttest.WriteJSON(&j, []report.Run{*run}); err != nil {
				t.Fatal(err)
			}
			if err := report.JUnit(&x, []report.Run{*run}); err != nil {
				t.Fatal(err)
			}
			if name != "assembly" { // its JSON is long and would test nothing new
				golden.Check(t, "testdata/"+name+".json", j.String())
			}
			golden.Check(t, "testdata/"+name+".xml", x.String())
		})
	}
}

func TestStatus(t *testing.T) {
	for name, want := range map[string]sim.Status{"adopted": 0, "vetoed": 1, "no-quorum": 3, "relayed": 0, "broken": 3} {
		if got := cases()[name].Status(); got != want {
			t.Errorf("%s: got the status %d, want %d", name, got, want)
		}
	}
	different := relayed()
	different.Replays.RecordHashes = 2
	if got := different.Status(); got != sim.StatusFailed {
		t.Errorf("replays with different records: got the status %d, want %d", got, sim.StatusFailed)
	}
	for _, c := range [][3]sim.Status{{0, 0, 0}, {0, 3, 3}, {3, 1, 1}, {1, 2, 2}, {3, 2, 2}} {
		if got := report.Worse(c[0], c[1]); got != c[2] || report.Worse(c[1], c[0]) != c[2] {
			t.Errorf("Worse(%d, %d) = %d, and %d in the other order; want %d in both", c[0], c[1], got, report.Worse(c[1], c[0]), c[2])
		}
	}
}

// TestStuckRun checks that a report has only the first line of a long error.
func TestStuckRun(t *testing.T) {
	run := broken()
	run.Err = errors.New("no progress for 1m0s of real time. Perhaps this computer is too busy: close other programs, and try again\n\n" + strings.Repeat("goroutine 7 [running]:\n", 20_000))
	got := reporttest.Text(t, run, report.Options{})
	if oneLine := strings.Join(strings.Fields(got), " "); !strings.Contains(oneLine, "no progress for 1m0s") || strings.Contains(oneLine, "goroutine 7") {
		t.Errorf("want a report with only the first line of the error, got\n%.400s", got)
	}
	why := report.WhyUnfinished(run)
	if n := strings.Count(why, "\n"); n > 50 || !strings.Contains(why, "goroutine 7") {
		t.Errorf("WhyUnfinished returns %d lines, want at most 50, with the first stacks; got\n%.400s", n, why)
	}
}

// TestDifferentReplays checks that a report does not call different records an error in Parley:
// in real time, a move can be recorded later in a replay.
func TestDifferentReplays(t *testing.T) {
	replays := &report.Replays{Count: 2, RecordHashes: 2, SameRecord: 1}
	lines := report.Machines(&report.Run{Scenario: &model.Scenario{}, Report: &sim.Report{}, Replays: replays})
	if got := lines[len(lines)-1]; !got.Machine || !strings.Contains(got.Text, "The seed does not control") {
		t.Errorf("the last line about the nodes is %+v, want one that says what the seed does not control", got)
	}
}

func init() { bubble.EnableSeed() } // as the command does

func TestAReportSaysIfTheSeedDidNotReachRaft(t *testing.T) {
	s, err := scenarios.Parse("one.yaml", []byte("scenario: one\ncapitals: {north: {role: mediator}}\nscript: [{at: 1h, say: Hello, by: north}]\n"))
	if err != nil {
		t.Fatal(err)
	}
	for setting, want := range map[string]bool{"randseednop=0": false, "randseednop=1": true} {
		t.Setenv("GODEBUG", setting)
		r, err := sim.Play(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		var text strings.Builder
		if err := report.Text(&text, &report.Run{Scenario: s, Report: r}, report.Options{Width: 200}); err != nil {
			t.Fatal(err)
		}
		if said := strings.Contains(text.String(), "Raft could not be seeded"); r.Unseeded != want || said != want {
			t.Errorf("with %s, Unseeded is %t, want %t. The report:\n%s", setting, r.Unseeded, want, &text)
		}
	}
}
