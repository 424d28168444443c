package nodestates_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/copies"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// claimDraw draws talks among three capitals, and conditions about them.
type claimDraw struct{ *rand.Rand }

const drawnDays = 6

var drawnNodes = []string{"a", "b", "c"}

func (d claimDraw) one(all ...string) string { return all[d.IntN(len(all))] }

// talks has all its events at full hours.
func (d claimDraw) talks() string {
	text := fmt.Sprintf(`format: %s
horizon: 7d
capitals: [a, b, c]
machines: {settle_within: 3s}
terms: {zone: {quantity: 0..9}}
procedure: {stages: [{name: draft, rule: majority, window: 3d}, {name: %s, rule: majority, veto: c, window: 1d}]}
plans: {truce: {terms: {zone: 9}, lasts: 2d, steps: {guns: {by: a, within: 1d}}}}
script:
  - {at: 0h, propose: truce, by: a}
`, d.one("1", "2"), d.one("signing", "signing", "failed", "adopted"))
	for day := range drawnDays {
		if day%2 == 0 {
			fault := d.one("crash", "crash", "isolate", "isolate", "wipe")
			text += fmt.Sprintf("  - {at: %dd1h, %s: %s, for: %s}\n", day, fault, d.one(drawnNodes...), d.one("20h", "30h", "70h"))
		}
		move := d.one("consent: truce", "consent: truce", "veto: truce", "pledge: zone, value: 1",
			fmt.Sprintf("amend: truce, set: {zone: %d}", day))
		text += fmt.Sprintf("  - {at: %dd3h, %s, by: %s}\n", day, move, d.one("a", "b", "c", "[b, a, c]"))
	}
	return text
}

// claim returns the keys of a condition.
func (d claimDraw) claim(depth int, isOnNode bool) string {
	not, who := d.one("", "", ", not: true"), d.one("a", "b", "c", "[a, c]")
	switch kind := d.IntN(8); {
	case kind < 2 && !isOnNode:
		return d.claim(depth, true) + ", node: " + d.one(who, "everyone")
	case kind == 2 && !isOnNode:
		return "leader: " + d.one(who, "none", "[none, b]") + not
	case kind < 5 && depth > 0:
		return fmt.Sprintf("%s: [{%s}, {%s}]%s", d.one("any", "all"), d.claim(depth-1, isOnNode), d.claim(depth-1, isOnNode), not)
	}
	if who == "[a, c]" { // "not" beside a list is ambiguous
		not = ""
	}
	state := d.one("open", "adopted", "failed", "in-force", "draft", "[lapsed, expired]")
	move := d.one("recorded: ", "recorded: ", "refused: ") + d.one("consent", "amend", "veto")
	return d.one("plan: truce, is: "+state, "plan: truce, "+d.one("outcome: ", "agreement: ")+state, "plan: truce, version: 2",
		move+d.one("", ", times: 2"), move+", by: "+who+d.one("", ", times: 2"), "consented: "+who, "bound: "+who,
		`zone: "> 1"`+d.one("", ", in: truce", ", consented: a"), "pledged: zone", "step: guns, is: [due, late]") + not
}

// Each condition is expected at half past noon of each day, and a step begins to wait for it at each of these moments.
// The steps change nothing, since no link is held.
func TestWhenAndExpectAgree(t *testing.T) {
	t.Parallel()
	const claims = 5
	verdicts := map[bool]int{}
	for seed := range depth.Cases(uint64(300)) {
		d := claimDraw{rand.New(rand.NewPCG(seed, 2))}
		text, expect := d.talks(), "expect:\n"
		for range claims {
			claim := d.claim(2, false)
			for day := range drawnDays {
				text += fmt.Sprintf("  - {at: %dd12h30min, when: {%s}, release: [a, b]}\n", day, claim)
				expect += fmt.Sprintf("  - {at: %dd12h30min, %s}\n", day, claim)
			}
		}
		for day := range drawnDays {
			for _, id := range drawnNodes {
				expect += fmt.Sprintf("  - {at: %dd12h30min, plan: truce, version: 1, node: %s}\n", day, id)
			}
		}
		s, err := scenarios.Parse("talks.yaml", []byte(text+expect))
		if err != nil {
			t.Fatal(err)
		}
		var events []sim.Event
		r, err := sim.PlayVariant(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
		if err != nil {
			t.Fatal(err)
		}
		for i, step := range s.Script[len(s.Script)-claims*drawnDays:] {
			ranBy := func(at terms.Duration) bool {
				return slices.ContainsFunc(r.Timeline, func(it sim.Item) bool { return it.Pos == step.Pos && it.At <= s.Start.Add(at) })
			}
			if f := r.Findings[i]; f.Held != ranBy(step.At.Min) {
				t.Fatalf("seed %d: %s is %t, unlike the step in line %d\n%s", seed, f.Text, f.Held, step.Pos.Line, text)
			}
			for later := i; later/drawnDays == i/drawnDays; later++ {
				if r.Findings[later].Held && !ranBy(s.Expect[later].At.Min) {
					t.Fatalf("seed %d: line %d still waits, though %s\n%s", seed, step.Pos.Line, s.Expect[later].Text, text)
				}
			}
			verdicts[r.Findings[i].Held]++
		}
		if wrong := differFromLog(r, events, claims*drawnDays); wrong != nil {
			t.Fatalf("seed %d: %s\n%s", seed, strings.Join(wrong, "\n"), text)
		}
	}
	if min(verdicts[true], verdicts[false]) < depth.Floor(2000) {
		t.Errorf("the verdicts are one-sided: %v", verdicts)
	}
}

// differFromLog compares the findings about single nodes, from some index on, with the copies that parley log prints.
func differFromLog(r *sim.Report, events []sim.Event, from int) (wrong []string) {
	s, compared := r.Scenario, 0
	history, _ := copies.Replay(r.Record)
	for m := range copies.Moments(&s.Charter, r.Record, events) {
		for i := from; i < len(s.Expect); i++ {
			if m.At != s.Start.Add(s.Expect[i].At.Min) {
				continue
			}
			compared++
			f := &r.Findings[i]
			part := &f.Facts.Parts[0]
			got, want := copies.Of([]terms.PlanView{*part.Plan})[0], history.After(m.Nodes[part.Node].Moves()).Plan("truce")
			if fmt.Sprint(got) != fmt.Sprint(want) || f.Held != (want.Version == 1) {
				wrong = append(wrong, fmt.Sprintf("%s: %t, with %v, but the log has %v", f.Text, f.Held, got, want))
			}
		}
	}
	if compared != len(s.Expect)-from {
		wrong = append(wrong, fmt.Sprint("copies compared: only ", compared))
	}
	return wrong
}
