package terms

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

func shuffledSettings(r *rand.Rand, count, among int) (all []Setting) {
	for _, i := range r.Perm(among)[:count] {
		all = append(all, Setting{Term: fmt.Sprint("t", i), Value: Flag(r.IntN(2) == 0)})
	}
	return all
}

func flagsByTerm(all []Setting) map[string]bool {
	flags := map[string]bool{}
	for _, x := range all {
		flags[x.Term] = x.Value.Flag
	}
	return flags
}

func TestSettingsBehaveLikeAMap(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 2000 {
		old, set := shuffledSettings(r, r.IntN(6), 5), shuffledSettings(r, r.IntN(3), 5)
		drop := termsOf(shuffledSettings(r, r.IntN(4), 5))
		arguments := []any{slices.Clone(old), slices.Clone(set), slices.Clone(drop)}
		want := flagsByTerm(old)
		for _, term := range drop {
			delete(want, term)
		}
		maps.Copy(want, flagsByTerm(set))

		got := Amended(old, set, drop)
		if !maps.Equal(flagsByTerm(got), want) || !slices.Equal(termsOf(got), slices.Sorted(maps.Keys(want))) {
			t.Fatalf("Amended%v = %v, want %v", arguments, got, want)
		}
		isSame := maps.Equal(flagsByTerm(old), want)
		if SameSettings(old, got) != isSame || SameSettings(got, old) != isSame {
			t.Fatalf("SameSettings(%v, %v) is not %t", old, got, isSame)
		}
		if !reflect.DeepEqual(arguments, []any{old, set, drop}) {
			t.Fatalf("the arguments %v were changed", arguments)
		}
	}
}

// Ten times as many terms should take about fifteen times as long, not a hundred.
func BenchmarkSettings(b *testing.B) {
	for _, n := range []int{200, 2000} {
		r := rand.New(rand.NewPCG(1, 1))
		old, other := shuffledSettings(r, n, n), shuffledSettings(r, n, n)
		set, drop, sorted := other[:n/2], termsOf(other[n/2:]), sortedByTerm(old)
		b.Run(fmt.Sprint("amend/", n), func(b *testing.B) {
			for b.Loop() {
				Amended(old, set, drop)
			}
		})
		b.Run(fmt.Sprint("compare/", n), func(b *testing.B) {
			for b.Loop() {
				SameSettings(old, sorted)
			}
		})
	}
}
