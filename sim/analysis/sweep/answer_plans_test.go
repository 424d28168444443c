package sweep_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/sweep"
)

func TestManyPlansShareTheLinesOfAnAnswer(t *testing.T) {
	file := "format: 2\ncapitals: [a, b, c]\nscript:\n  - {at: 11s..19s, crash: c}\n"
	for i := range 9 {
		file += fmt.Sprintf("  - {at: %ds, propose: aid-%d, by: everyone}\n", 10*i, i+1)
	}
	file += "  - {at: 100s, propose: truce, by: a}\n  - {at: 110s, withdraw: truce, by: a}\n"
	w := randomSweep{t: t, Sweep: sweepWith(t, sweep.Config{Text: file, Runs: 2})}
	_, summary := w.play(sweep.Shard{})
	got := strings.Join(strings.Fields(textOf(t, summary.Answer())), " ")
	for _, want := range []string{
		"In every run, aid-1 and aid-2 are ADOPTED",
		"In every run, aid-3 to aid-9 are LAPSED",
		"In every run, truce is WITHDRAWN",
		"changed the outcome of each of aid-3 to aid-9 in 2 runs: lapsed instead of adopted",
		"from the start of the run to agreement on each of aid-1 and aid-2: between no time and 10s",
	} {
		if strings.Count(got, want) != 1 {
			t.Errorf("want %q once in:\n%s", want, got)
		}
	}
}

func TestTheRoundsOfARepeatedPlanShareAnAnswer(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 5s}
script:
  - {at: 0s, propose: op, by: everyone, repeat: 20, every: 2s}
  - {at: 0s..30s, crash: c, for: 16s}
`
	w := randomSweep{t: t, Sweep: sweepWith(t, sweep.Config{Text: file, Runs: 8, Seed: 1})}
	_, summary := w.play(sweep.Shard{})
	got := strings.Join(strings.Fields(textOf(t, summary.Answer())), " ")
	least := summary.Played
	for _, p := range summary.Plans {
		least = min(least, p.Outcomes[0].Runs)
	}
	if strings.Count(got, " is adopted in ") != 2 || !strings.Contains(got, fmt.Sprintf("is adopted in %d of 8 runs (", least)) {
		t.Errorf("want the round that is adopted in %d runs, and one sentence for the others:\n%s", least, got)
	}
}
