package keep

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/notes"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

func TestASavedSessionHasOnlyFaultsThatHappened(t *testing.T) {
	for seed := range uint64(100) {
		random, y := rand.New(rand.NewPCG(seed, 2)), newTypist(t)
		y.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam"})
		var noted []notes.Note
		var down, happened []string
		lost, refused := 0, 0
		for range 20 {
			y.now += terms.Instant(random.IntN(3))
			id := string("abc"[random.IntN(3)])
			n := notes.Note{Time: y.now, Length: uint64(len(y.record))}
			vote := &terms.Move{Capital: id, Verb: terms.VerbConsent, Plan: "dam"}
			switch isFault, i := random.IntN(2) == 0, slices.Index(down, id); {
			case isFault && i >= 0:
				n.Fault, down = &scenarios.Fault{Kind: scenarios.FaultRestart, Capitals: []string{id}}, slices.Delete(down, i, i+1)
			case isFault:
				n.Fault, down = &scenarios.Fault{Kind: scenarios.FaultCrash, Capitals: []string{id}}, append(down, id)
			case i >= 0:
				n.Move = vote
				lost++
			default:
				if n.Move, n.Unseen = vote, random.IntN(2) == 0; !n.Unseen {
					n.Refused = terms.RefusedTime
				}
				refused++
			}
			if n.Fault != nil {
				happened = append(happened, Fault(n.Fault))
			}
			n.Down = slices.Clone(down)
			noted = append(noted, n)
		}
		typed := kept(t, y.record, noted...)
		var saved []string
		for _, step := range parsed(t, typed.Text(false)).Script {
			if step.Fault != nil {
				saved = append(saved, Fault(step.Fault))
			}
		}
		if !slices.Equal(saved, happened) {
			t.Fatalf("seed %d: the saved faults are\n%q, want\n%q", seed, saved, happened)
		}
		if typed.Lost != lost || len(typed.LeftOut) != refused {
			t.Fatalf("seed %d: %d moves are lost and %d left out, want %d and %d", seed, typed.Lost, len(typed.LeftOut), lost, refused)
		}
	}
}
