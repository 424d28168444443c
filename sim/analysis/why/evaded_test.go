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
	if got := out.String(); !strings.Contains(got, "kept its consent from counting") {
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

func TestANoThatAFaultKeepsOutIsProtected(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km, monitors: UN}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 5, consent: truce, by: north}
`
	const isolate, object = "{at: day 2, isolate: south, for: 12d}", "{at: day 3, object: truce, by: south}"
	const veto, amend = "{at: day 3, veto: truce, citing: buffer, by: south}", "{at: day 4, amend: truce, by: isle, set: "
	for name, x := range map[string]struct {
		steps        []string
		listsSilence bool
	}{
		"late objection":        {[]string{isolate, object}, false},
		"veto that never came":  {[]string{"{at: day 2, crash: south}", veto}, false},
		"veto that outlasts":    {[]string{isolate, veto, amend + "{monitors: EU}}"}, false},
		"veto that is met":      {[]string{isolate, veto, amend + "{buffer: 5 km}}"}, true},
		"no that is taken back": {[]string{isolate, object, "{at: day 4, consent: truce, by: south}"}, true},
		"no vote":               {[]string{isolate}, true},
	} {
		a := explain(t, testPlayer{t: t}, file+"  - "+strings.Join(x.steps, "\n  - ")+"\n", why.Options{Limit: 50})
		isSilence := func(f why.Flip) bool { return f.Size == 1 && f.Changes[0].Kind == why.KindProcedure }
		if got := slices.ContainsFunc(a.Flips, isSilence); got != x.listsSilence {
			t.Errorf("%s: lists silence as consent: %v", name, got)
		}
	}
}

func TestANewAnswerReplacesALostNo(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle, lake, hill]
procedure: {RULE, window: 5d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 3, consent: truce, by: north}
`
	const veto, object = "{at: day 3, veto: truce, by: south}", "{at: day 3, object: truce, by: south}"
	const withVeto, isolate = "rule: majority, veto: [south]", "{at: day 2, isolate: south, for: 7d}"
	for name, x := range map[string]struct{ rule, fault, no, instead string }{
		"isolation":   {withVeto, isolate, veto, "vetoing it"},
		"crash":       {withVeto, "{at: day 2, crash: south}", veto, "vetoing it"},
		"partition":   {withVeto, "{at: day 2, partition: [[south, hill], [north, isle, lake]]}", object, "objecting"},
		"three votes": {"rule: {yes: 3}, decides: at-close", isolate, object, "objecting"},
		"unanimity":   {"rule: unanimous, members: [north, south]", isolate, object, "objecting"},
	} {
		text := strings.Replace(file, "RULE", x.rule, 1) + "  - " + x.fault + "\n  - " + x.no + "\n"
		flips := flipsOf(explain(t, testPlayer{t: t}, text, why.Options{Limit: 50}))
		want := "South had consented to it instead of " + x.instead + " (day 1)"
		isBesideTheNo := func(flip string) bool { return strings.Contains(flip, "South had consented to it (") }
		if !slices.Contains(flips, want) || slices.ContainsFunc(flips, isBesideTheNo) {
			t.Errorf("%s: got %q, want %q", name, flips, want)
		}
	}
}

func TestAPolicysVetoThatAFaultKeepsOutIsProtected(t *testing.T) {
	const file = `format: 2
capitals: {north: {}, isle: {}, south: {policy: {replies_in: 2d, red_lines: [{buffer: LIMIT}]}}}
terms: {buffer: {choice: [wide, narrow]}}
procedure: {rule: majority, veto: [south], window: 5d}
plans: {truce: {terms: {buffer: wide}}}
script:
  - {at: day 2, propose: truce, by: isle}
  - {at: day 3, object: truce, by: north}
  - {FAULT: south, for: 7d}
`
	for _, fault := range []string{"at: day 1, crash", "at: day 3, crash", "at: day 1, isolate", "at: day 3, isolate"} {
		for limit, want := range map[string]bool{"wide": false, "narrow": true} {
			text := strings.NewReplacer("LIMIT", limit, "FAULT", fault).Replace(file)
			flips := flipsOf(explain(t, testPlayer{t: t}, text, why.Options{Limit: 50}))
			isListed := slices.Contains(flips, "North had consented to it instead of objecting (day 3)")
			if len(flips) == 0 || isListed != want {
				t.Errorf("%s, red line %s: got %q", fault, limit, flips)
			}
		}
	}
}
