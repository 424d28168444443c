//go:build !short

package why_test

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

// drawScenario returns a random scenario with two to four capitals. Each of them can have a policy.
// The procedure has one or two stages, and the script can also amend the plan.
func drawScenario(t *rapid.T) string {
	var b strings.Builder
	n := rapid.IntRange(2, 4).Draw(t, "capitals")
	ids := []string{"a", "b", "c", "d"}[:n]
	force := []string{"none", "un", "nato"}
	b.WriteString("format: 2\nscenario: made-up\nhorizon: 10d\ncapitals:\n")
	for _, id := range ids {
		switch rapid.IntRange(0, 3).Draw(t, "policy of "+id) {
		case 0:
			fmt.Fprintf(&b, "  %s: {policy: {replies_in: 2h, red_lines: [{force: %s}]}}\n", id, rapid.SampledFrom(force).Draw(t, "line"))
		case 1:
			fmt.Fprintf(&b, "  %s: {policy: {replies_in: 3h..2d, needs: [{force: %s}]}}\n", id, rapid.SampledFrom(force).Draw(t, "need"))
		default:
			fmt.Fprintf(&b, "  %s: \n", id)
		}
	}
	b.WriteString("terms: {force: {choice: [none, un, nato]}, truce: {flag: true}, seat: {choice: [rome, oslo]}}\n")
	rule := func() string {
		return rapid.SampledFrom([]string{"{unanimous: true}", "{yes: 2}", "{consent_of: a}", "{yes: 1, no_objection_from: b}", "{consensus: true}",
			"{share: \"> 50%\"}", "{all_but: 1}"}).Draw(t, "rule")
	}
	b.WriteString("procedures:\n  p:\n")
	fmt.Fprintf(&b, "    on_amendment: %s\n    stages:\n", rapid.SampledFrom([]string{"stay", "restart"}).Draw(t, "on_amendment"))
	for i := range rapid.IntRange(1, 2).Draw(t, "stages") {
		fmt.Fprintf(&b, "      - {name: s%d, members: everyone, rule: %s, window: %dd, silence: %s, decides: %s}\n", i, rule(), rapid.IntRange(1, 3).Draw(t, "window"),
			rapid.SampledFrom([]string{"absent", "absent", "consent"}).Draw(t, "silence"), rapid.SampledFrom([]string{"when-won", "at-close"}).Draw(t, "decides"))
	}
	fmt.Fprintf(&b, "plans:\n  deal: {terms: {force: %s, truce: true, seat: rome}%s}\n", rapid.SampledFrom(force).Draw(t, "text"),
		rapid.SampledFrom([]string{"", "", "", ", requires: side", ", lasts: 2d", ", requires: {truce: true}"}).Draw(t, "agreement"))
	fmt.Fprintf(&b, "  side: {terms: {force: %s}}\nscript:\n  - {at: 0h, propose: deal, by: a}\n  - {at: 1h, propose: side, by: b}\n", rapid.SampledFrom(force).Draw(t, "side"))
	for range rapid.IntRange(0, 5).Draw(t, "steps") {
		at, by := rapid.SampledFrom([]int{0, 2, 2, 3, 24, 24, 30, 50, 100}).Draw(t, "at"), rapid.SampledFrom(append(ids[:n:n], "[a, b]")).Draw(t, "by")
		switch verb := rapid.SampledFrom([]string{"consent", "consent", "object", "abstain", "amend", "call", "side", "if"}).Draw(t, "verb"); verb {
		case "amend":
			fmt.Fprintf(&b, "  - {at: %dh, amend: deal, set: {force: %s}, by: %s}\n", at, rapid.SampledFrom(force).Draw(t, "to"), by)
		case "side":
			fmt.Fprintf(&b, "  - {at: %dh, consent: side, by: %s}\n", at, by)
		case "if":
			fmt.Fprintf(&b, "  - {at: %dh, consent: deal, if: {plan: side, is: adopted}, by: %s}\n", at, by)
		default:
			fmt.Fprintf(&b, "  - {at: %dh, %s: deal, by: %s}\n", at, verb, by)
		}
	}
	return b.String()
}

// TestRandomScenarios explains random scenarios, and makes the changes of each answer by hand: see
// checkFlips. It also checks that no change of a pair leads to the goal alone, and that the search
// that tries everything has the same answer.
func TestRandomScenarios(t *testing.T) {
	checked, flips := 0, 0
	rapid.Check(t, func(r *rapid.T) {
		text := drawScenario(r)
		if _, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text))); err != nil {
			r.Skip(err.Error()) // for example, the rule can never be met
		}
		a := explain(t, testPlayer{t, sim.Direct}, text, why.Options{Limit: 25})
		checkFlips(t, testPlayer{t, sim.Direct}, text, a)
		checked, flips = checked+1, flips+len(a.Flips)
		checkShortcuts(t, testPlayer{t, sim.Direct}, text, why.Options{Plan: "deal"})
		checkClaims(t, a)
		alone := map[string]bool{}
		for _, f := range a.Flips {
			if f.Size == 1 {
				alone[fmt.Sprint(f.Changes[0].Text, f.Changes[0].Where)] = true
			}
		}
		for _, f := range a.Flips {
			if f.Size == 2 && (alone[fmt.Sprint(f.Changes[0].Text, f.Changes[0].Where)] || alone[fmt.Sprint(f.Changes[1].Text, f.Changes[1].Where)]) {
				r.Fatalf("got the changes %q and %q together, but one of them is enough in this scenario:\n%s", f.Changes[0].Text, f.Changes[1].Text, text)
			}
		}
		if t.Failed() {
			t.Fatalf("the errors above are about this scenario:\n%s", text)
		}
	})
	if !testing.Short() && (checked < 10 || flips < 20) { // -short makes fewer attempts
		t.Errorf("checked %d scenarios and %d flips (see why.Flip), want at least 10 and 20", checked, flips)
	}
}
