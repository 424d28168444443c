package depth

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
)

func TestNoCaseIsLost(t *testing.T) {
	wasShort := testing.Short()
	t.Cleanup(func() { _ = flag.Set("test.short", strconv.FormatBool(wasShort)) })
	for name, share := range map[string]int{"short": 20, "ci": 10, "full": 1, "": 1} {
		t.Setenv("PARLEY_DEPTH", name)
		if err := flag.Set("test.short", strconv.FormatBool(name == "short")); err != nil {
			t.Fatal(err)
		}
		for seed := range uint64(200) {
			r := rand.New(rand.NewPCG(seed, 1))
			all, foundBug := 1+r.IntN(500), r.IntN(1000)
			want := (all + share - 1) / share
			sample := Sample(r.Perm(all))
			slices.Sort(sample)
			if got := len(slices.Compact(sample)); got != want {
				t.Fatalf("depth %q, seed %d: %d of %d items, want %d", name, seed, got, all, want)
			}
			seeds := Seeds(all, foundBug)
			if !slices.Contains(seeds, foundBug) || seeds[want-1] != want-1 || len(seeds) > want+1 {
				t.Fatalf("depth %q, seed %d: got %v, want the first %d seeds and %d", name, seed, seeds, want, foundBug)
			}
			if (Floor(all) == all) != (share == 1) {
				t.Fatalf("depth %q, seed %d: the floor of %d is %d", name, seed, all, Floor(all))
			}
		}
	}
}
