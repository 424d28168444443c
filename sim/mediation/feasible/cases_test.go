package feasible_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
)

// open returns a file of testdata or of the library, with some words replaced.
func open(t *testing.T, name string, replace ...string) *feasible.Prospect {
	t.Helper()
	src, err := os.ReadFile("testdata/" + name + ".yaml")
	if err != nil {
		if _, src, err = scenarios.Open(name); err != nil {
			t.Fatal(err)
		}
	}
	s := parse(t, strings.NewReplacer(replace...).Replace(string(src)))
	return feasible.Find(s, feasible.DraftsOf(s)...)
}

// describe writes each limit as its party and first term, or as its fall.
func describe(limits []feasible.Limit) string {
	var all []string
	for _, l := range limits {
		if l.Kind == feasible.WalkAway {
			all = append(all, fmt.Sprint(l.Capital, " to ", l.To))
		} else {
			all = append(all, l.Capital+" "+l.Tests[0].Term)
		}
	}
	return strings.Join(all, " + ")
}

func waysOf(p *feasible.Prospect) string {
	var all []string
	for _, w := range p.Ways {
		all = append(all, describe(w.Limits))
	}
	return strings.Join(all, "; ")
}

func clashesOf(p *feasible.Prospect) string {
	var all []string
	for _, c := range p.Clashes {
		var either []string
		for _, o := range c.Rows {
			text := describe(o.Limits) + ":"
			for _, x := range o.Opens {
				for _, choice := range x.Either {
					text += " " + choice.Low.String()
				}
			}
			either = append(either, text)
		}
		all = append(all, strings.Join(either, ", "))
	}
	return strings.Join(all, "; ")
}

func TestClashes(t *testing.T) {
	for name, want := range map[string]string{
		"gap":             "north buffer: 0 5 10, south buffer: 20 25 30",
		"linked":          "isle monitors: river un, north line: front none, south line: river none",
		"majority":        "lake road: river closed, north line: front open, south line: river open", // or Isle, for the same text
		"three-way":       "isle monitors: none, north monitors: un, south monitors: joint",
		"two-against-one": "south amnesty: none, isle amnesty + north amnesty: full",
		"veto":            "north line: front, south line: river",
		"points-28":       "kyiv nato: barred, moscow nato: consensus; kyiv land: ceded, moscow land: line",
	} {
		if p := open(t, name); p.CanPass || clashesOf(p) != want {
			t.Errorf("%s: got the clashes %q, want %q", name, clashesOf(p), want)
		}
	}
	if g := open(t, "gap").Clashes[0].Gap; g == nil || g.Low.String() != "10" || g.High.String() != "20" {
		t.Errorf("got the gap %v, want 10 to 20", g)
	}
}

func TestPoints28(t *testing.T) {
	p := open(t, "points-28")
	if want := "kyiv land + moscow nato; kyiv nato + moscow land; kyiv land + kyiv nato; moscow land + moscow nato"; waysOf(p) != want || p.Limits != 11 || len(p.Decisive) != 4 {
		t.Errorf("got %q, and %d of %d limits decide; want %q, and 4 of 11", waysOf(p), len(p.Decisive), p.Limits, want)
	}
	for _, w := range p.Ways {
		untried := slices.DeleteFunc(slices.Clone(w.Changes), func(c feasible.Change) bool { return !c.Untried })
		if w.Plan != "european" || len(untried) != 1 || untried[0].To.Choice != "returned" {
			t.Errorf("%s: the text is made of %s, with the untried values %v; want european, and only the returned assets", describe(w.Limits), w.Plan, untried)
		}
	}
}

// TestUnsure checks that two unsure limits give way before one firm limit.
func TestUnsure(t *testing.T) {
	const firm = "{red_lines: [{amnesty: full}]}"
	p := open(t, "two-against-one", firm, "{unsure: "+firm+"}")
	if want := "isle amnesty + north amnesty; south amnesty"; waysOf(p) != want || !p.WithoutUnsure {
		t.Errorf("got %q, and a deal without unsure limits: %t; want %q and true", waysOf(p), p.WithoutUnsure, want)
	}
	if p := open(t, "two-against-one", "isle: {policy: "+firm, "isle: {policy: {unsure: "+firm+"}"); p.WithoutUnsure {
		t.Errorf("with one unsure limit of two: got a deal without it")
	}
}

// TestKnownToSuit checks what keeps a value from being called untried.
func TestKnownToSuit(t *testing.T) {
	for south, untried := range map[string]bool{"policy: {}": true, "policy: consent": false, "policy: {accepts: [{line: river}]}": false,
		"policy: {accepts: [{line: front}]}": true, "policy: {}, scores: {line: {front: 1}}": false} {
		s := parse(t, "scenario: s\ncapitals: {north: {policy: {needs: [{line: river}]}}, south: {"+south+"}}\nterms: {line: {choice: [front, river]}}\n"+
			"procedures: {v: {stages: [{rule: unanimous}]}}\nplans: {d: {terms: {line: front}}}\n")
		if c := feasible.Find(s, feasible.DraftsOf(s)...).Nearest.Changes[0]; c.Untried != untried {
			t.Errorf("%s: got %+v, want untried: %t", south, c, untried)
		}
	}
}

func TestWalkAways(t *testing.T) {
	var got []string
	for _, m := range open(t, "six-in-the-valley").Margins() {
		got = append(got, fmt.Sprint(m.Capital, " ", m.BreakEven))
	}
	if want := "plains 80, government 58, donor 80, hills 65, neighbour 75, city 80"; strings.Join(got, ", ") != want {
		t.Errorf("the parties break even at %q, want %s", got, want)
	}
	if got, want := waysOf(open(t, "six-in-the-valley", "walk_away: 50", "walk_away: 55")), "government to 54; hills to 50; plains to 65"; got != want {
		t.Errorf("with higher walk-aways: got %q, want %q", got, want)
	}
}

// TestValuesThatNobodyNames checks terms whose values cannot be listed.
func TestValuesThatNobodyNames(t *testing.T) {
	for _, c := range []struct{ term, draft, north, south, want string }{
		{"duration: any", "1d", `needs: [{x: "> 30d"}]`, `needs: [{x: "< 31d"}]`, "30d1h"},
		{"duration: any", "1d", `needs: [{x: "> 30d"}]`, `needs: [{x: "<= 30d"}]`, ""},
		{"quantity: 0..10", "0", `needs: [{x: "> 5"}]`, `needs: [{x: "< 6"}]`, "5.5"},
		{"set: any", "[isle]", "needs: [{x: [north]}]", "needs: [{x: [south]}]", "[north, south]"},
		{"set: any", "[isle]", "needs: [{x: [north, isle]}]", "red_lines: [{x: [isle]}]", ""},
	} {
		s := parse(t, fmt.Sprintf("scenario: s\ncapitals: {north: {policy: {%s}}, south: {policy: {%s}}, isle: {policy: consent}}\nterms: {x: {%s}}\n"+
			"procedures: {v: {stages: [{rule: unanimous}]}}\nplans: {d: {terms: {x: %s}}}\n", c.north, c.south, c.term, c.draft))
		p, got := feasible.Find(s, feasible.DraftsOf(s)...), ""
		if p.CanPass {
			got = p.Nearest.Text[0].Value.String()
		}
		if got != c.want || !p.Exact {
			t.Errorf("%+v: got %q, exact: %t", c, got, p.Exact)
		}
	}
}

// TestBoundsOnPoints compares the search with all texts of seven articles, where its bounds cut most.
func TestBoundsOnPoints(t *testing.T) {
	for seed := range seeds(15, 150) {
		r := rand.New(rand.NewPCG(seed, 2))
		src, needed := sheet(7, 5, 2, 30+r.IntN(12)), 4+r.IntN(2)
		src = strings.NewReplacer("unanimous", fmt.Sprintf("{yes: %d}", needed), "policy: consent",
			fmt.Sprintf("policy: {red_lines: [{t%d: o1, t%d: [o%d, o3]}]}", 1+r.IntN(3), 4+r.IntN(4), 1+r.IntN(2))).Replace(src)
		s := parse(t, src)
		for i := range s.Parties {
			for j := range s.Parties[i].Scores {
				s.Parties[i].Scores[j].Points = terms.Number(r.IntN(40)) * terms.One / 4
			}
		}
		nearest, fewest := bruteForce(s, needed)
		if p := feasible.Find(s, feasible.DraftsOf(s)...); p.CanPass != (fewest == 0) || !p.Exact ||
			p.CanPass && len(p.Nearest.Changes) != nearest || !p.CanPass && len(p.Ways[0].Limits) != fewest {
			t.Fatalf("seed %d: got %+v and %q; want %d changes, or %d limits", seed, p.Nearest, waysOf(p), nearest, fewest)
		}
	}
}

// bruteForce returns the fewest changes to a draft, and the fewest limits to drop, with which some
// parties accept a text of three options for each term.
func bruteForce(s *model.Scenario, needed int) (nearest, fewest int) {
	nearest, fewest = none, none
	text := slices.Clone(s.Plans[0].Draft.Terms)
	var try func(i int)
	try = func(i int) {
		if i < len(text) {
			for _, o := range s.Charter.Terms[0].Options {
				text[i].Value = terms.Choice(o)
				try(i + 1)
			}
			return
		}
		var broken []int
		for _, p := range s.Parties[1:] {
			a := policy.Assess(s, p.Capital, text)
			broken = append(broken, len(a.RedLines)+map[bool]int{true: 1}[a.TooFewPoints()])
		}
		slices.Sort(broken)
		sum := 0
		for _, n := range broken[:needed] {
			sum += n
		}
		for _, plan := range s.Plans {
			if fewest = min(fewest, sum); sum == 0 {
				nearest = min(nearest, len(slices.DeleteFunc(slices.Clone(text), func(x terms.Setting) bool { return feasible.ValueIn(plan.Draft.Terms, x.Term).Equal(x.Value) })))
			}
		}
	}
	try(0)
	return nearest, fewest
}
