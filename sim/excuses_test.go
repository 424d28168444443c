package sim_test

import (
	"testing"

	"github.com/parley-sim/parley/sim"
)

func TestBlockedByDuringAVote(t *testing.T) {
	r := playText(t, `format: 2
capitals: {a: {}, b: {}, c: {}, d: {policy: {replies_in: 2d}}, e: {}}
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 2, crash: [c, d]}
  - {at: day 3, consent: truce, by: [b, c]}
expect:
  - {at: day 4, plan: truce, blocked_by: e}
`)
	if f := r.Findings[0]; !f.Held || f.Found != "truce is open, blocked by e" {
		t.Errorf("held: %t, found: %s", f.Held, f.Found)
	}
}

func TestUnknownOutcomeHasNotHeld(t *testing.T) {
	r := playText(t, `format: 2
capitals: [a, b, c]
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 2, crash: [b, c]}
  - {at: day 3, consent: truce, by: [b, c]}
`)
	if r.Status() != sim.StatusUnknown || r.Held() {
		t.Errorf("status %d, held: %t", r.Status(), r.Held())
	}
}
