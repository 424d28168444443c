package sweep_test

import (
	"context"
	"fmt"
	"log"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// Each run draws a value of the term. Only one of the three suits both parties.
func Example() {
	text := `
scenario: talks
capitals:
  london: {role: mediator}
  kyiv: {role: belligerent, policy: {needs: [{watched_by: [un, nato]}]}}
  moscow: {role: belligerent, policy: {needs: [{watched_by: [un, nobody]}]}}
terms: {watched_by: {choice: [nobody, un, nato]}}
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: nato}}}
script: [{at: 0h, propose: truce, by: london}]
`
	scenario, err := scenarios.Parse("talks.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		log.Fatal(err)
	}
	plan, err := sweep.New(sweep.Config{Text: text, Vary: []string{"watched_by=nobody,un,nato"}, Runs: 30, Seed: 1, Direct: true}, scenario)
	if err != nil {
		log.Fatal(err)
	}
	sum := plan.NewSum(sweep.Shard{})
	err = plan.PlayAll(context.Background(), sweep.Shard{}, 1, plan.OnStateMachine, func(r *sweep.Result) error {
		sum.Add(r)
		return nil
	})
	if err != nil {
		log.Fatal(err)
	}
	for _, seen := range sum.Summary().Plans[0].Outcomes {
		fmt.Println(seen.Outcome, seen.Runs, "of", seen.Of)
	}
	// Output:
	// adopted 10 of 30
	// lapsed 20 of 30
}
