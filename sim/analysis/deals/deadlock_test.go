package deals

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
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

// randomLimits returns red lines on the terms a and b, and sometimes points.
func randomLimits(r *rand.Rand) string {
	value := func() string { return []string{"x", "y"}[r.IntN(2)] }
	limits := fmt.Sprintf("policy: {red_lines: [{a: %s, b: %s}", value(), value())
	if r.IntN(2) == 0 {
		limits += fmt.Sprintf(", {%c: %s}", "ab"[r.IntN(2)], value())
	}
	limits += "]}"
	if r.IntN(3) == 0 {
		points := func() int { return r.IntN(5) - 3 }
		limits += fmt.Sprintf(", scores: {a: {x: %d, y: %d}, b: {x: %d, y: %d}}, walk_away: -1", points(), points(), points(), points())
	}
	return limits
}

// The headline names a deadlock exactly if the parties accept no deal that settles all terms.
func TestADealMustSettleAllTerms(t *testing.T) {
	const file = "format: 2\ncapitals: {north: {%s}, south: {%s}}\nterms: {a: {choice: [x, y]}, b: {choice: [x, y]}}\n%s\n"
	deadlocks := 0
	for seed := range uint64(90) {
		r := rand.New(rand.NewPCG(seed, 0))
		procedure := []string{"", "", "procedure: {rule: unanimous, window: 5d}"}[seed%3]
		text := fmt.Sprintf(file, randomLimits(r), randomLimits(r), procedure)
		s, z := zoneOf(t, text)
		isDeadlock := true
		for _, pair := range []string{"xx", "xy", "yx", "yy"} {
			deal := []terms.Setting{{Term: "a", Value: terms.Choice(pair[:1])}, {Term: "b", Value: terms.Choice(pair[1:])}}
			refuses := func(capital string) bool {
				a := policy.Assess(s, capital, deal)
				return len(a.RedLines) > 0 || a.TooFewPoints()
			}
			isDeadlock = isDeadlock && (refuses("north") || refuses("south"))
		}
		if isDeadlock {
			deadlocks++
		}
		counts, err := Analyze(t.Context(), s, Options{})
		if err != nil && !errors.Is(err, ErrNoSheets) {
			t.Fatal(err)
		}
		for _, result := range []*Result{counts, nil} { // nil, as if there were too many deals to count
			sections, err := Overview(t.Context(), s, Options{}, z, result)
			if err != nil {
				t.Fatal(err)
			}
			if got := sections[0].Blocks[0].(chart.Para).Text; strings.Contains(got, "only by leaving out") != isDeadlock {
				t.Fatalf("seed %d: the headline is %q:\n%s", seed, got, text)
			}
		}
	}
	if deadlocks < 10 {
		t.Errorf("only %d files had a deadlock", deadlocks)
	}
}

func TestDeadlockWithoutRedLines(t *testing.T) {
	const onPoints = `format: 2
capitals:
  north: {scores: {a: {x: 1, y: -1}}, walk_away: 0}
  south: {scores: {a: {x: -1, y: 1}}, walk_away: 0}
terms: {a: {choice: [x, y]}}
`
	const byAConstraint = `format: 2
capitals: {north: {scores: {a: {x: 1}, b: {x: 1}}, walk_away: 1}, south: {}}
terms: {a: {choice: [x, y]}, b: {choice: [x, y]}}
deals: {require: [{if: {a: [x, y]}, then: {b: {set: false}}}]}
`
	for text, want := range map[string]string{onPoints: "A deal is possible only", byAConstraint: "Yes"} {
		s, z := zoneOf(t, text)
		counts, err := Analyze(t.Context(), s, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := Answer(z, counts)[0].Blocks[0].(chart.Para).Text; !strings.HasPrefix(got, want) {
			t.Errorf("the headline is %q, want %q:\n%s", got, want, text)
		}
	}
}

func TestRefusedCombinationsCanBeOutvoted(t *testing.T) {
	const file = `format: 2
capitals:
  hill: {policy: {red_lines: [{zone: wide}]}}
  vale: {policy: {red_lines: [{zone: narrow, guards: un}, {guards: local}]}}
  isle: {policy: consent}
terms: {zone: {choice: [narrow, wide]}, guards: {choice: [un, local]}}
procedure: {rule: %s, window: 5d}
`
	for rule, isDeadlock := range map[string]bool{"unanimous": true, "majority": false} {
		s, z := zoneOf(t, fmt.Sprintf(file, rule))
		sections, err := Overview(t.Context(), s, Options{}, z, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := sections[0].Blocks[0].(chart.Para).Text; strings.Contains(got, "only by leaving out") != isDeadlock {
			t.Errorf("under the rule %s, the headline is %q", rule, got)
		}
	}
}
