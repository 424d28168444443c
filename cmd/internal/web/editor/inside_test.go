package editor

import (
	"context"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// Verdict parses and plays a file anew. It says what a mark says about a plan, and whether the run
// has adopted it.
func Verdict(ctx context.Context, text, plan string) (pass bool, says string, adopted bool, err error) {
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		return false, "", false, err
	}
	r, err := sim.PlayVariant(ctx, s, sim.Options{On: sim.Direct})
	if err != nil {
		return false, "", false, err
	}
	for _, v := range r.Plans {
		adopted = adopted || v.ID == plan && v.Outcome == terms.Adopted
	}
	pass, says = verdictOf(after(s, r), plan)
	return pass, says, adopted, nil
}

// Position returns the item of the menu that a party's cell has for a value, and whether it is refused.
func Position(s *model.Scenario, party, term, value string) (string, bool) {
	v, _ := scenarios.NewWords(&s.Charter, s.Plans).Value("", term, value)
	return positionOf(feasible.PartyOf(s, party).Policy, []terms.Setting{{Term: term, Value: v}}, term)
}
