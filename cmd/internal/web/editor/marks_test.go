package editor_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// monitor returns a scenario in which North proposes a truce with monitors of NATO.
func monitor(capitals, stage, script string) string {
	return "scenario: tick\ncapitals: {" + capitals + "}\nterms: {monitor: {choice: [none, un, nato]}}\nprocedures: {p: {stages: [{" + stage + "}]}}\n" +
		"plans: {truce: {terms: {monitor: nato}}}\nscript: [" + script + "]\n"
}

const (
	againstNATO = "red_lines: [{monitor: nato}]"
	proposal    = "{at: 0h, propose: truce, by: north}"
)

// TestMarkFollowsTheFile checks marks that depend on the time of the proposal, on the script, or on
// a vote that is won early.
func TestMarkFollowsTheFile(t *testing.T) {
	for name, c := range map[string][4]string{
		"a concession": {"north: {policy: consent}, south: {scores: {monitor: {none: 10, un: 6, nato: 0}}, walk_away: 5, policy: {replies_in: 1h, concession: {linear: true, over: 10d}}}",
			"rule: unanimous, window: 1d", "{at: 12d, propose: truce, by: north}", "✓ Both would accept."},
		"a deadline": {"north: {policy: consent}, south: {policy: {replies_in: 3d, " + againstNATO + "}}",
			"rule: unanimous, window: 2025-01-10", "{at: 2025-01-09, propose: truce, by: north}", "South would not vote."},
		"a majority": {"north: {policy: consent}, south: {policy: {replies_in: 2h, " + againstNATO + "}}, isle: {policy: {replies_in: 3h, " + againstNATO + "}}",
			"rule: {yes: 2}, window: 5d", proposal, "✓ No known objection. The plan would be adopted before any vote from Isle."},
		"a scripted no": {"north: {policy: consent}, south: {policy: {replies_in: 1d, " + againstNATO + "}}",
			"rule: unanimous, window: 5d", proposal + ", {at: 1h, object: truce, by: south}", "✓ No known objection. It would be adopted."},
		"a scripted yes": {"north: {policy: consent}, south: {policy: {needs: [{monitor: un}]}}, isle: ",
			"rule: unanimous, window: 5d", proposal + ", {at: 12h, consent: truce, by: isle}", "Isle would not vote. No vote is scripted for Isle."},
		"a scripted proposer":  {"north: , south: {policy: consent}", "rule: unanimous, window: 5d", proposal, "North would not vote. No vote is scripted for North."},
		"against the proposer": {"north: {policy: {red_lines: [{monitor: un}]}}, south: {policy: consent}", "rule: unanimous", proposal, "North would refuse."},
	} {
		if got := marks(t, monitor(c[0], c[1], c[2]))["monitor=un"]; got != c[3] {
			t.Errorf("%s: got %q, want %q", name, got, c[3])
		}
	}
}

// randomTalks returns a scenario with limits, concessions, deadlines, scripted answers, amendments,
// and a plan that is based on another.
func randomTalks(r *rand.Rand) string {
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	limit := func() string {
		return one("{a: x}", "{a: [y, z]}", "{b: true}", `{c: "< 10"}`, `{c: ">= 15"}`, "{a: x, b: false}")
	}
	src := "format: 2\nscenario: random\ncapitals:\n"
	for _, id := range []string{"p", "q", "r"} {
		scores := fmt.Sprintf("scores: {a: {x: %d, y: %d}, b: {true: %d}}, walk_away: 3, ", r.IntN(5), r.IntN(5), r.IntN(5))
		policy := "policy: {replies_in: " + one("1h", "1d", "1h..4d", "6d") + ", "
		src += "  " + id + ": {" + one("", policy+"red_lines: ["+limit()+"]}", policy+"needs: ["+limit()+"]}", scores+policy+"concession: {linear: true, over: 8d}}", scores+policy+"}") + "}\n"
	}
	return src + "terms: {a: {choice: [x, y, z]}, b: {flag: true}, c: {quantity: 0..20}}\n" +
		"procedures: {v: {stages: [{rule: " + one("unanimous", "unanimous", "{yes: 2}", "consensus") + ", window: " + one("5d", "2025-01-08") + one("", "", ", silence: consent") + "}]}}\n" +
		"plans:\n  one: {terms: {a: x, b: true, c: 5}}\n  two: {based_on: one, terms: {a: y}}\n" +
		"script:\n  - {at: " + one("0h", "6d") + ", propose: one, by: p" + one("", ", consents: false") + "}\n  - {at: 2d, propose: two, by: q}\n" +
		one("", "", "  - {at: 6d1h, amend: one, by: r, set: {b: false}}\n", "  - {at: 3d, amend: two, by: p, drop: [c]}\n") +
		one("", "", "  - {at: 3d, object: two, by: r}\n", "  - {at: 6d2h, consent: one, by: [q, r]}\n", "  - {when: {plan: two, is: adopted}, consent: one, by: q}\n")
}

// TestEveryMarkEqualsItsPress presses each value, and compares its mark with the edited file: with
// the mark that the value has there, and with the board.
func TestEveryMarkEqualsItsPress(t *testing.T) {
	texts, seeds, ticks := map[string]string{}, depth.Cases(uint64(40)), 0
	ids := depth.Sample(scenarios.All())
	if testing.Short() {
		ids, seeds = []string{"moscow-red-line", "korea-1953"}, 8
	}
	for _, id := range ids {
		_, src, _ := scenarios.Open(id)
		texts[id] = string(src)
	}
	for seed := range seeds {
		texts[fmt.Sprint("seed ", seed)] = randomTalks(rand.New(rand.NewPCG(seed, 0)))
	}
	e := newEngine()
	for name, text := range texts {
		before, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for _, plan := range before.Plans {
			for _, m := range ask(t, e, "tries", object{"text": text, "plan": plan.ID})["marks"].([]any) {
				m := m.(object)
				if m["forbidden"] == true || m["now"] == true {
					continue
				}
				press := ask(t, e, "edit", object{"text": text, "change": object{"plan": plan.ID, "term": m["term"], "value": m["value"]}})
				edited, _ := press["text"].(string)
				pass, says, adopted, err := editor.Verdict(t.Context(), edited, fmt.Sprint(cmp.Or[any](press["plan"], plan.ID)))
				if faultless, isHedged := strings.CutPrefix(m["says"].(string), "Without the faults: "); isHedged {
					m["says"], m["pass"] = faultless, m["pass"] == nil // a ✓ that the faults take away is null
				}
				if err != nil || pass != m["pass"] || says != m["says"] || pass && !adopted {
					t.Fatalf("%s, %s: the mark is %v, but the press gives %v, %q, adopted: %v (%v)\n%s", name, plan.ID, m, pass, says, adopted, err, edited)
				} else if pass {
					ticks++
				}
			}
		}
	}
	if ticks < 10 {
		t.Errorf("only %d marks are a ✓", ticks)
	}
}

// TestPressChangesOneDraft checks plans that share values, by based_on or by an alias.
func TestPressChangesOneDraft(t *testing.T) {
	for _, plans := range []string{
		"  x: {terms: {zone: small, size: 500}}\n  y: {based_on: x}\n  z: {based_on: y, terms: {size: 7}}\n",
		"  x: {terms: &same {zone: small, size: 500}}\n  y: {terms: *same}\n  z: {terms: *same}\n",
	} {
		for _, plan := range []string{"x", "y", "z"} {
			text := strings.Replace(talks, "  x: {terms: {zone: small, size: 500}}\n", plans, 1)
			text = strings.Replace(text, "  "+plan+": {", "  "+plan+": {working: true, ", 1)
			got := ask(t, newEngine(), "edit", object{"text": text, "change": object{"plan": plan, "set": object{"zone": "large"}}})
			s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(fmt.Sprint(got["text"]))))
			if err != nil {
				t.Fatalf("%s in\n%s%v", plan, plans, got)
			}
			for _, p := range s.Plans {
				if large := p.Draft.Terms[1].Value.Choice == "large"; large != (p.ID == cmp.Or[any](got["plan"], plan)) {
					t.Errorf("after a press in %s, %s has %v\n%s", plan, p.ID, p.Draft.Terms, got["text"])
				}
			}
		}
	}
}
