package stress_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
)

const fiveVote = `format: 2
capitals: [a, b, c, d, e]
procedure: %s
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 2, consent: truce, by: [b, c, d, e]}
%s`

func TestWhoCanBeDown(t *testing.T) {
	const majority = "{rule: majority, window: 20d}"
	for name, c := range map[string]struct {
		procedure, more      string
		canBeDown, restarted []string
	}{
		"no fault":    {majority, "", []string{"b", "c", "d", "e"}, nil},
		"no deadline": {"{rule: unanimous}", "", nil, nil},
		"a restart":   {majority, "  - {at: day 5, restart: e}\n", []string{"b", "c", "d"}, []string{"e"}},
	} {
		text := fmt.Sprintf(fiveVote, c.procedure, c.more)
		r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(text)), stress.Options{Seed: 1, Play: quickly}))
		if !slices.Equal(r.UnboundIfDown, c.canBeDown) {
			t.Errorf("%s: %v would not be bound, want %v", name, r.UnboundIfDown, c.canBeDown)
		}
		if !slices.Equal(r.CanBeDown, c.canBeDown) || !slices.Equal(r.NotTried.Restarted, c.restarted) {
			t.Errorf("%s: %v can be down and %v are restarted, want %v and %v",
				name, r.CanBeDown, r.NotTried.Restarted, c.canBeDown, c.restarted)
		}
	}
}

func TestOneRunChecksAllFollowersWithTheSameMoves(t *testing.T) {
	var runs atomic.Int64
	play := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		if slices.ContainsFunc(s.Script, func(x model.Step) bool { return x.Fault != nil && !x.HasEnd() }) {
			runs.Add(1)
		}
		return quickly(ctx, s)
	}
	text := fmt.Sprintf(fiveVote, "{rule: majority, window: 20d}", "")
	r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(text)), stress.Options{Seed: 1, Play: play}))
	if len(r.CanBeDown) != 4 || runs.Load() != 1 {
		t.Errorf("%d runs on Raft have checked %v, want one for four capitals", runs.Load(), r.CanBeDown)
	}
}
