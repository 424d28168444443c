package sweep_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

func TestNoFaultIsHarmlessThatARunBlames(t *testing.T) {
	seen := map[account.Cause]int{}
	for _, seed := range depth.Seeds(uint64(30), 4, 5) {
		w := sweepWith(t, sweep.Config{Text: grown.Several(seed), Runs: 2, Seed: int64(seed), Vary: []string{"crashes=0.3/d for 2d..6d"}})
		for run := 1; run <= w.Runs; run++ {
			r, err := sim.PlayVariant(t.Context(), w.Variant(run), sim.Options{})
			check(t, err)
			sum := w.NewSum(sweep.Shard{})
			sum.Add(w.ResultOf(run, r))
			s := sum.Summary()
			causes := map[string]account.Cause{}
			for _, p := range account.Of(r) {
				causes[p.View.ID] = p.Cause
			}
			answer := textOf(t, s.Answer())
			for _, p := range s.Plans {
				cause := causes[p.ID]
				seen[cause]++
				if cause == account.Fault && len(p.Changed) == 0 {
					t.Errorf("seed %d, run %d: %s is decided by %s, but the sweep has %+v", seed, run, p.ID, cause, p)
				}
				if cause == account.Fault && strings.Contains(answer, "did not change the outcome of "+p.ID+" in") {
					t.Errorf("seed %d, run %d: %s is decided by %s, but:\n%s", seed, run, p.ID, cause, answer)
				}
			}
		}
	}
	if seen[account.Fault] == 0 || seen[account.Parties] == 0 {
		t.Errorf("the stories lack a cause: %v", seen)
	}
}
