package report_test

import (
	"context"
	"fmt"
	"log"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// Plans words the end of each plan. Text, JSON and JUnit take the same Run, and write all of it.
func Example() {
	scenario, err := scenarios.Parse("talks.yaml", []byte(`
scenario: talks
start: 2025-03-02
capitals: {london: {role: mediator}, kyiv: {role: belligerent}, moscow: {role: belligerent}}
terms: {watched_by: {choice: [un, nato]}}
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watched_by: un}}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, consent: truce, by: [kyiv, moscow]}
`))
	if err != nil {
		log.Fatal(err)
	}
	played, err := sim.Play(context.Background(), scenario, sim.Options{On: sim.Direct})
	if err != nil {
		log.Fatal(err)
	}
	run := &report.Run{Scenario: scenario, Report: played}
	for _, plan := range report.Plans(run) {
		fmt.Println(plan.Text)
	}
	// Output: truce: IN FORCE, with no end date.
}

// DecidedBy says whether a fault changed a plan's outcome.
func ExamplePlans() {
	file, text, err := scenarios.Open("lost-veto")
	if err != nil {
		log.Fatal(err)
	}
	scenario, err := scenarios.Parse(file, text)
	if err != nil {
		log.Fatal(err)
	}
	played, err := sim.Play(context.Background(), scenario, sim.Options{})
	if err != nil {
		log.Fatal(err)
	}
	truce := report.Plans(&report.Run{Scenario: scenario, Report: played})[0]
	fmt.Println(truce.DecidedBy == report.DecidedByFault)
	// Output: true
}
