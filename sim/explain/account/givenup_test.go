package account_test

import (
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
)

func TestOnlyALaterMoveMakesUpForOneThatWasGivenUp(t *testing.T) {
	const talks = `capitals: [isle, lake, south]
procedure: {members: [south], rule: unanimous, window: 5d, silence: consent}
plans: {dam: {terms: {flow: 5}}}
script:
  - {at: 0h, propose: dam, by: isle}
  - {at: 0h, veto: dam, citing: flow, by: south}
  - {at: 0h, amend: dam, set: {flow: 6}, by: isle}
  - {at: 0h, isolate: south, for: 1d}
  - {at: 0h, veto: dam, by: south, retry: false}
`
	for more, want := range map[string]int{"": 1, "  - {at: 2d, veto: dam, by: south}": 0} {
		s, err := scenarios.Parse("dam.yaml", edit.WithEarlierFormat([]byte(talks+more)))
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.Play(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := account.Of(r)[0].Hindrances; len(got) != want {
			t.Errorf("with %q, the hindrances are %+v, want %d", more, got, want)
		}
	}
}
