package why_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report"
)

func explainFate(t *testing.T, name string, o why.Options) *why.Answer {
	src, err := os.ReadFile("../../testdata/fates/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return explain(t, testPlayer{t: t}, string(src), o)
}

func TestNoChangeMakesAVetoMissTheVote(t *testing.T) {
	a := explainFate(t, "why-moves-a-step-to-void-a-veto", why.Options{Limit: 50})
	wantFlips(t, a, "South had not vetoed version 2 (day 4)")
	for _, f := range a.Flips {
		for _, c := range f.Changes {
			if c.Kind == why.KindTime || strings.Contains(c.Text, "had not amended") {
				t.Errorf("listed: %s", c.Text)
			}
		}
	}
}

func TestNobodyIsAskedAboutAnAdoptedPlan(t *testing.T) {
	a := explainFate(t, "why-asks-those-who-have-signed", why.Options{Plan: "pause"})
	if hasFact(a, "“truce”") || !hasFact(a, "Ask North and South") {
		t.Errorf("facts: %+v", a.Facts)
	}
}

func TestAFaultInAFallbackIsNamed(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, window: 2d}
plans: {truce: {}, pause: {}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1h, isolate: south}
  - {at: 1d, consent: truce, by: south}
  - {when: {plan: truce, is: failed}, propose: pause, by: north}
  - {when: {plan: pause, is: open}, consent: pause, by: south}
`
	a := explain(t, testPlayer{t: t}, file, why.Options{Plan: "pause"})
	var out strings.Builder
	if err := why.WriteText(&out, parse(t, file), []*why.Answer{a}, report.Options{Width: 1000}); err != nil {
		t.Fatal(err)
	}
	if got := out.String(); !strings.Contains(got, "South's consent to pause was not recorded in time") {
		t.Error(got)
	}
}

func TestNoTimeOrWindowOnlyRemovesANo(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 4d, silence: consent}
plans: {truce: {terms: {monitors: UN}}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 2d, amend: truce, set: {monitors: EU}, by: isle}
  - {at: 2d12h, NO, by: south}
`
	isOfTime := func(f why.Flip) bool { return f.Changes[0].Kind == why.KindTime || f.Changes[0].Kind == why.KindWindow }
	for _, no := range []string{"veto: truce, citing: monitors", "object: truce", "abstain: truce"} {
		text := strings.Replace(file, "NO", no, 1)
		a := explain(t, testPlayer{t: t}, text, why.Options{Limit: 50})
		if len(a.Flips) == 0 || slices.ContainsFunc(a.Flips, isOfTime) {
			t.Errorf("%s: %+v", no, a.Flips)
		}
		a = explain(t, testPlayer{t: t}, text+"  - {at: 6d2h, consent: truce, by: south}\n", why.Options{Limit: 50})
		if !slices.ContainsFunc(a.Flips, isOfTime) {
			t.Errorf("%s: South comes round too late, but more time is not listed", no)
		}
	}
}
