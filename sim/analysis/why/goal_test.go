package why_test

import (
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
