package inputs

import (
	"context"
	"strconv"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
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
	if err != nil && own.File != "" && exerciseOf(own.File) != nil { // an exercise is stored text, and can be about this mistake
		return nil
	}
	return err
}

// Runnable returns the text of a scenario that Parley is about to write. If [sim.CheckVetoes] would refuse it,
// the text gets the expectation that says that the refused veto is meant.
func Runnable(e *console.Env, text string) string {
	s, err := scenarios.Parse("", []byte(text))
	if err != nil {
		return text
	}
	if source := (&Source{Scenario: s}); checkVetoes(e, source, source) == nil {
		return text
	}
	claim := edit.Edit{Path: []string{"expect", strconv.Itoa(len(s.Expect))}, Values: []string{"{refused: veto}"}}
	if len(s.Expect) == 0 {
		claim = edit.Edit{Path: []string{"expect"}, Values: []string{"[{refused: veto}]"}, Last: true}
	}
	edited, err := edit.Locate("", []byte(text)).Edited(claim)
	if err != nil {
		return text
	}
	return edited
}
