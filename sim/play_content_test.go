package sim_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
)

// drawLossyFile returns the lines of a file without an id, with random delays, and with simultaneous moves on lossy links.
func drawLossyFile(r *rand.Rand) []string {
	return []string{
		"format: 2",
		fmt.Sprint("seed: ", r.IntN(1000)),
		"capitals: [a, b, c, d, e]",
		"procedure: {rule: majority, window: 10s}",
		"script:",
		fmt.Sprintf("  - {at: 0s, propose: op, by: [a, b, c], repeat: %d, every: 2s}", 2+r.IntN(4)),
		fmt.Sprintf("  - {at: 0s, drop: everything, rate: %d%%, for: 20s}", 10+r.IntN(25)),
		"  - {at: 1s, propose: truce, terms: {zone: wide}, by: d}",
		"  - {when: {plan: truce, is: open}, after: 1s..6s, amend: truce, set: {zone: narrow}, by: e}",
		"  - {when: {recorded: amend}, after: 1s..12s, consent: truce, by: [a, b]}",
		fmt.Sprintf("  - {at: %ds, crash: leader}", 2+r.IntN(6)),
	}
}

// courseOf plays a text, and returns its messages, its timeline and its outcomes.
func courseOf(t *testing.T, name, text string) string {
	t.Helper()
	s, err := scenarios.Parse(name, []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil || r.Status() != sim.StatusHeld {
		t.Fatalf("%s: the run failed (error: %v)\n%s", name, err, text)
	}
	for _, e := range r.Record {
		if e.Move.Conference != s.ID {
			t.Fatalf("%s: the record has a move of %q", name, e.Move.Conference)
		}
	}
	course := fmt.Sprintln(r.TraceHash)
	for _, it := range r.Timeline {
		course += fmt.Sprintln(it.Kind, it.At, it.RaftAt, it.Capital)
	}
	for _, p := range r.Plans {
		course += fmt.Sprintln(p.ID, p.Version, p.Outcome)
	}
	return course
}

func TestCommentsEmptyLinesAndTheNameNeverChangeARun(t *testing.T) {
	for seed := range uint64(8) {
		r := rand.New(rand.NewPCG(seed, 0))
		lines := drawLossyFile(r)
		text, padded := strings.Join(lines, "\n"), ""
		for _, line := range lines {
			padded += []string{"", "\n", "# a comment\n"}[r.IntN(3)] + line + []string{"\n", " # why\n"}[r.IntN(2)]
		}
		want := courseOf(t, "talks.yaml", text)
		if courseOf(t, "talks.yaml", padded) != want {
			t.Errorf("seed %d: comments and empty lines changed the run of\n%s", seed, padded)
		}
		if name := []string{"a.yaml", "truce.yaml", "march-truce.yaml", "-"}[seed%4]; courseOf(t, name, text) != want {
			t.Errorf("seed %d: the name %s changed the run of\n%s", seed, name, text)
		}
	}
}

func TestTextOfEarlierReleasesKeepsItsDraws(t *testing.T) {
	const text = "format: 2\ncapitals: [a, b]\nscript:\n  - {when: {recorded: say}, after: 1d..9d, say: Hello, by: b}\n"
	s, err := scenarios.ParseFrom(model.StoredUpTo20, "talks.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	_, got := policy.DrawStep(1, &s.Script[0], 0)
	if want := policy.Draw(1, s.Script[0].After, "after", "4"); got.Whole() != want || s.Unnamed {
		t.Errorf("the delay is %s, want %s; Unnamed is %t", got, want, s.Unnamed)
	}
}
