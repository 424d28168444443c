package scenariocmd

import (
	"context"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/cmd/internal/inputs"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
	"github.com/parley-sim/parley/sim/worker"
)

// mostWarnings is how many warnings of a file follow its report.
const mostWarnings = 3

// printWarnings prints the first of a file's warnings, since one of them can explain a failed expectation.
func printWarnings(e *console.Env, run *report.Run, all []scenarios.Problem) {
	file, shown := run.Scenario.File, min(len(all), mostWarnings)
	if run.Vote != nil { // parley check would list the warnings about the file's own vote
		shown = len(all)
	}
	for _, w := range all[:shown] {
		e.PrintErr("warning: %s", w)
	}
	if len(all) > shown {
		e.PrintErr(`%s has %s; run "parley check %s" for the full list`,
			file, text.Count(len(all)-shown, "more warning"), child.Quote(file))
	}
}

// printSurprises tells where a run did not go as its file says. It returns those warnings of the file
// that have not been told: by it, or when the file was loaded.
func printSurprises(ctx context.Context, e *console.Env, s *inputs.Source, run *report.Run) []scenarios.Problem {
	all, untold := report.Warnings(run, s.Text)
	if w := report.OldDefault(ctx, run, s.Text); w != nil {
		all = append(all, *w)
	}
	for _, w := range all {
		printWarning(e, s.File, w)
	}
	return slices.DeleteFunc(untold, func(w scenarios.Problem) bool { return w.Misread })
}

func printWarning(e *console.Env, file string, w report.Warning) {
	where := fmt.Sprintf("%s:%d", file, w.Line)
	if w.Line == 0 {
		where = "--with"
	}
	e.PrintErr("warning: %s: %s\n    %s", where, w.Text, w.Cure)
}

// printOldDefault gives the warning of parley run about "format: 2", for a command that prints no run.
func printOldDefault(ctx context.Context, e *console.Env, s *inputs.Source, seed int64, on sim.Backend) {
	if !report.UsesOldDefaults(s.Scenario, s.Text) {
		return
	}
	played := e.Pool.Play(ctx, &worker.Job{Scenario: s.Scenario, Seed: &seed, On: on})
	if played.Err != nil { // the command's own runs report that
		return
	}
	if w := report.OldDefault(ctx, &report.Run{Scenario: s.Scenario, Report: played.Report}, s.Text); w != nil {
		printWarning(e, s.File, *w)
	}
}
