package sim_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"strings"
	"testing"

	metrics "github.com/hashicorp/go-metrics"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

func TestPlayIsRepeatableByDefault(t *testing.T) {
	s := parseText(t, "format: 2\ncapitals: [a, b, c]\nscript: [{at: 1h, crash: leader}]\n")
	var lines [2]string
	for i := range lines {
		t.Setenv("GODEBUG", "")
		lines[i], _ = traceLine(t, s, sim.Options{})
	}
	if lines[0] != lines[1] {
		t.Errorf("one seed gave two runs: %q", lines)
	}
}

// tracesFile has a line for each of 300 drawn files. Every build compares its runs with it: the
// normal one, "make race" and "make wasm". If only hashes change, nodes send other messages than
// before. If leaders change, so do the results of users' files.
const tracesFile = "testdata/traces.txt"

// traceLine plays a scenario, and returns its seed, the hashes of its messages and its record, and
// its leaders.
func traceLine(t *testing.T, s *model.Scenario, o sim.Options) (line string, messages uint64) {
	t.Helper()
	r, err := sim.PlayVariant(context.Background(), s, o)
	if err != nil {
		t.Fatalf("seed %d: %v", s.Seed, err)
	}
	line = fmt.Sprintf("%d %016x %x", s.Seed, r.TraceHash, r.RecordHash[:4])
	for _, item := range r.Timeline {
		if item.Kind == sim.ItemElection {
			line += " " + item.Capital
		}
	}
	return line, r.Raft.Messages
}

// writeTraces leaves out files in which nodes try in vain for minutes, because they are slow.
func writeTraces(t *testing.T) {
	var lines []string
	for seed := 0; len(lines) < 300; seed++ {
		s, _ := drawFile(t, seed)
		if line, messages := traceLine(t, s, sim.Options{}); messages < 8000 {
			lines = append(lines, line+"\n")
		}
	}
	golden.Check(t, tracesFile, strings.Join(lines, ""))
}

func storedTraces(t *testing.T) []string {
	file, err := os.ReadFile(tracesFile)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(strings.ReplaceAll(string(file), "\r", "")), "\n")
}

func seedOfTrace(t *testing.T, line string) (seed int) {
	if _, err := fmt.Sscan(line, &seed); err != nil {
		t.Fatal(err)
	}
	return seed
}

func yield() {
	for range rand.IntN(3) {
		runtime.Gosched()
	}
}

// yieldingSink makes Raft's goroutines yield wherever they measure something, which they do before
// most draws and after each answer.
type yieldingSink struct{ metrics.BlackholeSink }

func (*yieldingSink) IncrCounterWithLabels([]string, float32, []metrics.Label) { yield() }
func (*yieldingSink) AddSampleWithLabels([]string, float32, []metrics.Label)   { yield() }
func (*yieldingSink) SetGaugeWithLabels([]string, float32, []metrics.Label)    { yield() }

// shake makes Raft's goroutines yield at random until the test ends.
func shake(t *testing.T) {
	if _, err := metrics.NewGlobal(&metrics.Config{FilterDefault: true}, &yieldingSink{}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(metrics.Shutdown)
}

func TestOneSeedGivesOneTrace(t *testing.T) {
	if golden.Updating() {
		writeTraces(t)
	}
	lines := storedTraces(t)
	lines = lines[:depth.Cases(len(lines))]
	shake(t)
	ways := []sim.Options{
		{},
		{Trace: func(network.Message) { yield() }, Watch: func(sim.Event) { yield() }},
		{Progress: func(_, _ float64) { runtime.GOMAXPROCS(2) }}, // Play restores the setting
	}
	for i, want := range lines {
		s, text := drawFile(t, seedOfTrace(t, want))
		if got, _ := traceLine(t, s, ways[i%len(ways)]); got != want {
			t.Errorf("seed, messages, record and leaders are\n%s\nbut %s has\n%s\n%s", got, tracesFile, want, text)
		}
	}
}

// After many failures, the replication for c1 pauses for longer than the transfer to c1 takes.
func TestTransferThatFailsGivesOneTrace(t *testing.T) {
	s, err := scenarios.Parse("late.yaml", []byte(`scenario: late
machines: {settle_within: 3s}
capitals: [c0, c1, c2]
script:
  - {at: 1h, cut: [c0, c1]}
  - {at: 2h, slow: [c0, c2], by: 200ms}
  - {at: 3h, say: One, by: [c0, c2]}
  - {at: 4h, say: Two, by: [c0, c2]}
  - {at: 5h, say: Three, by: [c0, c2]}
  - {at: 8h, chair: c1}
  - {at: 9h, say: Four, by: [c0, c2]}
  - {at: 10h, heal: everything}
`))
	if err != nil {
		t.Fatal(err)
	}
	wantOneTrace(t, s, 6)
}

// In this file, a node relays two equal requests, and gives up both when it becomes the leader.
func TestEqualRequestsEndInOneOrder(t *testing.T) {
	s, _ := drawFile(t, 152)
	wantOneTrace(t, s, 25)
}

func wantOneTrace(t *testing.T, s *model.Scenario, replays int) {
	first, _ := traceLine(t, s, sim.Options{})
	for range replays {
		if again, _ := traceLine(t, s, sim.Options{}); again != first {
			t.Fatalf("got the runs\n%s\n%s\nwant the same twice", first, again)
		}
	}
}

// The leader crashes twice, and who is the second decides whose veto or consent is never recorded.
func TestSecondLeaderIsTheSame(t *testing.T) {
	const file = `scenario: twice
seed: %d
capitals: [%s]
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{name: parties, members: [%[2]s], rule: unanimous, window: 9d}]}}
plans: {truce: {terms: {watched_by: un}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1d, crash: leader}
  - {at: 2d, restart: everything}
  - {at: 3d, crash: leader}
  - {at: 4d, consent: truce, by: [%[2]s]}
  - {at: 5d, restart: everything}
`
	shake(t)
	for capitals, leaders := range map[string][]string{ // as in release 0.6.0 on an idle computer, from seed 1 on
		"north, south, east": {"east north", "south east", "south east", "east south", "south north", "south north", "south north", "south north"},
		"north, south, east, west, lake, hill, coast, river, island, plain, delta, forest, cape, marsh, ridge": {"lake west", "lake cape"},
	} {
		for i, want := range leaders {
			s, err := scenarios.Parse("twice.yaml", fmt.Appendf(nil, file, i+1, capitals))
			if err != nil {
				t.Fatal(err)
			}
			first, _ := traceLine(t, s, sim.Options{})
			again, _ := traceLine(t, s, sim.Options{})
			if again != first || !strings.HasSuffix(first, " north "+want) {
				t.Errorf("got the runs\n%s\n%s\nwant the same twice, with the leaders north %s", first, again, want)
			}
		}
	}
}

// The loss keeps the nodes running for a minute, in which the leader's pause between two tries grows to ten seconds.
// If the wait after the heal ended before that, the wiped node would never get its vote back.
func TestALeadersBackoffDoesNotUseUpTheWaitAfterARepair(t *testing.T) {
	s, text := drawFile(t, 7)
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Raft.Leader == "" || r.NoQuorum {
		t.Errorf("the run ends without a leader\n%s", text)
	}
}
