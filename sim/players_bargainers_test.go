package sim_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

const threeBargain = `scenario: three-bargain
horizon: 12d
capitals:
  chair:
  north: {scores: {line: {front: 0, river: 30, border: 60}, road: {shut: 40, open: 0}}, walk_away: 30, policy: &bargains {bargains: true, replies_in: 6h..24h}}
  south: {scores: {line: {front: 40, river: 25, border: 0}, road: {shut: 0, open: 60}}, walk_away: 50, policy: *bargains}
  city:  {scores: {line: {front: 0, river: 50, border: 10}, road: {shut: 0, open: 50}}, walk_away: 50, policy: *bargains}
terms: {line: {choice: [front, river, border]}, road: {choice: [shut, open]}}
procedures: {talks: {stages: [{members: [north, south, city], rule: unanimous, window: 10d}]}}
plans: {truce: {title: Truce, terms: {line: border, road: shut}}}
script:
  - {at: 0h, propose: truce, by: north}
`

// A node whose line to the leader is cut learns nothing new, but other nodes pass its moves on.
func TestABargainerThatHearsNothingDoesNotRepeatItself(t *testing.T) {
	answered := 0
	for seed := range int64(8) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		deaf := []string{"north", "south", "city"}[r.IntN(3)]
		cut := fmt.Sprintf("  - {at: %dh, cut: [chair, %s]}\n", 1+r.IntN(72), deaf)
		s, err := scenarios.Parse("cut.yaml", []byte(threeBargain+cut))
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(t.Context())
		events := 0
		report, err := sim.Play(ctx, s, sim.Options{Seed: &seed, Progress: func(_, _ float64) {
			if events++; events == 1000 {
				stop()
			}
		}})
		stop()
		if err != nil {
			t.Fatalf("seed %d, with\n%sthe run does not end within %d events: %v", seed, cut, events, err)
		}
		after := 0
		for _, e := range report.Record {
			if e.Move.Capital == deaf && !e.Move.Verb.HasNoCapital() && e.Move.Time > s.Start.Add(s.Script[1].At.Min) {
				after++
			}
		}
		if answered += after; after > 1 {
			t.Errorf("seed %d, with\n%s%s makes %d moves on the same state", seed, cut, deaf, after)
		}
	}
	if answered == 0 {
		t.Error("no move was passed on, so the test shows nothing")
	}
}
