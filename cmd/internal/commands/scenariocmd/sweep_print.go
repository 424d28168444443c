package scenariocmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/text"
)

// printSweep prints the summary, and writes the page of --html. For a shard of one run, it prints that run instead,
// unless a flag asks for the shard's results.
func printSweep(e *console.Env, c *cli.Context, w *sweep.Sweep, shard sweep.Shard, s *sweep.Summary) error {
	wantsResults := c.Bool("json") || slices.ContainsFunc([]string{"html", "out"}, c.IsSet)
	if shard.Count(w.Runs) == 1 && !wantsResults {
		return printReplay(e, c, w, shard.First())
	}
	sections := s.Answer()
	if c.Bool("verbose") {
		sections = append(sections, s.Report()...)
	}
	var answer strings.Builder
	return errors.Join(chart.Text(&answer, e.Style(c), "", sections...),
		e.WriteFile(c.String("html"), func(to io.Writer) error { return chart.Page(to, s.Title(), s.Page()...) }),
		e.Output(c, s, answer.String()))
}

// printFaultWarnings repeats what parley run says about the faults that had no effect. A sweep of such runs proves little.
func printFaultWarnings(e *console.Env, s *sweep.Summary) {
	var all []report.Warning
	for _, w := range s.FaultWarnings {
		w.Text = fmt.Sprintf("in %d of %s, %s", w.Runs, text.Count(s.Played, "run"), w.Text)
		all = append(all, w.Warning)
	}
	for _, alike := range groupWarnings(all, func(w report.Warning) string { return w.Cure }) {
		printWarning(e, cmp.Or(s.ReplayFile, s.Scenario), alike...)
	}
}

// printReplay prints the inputs of a run, and the report that parley run gives.
func printReplay(e *console.Env, c *cli.Context, w *sweep.Sweep, number int) error {
	s, on := w.Variant(number), backendOf(w)
	played := e.Pool.Play(c.Context, &worker.Job{Scenario: s, On: on})
	run := report.Run{Scenario: s, Seed: s.Seed, On: string(on), Report: played.Report, Err: played.Err, Verbose: c.Bool("verbose")}
	run.Vote = &[]string{} // the file alone gives another run, so the report must not suggest commands for the file
	if err := inputs.FindCauses(e, c, &run); err != nil {
		return err
	}
	return errors.Join(chart.Text(e.Stdout, e.Style(c), "", w.InputsOf(number)),
		e.Print("\n"),
		report.Text(e.Stdout, &run, e.Style(c)))
}

func backendOf(w *sweep.Sweep) sim.Backend {
	if w.Direct {
		return sim.Direct
	}
	return sim.Virtual
}
