package report_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

const (
	threeNodesAnd = "format: 2\ncapitals: [a, b, c]\nscript: "
	racesACrash   = "[{at: 5s, crash: leader, settle: false}, {at: 5s, say: Hello, by: c}]"
	followsACrash = "[{at: 5min, crash: leader}, {at: 5min, say: Hello, by: c}]"
	limitsBoth    = "\nexpect: [{slowest: failover, under: 1ms}, {slowest: commit, under: 1ms}]"
)

func TestEachViewShowsTheTimesOfARun(t *testing.T) {
	run := reporttest.PlayOnMachines(t, threeNodesAnd+racesACrash)
	failover, commit := raftlogs.Seconds(run.Report.Failovers[0].Took), raftlogs.Seconds(run.Report.Commits[0].Took)
	both := "failover " + failover + " · commit " + commit + " (C's statement)"
	const clock = "in Raft time, with an election timeout of 1 s; a cluster's is 550 ms"
	wide := report.Options{Width: 200}
	for got, wants := range map[string][]string{
		reporttest.Text(t, run, wide):  {"term 2 ─", "term 3, after " + failover, "Slowest " + both, clock},
		reporttest.Story(t, run, wide): {"term 2 ─", "term 3, after " + failover, both + ", " + clock},
	} {
		for _, want := range wants {
			if !strings.Contains(got, want) {
				t.Errorf("want %q in\n%s", want, got)
			}
		}
	}
	run.Report.On = string(sim.Cluster)
	run.Scenario.Expect = reporttest.PlayOnMachines(t, threeNodesAnd+racesACrash+limitsBoth).Scenario.Expect
	if got := reporttest.Text(t, run, wide); !strings.Contains(got, "in real time, with an election timeout of 550 ms") {
		t.Errorf("want the timeout of a cluster in\n%s", got)
	}
}

func TestALimitAddsTheSlowestRow(t *testing.T) {
	for _, expect := range []string{"", limitsBoth} {
		run := reporttest.PlayOnMachines(t, threeNodesAnd+followsACrash+expect)
		got, hasLimit := reporttest.Text(t, run, report.Options{}), expect != ""
		if hasRow := strings.Contains(got, "\nSlowest "); hasRow != hasLimit {
			t.Errorf("with %q: got\n%s", expect, got)
		}
	}
}

func TestAFailedLimitSaysWhatWasMeasured(t *testing.T) {
	for script, want := range map[string]string{
		"[{at: day 2, crash: c}]":               "there was no failover to measure",
		"[{at: day 2, crash: [a, b]}]":          "a failover that began on day 2 00:00 has not ended",
		"[{at: day 2, crash: [a, b], for: 3d}]": "a failover that began on day 2 00:00 waited for a working quorum until day 5",
		"[{at: day 2, say: Hello, by: c}]":      "a commit (C's statement) that began on day 2 00:00 took 0.0",

		"[{at: day 2, crash: [a, b]}, {at: day 2, restart: everything}]": "a failover that began on day 2 00:00 waited for a repair",
	} {
		got := reporttest.Text(t, reporttest.PlayOnMachines(t, threeNodesAnd+script+limitsBoth), report.Options{Width: 200})
		if !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}

func TestJSONHasTheSlowestTimes(t *testing.T) {
	run := reporttest.PlayOnMachines(t, threeNodesAnd+"[{at: 1h, say: Hello, by: c}, {at: 2h, crash: [a, b]}]")
	read := func() map[string]map[string]*float64 {
		var out bytes.Buffer
		var got struct {
			Slowest map[string]map[string]*float64 `json:"slowest"`
		}
		if err := reporttest.WriteJSON(&out, []report.Run{*run}); err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(out.Bytes(), &got); err != nil {
			t.Fatal(err)
		}
		return got.Slowest
	}
	got, want := read(), float64(run.Report.Commits[0].Took.Milliseconds())/1000
	failover, isListed := got["failover"]["raft_seconds"]
	if commit := got["commit"]["raft_seconds"]; !isListed || failover != nil || commit == nil || *commit != want {
		t.Errorf("got %v, want null for the failover and %g for the commit", got, want)
	}
	run.NoMachines = true
	if got := read(); got != nil {
		t.Errorf("without the nodes: got %v", got)
	}
}

func TestTheSlowestRowHasOnlyRaftTimes(t *testing.T) {
	for script, want := range map[string]string{
		"[{at: day 2, crash: [a, b]}]":          "Slowest failover never ended\n",
		"[{at: day 2, crash: [a, b], for: 3d}]": "Slowest failover waited until day 5 00:00\n",

		"[{say: Hello, by: c}, {at: day 2, crash: [a, b], for: 3d}]": "Slowest failover waited until day 5 00:00 · commit 0.0",
	} {
		got := reporttest.Text(t, reporttest.PlayOnMachines(t, threeNodesAnd+script+limitsBoth), report.Options{Width: 200})
		if !strings.Contains(got, want) || strings.Contains(got, "in Raft time, with") != strings.Contains(want, "commit") {
			t.Errorf("want %q, and the clock only below a time, in\n%s", want, got)
		}
	}
}

func TestARunThatSkippedFaultsIsNotCalledFaultless(t *testing.T) {
	for script, isFaultless := range map[string]bool{followsACrash: false, "[{say: Hello, by: c}]": true} {
		s := reporttest.Parse(t, threeNodesAnd+script+limitsBoth)
		r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
		if err != nil {
			t.Fatal(err)
		}
		got := reporttest.Text(t, &report.Run{Scenario: s, Seed: s.Seed, On: r.On, Report: r}, report.Options{})
		if strings.Contains(got, "The run had no faults.") != isFaultless {
			t.Errorf("with %s: got\n%s", script, got)
		}
	}
}

func TestTheLastLineCountsTheFailuresThatAreLeftOut(t *testing.T) {
	for expect, want := range map[string]string{
		limitsBoth: ": 2 technical expectations did not hold\n",
		"\nexpect: [{slowest: failover, under: 9s}, {node: c, role: down}]": ": 1 technical expectation did not hold\n",
	} {
		run := reporttest.PlayOnMachines(t, threeNodesAnd+followsACrash+expect)
		run.NoMachines = true
		if got := reporttest.Text(t, run, report.Options{}); !strings.HasSuffix(got, want) {
			t.Errorf("want %q at the end of\n%s", want, got)
		}
	}
}
