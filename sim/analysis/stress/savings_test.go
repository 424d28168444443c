package stress_test

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/stress"
)

// The vote lapses only if the proposal is delayed into b's crash. Shorter and longer delays have
// the same moves in the same order, so only the place of that crash tells them apart.
func TestADelayIntoTheFilesOwnFaultIsFound(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c, d, e]
procedure: {members: [b], rule: unanimous, window: 1h}
plans: {deal: {title: Deal}}
script:
  - {at: 0h, propose: deal, by: a}
  - {at: 0h, consent: deal, by: b}
  - {at: 2h, crash: b, for: 3h}
expect:
  - {at: 60d, plan: deal, outcome: adopted}
`
	delaysProposal := func(f *stress.Finding) bool {
		return f.Capital == "a" && f.UpTo > 2*terms.Hour && f.UpTo < 5*terms.Hour
	}
	o := stress.Options{Seed: 1, Play: quickly}
	for name, o := range map[string]stress.Options{"with": o, "without": stress.WithoutSavings(o)} {
		r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), o))
		if !slices.ContainsFunc(r.Findings, delaysProposal) {
			t.Errorf("%s the savings, no fault of a is found that ends while b is down", name)
		}
	}
}
