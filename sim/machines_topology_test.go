package sim_test

import (
	"testing"

	"github.com/parley-sim/parley/sim"
)

// TestWhyAfterOneWayCuts checks that the cause of a wait agrees with the direction of the cuts.
func TestWhyAfterOneWayCuts(t *testing.T) {
	for _, c := range []struct{ cut, other, want string }{
		{"{from: e, to: [a, b, c]}", "{from: e, to: d}", "its node has no quorum"},
		{"{from: [a, b, c], to: e}", "{from: d, to: e}", "its node receives no messages from any possible leader"},
		{"{from: e, to: [a, b, c]}", "{from: d, to: e}", "its node has no two-way link to any possible leader"},
	} {
		r := play(t, parseScript(t, `
script:
  - {at: 1h, propose: deal, by: a}
  - {at: 2h, cut: `+c.cut+`}
  - {at: 2h, cut: `+c.other+`}
  - {at: 3h, consent: deal, by: e}
  - {at: 4h, heal: everything}
`), sim.Options{})
		if len(r.Waits) != 1 || r.Waits[0].Why != c.want {
			t.Errorf("after the cuts %s and %s the waits are %+v, want one because %s", c.cut, c.other, r.Waits, c.want)
		}
	}
}
