package grown

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Eventful returns the text of a scenario with limits, conditions, amendments, steps and exits.
func Eventful(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 30))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	capital := func() string { return one("ka", "kb", "kc", "kd") }
	test := func() string {
		return one("jets: true", "jets: false", "watch: oa", "watch: [ob, oc]", `troops: "> 2000"`, `troops: "<= 1500"`, "guards: [ka]", `pause: ">= 30d"`,
			`jets: true, troops: ">= 1000"`)
	}
	limits := func() string { return one("", "", "{"+test()+"}", "{"+test()+"}, {"+test()+"}") }
	text := func() string {
		return fmt.Sprintf("{watch: %s, jets: %s, troops: %s, guards: %s, pause: %s}", one("oa", "ob", "oc"), one("true", "false"), one("1000", "4000"),
			one("[kb, ka]", "[kc]"), one("14d", "30d"))
	}
	b := "scenario: random\nstart: 2025-03-01\nhorizon: 60d\ncapitals:\n"
	for _, id := range []string{"ka", "kb", "kc", "kd"} {
		b += "  " + id + ": " + one("{}", "{policy: consent}", "{policy: consent}",
			fmt.Sprintf("{policy: {red_lines: [%s], needs: [%s]}}", limits(), limits()), fmt.Sprintf("{policy: {red_lines: [%s]}}", limits()),
			"{policy: {replies_in: 1h}, scores: {watch: {oa: 4, ob: 9}, jets: {true: 2}}, walk_away: "+one("3", "7")+"}") + "\n"
	}
	b += `terms:
  watch: {choice: [oa, ob, oc]}
  jets: {flag: true}
  troops: {quantity: 0..5000}
  guards: {set: [ka, kb, kc]}
  pause: {duration: [14d, 30d]}
procedures: {signing: {stages: [{window: 5d, decides: ` + one("when-won", "at-close") + `, rule: ` +
		one("unanimous", "consensus", "{yes: 2}", "{yes: 2}", "{share: 50%, no_objection_from: [kd, ka]}", "{consent_of: [kb, ka]}") + `}]}}
plans:
  pa: {terms: ` + text() + `, lasts: pause, collapses_after: 3, ` + one("", "verified_by: [kc, kd], ") + `steps: {sa: {by: ka, within: 3d}, sb: {by: kb, requires: sa, within: 2d}}}
  pb: {terms: ` + text() + one("", ", requires: pa") + `}
  pc: {terms: ` + text() + `}
expect: [{plan: pa, outcome: adopted, within: 9d}, {plan: pb, blocked_by: kc}, {step: sa, is: done}, {recorded: amend, by: [ka, kb]}]
script:
  - {at: 0h, propose: pa, by: ` + capital() + "}\n  - {at: 12h, propose: pb, by: " + capital() + "}\n"
	for day := 1; day < 14; day += 1 + r.IntN(2) {
		plan := one("pa", "pa", "pb")
		move := one("consent: "+plan, "object: "+plan+", citing: [troops, jets]", "abstain: "+plan, "amend: "+plan+", set: "+text(), "call: "+plan,
			"consent: "+plan+", if: "+one("{consented: [kc, kb]}", "{plan: pc, is: adopted}", "{pledged: troops, by_at_least: 2}"), "pledge: troops, value: 2000")
		if day > 5 {
			move = one("do: sa", "do: sb", "confirm: sa", "object: sa", "denounce: pa", "extend: pa", "consent: pa", "report: shots, of: pa, against: ka")
		}
		b += fmt.Sprintf("  - {at: %dd, %s, by: %s}\n", day, move, capital())
	}
	return strings.NewReplacer("red_lines: [], ", "", ", needs: []", "", "{red_lines: []}", "consent", "{needs: []}", "consent").Replace(b)
}
