package matrix_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
)

func parse(t *testing.T, src string) (*model.Scenario, *matrix.Table) {
	t.Helper()
	s, err := scenarios.Parse("-", []byte(src))
	if err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	d := &s.Plans[0].Draft
	return s, matrix.New(s, d.Procedure, d.Terms)
}

// random writes a scenario with three parties, three articles, and limits of all kinds.
func random(r *rand.Rand) string {
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	test := func(term int) string {
		return [...]string{"a: " + one("x", "y", "[x, z]", `"!= y"`), "b: " + one("true", "false"), "c: " + one(`"< 3"`, `">= 5"`, `"> 7"`, "4")}[term]
	}
	limits := func(most int) string {
		var all []string
		for range r.IntN(most + 1) {
			term := r.IntN(3)
			all = append(all, "{"+test(term)+one("", "", ", "+test((term+1)%3))+"}")
		}
		return "[" + strings.Join(all, ", ") + "]"
	}
	src := "scenario: random\ncapitals:\n"
	for _, id := range []string{"p", "q", "r"} {
		scores := fmt.Sprintf(`, scores: {a: {x: %d, y: %d}, b: {true: %d}, c: {">= 6": %d}}, walk_away: %d`, r.IntN(5), r.IntN(5), r.IntN(7)-2, r.IntN(5), r.IntN(7))
		src += fmt.Sprintf("  %s: {policy: {red_lines: %s, needs: %s}%s}\n", id, limits(2), limits(1), one("", scores))
	}
	return src + "terms: {a: {choice: [x, y, z]}, b: {flag: true" + one("", "", ", reserved_to: r") + "}, c: {quantity: 0..9, step: 1}}\n" +
		"procedures: {v: {stages: [{rule: " + one("unanimous", "{yes: 2}", "{yes: 2, no_objection_from: p}, decides: when-won", "consensus") + one("", "", ", window: 5d, silence: consent") + "}]}}\n" +
		"plans: {d: {terms: {a: x, b: true, c: 4}}}\nscript: [{at: 0h, propose: d, by: p}]\n"
}

// TestStuckAgainstAllTexts checks that some article is stuck if, and only if, no text keeps all
// red lines and needs.
func TestStuckAgainstAllTexts(t *testing.T) {
	seen := map[bool]int{}
	for seed := range uint64(300) {
		src := random(rand.New(rand.NewPCG(seed, 0)))
		s, table := parse(t, src)
		texts := [][]terms.Setting{nil}
		for i := range s.Charter.Terms {
			term, shorter := &s.Charter.Terms[i], texts
			texts = nil
			for _, v := range feasible.Values(term, []terms.Value{terms.Quantity(terms.Int(2)), terms.Quantity(terms.Int(5)), terms.Quantity(terms.Int(8))}) {
				for _, text := range shorter {
					texts = append(texts, feasible.With(text, term.ID, &v))
				}
			}
		}
		suits := slices.ContainsFunc(texts, func(text []terms.Setting) bool {
			return !slices.ContainsFunc(table.Parties, func(id string) bool { return len(policy.Assess(s, id, text).Terms(text)) > 0 })
		})
		if stuck := table.Groups()[matrix.Stuck]; suits != (len(stuck) == 0) {
			t.Fatalf("seed %d: %d articles are stuck, and a text keeps all limits: %t\n%s", seed, len(stuck), suits, src)
		}
		seen[suits]++
	}
	if len(seen) < 2 {
		t.Errorf("the scenarios are too much alike: %v", seen)
	}
}

func TestStretches(t *testing.T) {
	for _, c := range []struct{ term, lines, want, nearest string }{
		{"0..30, step: 1, unit: km", `{n: "<= 9"}, {n: ">= 21"}`, "9 km or less|10 to 20 km|21 km or more", "10"},
		{"0..900, step: 50", `{n: "< 800"}`, "below 800|800 or more", "800"},
		{"0..10", `{n: "<= 5"}, {n: ">= 6"}`, "5 or less|above 5 to below 6|6 or more", "5.5"},
		{"-10..10", `{n: "<= -5"}`, "-5 or less|above -5", "-4"},
	} {
		s, table := parse(t, "scenario: s\ncapitals: {p: {policy: {red_lines: ["+c.lines+"]}}}\nterms: {n: {quantity: "+c.term+"}}\n"+
			"procedures: {v: {stages: [{rule: unanimous}]}}\nplans: {d: {terms: {n: 0}}}\n")
		a := table.Articles[0]
		var got []string
		for _, choice := range a.Choices {
			got = append(got, a.Describe(wording.WordsIn(s), choice))
		}
		if nearest := a.Free(nil)[0].Nearest(nil).String(); !slices.Equal(got, strings.Split(c.want, "|")) || nearest != c.nearest {
			t.Errorf("%s: got %q and the free value %s, want %s and %s", c.lines, got, nearest, c.want, c.nearest)
		}
	}
}
