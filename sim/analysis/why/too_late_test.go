package why_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestAPlanThatEnteredIntoForceAfterTheVoteIsCalledLate(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 2d}
script:
  - {at: day 1, propose: truce, terms: {x: 1}, by: a}
  - {object: truce, by: [b, c]}
  - {at: day 2, propose: aid, terms: {y: 1}, by: b}
  - {consent: aid, if: {plan: truce, is: in-force}, by: [a, c]}
  - {at: day 6, propose: truce, by: a}
  - {consent: truce, by: b}
`
	const late = "truce: IN FORCE, with no end date. aid depends on this outcome. " +
		"But truce entered into force only on day 6, 00:01, after the vote on aid had closed."
	a := explain(t, testPlayer{t: t}, file, why.Options{Plan: "aid"})
	if !hasCause(a, late) {
		t.Errorf("want %q, got %+v", late, a)
	}
	inTime := strings.Replace(file, "object: truce", "consent: truce", 1)
	inTime = strings.Replace(inTime, "is: in-force}, by: [a, c]", "is: in-force}, by: b", 1) // aid still lapses
	a = explain(t, testPlayer{t: t}, inTime, why.Options{Plan: "aid"})
	if !hasCause(a, "truce: IN FORCE, with no end date. aid depends on this outcome.") || hasCause(a, late) {
		t.Errorf("the truce was in force in time, got %+v", a)
	}
}
