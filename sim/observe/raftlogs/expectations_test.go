package raftlogs_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func init() { bubble.EnableSeed() } // as the command does

const head = "format: 2\nhorizon: 1d\ncapitals: [north, south, isle]\n"

func playText(t *testing.T, text string, o sim.Options) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(text))
	if err != nil {
		t.Fatal(err, "\n", text)
	}
	r, err := sim.Play(t.Context(), s, o)
	if err != nil {
		t.Fatal(err, "\n", text)
	}
	return r
}

const hours = 12

// drawScript returns a file with a fault and a move every second hour.
func drawScript(r *rand.Rand) string {
	ids := []string{"north", "north", "south", "isle"} // faults of the first leader leave the most behind
	faults := []string{"crash: %s", "isolate: %s", "hold: %s", "cut: {from: %s, to: everyone}, only: entries"}
	text := head + "machines: {settle_within: 4s}\nscript:\n  - {at: 0h, say: hello, by: everyone}\n"
	for hour := 1; hour < hours; hour += 2 {
		fault := fmt.Sprintf(faults[r.IntN(len(faults))], ids[r.IntN(len(ids))])
		settle := []string{"true", "false", "3s"}[r.IntN(3)]
		text += fmt.Sprintf("  - {at: %dh, %s, for: %dh, settle: %s}\n", hour, fault, 1+r.IntN(4), settle)
		text += fmt.Sprintf("  - {at: %dh, say: hello, by: %s, retry: %t}\n", hour, ids[r.IntN(len(ids))], r.IntN(2) == 0)
	}
	return text
}

// uncommittedIn counts the statements of a node in entries that neither a node nor the record shows as committed.
func uncommittedIn(view *report.LogView, n *report.LogNode) int {
	committed := map[[2]uint64]bool{}
	for _, e := range view.Record {
		committed[[2]uint64{e.Index, e.RaftTerm}] = true
	}
	for _, other := range view.Nodes {
		for _, e := range other.Entries {
			if e.Committed {
				committed[[2]uint64{e.Index, e.RaftTerm}] = true
			}
		}
	}
	moves := map[node.LogMove]bool{}
	for _, e := range n.Entries {
		for _, m := range e.Moves {
			if m.Verb == terms.VerbSay && !committed[[2]uint64{e.Index, e.RaftTerm}] {
				moves[m] = true
			}
		}
	}
	return len(moves)
}

func comparisonOf(nodes ...report.LogNode) string {
	endsElsewhere := func(n report.LogNode) bool { return n.LastIndex != nodes[0].LastIndex }
	switch {
	case len((&report.LogView{Nodes: nodes}).Differ()) > 0:
		return "conflict"
	case slices.ContainsFunc(nodes, endsElsewhere):
		return "prefix"
	}
	return "equal"
}

type claim struct {
	nodes, fact string
	isShown     bool
}

// claimsAbout returns true and false claims about what parley log shows.
func claimsAbout(view *report.LogView) (all []claim) {
	add := func(nodes, key string, shown any, values ...any) {
		for _, value := range values {
			all = append(all, claim{nodes, fmt.Sprint(key, ": ", value), value == shown})
		}
	}
	add("everyone", "logs", comparisonOf(view.Nodes...), "equal", "prefix", "conflict")
	for i, n := range view.Nodes {
		next := view.Nodes[(i+1)%len(view.Nodes)]
		add(n.Capital+", "+next.Capital, "logs", comparisonOf(n, next), "equal", "prefix", "conflict")
		add(n.Capital, "role", n.State, "leader", "follower", "candidate", "down")
		add(n.Capital, "raft_term", int(n.RaftTerm), 2, 3, 4)
		add(n.Capital, "uncommitted", uncommittedIn(view, &n), 0, 1, 2)
	}
	return all
}

// playAndClaim returns the report of a run, and the claims about each of its hours.
// All runs have the same claims, and differ in which of them are shown.
func playAndClaim(t *testing.T, text string, seed int64) (r *sim.Report, all []claim) {
	var events []sim.Event
	r = playText(t, text, sim.Options{Seed: &seed, Watch: func(e sim.Event) { events = append(events, e) }})
	for hour := range terms.Duration(hours) {
		all = append(all, claimsAbout(report.LogViewAt(r, events, r.Scenario.Start.Add(hour*terms.Hour)))...)
	}
	return r, all
}

// expectAll writes the claims as expectations, and negates some.
func expectAll(r *rand.Rand, claims []claim) string {
	text, perHour := "expect:\n", len(claims)/hours
	for i, c := range claims {
		text += fmt.Sprintf("  - {at: %dh, node: [%s], %s, not: %t}\n", i/perHour, c.nodes, c.fact, r.IntN(2) == 0)
	}
	return text
}

func TestAnExpectationHoldsExactlyIfTheLogShowsIt(t *testing.T) {
	_, questions := playAndClaim(t, head, 1)
	seen := map[string]bool{}
	for seed := range max(12, depth.Cases(int64(40))) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		script := drawScript(r)
		text := script + expectAll(r, questions)
		got, claims := playAndClaim(t, text, seed)
		direct := playText(t, text, sim.Options{On: sim.Direct})
		for i, c := range claims {
			seen[c.fact] = seen[c.fact] || c.isShown
			want := c.isShown != got.Scenario.Expect[i].Leaves()[0].Not
			if f := got.Findings[i]; f.Unjudged || f.Held != want {
				t.Fatalf("seed %d: %s: found %q, want held: %t\n%s", seed, f.Text, f.Found, want, script)
			}
			if f := direct.Findings[i]; f.Held || !f.Unjudged {
				t.Fatalf("seed %d: a run without nodes judged %q", seed, f.Text)
			}
		}
	}
	for _, fact := range []string{"logs: prefix", "logs: conflict", "role: candidate", "role: down", "uncommitted: 1"} {
		if !seen[fact] {
			t.Errorf("no run had %s", fact)
		}
	}
}

func TestReadingTheNodesChangesNothingWhileAMoveWaits(t *testing.T) {
	const script = head + `script:
  - {at: 1h, partition: [[north], [south], [isle]], for: 5h}
  - {at: 2h, say: hello, by: north}
`
	for seed := range int64(3) {
		want := playText(t, script, sim.Options{Seed: &seed})
		got := playText(t, script+"expect: [{at: 4h, role: candidate, raft_term: 2}]", sim.Options{Seed: &seed})
		if !got.Held() || got.RecordHash != want.RecordHash || got.TraceHash != want.TraceHash {
			t.Errorf("seed %d: the expectation failed, or changed the run: %s", seed, got.Findings[0].Found)
		}
	}
}

func TestTheFirstFailurePrintsTheLogs(t *testing.T) {
	r := playText(t, head+`script:
  - {at: 1h, cut: {from: north, to: everyone}, only: entries}
  - {at: 1h, say: hello, by: north, retry: false}
  - {at: 2h, isolate: north}
  - {at: 4h, heal: everything}
expect: [{at: 3h, logs: equal}, {at: 3h, uncommitted: 0}]`, sim.Options{})
	mark := fmt.Sprintf("! %d ", r.Findings[0].Facts.Logs.Conflict)
	for _, verbose := range []bool{false, true} {
		var b strings.Builder
		run := &report.Run{Scenario: r.Scenario, Report: r, Verbose: verbose}
		if err := report.Text(&b, run, report.Options{}); err != nil {
			t.Fatal(err)
		}
		if got := b.String(); strings.Count(got, mark) != 2 || !strings.Contains(got, "2*") {
			t.Errorf("want one table with two entries at %q, got\n%s", mark, got)
		}
	}
}

func TestATermOfAPlanKeepsItsName(t *testing.T) {
	r := playText(t, head+`procedure: {rule: majority}
plans: {pact: {terms: {role: leader}}}
script:
  - {at: 1h, propose: pact, by: [north, south]}
  - {when: {role: leader, node: isle}, say: seen, by: isle}
expect: [{role: leader, node: south}, {recorded: say}, {logs: equal}]`, sim.Options{})
	if !r.Held() {
		t.Errorf("got %+v", r.Findings)
	}
}
