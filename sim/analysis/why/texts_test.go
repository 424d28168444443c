package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

// talks returns a scenario in which the envoy proposes a text, and only North votes.
func talks(north, terms, text, more string) string {
	return "scenario: talks\ncapitals:\n  north: " + north + "\n  envoy:\nterms: " + terms + "\n" + more +
		"procedures: {signing: {stages: [{members: north, rule: unanimous, window: 2d}]}}\nplans: {truce: {terms: " + text + "}}\n" +
		"script:\n  - {at: 0h, propose: truce, by: envoy}\n"
}

func TestTexts(t *testing.T) {
	for name, c := range map[string]struct{ text, has, lacks, fact string }{
		"a link": {text: talks("{policy: {red_lines: [{ports: shut}]}}", "{ports: {choice: [shut, open]}, watch: {choice: [none, un]}}", "{ports: shut, watch: none}",
			"deals: {require: [{if: {ports: open}, then: {watch: un}}]}\n"),
			has: "it had set ports to open instead of shut + it had set watch to un instead of none", lacks: "it had set ports to open instead of shut"},
		"three changes for points": {text: talks("{scores: {a: {true: 1}, b: {true: 1}, c: {true: 1}}, walk_away: 3, policy: consent}",
			"{a: {flag: true}, b: {flag: true}, c: {flag: true}}", "{a: false, b: false, c: false}", ""),
			has: "it had set a to yes instead of no + it had set b to yes instead of no + it had set c to yes instead of no"},
		"a value with a comma": {text: talks("{policy: {needs: [{watch: \"UN, then NATO\"}]}}", "{watch: {choice: [none, \"UN, then NATO\"]}}", "{watch: none}", ""),
			has: "it had set watch to UN, then NATO instead of none"},
		"each text counts once": {text: talks("{policy: {red_lines: [{a: p, b: [q, r]}, {a: q}], needs: [{b: q}]}, scores: {a: {p: 1, q: 5}, b: {p: 1, q: 3, r: 5}}, walk_away: 8}",
			"{a: {choice: [p, q]}, b: {choice: [p, q, r]}}", "{a: q, b: p}", ""), fact: "Tried 11 other combinations"},
		"the only unsure limit": {text: talks("{policy: {red_lines: [{b: true}], unsure: {red_lines: [{a: true}]}}}", "{a: {flag: true}, b: {flag: true}}", "{a: true}", ""),
			has: "North had dropped the red line “a: yes”"},
		"one of two unsure limits": {text: talks("{policy: {unsure: {needs: [{a: true}, {b: true}]}}}", "{a: {flag: true}, b: {flag: true}}", "{a: true}", ""),
			has: "North had dropped the need “b: yes”"},
	} {
		a := explain(t, testPlayer{t, sim.Direct}, c.text, why.Options{})
		if flips := flipsOf(a); c.has != "" && !slices.Contains(flips, c.has) || slices.Contains(flips, c.lacks) || c.fact != "" && !hasFact(a, c.fact) {
			t.Errorf("%s: want the flip %q, not %q, and the fact %q:\n%s", name, c.has, c.lacks, c.fact, printed(t, c.text, a))
		}
	}
}

// TestAccusation checks that only a confirmed report is called a violation.
func TestAccusation(t *testing.T) {
	const text = `scenario: accusation
capitals: {north: , south: , isle: }
procedures: {signing: {stages: [{members: [north, south], rule: unanimous}]}}
plans: {truce: {collapses_after: 1}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 0h, consent: truce, by: south}
  - {at: 1d, report: shots, of: truce, against: south, by: north}
`
	for want, text := range map[string]string{
		"North had not accused South (day 2): “shots”": text,
		"South had not violated it (day 2): “shots”":   strings.Replace(text, "{collapses", "{verified_by: isle, collapses", 1) + "  - {at: 2d, confirm: shots, by: isle}\n",
	} {
		flips := flipsOf(explain(t, testPlayer{t, sim.Direct}, text, why.Options{}))
		if others := strings.Join(slices.DeleteFunc(slices.Clone(flips), func(f string) bool { return f == want }), "\n"); !slices.Contains(flips, want) || strings.Contains(others, "shots”") && strings.Contains(others, "violated") {
			t.Errorf("got the flips %q, want %q", flips, want)
		}
	}
}

// TestLowerQuorum checks that a vote that too few have attended gets the quorum that it has reached.
func TestLowerQuorum(t *testing.T) {
	a := explain(t, testPlayer{t, sim.Direct}, `scenario: quorum
capitals: {a: {policy: consent}, b: {policy: consent}, c: , d: }
procedures: {vote: {stages: [{rule: {quorum: 3, share: 1/2, of: cast}, window: 2d}]}}
plans: {truce: {title: Truce}}
script:
  - {at: 0h, propose: truce, by: a}
`, why.Options{Singles: true})
	if !slices.ContainsFunc(a.Flips, func(f why.Flip) bool { return strings.Contains(f.Changes[0].Where.Write, "{quorum: 2}") }) {
		t.Errorf("no flip has a quorum of 2: %q", flipsOf(a))
	}
}
