package main

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
)

// testLeaders checks that the page elects the leaders that the command elects.
func testLeaders(t *testing.T, address string) {
	bubble.EnableSeed()
	_, text, _ := scenarios.Open("one-month-truce")
	s, err := scenarios.Parse("truce.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	p := browser.Open(t, address, 1280, 720, false)
	t.Cleanup(func() { p.MustBeClean("blob:") })
	p.Await(`window.parley?.workbench?.engine !== undefined`)
	for seed := int64(1); seed <= 4; seed++ {
		r, err := sim.Play(t.Context(), s, sim.Options{Seed: &seed})
		if err != nil {
			t.Fatal(err)
		}
		var want []string
		for _, item := range r.Timeline {
			if item.Kind == sim.ItemElection {
				want = append(want, item.Capital)
			}
		}
		question, _ := json.Marshal(map[string]any{"text": string(text), "seed": seed})
		got := browser.Eval[[]string](p, fmt.Sprintf(`(async () => {
			window.own ??= new parley.workbench.engine.constructor({}); // so that the page's questions cannot stop this one
			const [run] = (await window.own.ask("run", %s)).film.runs;
			return run.steps.filter((s) => s.kind === "election").map((s) => run.capitals[s.who[0]].id);
		})()`, question))
		if len(want) < 2 || !slices.Equal(got, want) {
			t.Errorf("seed %d: the page elects %v, and the command %v; want the same, and at least two", seed, got, want)
		}
	}
}
