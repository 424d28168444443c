package replay_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/internal/explain/replay"
	"github.com/parley-sim/parley/sim/report/page"
	"github.com/parley-sim/parley/sim/workbench"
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

func parse(text string) *scenarios.Scenario { return must(scenarios.Parse("talks.yaml", []byte(text))) }

var onRaft = replay.Raft(nil).Play

// timesOf returns when each capital makes its move.
func timesOf(s *scenarios.Scenario) map[string]terms.Instant {
	times := map[string]terms.Instant{}
	for _, it := range must(sim.Compile(s)).Play(s.Seed).Timeline {
		if it.Kind == sim.ItemMove {
			times[it.Capital] = it.Move.First
		}
	}
	return times
}

func afterGesture(t *testing.T, text, gesture string) *scenarios.Scenario {
	question := fmt.Sprintf(`{"text": %q, "gesture": %s}`, text, gesture)
	answer := must(workbench.New(workbench.LocalPlayer(), page.Film).Ask(t.Context(), "play", []byte(question), nil))
	var changed struct{ Text string }
	if err := json.Unmarshal(must(json.Marshal(answer)), &changed); err != nil || changed.Text == text {
		t.Fatalf("the gesture %s has changed nothing: %v", gesture, err)
	}
	return parse(changed.Text)
}

func TestAChangeKeepsTheTimesOfOtherSteps(t *testing.T) {
	const crash = `{"do": "add", "verb": "crash", "capital": "hill", "at": %d, "for": 3600}`
	findings := 0
	for seed := range 6 {
		text := talks(seed)
		with, withText, err := scenarios.ParseWith("talks.yaml", []byte(text), "--with", "at: 1d, crash: hill, for: 1h")
		if err != nil {
			t.Fatal(err)
		}
		without := parse(text)
		without.Script = replay.Without(without.Script, func(x scenarios.Step) bool { return x.Fault != nil })
		changes := map[string]*scenarios.Scenario{
			"--with":                  with,
			"a replay":                without,
			"a gesture before a move": afterGesture(t, text, fmt.Sprintf(crash, terms.Day)),
			"a gesture between moves": afterGesture(t, text, fmt.Sprintf(crash, 9*terms.Hour)),
			"a gesture that removes":  afterGesture(t, text, `{"do": "remove", "step": 1}`),
		}
		o := stress.Options{Seed: with.Seed, Play: onRaft, Added: with.Added}
		for _, f := range must(stress.Test(t.Context(), withText, o)).Findings {
			changes["stress --out, "+f.Name] = parse(f.Text)
			findings++
		}
		for name, s := range changes {
			if got, want := timesOf(s), timesOf(parse(text)); !maps.Equal(got, want) {
				t.Errorf("seed %d, %s: got the times %v, want %v", seed, name, got, want)
			}
		}
		if !changes["a gesture between moves"].Script[3].IsDrawn() {
			t.Errorf("seed %d: a range was replaced without need", seed)
		}
	}
	if findings == 0 {
		t.Error("stress has written no file")
	}
}

func TestWhyDoesNotTakeANewDrawForTheEffectOfAChange(t *testing.T) {
	player := func(ctx context.Context, s *scenarios.Scenario, _ bool) (*sim.Report, error) { return onRaft(ctx, s) }
	for seed := range 10 {
		s, places := parse(talks(seed)), scenarios.Locate("talks.yaml", []byte(talks(seed)))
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
