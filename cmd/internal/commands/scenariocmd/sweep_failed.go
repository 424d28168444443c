package scenariocmd

import (
	"fmt"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/text"
)

// replayFile returns the name by which another command can read the sweep's scenario. It returns ""
// after merge, and for a scenario that came from standard input or a pipe.
func replayFile(c *cli.Context) string {
	name := c.Args().First()
	if name == "merge" || !inputs.CanReadAgain(name) {
		return ""
	}
	return name
}

// sweepStatus returns the error with which a finished sweep exits, if any. As in run, a failure outranks an unknown result.
func sweepStatus(e *console.Env, c *cli.Context, w *sweep.Sweep, s *sweep.Summary) error {
	has := func(outcome string) bool {
		return slices.ContainsFunc(s.Technical, func(t sweep.OutcomeShare) bool { return t.Outcome == outcome })
	}
	switch {
	case has(sweep.CheckFailed):
		return &console.Failure{Status: sim.StatusFailed, Text: "a consistency check failed in some runs\n" +
			"This is a bug in Parley. Please report it; see “Report a bug” in Parley's CONTRIBUTING.md."}
	case s.Failed() > 0 && (c.Bool("strict") || w.OnlyChanceVaries()):
		return &console.Failure{Status: sim.StatusFailed,
			Text: fmt.Sprintf("an expectation failed in %d of %s", s.Failed(), text.Count(s.Played, "run"))}
	case has(sweep.Unfinished):
		return &console.Failure{Status: sim.StatusUnknown, Text: "some runs could not finish; see the summary for the count"}
	case c.Bool("strict") && s.Played > 0 && s.Unjudged() == s.Played:
		return &console.Failure{Status: sim.StatusUnknown, Text: "no run could show whether the expectations hold"}
	case s.Played > 0 && len(s.Expectations) == 0:
		e.WarnIgnored(c, "in a sweep that checks no expectations", "strict")
	}
	return nil
}
