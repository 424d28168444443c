package report_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestTheLogDeniesOnlyWhatCannotBeCommitted(t *testing.T) {
	for others, isDenied := range map[string]bool{
		"down down": false, "lacks down": false, "has lacks": false, "lacks lacks": true, "replaced down": true,
	} {
		l := logsOf("oslo", "kyiv", "rome")
		l.Record = []terms.Entry{{Index: 10, RaftTerm: 2, Move: terms.Move{Capital: "oslo", Verb: terms.VerbConsent}}}
		for i, state := range strings.Fields("has " + others) {
			switch n := &l.Nodes[i]; state {
			case "has":
				n.Entries[1] = node.LogEntry{Index: 11, RaftTerm: 2, Moves: []node.LogMove{{Capital: "oslo", Verb: terms.VerbVeto}}}
			case "lacks":
				n.Entries, n.LastIndex = n.Entries[:1], 10
			case "down":
				n.Log, n.Read = node.Log{}, false
			}
		}
		got := wording.Clean(l.Table(report.Options{Width: 80}, 0))
		if strings.Contains(got, "not in the record") != isDenied || !strings.Contains(got, "before index 10 are not shown") {
			t.Errorf("%s: %s", others, got)
		}
	}
}

func TestTheReportAndTheLogTellWhatRaftDid(t *testing.T) {
	const head = `format: 2
capitals: [ann, bob, cy]
procedure: {rule: unanimous, window: 20d}
plans: {p: {terms: {x: 1}}}
script:
  - {at: day 1, propose: p, by: ann}`
	const overwritten = `
  - {at: day 2, cut: {from: ann, to: [bob, cy]}, only: entries, for: 3d}
  - {at: day 2, amend: p, set: {x: 2}, by: ann, retry: false}
  - {at: day 3, partition: [[ann], [bob, cy]], for: 2d}`
	for name, c := range map[string]struct{ script, report, log string }{
		"a deadline revives no move": {overwritten,
			`entries \(until day 5\).* lost Ann .* v1 LAPSED on day 21`, `cut links.* partition.* heals.* LAPSED`},
		"nor does the next move of its capital": {overwritten + `
  - {at: day 6, say: Hello, by: ann}`,
			`v1 LAPSED on day 21`, `cut links.* partition.* heals.*Hello.* v1 has LAPSED`},
		"repeats share a row": {`
  - {at: day 2, cut: everything, only: entries}
  - {at: day 3, consent: p, by: bob}`,
			`UNDECIDED`, `cut links.* waits Bob .* 5-\d+ Bob consent \(p\), stored \d+ times`},
		"a candidate has a later term": {`
  - {at: day 2, isolate: cy}
  - {at: day 2, timeout: cy}`,
			`LAPSED`, `Ann \(leader\), Bob:.* Cy \(candidate, cut-off, Raft term 3\)`},
		"a wiped node has no vote": {`
  - {at: day 4, crash: ann}
  - {at: day 4, wipe: bob}
  - {at: day 5, restart: bob}`,
			`Cy: the crash of Ann's node and the lost disk of Bob's node left them no chance`, `Ann \(down\)`},
	} {
		s := reporttest.Parse(t, head+c.script)
		var events []sim.Event
		r, err := sim.Play(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
		if err != nil {
			t.Fatal(err)
		}
		told := reporttest.Text(t, &report.Run{Scenario: s, Report: r}, reporttest.WideRows)
		logged := report.LogViewAt(r, events, r.EndedAt).Table(reporttest.WideRows, 0)
		for want, got := range map[string]string{c.report: told, c.log: logged} {
			got = strings.Join(strings.Fields(strings.ReplaceAll(got, "─", "")), " ")
			if !regexp.MustCompile(want).MatchString(got) {
				t.Errorf("%s: want %s in\n%s", name, want, got)
			}
		}
	}
}

func TestOnlyASimulatedRunPointsToTheLogCommand(t *testing.T) {
	run := reporttest.PlayOnMachines(t, `format: 2
capitals: [ann, bob, cy]
script: [{at: day 1, say: Hello, by: ann}]
expect: [{node: bob, role: candidate}]`)
	for on, want := range map[string]bool{string(sim.Virtual): true, "cluster": false} {
		run.Report.On = on
		if got := reporttest.Text(t, run, reporttest.WideRows); strings.Contains(got, "parley log") != want {
			t.Errorf("on %s:\n%s", on, got)
		}
	}
}

func TestOnlyAClusterRunSaysThatATimeoutIsATransfer(t *testing.T) {
	run := reporttest.PlayOnMachines(t, "capitals: [ann, bob, cy]\nscript: [{at: day 1, timeout: bob}]")
	for on, want := range map[string]bool{string(sim.Virtual): false, "cluster": true} {
		run.Report.On = on
		if got := reporttest.Text(t, run, reporttest.WideRows); strings.Contains(got, "leadership transfer") != want {
			t.Errorf("on %s:\n%s", on, got)
		}
	}
}

func TestACutOffLeaderIsNotDenied(t *testing.T) {
	run := reporttest.PlayOnMachines(t, `capitals: [ann, bob, cy]
script: [{at: 1s, isolate: ann}]
expect: [{at: 1.1s, leader: ann}]`)
	if got := reporttest.Text(t, run, reporttest.WideRows); !strings.Contains(got, "there is no Raft leader that reaches a quorum") {
		t.Error(got)
	}
}

func TestAnEntryBesideASnapshotIsNeitherCommittedNorOverwritten(t *testing.T) {
	file, err := os.ReadFile("../../scenarios/exercises/13-the-snapshot-that-never-ends/start/loop.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s := reporttest.Parse(t, regexp.MustCompile(`trailing_logs: \d+`).ReplaceAllString(string(file), "trailing_logs: 3"))
	var events []sim.Event
	r, err := sim.Play(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
	if err != nil {
		t.Fatal(err)
	}
	leftOver := 0
	for _, n := range report.LogViewAt(r, events, r.EndedAt).Nodes {
		for _, e := range n.Entries {
			isRecorded := func(x terms.Entry) bool { return x.Index == e.Index && x.RaftTerm == e.RaftTerm }
			if len(e.Moves) == 0 || e.Index > n.SnapshotIndex || slices.ContainsFunc(r.Record, isRecorded) {
				continue
			}
			leftOver++
			isOverwritten := slices.ContainsFunc(r.Timeline, func(it sim.Item) bool {
				return it.Kind == sim.ItemOverwritten && it.Entry.Index == e.Index && slices.Contains(it.Entry.Nodes, n.Capital)
			})
			if e.Committed || isOverwritten {
				t.Errorf("%s still has entry %d of term %d: committed %t, overwritten %t", n.Capital, e.Index, e.RaftTerm, e.Committed, isOverwritten)
			}
		}
	}
	if leftOver == 0 {
		t.Error("no node has an unrecorded entry below its snapshot")
	}
}

func TestALogShowsWhatAnExpectationOfItsTimeSees(t *testing.T) {
	files, _ := filepath.Glob("../testdata/clock/*.yaml")
	leading := 0
	for _, file := range files {
		story, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		text, _, _ := strings.Cut(string(story), "expect:")
		text += "expect:\n"
		for ms := 1000; ms < 12_000; ms += 125 {
			text += fmt.Sprintf("  - {at: %dms, node: birch, role: follower}\n", ms)
		}
		var events []sim.Event
		s := reporttest.Parse(t, text)
		r, err := sim.PlayVariant(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
		if err != nil {
			t.Fatal(err)
		}
		for i, e := range s.Expect {
			role := report.LogViewWithin(r, events, s.Start.Add(e.At.Min), e.At.MinFraction).Nodes[1].State
			if (role == "follower") != r.Findings[i].Held {
				t.Errorf("%s at %v: the log has the role %q, but the expectation found %s", file, e.At, role, r.Findings[i].Found)
			}
			if role == "leader" {
				leading++
			}
		}
	}
	if leading == 0 {
		t.Error("Birch never leads")
	}
}
