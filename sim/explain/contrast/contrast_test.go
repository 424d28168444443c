package contrast_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/explain/contrast"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/golden"
	"github.com/parley-sim/parley/sim/text"
)

func init() { bubble.EnableSeed() }

func play(t *testing.T, source string) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("s.yaml", []byte(source))
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

const march = `format: 2
capitals: [london, paris, kyiv, moscow, washington]
procedure: {rule: majority, veto: [kyiv, moscow], window: 5d}
plans: {truce: {terms: {peacekeepers: European}, lasts: 30d}}
script:
  - {at: day 1, propose: truce, by: london}
  - {at: day 2, veto: truce, citing: peacekeepers, by: moscow}
  - {when: {recorded: veto}, after: 1d, amend: truce, set: {peacekeepers: none}, by: paris}
  - {at: day 5, consent: truce, by: [london, washington, kyiv, moscow]}
`

const lostVeto = `format: 2
capitals: [london, kyiv, moscow]
procedure: {members: [kyiv, moscow], rule: unanimous, window: 5d, silence: consent}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: london}
  - {at: day 2, consent: truce, by: kyiv}
  - {at: day 3, partition: [[london, kyiv], [moscow]], for: 4d}
  - {at: day 4, veto: truce, by: moscow}
`

const river = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km}}, aid: {terms: {food: 10 t}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, consent: truce, by: north}
  - {at: day 3, consent: truce, by: south}
`

const renewing = `format: 2
horizon: 30d
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km}, lasts: 10d, extended_by: {members: [north, south], rule: unanimous, silence: consent}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 1, consent: truce, by: [north, south]}
  - {at: day 10, object: truce, by: south}
`

const twoStages = `format: 2
capitals: [north, south, isle]
procedure:
  stages:
    - {members: [north, isle], rule: unanimous, window: 2d}
    - {members: [north, south], rule: unanimous, window: 2d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, consent: truce, by: north}
  - {at: day 2 12:00, consent: truce, by: north}
  - {at: day 3, consent: truce, by: south}
`

// with adds steps at the top of a script, so that all lines shift.
func with(source string, steps ...string) string {
	return strings.Replace(source, "script:\n", "script:\n  - "+strings.Join(steps, "\n  - ")+"\n", 1)
}

func edit(source, old, replacement string) string {
	return strings.Replace(source, old, replacement, 1)
}

func TestComparisons(t *testing.T) {
	otherPlan := edit(river, "{at: day 3, consent", "{when: {recorded: propose, plan: aid}, after: 1d, consent") + "  - {at: day 2, propose: aid, by: north}\n"
	policy := edit(edit(river, "[north, south, isle]", "{north: {}, south: {policy: {replies_in: 1d}}, isle: {}}"), "  - {at: day 3, consent: truce, by: south}\n", "")
	chain := edit(march, "  - {at: day 5, consent: truce, by: [london, washington, kyiv, moscow]}\n", `  - {at: day 4, consent: truce, by: london}
  - {at: day 5, consent: truce, by: kyiv}
  - {at: day 6, consent: truce, by: moscow}
`)
	long := edit(river, "  - {at: day 2, consent: truce, by: north}\n  - {at: day 3, consent: truce, by: south}\n", `  - {at: day 2, amend: truce, set: {buffer: 19 km}, by: north}
  - {when: {plan: truce, version: 2}, after: 1h, amend: truce, set: {buffer: 18 km}, by: isle}
  - {when: {plan: truce, version: 3}, after: 1h, amend: truce, set: {buffer: 17 km}, by: north}
  - {when: {plan: truce, version: 4}, after: 1h, amend: truce, set: {buffer: 16 km}, by: isle}
  - {when: {plan: truce, version: 5}, after: 1h, amend: truce, set: {buffer: 15 km}, by: north}
  - {when: {plan: truce, version: 6}, after: 1h, amend: truce, set: {buffer: 14 km}, by: isle}
  - {at: day 3, consent: truce, by: south}
  - {at: day 5, consent: truce, by: north}
`)
	dated := "horizon: 10d\n" + edit(river, "20 km}}", "20 km}, lasts: day 4}")
	for _, x := range []struct{ name, base, changed, reason string }{
		{"same", river, river, ""},
		{"merely-later", river, with(river, "{at: day 2, crash: north, for: 2d}"), "North's consent is delayed"},
		{"late", river, with(river, "{at: day 3, crash: south, for: 4d}"), "South's consent misses the deadline"},
		{"no-quorum", river, with(river, "{at: day 2, crash: [north, south], for: 6d}"), "North's consent misses the deadline"},
		{"never", river, with(river, "{at: day 3, crash: [north, south]}"), "South's consent is never committed"},
		{"reaction", march, with(march, "{at: day 2, crash: moscow, for: 3d1m}"), "Moscow's veto is delayed, and Paris's amendment misses the deadline"},
		{"chain", chain, with(chain, "{at: day 3, crash: paris, for: 4d}"), "Paris's amendment misses the deadline"},
		{"other-version", march, edit(march, "day 2, veto", "day 4, veto"),
			"Moscow's veto is delayed, and the consents from London, Washington, Kyiv and Moscow count for v1 instead of v2"},
		{"other-verb", river, edit(river, "day 3, consent", "day 3, veto"), "South's consent is not made"},
		{"saved", lostVeto, with(lostVeto, "{at: day 1, crash: london, for: 1d}"), "London's proposal is delayed, and Moscow's veto meets the deadline"},
		{"other-plan", otherPlan, edit(otherPlan, "day 2, propose: aid", "day 6, propose: aid"),
			"North's proposal (aid) is delayed, and South's consent misses the deadline"},
		{"policy", policy, with(policy, "{at: 0h, isolate: south, for: 9d}"), "South's consent is not made"},
		{"renewal", renewing, with(renewing, "{at: day 10, crash: south, for: 2d}"), "South's objection misses the deadline"},
		{"never-in-force", dated, with(dated, "{at: day 3, crash: south, for: 2d}"), "South's consent is delayed"},
		{"two-stages", twoStages, with(twoStages, "{at: day 2, crash: north, for: 2d}"),
			"North's consent in stage 1 misses the deadline"},
		{"long", long, edit(long, "day 2, amend", "day 4, amend"), "North's amendment comes after South's consent, and South's consent counts for v1 instead of v7"},
	} {
		t.Run(x.name, func(t *testing.T) {
			base := play(t, x.base)
			got := wording.WordsIn(base.Scenario).Contrast(contrast.Of(base, play(t, x.changed), "truce"))
			if got.Reason != x.reason {
				t.Errorf("got the reason %q, want %q", got.Reason, x.reason)
			}
			page := text.NewPage(text.Options{})
			got.Write(page, "  ", "AS WRITTEN", "CHANGED")
			golden.Check(t, "testdata/"+x.name+".txt", page.String())
		})
	}
}

func TestATriggerOfOnlyOneRunIsNotNamed(t *testing.T) {
	base := river + `  - {when: {plan: truce, is: adopted}, after: 1d, propose: aid, by: [isle, north]}
  - {at: day 10, consent: aid, by: south}
`
	late := base + "  - {at: 12h, crash: north, for: 4d}\n"
	r := play(t, late)
	var out strings.Builder
	if err := report.Text(&out, &report.Run{Scenario: r.Scenario, Report: r}, text.Options{Width: 200}); err != nil {
		t.Fatal(err)
	}
	if got := out.String(); !strings.Contains(got, "Isle's proposal") || strings.Contains(got, "scripted for") {
		t.Errorf("want the proposal's row without a trigger:\n%s", got)
	}
}

func TestAFaultIsNotBlamedForAMoveThatWasStuckWithoutIt(t *testing.T) {
	const slow = "  - {at: 7s, slow: [a, b], by: 400ms}\n"
	const stuck = `format: 2
capitals: {a: {policy: consent}, b: {policy: consent}, c: {policy: consent}}
procedure: {rule: majority, window: 10s}
script:
  - {at: 0s, repeat: 10, every: 5s, propose: w, by: a}
  - {at: 12s, wipe: c}
  - {at: 22s, restart: c}
  - {at: 42s, isolate: c}
` + slow
	base, changed := play(t, stuck), play(t, edit(stuck, slow, ""))
	for _, plan := range []string{"w-4", "w-6"} {
		page := text.NewPage(text.Options{Width: 200})
		table := wording.WordsIn(base.Scenario).Contrast(contrast.Of(base, changed, plan))
		table.Write(page, "", "AS WRITTEN", "CHANGED")
		got := page.String()
		if strings.Contains(got, "partition") || plan == "w-4" && !strings.Contains(got, "kept out by the lost disk") {
			t.Errorf("%s: want only the faults that made the wait begin:\n%s", plan, got)
		}
	}
}
