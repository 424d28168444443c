package briefing

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// randomScenario returns a scenario with stages, silence, limits, bargainers, steps, reports and exits.
// What is said comes from the first seed. What is assumed of all parties but ka comes from the second,
// and so do a working text and a value that nobody tables.
func randomScenario(said, assumed uint64) string {
	r, secret := rand.New(rand.NewPCG(said, 1)), rand.New(rand.NewPCG(assumed, 2))
	pick := func(r *rand.Rand, all ...string) string { return all[r.IntN(len(all))] }
	one := func(all ...string) string { return pick(r, all...) }
	capital := func() string { return one("ka", "kb", "kc") }
	party := func(r *rand.Rand) string {
		test := func() string {
			return "{" + pick(r, "jets: true", "jets: false", "watch: oa", "watch: [ob, od]", "watch: od", `troops: "> 2000"`, `troops: "<= 1500"`, `jets: true, watch: oa`) + "}"
		}
		return pick(r, "{}", "{}", "{}", "{policy: consent}", "{policy: {}}", "{policy: {red_lines: ["+test()+"], needs: ["+test()+"]}}",
			"{policy: {unsure: {red_lines: ["+test()+"]}, accepts: [{watch: oc}]}}", "{policy: {bargains: true, replies_in: 6h, red_lines: ["+test()+"]}}",
			"{policy: {replies_in: 1h..2d}, scores: {watch: {oa: 4, ob: 9, od: 11}, jets: {true: 2}}, walk_away: "+pick(r, "3", "7")+"}")
	}
	text := func() string {
		return fmt.Sprintf("{watch: %s, jets: %s, troops: %s}", one("oa", "ob", "oc"), one("true", "false"), one("1000", "4000"))
	}
	stage := func(name, members string) string {
		return "{name: " + name + ", members: " + members + ", window: 4d, silence: " + one("absent", "absent", "consent") + ", rule: " + one("unanimous", "unanimous", "consensus", "{yes: 2}", "{consent_of: kb}") + "}"
	}
	b := "scenario: random\n" + one("", "start: 2025-03-01\n") + "horizon: 40d\ncapitals:\n  km: {role: mediator}\n  ka: " + party(r) + "\n  kb: " + party(secret) + "\n  kc: " + party(secret) + "\n"
	b += pick(secret, "", "# a line more\n") + "terms:\n  watch: {title: 1. Watch, choice: {oa: Alpha, ob: Beta, oc: Gamma, od: Fallback" + pick(secret, "", ", oe: Secret") + "}}\n" +
		"  jets: {title: 2. Jets, flag: true}\n  troops: {title: 3. Troops, quantity: 0..5000}\n"
	b += "procedures: {signing: {stages: [" + one("", "", stage("first", "[ka, kb]")+", ") + stage("last", "[ka, kb, kc]") + "]}}\nplans:\n"
	b += "  pa: {title: Paper A, terms: " + text() + one("", ", notice: 60d", ", collapses_after: 3") + one("", ", verified_by: km") +
		", steps: {sa: {by: [ka, kb], within: 3d}, sb: {by: kb, " + one("requires: sa, within: 2d", "every: 1w") + "}}}\n  pb: {title: Paper B, terms: " + text() + "}\n"
	working := pick(secret, "", "  - {at: 0h, propose: pw, by: km}\n")
	b += terse.Only(working != "", "  pw: {title: Working, working: true, terms: {watch: od, jets: true, troops: 1777}}\n")
	b += "script:\n" + working + "  - {at: 0h, propose: pa, by: " + one("km", "ka", "kb") + "}\n  - {at: 1h..12h, propose: pb, by: " + one("km", "kc") + "}\n"
	b += one("", "  - {at: 0h, consent: pa, by: [ka, kb, kc]}\n  - {at: 1h, consent: pa, by: [ka, kb, kc]}\n")
	b += one("", "  - {when: {plan: pa, is: adopted}, after: 1d..9d, do: sa, by: ka}\n")
	for day := 1; day < 20; day += 1 + r.IntN(2) {
		plan := one("pa", "pa", "pb")
		move := one("consent: "+plan, "consent: "+plan, "object: "+plan+", citing: [jets]", "abstain: "+plan, "amend: "+plan+", set: "+text(), "consent: "+plan+", if: {consented: kc}", "leave: true") + ", by: " + capital()
		if day > 5 {
			incident := one("shots", "mines")
			move = one("do: sa, by: kb", "do: sb, by: kb", "denounce: pa, by: "+capital(), "extend: sa, for: 20d, by: [ka, kb, kc]", "report: "+incident+", of: pa, against: ka, by: kb",
				"report: "+incident+", of: pa, against: kb, by: ka", "consent: pa, by: kc")
			if strings.HasPrefix(move, "report") {
				b += fmt.Sprintf("  - {at: %dd, %s}\n", day, move)
				move = one("object: "+incident+", by: ka", "say: no comment, by: ka", map[bool]string{true: one("confirm: ", "object: ") + incident + ", by: km", false: "say: well, by: km"}[strings.Contains(b, "verified_by")])
			}
		}
		b += fmt.Sprintf("  - {at: %dd, %s}\n", day, move)
	}
	return b
}

// seeds is how many random scenarios a test tries.
func seeds() uint64 {
	return max(60, depth.Cases(uint64(500)))
}

// eachScenario calls test for the library and for valid random scenarios. The name has the seed.
func eachScenario(t *testing.T, test func(*testing.T, *model.Scenario)) {
	for _, id := range depth.Share(t, scenarios.All()) {
		t.Run(id, func(t *testing.T) { test(t, load(t, id)) })
	}
	for seed, valid := uint64(0), uint64(0); valid < seeds(); seed++ {
		src := randomScenario(seed, seed)
		s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(src)))
		if err != nil && seed > 20+3*valid { // the parser refuses some moves that can never be made
			t.Fatalf("only %d of %d random scenarios are valid: %v", valid, seed, err)
		} else if err == nil {
			if valid++; !t.Run(fmt.Sprint("seed-", seed), func(t *testing.T) { test(t, s) }) {
				t.Fatal(src)
			}
		}
	}
}
