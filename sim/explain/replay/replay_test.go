package replay_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/explain/replay"
)

func init() { bubble.EnableSeed() }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func talks(seed int) string {
	return fmt.Sprintf(`scenario: talks
seed: %d
horizon: 10d
capitals: [isle, north, south, lake, hill]
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 5h, crash: hill, for: 1h}
  - {at: 1d, consent: truce, by: north}
  - {at: 3d..7d, consent: truce, by: south}
  - {when: {plan: truce, is: open}, after: 2d..4d, say: hello, by: lake}
`, seed)
}

func parse(text string) *model.Scenario { return must(scenarios.Parse("talks.yaml", []byte(text))) }

var onRaft = replay.Raft(nil).Play

func TestWhyDoesNotTakeANewDrawForTheEffectOfAChange(t *testing.T) {
	player := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) { return onRaft(ctx, s) }
	for seed := range 10 {
		s, places := parse(talks(seed)), edit.Locate("talks.yaml", []byte(talks(seed)))
		o := why.Options{Plan: "truce", Seed: s.Seed, Singles: true, Limit: 100, Places: places}
		a := must(why.Explain(t.Context(), s, must(onRaft(t.Context(), s)), player, o))
		if len(a.Flips) == 0 || a.Tried.Unwritten > 0 {
			t.Errorf("seed %d: %d changes were found, and %d not written", seed, len(a.Flips), a.Tried.Unwritten)
		}
		for _, f := range a.Flips {
			if f.Changes[0].Kind == why.KindFault {
				t.Errorf("seed %d: the outcome is said to change if %s", seed, f.Changes[0].Text)
			}
		}
	}
}

func TestRaftPlaysOnlyWhatTheModelCannot(t *testing.T) {
	for _, c := range []struct {
		fault                 string
		modelIsWrong, useRaft bool
	}{
		{"isolate: lake", false, false},
		{"isolate: lake", true, true},
		{"slow: [lake, hill], by: 10ms", false, false},
		{"drop: [lake, hill], rate: 40%", false, true},
	} {
		s := parse(talks(1) + "  - {at: 2d, " + c.fault + "}\n")
		base := must(onRaft(t.Context(), s))
		if c.modelIsWrong {
			base.Plans[0].Version++
		}
		r := must(must(replay.New(t.Context(), s, base, replay.Options{})).Play(t.Context(), s))
		if got := r.On == string(sim.Virtual); got != c.useRaft {
			t.Errorf("%+v: Raft has played it: %t", c, got)
		}
	}
}
