package why_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestAnAgreementThatWaitsForItsStartHasNotFailed(t *testing.T) {
	a := explain(t, testPlayer{t: t}, `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km}, starts: day 40}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, consent: truce, by: [north, south]}
`, why.Options{})
	if a.Goal.Name != "undone" || len(a.Flips) == 0 {
		t.Errorf("got the goal %q and the changes %q, want changes that make the plan fail", a.Goal.Name, flipsOf(a))
	}
}

func TestTheEndOfTheRunDoesNotEndAnAgreement(t *testing.T) {
	a := explain(t, testPlayer{t: t}, `format: 2
capitals: [north, south]
procedure: {rule: unanimous}
plans:
  truce: {lasts: {plan: peace, is: in-force, not: true}}
  peace: {}
script:
  - {at: day 1, propose: truce, by: [north, south]}
  - {at: day 50, propose: peace, by: [north, south]}
`, why.Options{Plan: "truce"})
	if a.Goal.Name != "longer" || len(a.Flips) == 0 {
		t.Errorf("got the goal %q and the changes %q, want changes that make it last longer", a.Goal.Name, flipsOf(a))
	}
}

const replacedTruce = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 3d}
plans:
  truce: {lasts: 300d}
  peace: {replaces: truce}
horizon: 30d
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
  - {at: day 8, propose: peace, by: north}
  - {at: day 9, consent: peace, by: south}
`

func TestAReplacedAgreementHasNotFailed(t *testing.T) {
	for _, keys := range []string{"lasts: 300d", "starts: 20d"} {
		a := explained(t, strings.Replace(replacedTruce, "lasts: 300d", keys, 1), why.Options{})
		if a.Goal.Name != "undone" || len(a.Flips) == 0 || !strings.Contains(a.Status, "REPLACED by peace") {
			t.Errorf("%s: got %q, the goal %q and the changes %q", keys, a.Status, a.Goal.Name, flipsOf(a))
		}
	}
}

func TestAWaitingReplacementNamesTheMissingCapitals(t *testing.T) {
	text := strings.Replace(replacedTruce, "peace, by: south", "peace, by: isle", 1)
	for _, plan := range []string{"truce", "peace"} {
		if a := explained(t, text, why.Options{Plan: plan}); !strings.Contains(a.Details, "peace does not bind South") {
			t.Errorf("%s: got the details %q", plan, a.Details)
		}
	}
}

func TestASuccessorDependsOnTheAdoptionOfTheOldPlan(t *testing.T) {
	a := explained(t, strings.Replace(replacedTruce, "consent: truce", "object: truce", 1), why.Options{Plan: "peace"})
	if len(a.Flips) == 0 {
		t.Error("want changes that get truce adopted, and with it peace")
	}
}
