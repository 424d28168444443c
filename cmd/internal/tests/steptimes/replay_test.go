// Package steptimes_test checks that a change in the editor keeps the times of other steps.
package steptimes_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// timesOf returns when each capital makes its move.
func timesOf(s *model.Scenario) map[string]terms.Instant {
	times := map[string]terms.Instant{}
	for _, it := range must(sim.Compile(s)).Play(s.Seed).Timeline {
		if it.Kind == sim.ItemMove {
			times[it.Capital] = it.Move.First
		}
	}
	return times
}

func afterGesture(t *testing.T, text, gesture string) *model.Scenario {
	question := fmt.Sprintf(`{"text": %q, "gesture": %s}`, text, gesture)
	answer := must(editor.New(editor.LocalPlayer(), page.Film).Ask(t.Context(), "play", []byte(question), nil))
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
		with, withText, err := edit.ParseWith("talks.yaml", []byte(text), "--with", "at: 1d, crash: hill, for: 1h")
		if err != nil {
			t.Fatal(err)
		}
		without := parse(text)
		without.Script = replay.Without(without.Script, func(x model.Step) bool { return x.Fault != nil })
		changes := map[string]*model.Scenario{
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
