package standing

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
)

func TestSilenceCountsOnlyIfNoCallComesFirst(t *testing.T) {
	const silence = "rule: unanimous, silence: consent, window: 5d"
	for _, procedure := range []string{
		silence,
		silence + ", callers: [b]",
		"stages: [{members: [a], rule: unanimous, window: 1d}, {" + silence + "}]",
		"stages: [{" + silence + "}, {" + silence + "}]",
	} {
		for _, when := range []string{
			"at: day 3", "at: day 6", "at: day 7", "at: day 12",
			"when: {plan: truce, is: open}, after: 1d", "when: {plan: truce, is: open}, after: 20d",
			"when: {recorded: consent, by: c}, after: 1d", "when: {recorded: consent, by: c}, after: 20d", "when: {recorded: veto}",
			"at: day 4, amend: truce, set: {zone: narrow}, by: a}, {at: day 8",
		} {
			file := `format: 2
capitals: {a: {policy: consent}, b: {policy: {otherwise: silence}}, c: {policy: consent}}
plans: {truce: {terms: {zone: wide}}}
procedure: {` + procedure + `}
script: [{at: day 1, propose: truce, by: a}, {` + when + `, call: truce, by: a}]`
			s, err := scenarios.Parse("-", []byte(file))
			if err != nil {
				t.Fatalf("%v\n%s", err, file)
			}
			r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
			if err != nil {
				t.Fatal(err)
			}
			book := After(s, r)
			outcome := book.State.Plans()[0].Outcome
			vote := feasible.NewVote(s, "truce", &s.Charter.Procedures[0], book.Calls["truce"])
			passes := vote.Passes(nil, func(int) policy.Stance { return policy.Accepts })
			if passes != (outcome == terms.Adopted) {
				t.Errorf("%s; %s: passes: %t, but the run ends as %s", procedure, when, passes, outcome)
			}
		}
	}
}
