package veto_test

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/veto"
)

func TestARejectedPlanIsVetoedUnlessItWasOutvoted(t *testing.T) {
	s, err := scenarios.Parse("talks.yaml", []byte(`format: 2
capitals: [a, b, c, d, e]
procedure: {rule: majority, veto: [a], window: 5d}
plans: {truce: {}}
script: [{at: day 1, propose: truce, by: e}]`))
	if err != nil {
		t.Fatal(err)
	}
	procedure := s.Charter.Procedures[0]
	for name, c := range map[string]struct{ object, abstain, want []string }{
		"the others are silent":       {object: []string{"a"}, want: []string{"a"}},
		"one other abstains":          {object: []string{"a"}, abstain: []string{"b"}, want: []string{"a"}},
		"three others object":         {object: []string{"a", "b", "c", "d"}},
		"three others abstain":        {object: []string{"a"}, abstain: []string{"b", "c", "d"}},
		"one objects and two abstain": {object: []string{"a", "b"}, abstain: []string{"c", "d"}},
	} {
		v := &terms.PlanView{Procedure: procedure.Name, Stage: procedure.Stages[0].Name, Outcome: terms.Rejected}
		v.Because = []terms.Reason{{Kind: terms.ReasonVeto, Capitals: []string{"a"}}}
		v.Tally.Object, v.Tally.Abstain = c.object, c.abstain
		if got := veto.By(veto.BallotIn(&s.Charter), v); !slices.Equal(got, c.want) {
			t.Errorf("%s: vetoed by %v, want %v", name, got, c.want)
		}
	}
}
