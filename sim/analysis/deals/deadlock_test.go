package deals

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report/chart"
)

// The headline names a deadlock exactly if the red lines leave no value, and nobody can be outvoted.
func TestADeadlockIsNoDeal(t *testing.T) {
	const file = `format: 2
capitals:
  north: {policy: {red_lines: [{zone: "> %d"}]}%s}
  south: {policy: {red_lines: [{zone: "< %d"}]}}
  isle: {policy: consent}
terms: {zone: {quantity: 0..50, unit: km}, aid: {flag: true}}
%s
`
	const all, majority = "procedure: {rule: unanimous, window: 5d}", "procedure: {rule: majority, window: 5d}"
	for seed := range uint64(20) {
		r := rand.New(rand.NewPCG(seed, 0))
		most, least := 5+5*r.IntN(8), 5+5*r.IntN(8)
		points := []string{"", ", scores: {aid: {true: 3}}"}[r.IntN(2)]
		for _, rest := range []string{"", all, majority, all + "\nplans: {relief: {terms: {aid: true}}}"} {
			text := fmt.Sprintf(file, most, points, least, rest)
			s, z := zoneOf(t, text)
			counts, err := Analyze(t.Context(), s, Options{})
			if err != nil && !errors.Is(err, ErrNoSheets) {
				t.Fatal(err)
			}
			sections, err := Overview(t.Context(), s, Options{}, z, counts)
			if err != nil {
				t.Fatal(err)
			}
			got := sections[0].Blocks[0].(chart.Para).Text
			if strings.Contains(got, "“zone”, on which the parties refuse every value") != (most < least && rest != majority) {
				t.Fatalf("seed %d: the headline is %q:\n%s", seed, got, text)
			}
		}
	}
}
