package stress_test

import (
	"context"
	"fmt"
	"log"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
)

// Silence counts as consent, so a fault that keeps out the objection changes the outcome.
func ExampleTest() {
	text := []byte(`
scenario: talks
start: 2025-03-02
capitals: {london: {role: mediator}, kyiv: {role: belligerent}, moscow: {role: belligerent}}
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 5d, silence: consent}]}}
plans: {truce: {terms: {watched_by: un}}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 4d, object: truce, by: moscow}
`)
	play := func(ctx context.Context, s *scenarios.Scenario) (*sim.Report, error) {
		return sim.Play(ctx, s, sim.Options{})
	}
	result, err := stress.Test(context.Background(), edit.WithEarlierFormat(text), stress.Options{Play: play})
	if err != nil {
		log.Fatal(err)
	}
	for _, found := range result.Findings {
		if found.Kind == stress.Crash && found.Capital == "moscow" {
			fmt.Println("a crash of", found.Capital, found.Effect, found.Changes[0].ID)
		}
	}
	// Output: a crash of moscow adopts truce
}
