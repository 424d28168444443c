package deals

import (
	"math/big"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/node/terms"
)

// TestNashProducts checks that a dealCounter finds the greatest product of surpluses, even if large
// products are equal or nearly equal. A surplus is a capital's score minus its walk-away.
func TestNashProducts(t *testing.T) {
	large, ties := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 7).Draw(t, "sheets")
		size := rapid.SampledFrom([]int64{3, 100, 1 << 20, 1 << 53, 1 << 55}).Draw(t, "size")
		walk, base := make([]terms.Number, n), make([]terms.Number, n)
		for j := range n {
			walk[j] = terms.Number(rapid.Int64Range(-5, 5).Draw(t, "walk"))
			base[j] = walk[j] + terms.Number(size-rapid.Int64Range(0, min(size, 1000)).Draw(t, "base"))
		}
		c := &dealCounter{model: &space{walkAways: walk}, counts: map[string]*Count{}}
		var best *big.Int
		equal := 0 // deals with the best product
		for range rapid.IntRange(2, 12).Draw(t, "deals") {
			s := slices.Clone(base)
			if n > 1 && rapid.Bool().Draw(t, "swap") { // two capitals swap their surpluses, so the product stays the same
				s[0], s[1] = s[1]-walk[1]+walk[0], s[0]-walk[0]+walk[1]
			}
			j := rapid.IntRange(0, n-1).Draw(t, "which")
			s[j] = max(walk[j], s[j]+terms.Number(rapid.Int64Range(-2, 2).Draw(t, "by")))
			exact := big.NewInt(1)
			for j := range s {
				exact.Mul(exact, big.NewInt(int64(s[j]-walk[j])))
			}
			switch {
			case best == nil || exact.Cmp(best) > 0:
				best, equal = exact, 1
			case exact.Cmp(best) == 0:
				equal++
				ties++
			}
			d := &deal{scores: s}
			d.count.SetInt64(1)
			c.add(d)
			if c.nash.value.Cmp(best) != 0 || len(c.nash.indexes) != equal {
				t.Fatalf("after a deal with the scores %v (walk-aways: %v): the greatest product is %s, in %d deals; want %s, in %d deals", s, walk, c.nash.value, len(c.nash.indexes), best, equal)
			}
			if exact.BitLen() > 53 {
				large++
			}
		}
	})
	if !testing.Short() && (large < 50 || ties < 50) { // -short makes fewer attempts
		t.Errorf("tested %d products of more than 53 bits and %d equal ones, want at least 50 of each", large, ties)
	}
}
