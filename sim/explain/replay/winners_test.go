package replay_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/winners"
)

// A saving of stress is safe only if a run is tried with every sequence of winners.
func TestOneBadSequenceOfWinnersIsFound(t *testing.T) {
	contenders := []string{"north", "south", "isle"}
	anyCapital := func(terms.Instant) string { return "" }
	for seed := range uint64(50) {
		random := rand.New(rand.NewPCG(seed, 0))
		bad := make([]string, 1+random.IntN(3))
		for i := range bad {
			bad[i] = contenders[random.IntN(len(contenders))]
		}
		for _, canFail := range []bool{false, true} {
			passes := func(e *winners.Elections) bool {
				var won []string
				for range bad {
					winner := e.Hold(0)
					if winner == "" {
						e.Needs(contenders)
						return false
					}
					won = append(won, winner)
				}
				return !canFail || !slices.Equal(won, bad)
			}
			if got := winners.Always(anyCapital, passes); got == canFail {
				t.Errorf("seed %d: the run can fail with the winners %v: %t, but Always returns %t", seed, bad, canFail, got)
			}
		}
	}
}
