package why_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// overdetermined returns talks on two plans, one of which can be amended, and the steps of two to five faults.
// Several of the faults are often enough alone.
func overdetermined(seed uint64) (talks, faults string) {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	talks = "format: 2\nhorizon: 20d\ncapitals: [a, b, c, d, e]\nprocedure: {window: 4d, rule: " +
		pick("unanimous", "unanimous", "{yes: 4}", "majority, veto: [d, e]") + "}\nscript:\n" +
		"  - {at: day 1, propose: truce, terms: {buffer: 10 km}, by: [a, b, c]}\n" +
		"  - {at: day 1, propose: aid, by: [b, a, c]}\n" +
		pick("", "  - {at: day 1 06:00, amend: truce, set: {buffer: 5 km}, by: [c, a, b]}\n") +
		"  - {at: day 3, consent: truce, by: [d, e]}\n" +
		"  - {at: day 4, " + pick("consent", "consent", "object") + ": aid, by: [d, e]}\n"
	for range 2 + r.IntN(4) {
		fault := fmt.Sprintf(pick("crash: %s", "isolate: %s", "pause: %s", "cut: {from: %s, to: [a, b]}"), pick("d", "e", "d", "e", "c"))
		length := pick("", ", for: 9d", ", for: 9d", ", for: 1h", ", for: 2d, repeat: 2, every: 49h")
		faults += fmt.Sprintf("  - {at: %dh, %s%s}\n", 24+r.IntN(20), fault, length)
	}
	return talks, faults + pick("", "  - {at: day 2, snapshot: a}\n")
}

func TestIfAPlanEndsAsAskedWithoutFaultsTheirRemovalIsListed(t *testing.T) {
	checked := 0
	for seed := uint64(0); seed < depth.Cases[uint64](80) || checked == 0 && seed < 80; seed++ {
		talks, faults := overdetermined(seed)
		player := testPlayer{t, sim.Virtual}
		outcomes := func(text string) map[string]terms.Outcome {
			r, err := player.play(t.Context(), parse(t, text), true)
			if err != nil {
				t.Fatal(err)
			}
			return map[string]terms.Outcome{r.Plans[0].ID: r.Plans[0].Outcome, r.Plans[1].ID: r.Plans[1].Outcome}
		}
		with := outcomes(talks + faults)
		for plan, asked := range outcomes(talks) {
			if with[plan] == asked {
				continue
			}
			checked++
			a := explain(t, player, talks+faults, why.Options{Plan: plan, To: string(asked), Limit: 1, Quick: true})
			if len(a.Flips) == 0 || slices.ContainsFunc(a.Flips[0].Changes, func(c why.Change) bool { return c.Kind != why.KindFault }) {
				t.Errorf("seed %d: %s is %s without faults, but the changes are %q:\n%s", seed, plan, asked, flipsOf(a), talks+faults)
			} else if got := outcomes(a.Flips[0].File)[plan]; got != asked {
				t.Errorf("seed %d: %s is %s after the change %q", seed, plan, got, flipsOf(a)[0])
			}
		}
	}
	if checked == 0 {
		t.Error("no fault changed an outcome")
	}
}

func TestTheRemovalOfTwoCrashesComesFirstAndSparesTheOtherFaults(t *testing.T) {
	const text = `format: 2
capitals: [a, b, c, d, e]
procedure: {rule: unanimous, window: 5d}
script:
  - {at: day 1, propose: truce, terms: {buffer: 10 km}, by: [a, b, c]}
  - {at: day 1 01:00, isolate: c, for: 1h, repeat: 9, every: 2h}
  - {at: day 2, crash: e}
  - {at: day 2 12:00, crash: d}
  - {at: day 3, consent: truce, by: [d, e]}
`
	var b strings.Builder
	a := explain(t, testPlayer{t, sim.Virtual}, text, why.Options{})
	if err := why.WriteText(&b, parse(t, text), []*why.Answer{a}, report.Options{Width: 200}); err != nil {
		t.Fatal(err)
	}
	const want = "1. the fault “crash e” had not happened (day 2) and the fault “crash d” had not happened (day 2)."
	if !strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) {
		t.Errorf("want %q in:\n%s", want, &b)
	}
}

func TestTheRemovedRoundsOfAFaultAreCounted(t *testing.T) {
	const text = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 2d}
script:
  - {at: day 1, propose: truce, by: [a, b]}
  - {at: day 1 01:00, cut: {from: c, to: [a, b]}, repeat: 3, every: 1h}
  - {at: day 2, consent: truce, by: c}
`
	var b strings.Builder
	a := explain(t, testPlayer{t, sim.Virtual}, text, why.Options{Quick: true})
	if err := why.WriteText(&b, parse(t, text), []*why.Answer{a}, report.Options{Width: 200}); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(b.String(), "had not happened (day 1), in each of 3 steps.") {
		t.Errorf("got:\n%s", &b)
	}
}
