package scenariocmd

import (
	"errors"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report"
)

// reserveSmallCase returns why --keep cannot be used.
func reserveSmallCase(c *cli.Context, e *console.Env, s *inputs.Source) error {
	switch {
	case c.IsSet("keep") && c.IsSet("with"):
		return console.Usagef("why: --keep cannot be used with --with, which skips the expectations\nAdd the step to the file instead.")
	case c.IsSet("keep") && c.Bool("no-machines"):
		return console.Usagef("why: --keep cannot be used with --no-machines, because it saves faults")
	}
	return e.Reserve(c.String("keep"), console.Scenario, s.File)
}

// wantsSmallCase reports whether why looks for the faults that a failed expectation needs.
func wantsSmallCase(c *cli.Context, s *inputs.Source) bool {
	asksOtherwise := c.IsSet("plan") || c.IsSet("to") || c.Bool("no-machines")
	return c.IsSet("keep") || !asksOtherwise && len(s.Expect) > 0 && s.Scenario.HasFaults()
}

// findSmallCase shrinks a run, and saves the result for --keep. After an interrupt, it can return a case and an error.
func findSmallCase(c *cli.Context, e *console.Env, s *inputs.Source, judged *sim.Report) (*why.SmallCase, error) {
	small, err := why.Shrink(c.Context, s.Named(), judged, playerOf(e))
	switch {
	case c.Context.Err() != nil && !hasFile(small):
		return small, c.Context.Err()
	case err != nil && !c.IsSet("keep"):
		e.PrintErr("parley: %s: cannot tell which faults the failed expectation needs: %v", s.ID, err)
		return nil, nil
	case err != nil:
		return nil, console.Usagef("why: cannot save a small case of %s: %v", s.File, err)
	case !c.IsSet("keep"):
		return small, nil
	case small == nil && judged.Held():
		return nil, console.Usagef("why: --keep has nothing to save, because no expectation of %s has failed", s.File)
	case small == nil:
		return nil, console.Usagef("why: --keep has nothing to save, because the first failed expectation of %s needs no fault", s.File)
	}
	return small, e.WriteBytes(c.String("keep"), []byte(inputs.Runnable(e, small.File)))
}

// hasFile reports whether the search for a case has finished, so that there is a file to save.
func hasFile(small *why.SmallCase) bool { return small != nil && small.File != "" }

// printSmallCase prints a case, and the command that saves or replays it.
func printSmallCase(c *cli.Context, e *console.Env, small *why.SmallCase) error {
	err := small.Write(e.Stdout, e.Style(c))
	switch {
	case !hasFile(small):
		return err
	case c.IsSet("keep"):
		return errors.Join(err, e.Print("\nTo replay this case, run %s.\n", advice.Command("run", advice.File(c.String("keep")))))
	}
	return errors.Join(err, e.Print("\nTo save this case, run %s.\n", whyCommandFor(c, "keep", "small.yaml")))
}

// printShrinkHint points from a failed run to why, if the report has not named the faults.
func printShrinkHint(c *cli.Context, e *console.Env, s *inputs.Source, run *report.Run) {
	hidesFaults := c.IsSet("for") || run.NoMachines || run.Seeds != nil
	canExplain := run.Report != nil && run.On == string(sim.Virtual) && len(run.Report.Programs) == 0 && len(s.Scenario.Plans) > 0
	if hidesFaults || !canExplain || !why.HasUnnamedFaults(run.Report) {
		return
	}
	command := []string{"why", advice.File(s.File)}
	if c.IsSet("seed") {
		command = append(command, advice.Flag("seed", c.String("seed"))...)
	}
	e.PrintErr("To find the faults that this failure needs, run %s.", advice.Command(command...))
}
