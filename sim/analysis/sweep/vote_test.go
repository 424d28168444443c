package sweep_test

import (
	"fmt"
	"strings"
	"testing"
)

const vetoedTalks = `format: 2
capitals: [a, b, c, d]
procedure: {rule: majority, veto: [d], window: 3d}
script:
  - {propose: truce, terms: {trucks: 300}, by: a}
  - {veto: truce, by: d}
  - {consent: truce, by: [b, c]}
  - {when: {recorded: veto}, say: pity, by: a}
  - {when: {recorded: withdraw}, say: never, by: a}
expect: {plan: truce, outcome: vetoed}
`

func TestRuleAndVeto(t *testing.T) {
	w, err := sweepOf(t, vetoedTalks, "rule=majority,unanimous", "veto=[c,d],none")
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{
		`{"rule":"majority","veto":"[c,d]"}`:  "vetoed <nil>",
		`{"rule":"majority","veto":"none"}`:   "adopted &{[d] [8]}",
		`{"rule":"unanimous","veto":"[c,d]"}`: "rejected <nil>",
		`{"rule":"unanimous","veto":"none"}`:  "rejected <nil>",
	}
	for run := 1; run <= 20; run++ {
		r, err := w.OnStateMachine(t.Context(), run)
		if err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprintf("%s %v", r.Plans["truce"].Outcome, r.LostVetoes)
		if got != want[string(r.Inputs)] || r.Expected != "" {
			t.Errorf("%s: %s, expectations %q", r.Inputs, got, r.Expected)
		}
	}
}

func TestRuleAndVetoErrors(t *testing.T) {
	for vary, want := range map[string]string{
		"rule=majority,sometimes": "--vary rule=sometimes: ",
		"veto=d,west":             `"west"`,
		"veto=d,[D]":              "listed twice",
		"veto":                    "veto=a,none",
	} {
		if _, err := sweepOf(t, vetoedTalks, vary); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %q", vary, err, want)
		}
	}
}

func TestASavedRunHasTheAboutOfItsFile(t *testing.T) {
	for about, line := range map[string]string{"": "", "Two rounds.": "about: Two rounds.\n"} {
		w, err := sweepOf(t, vetoedTalks+line, "rule=majority,unanimous")
		check(t, err)
		saved, err := w.ScenarioOfFile(1)
		check(t, err)
		if saved.About != about {
			t.Errorf("got %q, want %q", saved.About, about)
		}
	}
}
