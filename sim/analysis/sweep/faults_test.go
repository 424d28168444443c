package sweep

import (
	"maps"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestRandomFaultsCanLastSeconds(t *testing.T) {
	w := sweepOf(t, "format: 2\nhorizon: 1h\ncapitals: [a, b, c]\nscript: [{at: 0s, propose: op, by: a}]\n", 2, "seed")
	for values, want := range map[string][]terms.Duration{
		"2/min for 1s..3s": {1, 2, 3}, "0.05/s for 59s..61s": {59, 60, 61}, "1/min for 1min..2min": {60, 120},
	} {
		d, err := w.readFaults(crashes, values)
		if err != nil {
			t.Fatalf("%s: %v", values, err)
		}
		lengths := map[terms.Duration]bool{}
		for _, f := range d.draw(1, terms.Hour) {
			lengths[f.For] = true
		}
		if got := slices.Sorted(maps.Keys(lengths)); !slices.Equal(got, want) {
			t.Errorf("%s: got the lengths %v, want %v", values, got, want)
		}
	}
}
