package stress_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
)

func TestASlowLinkThatRaftWaitsForCostsFewRuns(t *testing.T) {
	search := func(step string) (findings []string, runs int64) {
		var n atomic.Int64
		play := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
			n.Add(1)
			return quickly(ctx, s)
		}
		r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(talks+step+waiting)), stress.Options{Seed: 1, Play: play, Survives: 13 * terms.Hour, NoLonger: true}))
		for _, f := range r.Findings {
			findings = append(findings, r.Sentence(f))
		}
		return findings, n.Load()
	}
	want, few := search("")
	got, runs := search("  - {at: 1h, slow: [london, moscow], by: 200ms}\n")
	if len(want) == 0 || !slices.Equal(got, want) || runs > 2*few {
		t.Errorf("with a slow link, %d runs on Raft find %q; without it, %d find %q", runs, got, few, want)
	}
	if testing.Short() {
		return
	}
	if _, runs := search("  - {at: 1h, slow: [london, moscow], by: 250ms, for: 1h}\n"); runs < 5*few {
		t.Errorf("a link that is too slow for Raft got only %d runs on it", runs)
	}
}

// countingRaft returns a player that counts its runs.
func countingRaft(runs *atomic.Int64) stress.Player {
	return func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		runs.Add(1)
		return onRaft(ctx, s)
	}
}

func TestALostDiskCostsFewRuns(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 10d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, consent: truce, by: north}
  - {at: day 3, wipe: north}
  - {at: day 4, restart: north}
  - {at: day 6, consent: truce, by: south}
`
	var runs atomic.Int64
	r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), stress.Options{Seed: 1, Play: countingRaft(&runs)}))
	if len(r.Findings) == 0 || runs.Load() > 150 { // without the model, it takes over 1,000
		t.Errorf("%d findings took %d runs on Raft", len(r.Findings), runs.Load())
	}
}

func TestProgressMovesInSmallSteps(t *testing.T) {
	var last, longest float64
	progress := func(done, all int) {
		now := float64(done) / float64(all)
		if now <= last {
			t.Errorf("the progress goes from %f to %f", last, now)
		}
		last, longest = now, max(longest, now-last)
	}
	must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(talks)), stress.Options{Seed: 1, Play: quickly, Progress: progress}))
	if last != 1 || longest > 0.05 {
		t.Errorf("the progress ends at %f, and its longest step is %f; want 1, and at most 0.05", last, longest)
	}
}
