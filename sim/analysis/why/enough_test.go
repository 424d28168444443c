package why_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

func TestAnExtensionAsksOnlyForEnoughCapitals(t *testing.T) {
	const file = `format: 2
capitals: [elm, ash, birch, cedar, dale]
procedure: {rule: %s, window: 3d}
script:
  - {at: day 1, propose: truce, terms: {buffer: 10 km}, lasts: 10d, by: ash}
  - {at: day 2, %s: truce, by: elm}
  - {at: day 3, consent: truce, by: [birch, cedar, dale]}
%s`
	const group = " had agreed to extend it (enough to pass the rule; this is one such group)"
	for _, c := range []struct{ rule, elm, more, want string }{
		{"majority", "object", "", "Ash, Birch and Cedar" + group},
		{"{yes: 2, consent_of: dale}", "object", "", "Ash and Dale" + group},
		{"unanimous", "consent", "", "Elm, Ash, Birch, Cedar and Dale had agreed to extend it"},
		{"majority", "object", "  - {at: day 5, extend: truce, by: [ash, dale]}\n",
			"Birch had agreed to extend it (enough to pass the rule; this is one such capital)"},
	} {
		a := explained(t, fmt.Sprintf(file, c.rule, c.elm, c.more), why.Options{})
		if !slices.Contains(flipsOf(a), c.want) {
			t.Errorf("%s: got the changes %q, want %q among them", c.rule, flipsOf(a), c.want)
		}
	}
}

func TestTheTextHasVotesBeforeAWholeNewRule(t *testing.T) {
	const file = `format: 2
capitals: [ash, birch, cedar, dale, elm]
procedure: {rule: {yes: 2}, veto: [dale, elm], window: 2d}
script:
  - {at: day 1, propose: truce, by: ash}
  - {at: day 2, consent: truce, by: [birch, cedar]}
  - {at: day 2, veto: truce, by: [dale, elm]}
`
	a := explained(t, file, why.Options{})
	if first := flipsOf(a)[0]; !strings.Contains(first, "replaced entirely") {
		t.Errorf("the order of JSON begins with %q", first)
	}
	var short strings.Builder
	if err := why.WriteText(&short, parse(t, file), []*why.Answer{a}, report.Options{Width: 300}); err != nil {
		t.Fatal(err)
	}
	for _, got := range []string{short.String(), printed(t, file, a)} {
		wantInOrder(t, got, "1. Dale and Elm had not vetoed it", "replaced entirely")
	}
}

// Each listed change is also made by hand, and checked against the facts: see explained.
func TestClaimsAboutSeveralPlans(t *testing.T) {
	extensions := 0
	for _, seed := range depth.Seeds(uint64(30)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			story := grown.SeveralWithoutFaults(seed)
			run, _ := testPlayer{t, sim.Direct}.play(t.Context(), parse(t, story), true)
			for _, plan := range why.ShortlistOf(run.Scenario, run).Explained {
				for _, f := range explained(t, story, why.Options{Plan: plan}).Flips {
					extensions += checkExtenders(t, f, planIn(run, plan))
				}
			}
		})
	}
	if t.Log(extensions); extensions < depth.Floor(10) {
		t.Errorf("only %d extensions were checked", extensions)
	}
}

// checkExtenders checks that an agreement lasts no longer without any one capital of a listed extension.
// It returns how many extensions it has checked.
func checkExtenders(t *testing.T, f why.Flip, was *terms.PlanView) (checked int) {
	for _, c := range f.Changes {
		if len(c.Capitals) < 2 || !strings.Contains(c.Text, "agreed to extend it") {
			continue
		}
		checked++
		for _, id := range c.Capitals {
			s := parse(t, f.File)
			for i := range s.Script {
				if step := &s.Script[i]; step.Move != nil && step.Move.Verb == terms.VerbExtend && step.Move.Plan == was.ID {
					step.By = slices.DeleteFunc(slices.Clone(step.By), func(by string) bool { return by == id })
				}
			}
			run, _ := testPlayer{t, sim.Direct}.play(t.Context(), s, true)
			if planIn(run, was.ID).Agreement.Until > was.Agreement.Until {
				t.Errorf("%s: the change %q also works without %s", was.ID, c.Text, id)
			}
		}
	}
	return checked
}

func TestChangesOfSeveralPlansUnderFaultsNeedAllTheirParts(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(10)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := playStory(t, grown.Several(seed))
			for _, plan := range why.ShortlistOf(s.scenario, s.run).Explained {
				a, _ := s.explain(plan)
				checkClaims(t, a)
			}
		})
	}
}
