package feasible_test

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestTheWalkEqualsTheSearch has rules of all kinds. The search is compared with runs elsewhere.
func TestTheWalkEqualsTheSearch(t *testing.T) {
	for seed := range seeds(100, 1500) {
		src := grown.Random(seed)
		s := parse(t, src)
		tree, walk := feasible.Find(s, feasible.DraftsOf(s)...).ByTreeAndByWalk()
		if !slices.Equal(tree, walk) {
			t.Fatalf("seed %d: the search finds\n%v\nand the walk\n%v\n%s", seed, tree, walk, src)
		}
	}
}

// TestACutSearchSaysSo gives a search too few steps. It must be right or say that it was cut, and the walk must mend it.
func TestACutSearchSaysSo(t *testing.T) {
	cuts := 0
	for seed := range seeds(30, 300) {
		s := parse(t, grown.Random(seed))
		p := feasible.Find(s, feasible.DraftsOf(s)...)
		right, _ := p.WithLittleEffort(1_000_000)
		for _, steps := range []int{0, 10, 40} {
			changes, cut := p.WithLittleEffort(steps)
			if changes[0] != right[0] && !cut[0] || changes[1] != right[0] || cut[1] {
				t.Fatalf("seed %d, %d steps: %v changes (cut: %v), want %d", seed, steps, changes, cut, right[0])
			}
			if cut[0] {
				cuts++
			}
		}
	}
	if cuts == 0 {
		t.Error("no search was cut")
	}
}

// countEveryText returns the fewest changes with which enough parties accept a text, and the fewest
// red lines that must go for it. Each red line is about one article.
func countEveryText(s *model.Scenario, enough int) (changes, concessions int) {
	changes, concessions = none, none
	var try func(article, changed int, crossed []int)
	try = func(article, changed int, crossed []int) {
		if article == len(s.Charter.Terms) {
			sum := 0
			for _, n := range slices.Sorted(slices.Values(crossed))[:enough] {
				sum += n
			}
			concessions = min(concessions, sum)
			if sum == 0 {
				changes = min(changes, changed)
			}
			return
		}
		term := &s.Charter.Terms[article]
		for _, v := range feasible.Values(term, nil) {
			more := slices.Clone(crossed)
			for i, p := range s.Parties[1:] {
				for _, line := range p.Policy.RedLines {
					if line[0].Term == term.ID && line[0].Holds([]terms.Setting{{Term: term.ID, Value: v}}) {
						more[i]++
					}
				}
			}
			if v.Equal(*feasible.ValueIn(s.Plans[0].Draft.Terms, term.ID)) {
				try(article+1, changed, more)
			} else {
				try(article+1, changed+1, more)
			}
		}
	}
	try(0, 0, make([]int, len(s.Parties)-1))
	return changes, concessions
}

// TestAMajorityOfManyIsExact has too many coalitions for the search over parties.
func TestAMajorityOfManyIsExact(t *testing.T) {
	passed, failed := 0, 0
	for seed := range seeds(2, 16) {
		size := grown.Assembly{Articles: 8, Parties: 27, Yes: 13 + 4*int(seed%2), Seed: seed}
		s := parse(t, string(size.Scenario()))
		changes, concessions := countEveryText(s, size.Yes)
		p := feasible.Find(s, feasible.DraftsOf(s)...)
		switch {
		case !p.Exact || p.CanPass != (concessions == 0):
			t.Errorf("%+v: can pass %t, exact %t; but %d limits must give way", size, p.CanPass, p.Exact, concessions)
		case p.CanPass:
			passed++
			if len(p.Nearest.Changes) != changes || !p.Nearest.Fewest {
				t.Errorf("%+v: %d changes (fewest: %t), want %d", size, len(p.Nearest.Changes), p.Nearest.Fewest, changes)
			}
		default:
			failed++
			if !p.Fewest || len(p.Ways[0].Limits) != concessions || !p.Ways[0].Fewest {
				t.Errorf("%+v: the first way is %+v (fewest: %t), want %d limits", size, p.Ways[0], p.Fewest, concessions)
			}
		}
	}
	if passed == 0 || failed == 0 {
		t.Errorf("%d files with a deal and %d without, want some of each", passed, failed)
	}
}

func TestAQuickFinderDoesNotWalkFar(t *testing.T) {
	s := parse(t, string(grown.Assembly{Articles: 12, Parties: 27, Yes: 14}.Scenario()))
	drafts := feasible.DraftsOf(s)
	p := feasible.NewFinder(s, nil, drafts...).Quick().Find(drafts...)
	if p.Exact || p.CanPass || p.Fewest || p.Proved || !p.MoreWays {
		t.Errorf("without going through 531,441 texts: exact %t, can pass %t, fewest %t, proved %t, more ways %t", p.Exact, p.CanPass, p.Fewest, p.Proved, p.MoreWays)
	}
}

// BenchmarkEveryText has files in which the search over parties is cut.
func BenchmarkEveryText(b *testing.B) {
	for _, c := range []struct {
		name string
		size grown.Assembly
	}{
		{"6561-texts", grown.Assembly{Articles: 8, Parties: 27, Yes: 14}},
		{"6561-texts-two-thirds", grown.Assembly{Articles: 8, Parties: 27, Yes: 18}},
		{"531441-texts", grown.Assembly{Articles: 12, Parties: 27, Yes: 14}},
		{"531441-texts-two-thirds", grown.Assembly{Articles: 12, Parties: 27, Yes: 18}},
		{"1048576-texts", grown.Assembly{Articles: 10, Values: 4, Parties: 27, Yes: 20}},
		{"1048576-texts-points", grown.Assembly{Articles: 10, Values: 4, Parties: 27, Yes: 18, WalkAway: 120}},
	} {
		b.Run(c.name, func(b *testing.B) {
			s := parse(b, string(c.size.Scenario()))
			for b.Loop() {
				p := feasible.Find(s, feasible.DraftsOf(s)...)
				if !p.Exact || !p.CanPass && !p.Fewest {
					b.Fatal("the answer is not exact")
				}
				b.ReportMetric(float64(len(p.Ways)), "ways")
			}
		})
	}
}
