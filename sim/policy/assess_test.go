package policy_test

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

const assessed = `
scenario: assessed
horizon: 10d
capitals:
  firm:
    policy: {red_lines: [{jets: true, troops: "> 2000"}, {jets: false}, {assets: frozen}], needs: [{land: ceded, jets: true}]}
  needy: {policy: {needs: [{land: ceded, jets: true}, {troops: "<= 10"}]}, scores: {jets: {true: 1}}, walk_away: 2}
  poor: {scores: {jets: {true: 1.5}}, walk_away: 2}
  slow: {policy: {concession: {linear: true}}, scores: {jets: {true: 1}, land: {ceded: 1}}}
  easy:
terms:
  jets: {flag: true}
  assets: {choice: [frozen, returned]}
  land: {choice: [ceded, kept]}
  troops: {quantity: 0..5000}
procedures: {signing: {stages: [{rule: unanimous}]}}
plans: {peace: {terms: {jets: true, assets: frozen, land: kept, troops: 4000}}}
script: [{at: 0h, propose: peace, by: easy}]
`

func parseAssessed(t *testing.T) (*model.Scenario, []terms.Setting) {
	t.Helper()
	s, err := scenarios.Parse("assessed.yaml", []byte(assessed))
	if err != nil {
		t.Fatal(err)
	}
	return s, s.Plans[0].Draft.Terms
}

func TestAssessFindsAllLimits(t *testing.T) {
	s, text := parseAssessed(t)
	for _, want := range []struct {
		capital         string
		stance          policy.Stance
		redLines, needs int
		tooFew          bool
		wait            terms.Duration
		terms           []string
	}{
		{"firm", policy.Refuses, 2, 1, false, 0, []string{"jets", "troops", "assets", "land"}},
		{"needy", policy.HoldsBack, 0, 2, true, 0, []string{"land", "troops"}},
		{"poor", policy.Refuses, 0, 0, true, 0, nil},
		{"slow", policy.Accepts, 0, 0, false, 5 * terms.Day, nil},
		{"easy", policy.Accepts, 0, 0, false, 0, nil},
	} {
		a := policy.Assess(s, want.capital, text)
		if a.Stance() != want.stance || len(a.RedLines) != want.redLines || len(a.Needs) != want.needs || a.TooFewPoints() != want.tooFew ||
			a.Wait != want.wait || !slices.Equal(a.Terms(text), want.terms) {
			t.Errorf("got %+v with the stance %s and the terms %v, want %+v", a, a.Stance(), a.Terms(text), want)
		}
	}
}

// TestStoredComments pins the sentences that enter the hash of a record. Never change them.
func TestStoredComments(t *testing.T) {
	s, text := parseAssessed(t)
	for capital, want := range map[string]string{
		"firm":  "a red line: jets is true and troops is more than 2000",
		"needy": "No consent to version 3 of peace without this: land is ceded and jets is true; troops is at most 10",
		"poor":  "worth 1.5, less than the 2 that this capital needs",
		"easy":  "No consent to version 3 of peace",
	} {
		if got := (policy.Grounds{Plan: "peace", Version: 3, Assessment: policy.Assess(s, capital, text)}).Comment(); got != want {
			t.Errorf("%s: got %q, want %q", capital, got, want)
		}
	}
}
