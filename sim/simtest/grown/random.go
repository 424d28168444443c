package grown

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// Random writes a scenario with four parties, and with rules, limits and policies of all kinds. The
// draft does not set the term d.
func Random(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	test := func(term int) string {
		return [...]string{"a: " + one("x", "y", "[x, z]", "[y, z]", `"!= y"`), "b: " + one("true", "false"), "c: " + one(`"< 1"`, `">= 1"`, `"> 1"`, "1"), "d: true"}[term]
	}
	limits := func(most int) string {
		var all []string
		for range r.IntN(most + 1) {
			term := r.IntN(7) / 2
			all = append(all, "{"+test(term)+one("", "", "", ", "+test((term+1)%3))+"}")
		}
		slices.Sort(all)
		return "[" + strings.Join(slices.Compact(all), ", ") + "]"
	}
	src, script := "scenario: random\nhorizon: 30d\ncapitals:\n  chair: {role: mediator}\n", ""
	stages := 1 + r.IntN(5)/3
	for _, id := range []string{"p", "q", "r", "s"} {
		scores := fmt.Sprintf(`, scores: {a: {x: %d, y: %d}, b: {true: %d}, c: {">= 1": %d}, d: {true: %d}}`, r.IntN(5), r.IntN(5), r.IntN(7)-3, r.IntN(5), r.IntN(4)-2)
		scores = one("", "", "", scores, scores+fmt.Sprintf(", walk_away: %d", r.IntN(10)), scores+fmt.Sprintf(", walk_away: %d", r.IntN(10)))
		policy := fmt.Sprintf("{red_lines: %s, needs: %s", limits(2), limits(2))
		if r.IntN(12) == 0 {
			policy += ", otherwise: " + one("abstain", "silence", "object")
		}
		if policy += "}"; r.IntN(16) == 0 {
			if policy = "scripted"; stages == 1 && r.IntN(3) > 0 {
				script += fmt.Sprintf("  - {at: 0h, %s: draft, by: %s}\n", one("consent", "consent", "object"), id)
			}
		}
		src += fmt.Sprintf("  %s: {weights: {votes: %d}, policy: %s%s}\n", id, 1+r.IntN(4), policy, scores)
	}
	src += "terms:\n  a: {choice: [x, y, z]}\n  b: {flag: true" + one("", "", "", ", reserved_to: s") + "}\n  c: {quantity: 0..2, step: 1}\n" +
		"  d: {flag: true" + one("", "", ", reserved_to: s") + "}\n"
	if r.IntN(4) == 0 {
		src += fmt.Sprintf("deals: {require: [{if: {%s}, then: {%s}}]}\n", test(r.IntN(2)), test(2+r.IntN(2)))
	}
	src += "procedures:\n  vote:\n    stages:\n"
	for i := range stages {
		// A veto that comes after the last consent is too late, unless the stage waits for all.
		rule := one("unanimous", "unanimous", "unanimous", "{yes: 2}", "{yes: 3}", "consensus", "{consensus_minus: 1}", "{all_but: 1}", "{share: 2/3}",
			"{share: 3/4, of: cast}", "{share: 2/3, of: present}", "{share: 70%, of: votes}", "{weight: 3, of: votes}", "{quorum: 3, share: 2/3, of: cast}",
			"{yes: 2, consent_of: p}", "{yes: 2, no_objection_from: [p, q]}, decides: at-close", "{any: [{consent_of: [p, q]}, {yes: 3}]}")
		src += fmt.Sprintf("      - {name: s%d, members: %s, rule: %s%s}\n", i, one("[p, q, r, s]", "[p, q, r, s]", "[p, q, r]"), rule,
			one("", ", window: 5d", ", window: 5d", ", window: 5d", ", window: 5d, silence: consent"))
	}
	return src + "plans: {draft: {terms: {a: x, b: true, c: 1}}}\nscript:\n  - {at: 0h, propose: draft, by: chair}\n" + script
}
