package wording_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// playText parses a scenario, and plays it without machines.
func playText(t *testing.T, text string) (*model.Scenario, *sim.Report) {
	t.Helper()
	s, err := scenarios.Parse("content.yaml", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	p, err := sim.Compile(s)
	if err != nil {
		t.Fatal(err)
	}
	return s, p.Play(1)
}

const tradeFile = `scenario: trade
capitals:
  north: {policy: consent, scores: {watch: {none: 0, joint: 30}, length: {">= 90d": 5}}}
  south: {policy: consent, scores: {watch: {none: 10, joint: 0}}}
  lake: {role: mediator}
terms: {watch: {choice: [none, joint]}, length: {duration: [30d, 90d]}, port: {flag: true}}
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watch: joint, length: 30d}}}
script: [{at: 1d, propose: truce, by: lake}]
`

func TestExpectedContent(t *testing.T) {
	for _, c := range []struct {
		expect          string
		held            bool
		expected, found string
	}{
		{`terms: {watch: joint, length: "< 90d"}`, true, "truce says that watch is joint and says that length is less than", "joint"},
		{`outcome: adopted, terms: {watch: none}`, false, "is adopted and says that watch is none", "joint"},
		{`terms: {port: true}`, false, "truce says yes to port", "the plan leaves out"},
		{`terms: {watch: {set: true}, port: {set: false}}`, true, "truce settles watch and leaves out port", "joint"},
		{`terms: {watch: joint}, at: 1h`, false, "", "was not proposed"},
		{`points: {north: 30, south: at most 0}`, true, "is worth 30 points to North and at most 0 points to South", "worth 30 to North and 0 to South"},
		{`points: {north: "> 30"}`, false, "more than 30 points", "worth 30 to North"},
		{`no_better_text: true`, false, "better for everyone", "another deal is worth 35 to North and 0 to South, while this deal is worth 30 to North and 0 to South"},
		{`no_better_text: true, not: true`, true, "it is not true that ", "another deal"},
		{`outcome: lapsed, not: true`, true, "has not lapsed", "adopted"},
		{`outcome: adopted, version: 9, not: true`, true, "it is not true that truce is adopted and", "version 1"},
	} {
		_, r := playText(t, tradeFile+"expect: [{plan: truce, "+c.expect+"}]")
		expected, found := wording.WordsFor(r).Finding(r, 0)
		if r.Findings[0].Held != c.held || !strings.Contains(expected, c.expected) || !strings.Contains(found, c.found) {
			t.Errorf("%s: held = %t, expected %q, found %q; want %t, %q and %q", c.expect, r.Findings[0].Held, expected, found, c.held, c.expected, c.found)
		}
	}
	for expect, want := range map[string]string{"points: {lake: 5}": "has no scores", "points: {nord: 5}": "north", "points: {north: [1, 2]}": "a number of points",
		"points: 5": "north", "no_better_text: false": "not: true", "terms: {watch: jiont}": "joint"} {
		if _, err := scenarios.Parse("f", []byte(tradeFile+"expect: [{plan: truce, "+expect+"}]")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want one with %q", expect, err, want)
		}
	}
}

// TestNoBetterTextAgainstAllTexts compares the expectation with a look at every text.
func TestNoBetterTextAgainstAllTexts(t *testing.T) {
	count := map[bool]int{}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		value := func() string { return fmt.Sprintf("t%d: o%d", random.IntN(3), random.IntN(3)) }
		text := "scenario: s\ncapitals:\n"
		for c := range 3 {
			var lines []string
			for i := range 3 {
				lines = append(lines, fmt.Sprintf("t%d: {o0: %d, o1: %d, o2: %d}", i, random.IntN(4)-1, random.IntN(4)-1, random.IntN(4)-1))
			}
			limit := []string{"consent", "{red_lines: [{" + value() + "}]}", "{needs: [{" + value() + "}]}", "consent"}[random.IntN(4)]
			text += fmt.Sprintf("  c%d: {policy: %s, scores: {%s}}\n", c, limit, strings.Join(lines, ", "))
		}
		text += "terms: {t0: {choice: [o0, o1, o2]}, t1: {choice: [o0, o1, o2]}, t2: {choice: [o0, o1, o2]}}\n" +
			"procedures: {p: {stages: [{members: [c0, c1], rule: unanimous, window: 5d}]}}\n" +
			fmt.Sprintf("plans: {x: {terms: {t0: o%d, t1: o%d%s}}}\n", random.IntN(3), random.IntN(3), []string{"", ", t2: o1"}[random.IntN(2)]) +
			"script: [{at: 0h, propose: x, by: c2}]\nexpect: [{plan: x, no_better_text: true}]\n"
		if seed%3 == 0 {
			text += "deals: {require: [{if: {t0: o1}, then: {t1: o2}}]}\n"
		}
		s, r := playText(t, text)
		want := true
		for n := range 4 * 4 * 4 {
			var other []terms.Setting
			for i := range 3 {
				if v := n >> (2 * i) & 3; v < 3 {
					other = append(other, terms.Setting{Term: fmt.Sprint("t", i), Value: terms.Choice(fmt.Sprint("o", v))})
				}
			}
			gains, fits := false, len(s.Requirements) == 0 || !policy.AllHold(s.Requirements[0].If, other) || policy.AllHold(s.Requirements[0].Then, other)
			for _, id := range []string{"c0", "c1"} {
				a, now := policy.Assess(s, id, other), policy.Assess(s, id, r.Plans[0].Terms).Points
				gains, fits = gains || a.Points > now, fits && a.Points >= now && len(a.RedLines)+len(a.Needs) == 0
			}
			want = want && !(gains && fits)
		}
		if count[want]++; r.Findings[0].Held != want {
			t.Fatalf("seed %d: held = %t, want %t: %s\n%s", seed, !want, want, r.Findings[0].Found, text)
		}
	}
	if count[true] < 30 || count[false] < 30 {
		t.Errorf("the expectation held %d times and failed %d times; the test needs both", count[true], count[false])
	}
}

// TestTooManyTexts checks that a search that gives up claims nothing, with or without "not".
func TestTooManyTexts(t *testing.T) {
	noLimits := strings.ReplaceAll(string(grown.Sheet{Articles: 60, Parties: 50, Drafts: 1}.Scenario()), "red_lines:", "accepts:")
	_, r := playText(t, noLimits+
		"expect: [{plan: draft-1, no_better_text: true}, {plan: draft-1, no_better_text: true, not: true}]")
	for _, f := range r.Findings {
		if f.Held || !f.Unjudged {
			t.Errorf("%s: got %+v, want that it is not judged", f.Text, f)
		}
	}
}
