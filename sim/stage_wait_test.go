package sim_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

func TestAFallbacksVetoWaitsForItsStage(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle, %s, hill]
procedure:
  stages:
    - {name: draft, members: [isle, lake], rule: unanimous, window: 4d}
    - {name: signing, members: [north, south], rule: unanimous, window: 4d, silence: consent}
plans: {truce: {}, pause: {}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 12h, crash: lake, for: %s}
  - {when: {plan: truce, is: failed}, propose: pause, by: isle}
  - {when: {plan: truce, is: failed}, after: 2d, veto: pause, by: south}
%s`
	const consents = `  - {at: 1d, consent: truce, by: lake}
  - {when: {plan: truce, is: failed}, after: %s, consent: pause, by: lake}
`
	const policy = "{lake: {policy: {replies_in: 1d}}}"
	for _, c := range []struct {
		name, lake, down, steps string
		want                    terms.Outcome
	}{
		{"a move is delayed", "lake", "6d", fmt.Sprintf(consents, "1d"), terms.Rejected},
		{"a policy is down", policy, "6d", "", terms.Rejected},
		{"a policy was down", policy, "5d", "", terms.Rejected},
		{"it is simply too early", "lake", "4d", fmt.Sprintf(consents, "3d"), terms.Adopted},
	} {
		r := play(t, parseText(t, fmt.Sprintf(file, c.lake, c.down, c.steps)), sim.Options{})
		if got := r.Plans[1].Outcome; got != c.want {
			t.Errorf("%s: the fallback is %s, want %s", c.name, got, c.want)
		}
	}
}

func parseText(tb testing.TB, text string) *scenarios.Scenario {
	tb.Helper()
	s, err := scenarios.Parse("talks.yaml", []byte(text))
	if err != nil {
		tb.Fatalf("%v\n%s", err, text)
	}
	return s
}
