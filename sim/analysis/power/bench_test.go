package power

import (
	"fmt"
	"math/bits"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// euPopulation has each member's share of the EU's population, in hundredths of a per cent: see
// scenarios/votes/eu-council-vote.yaml.
var euPopulation = []int64{1849, 1517, 1323, 1078, 833, 423, 401, 262, 242, 236, 234, 231, 213, 202, 143, 132, 125, 121, 119, 86, 64, 47,
	42, 30, 21, 15, 12}

func euCouncil(t testing.TB, population []int64) *Game {
	rule := terms.Rule{Kind: terms.RuleAny, Rules: []terms.Rule{
		{Kind: terms.RuleAll, Rules: []terms.Rule{{Kind: terms.RuleShare, Number: terms.One * 55 / 100, Of: terms.Members},
			{Kind: terms.RuleShare, Number: terms.One * 65 / 100, Of: "population"}}},
		{Kind: terms.RuleAllBut, N: 3}}}
	return New(ballot(t, rule, population...))
}

// ballot compiles a rule for members with these weights. The rule can call the weight
// "votes", "population" or anything else.
func ballot(t testing.TB, r terms.Rule, weights ...int64) *terms.Ballot {
	t.Helper()
	var voters []terms.Voter
	for i, w := range weights {
		voters = append(voters, terms.Voter{ID: fmt.Sprint("m", i), Member: true, Weight: func(string) terms.Number { return terms.Int(w) }})
	}
	b, err := terms.Compile(r, voters)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// countEUCoalitions counts the winning coalitions of the EU Council. It also counts the swings of
// each member: the winning coalitions that lose without this member. The result bySize has the
// swings by member and by size of the coalition. All coalitions are checked in the order of a Gray
// code: each coalition differs from the one before it by one member.
func countEUCoalitions(weights []int64) (winning uint64, swings []uint64, bySize [][]uint64) {
	n := len(weights)
	swings = make([]uint64, n)
	bySize = make([][]uint64, n)
	for i := range bySize {
		bySize[i] = make([]uint64, n+1)
	}
	var population, all int64
	for _, w := range weights {
		all += w
	}
	quota := (all*65 + 99) / 100             // at least 65 % of the population
	members, memberQuota := 0, (n*55+99)/100 // at least 55 % of the members
	coalition := uint64(0)
	for k := uint64(0); k < 1<<n; k++ {
		if k > 0 {
			i := bits.TrailingZeros64(k)
			coalition ^= 1 << i
			if coalition>>i&1 == 1 {
				population, members = population+weights[i], members+1
			} else {
				population, members = population-weights[i], members-1
			}
		}
		if !(members >= memberQuota && population >= quota || members >= n-3) {
			continue
		}
		winning++
		for rest := coalition; rest != 0; rest &= rest - 1 {
			i := bits.TrailingZeros64(rest)
			if m, p := members-1, population-weights[i]; !(m >= memberQuota && p >= quota || m >= n-3) {
				swings[i]++
				bySize[i][members]++
			}
		}
	}
	return winning, swings, bySize
}

// BenchmarkEUCouncil measures how long each exact method takes to count the coalitions of the EU
// Council.
func BenchmarkEUCouncil(b *testing.B) {
	c := euCouncil(b, euPopulation)
	for name, method := range methods {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if method(c, b.Context(), &Result{}) == nil {
					b.Fatal("the method returned nil, want the swings of each member")
				}
			}
		})
	}
}
