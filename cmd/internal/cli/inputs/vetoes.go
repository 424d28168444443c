package inputs

import (
	"context"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// checkVetoes applies [sim.CheckVetoes] to a file, or to what flags have made of it.
func checkVetoes(e *console.Env, own, changed *Source) error {
	s := *changed.Scenario
	s.Expect = own.Expect // flags remove the expectations, which can test a refusal
	ctx := context.Background()
	err := sim.CheckVetoes(ctx, &s, func(x *model.Scenario) (*sim.Report, error) {
		played := e.Pool.Play(ctx, &worker.Job{Scenario: x})
		return played.Report, played.Err
	})
	if err != nil && exerciseOf(own.File) != nil { // an exercise is stored text, and can be about this mistake
		return nil
	}
	return err
}
