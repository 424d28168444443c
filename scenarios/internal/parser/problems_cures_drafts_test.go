//go:build !short

package parser_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

func TestFirstDraftsRunAsMeantAfterOneRound(t *testing.T) {
	for i := range 20 {
		name := fmt.Sprintf("d%02d", i+1)
		t.Run(name, func(t *testing.T) {
			s, means := CuredDraft(t, name)
			r, err := sim.Play(t.Context(), s, sim.Options{})
			if err != nil {
				t.Fatal(err)
			}
			plan := r.Plans[slices.IndexFunc(r.Plans, func(p terms.PlanView) bool { return p.ID == means[0] })]
			if meant := (model.Expectation{Outcome: terms.Outcome(means[1])}); !meant.Allows(plan.Outcome) {
				t.Errorf("the plan is %s, but the draft means %s", plan.Outcome, means[1])
			}
		})
	}
}
