package turns

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/parley-sim/parley/sim/bubble"
)

// The order decides which run a seed gives, so a change of it changes the runs of all scenarios.
func TestTurnsComeInOneOrder(t *testing.T) {
	steps := []struct {
		name string
		wait func(*Turns)
	}{
		{"deal", func(x *Turns) { x.await(rankDeal, 9) }},
		{"raft", func(x *Turns) { x.await(rankRaft, 8) }},
		{"answer", func(x *Turns) { x.await(rankAnswer, 7) }},
		{"question", func(x *Turns) { x.await(rankQuestion, 6) }},
		{"first append", func(x *Turns) { x.await(rankFirstAppend, 5) }},
		{"message 3", func(x *Turns) { x.Message(3) }},
		{"message 4", func(x *Turns) { x.Message(4) }},
		{"disconnected", (*Turns).Disconnected},
		{"move 1", func(x *Turns) { x.Move(1) }},
		{"move 2", func(x *Turns) { x.Move(2) }},
		{"script", (*Turns).Script},
	}
	var want []string
	for _, step := range steps {
		want = append(want, step.name)
	}
	for seed := range uint64(50) {
		var got []string
		err := bubble.Run(bubble.Options{}, func() {
			turns := New(0)
			var all sync.WaitGroup
			var mu sync.Mutex
			for _, i := range rand.New(rand.NewPCG(seed, 0)).Perm(len(steps)) {
				all.Go(func() {
					steps[i].wait(turns)
					mu.Lock()
					defer mu.Unlock()
					got = append(got, steps[i].name)
				})
			}
			all.Wait()
		})
		if err != nil || !slices.Equal(got, want) {
			t.Fatalf("seed %d: got the order %q (%v), want %q", seed, got, err, want)
		}
	}
}
