package why_test

import (
	"context"
	"fmt"
	"log"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

func Example() {
	text := []byte(`scenario: talks
start: 2025-03-02
capitals:
  london: {role: mediator}
  kyiv: {role: belligerent, policy: {needs: [{watched_by: [un, nato]}]}}
  moscow: {role: belligerent, policy: {needs: [{watched_by: [un, nobody]}]}}
terms: {watched_by: {choice: [nobody, un, nato]}}
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: nato}}}
script: [{at: 0h, propose: truce, by: london}]
`)
	scenario, err := scenarios.Parse("talks.yaml", edit.WithEarlierFormat(text))
	if err != nil {
		log.Fatal(err)
	}
	play := func(ctx context.Context, s *scenarios.Scenario, _ bool) (*sim.Report, error) {
		return sim.Play(ctx, s, sim.Options{})
	}
	ctx := context.Background()
	run, err := why.PlayUnchanged(ctx, scenario, scenario.Seed, play)
	if err != nil {
		log.Fatal(err)
	}
	answer, err := why.Explain(ctx, scenario, run, play, why.Options{Plan: "truce", Seed: scenario.Seed, Places: scenarios.Locate("talks.yaml", text)})
	if err != nil {
		log.Fatal(err)
	}
	best := answer.Flips[0]
	fmt.Printf("%s; %s if line %d says %s\n", answer.Outcome, best.After.Outcome, best.Changes[0].Where.Line, best.Changes[0].Where.Write)
	// Output: lapsed; adopted if line 9 says watched_by: un
}
