package sim_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

// drawCompound returns an expectation under "any" or "all", whose parts can be negated.
func drawCompound(r *rand.Rand) string {
	var parts []string
	for range 1 + r.IntN(3) {
		kinds := everyExpectation[:1+r.IntN(len(everyExpectation))] // favors the first kinds, which test for a veto
		parts = append(parts, fmt.Sprintf("{%s, not: %t}", kinds[r.IntN(len(kinds))], r.IntN(2) == 0))
	}
	return []string{"any", "all"}[r.IntN(2)] + ": [" + strings.Join(parts, ", ") + "]"
}

func TestExactlyOneOfAnExpectationAndItsNegationPasses(t *testing.T) {
	faults := []string{"", "", "isolate: south, for: 2d", "crash: north", "crash: [north, isle]"}
	passes := map[string]bool{}
	for _, seed := range depth.Seeds(200) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		text := drawTalks(r, ", window: 5d")
		if fault := faults[r.IntN(len(faults))]; fault != "" {
			text += fmt.Sprintf("  - {at: day %d, %s}\n", 2+r.IntN(8), fault)
		}
		claims := append([]string{drawCompound(r), drawCompound(r), drawCompound(r)}, everyExpectation...)
		text += "expect:\n"
		for _, claim := range claims {
			at := []string{"", "", ", at: day 3", ", at: day 8"}[r.IntN(4)]
			text += fmt.Sprintf("  - {%[1]s%[2]s}\n  - {%[1]s%[2]s, not: true}\n", claim, at)
		}
		found := playText(t, text).Findings
		for i, claim := range claims {
			plain, negated := found[2*i], found[2*i+1]
			passes[claim] = passes[claim] || plain.Held
			if plain.Held == negated.Held {
				t.Fatalf("seed %d: {%s} and its negation both have the result %t in\n%s", seed, claim, plain.Held, text)
			}
		}
	}
	if !passes[everyExpectation[0]] {
		t.Error("no plan was vetoed")
	}
}
