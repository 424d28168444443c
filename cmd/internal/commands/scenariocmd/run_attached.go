package scenariocmd

import (
	"errors"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/cmd/internal/cluster/attach"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// runAttached plays one scenario on the cluster of --data.
func runAttached(e *console.Env, c *cli.Context) error {
	fail := func(err error) error { return errors.Join(err, junitOfError(e, c.String("junit"), err)) }
	if err := checkAttachedFlags(c); err != nil {
		return fail(err)
	}
	sources, err := inputs.LoadWith(e, c, c.Args().First())
	if err != nil {
		return errors.Join(fail(err), refusalOfInvalid(err, c.String("data")))
	}
	seed := console.SeedOf(c, sources[0].Scenario)
	r, left, err := attach.Run(c.Context, e, c.String("data"), sources[0], seed)
	if left != "" {
		defer e.PrintErr("%s", strings.TrimSpace(e.Wrap(c, left)))
	}
	if err != nil {
		status := sim.Status(e.Report(fail(err))) // printed here, to come before the state of the cluster
		if status != sim.StatusUnknown || !c.Bool("json") {
			return console.Exit(status)
		}
		unfinished := report.Run{Scenario: sources[0].Scenario, Seed: seed, On: string(sim.Cluster), Err: err}
		return errors.Join(e.PrintJSON(report.JSON([]report.Run{unfinished})), console.Exit(status))
	}
	runs := []report.Run{runOf(c, sources[0], []worker.Result{{Report: r}})}
	runs[0].Scenario, runs[0].On = r.Scenario, r.On
	err = errors.Join(inputs.FindCauses(e, c, &runs[0]), printRuns(e, c, sources, runs))
	omitsNodes := c.Bool("quiet") || c.Bool("no-machines")
	if omitsNodes && r.Live.Differences != nil {
		e.PrintErr("%s", e.Wrap(c, strings.Join(r.Live.Differences, "\n")))
	}
	return errors.Join(err, console.Exit(report.Status(runs)))
}

// checkAttachedFlags returns all that is wrong with a command line that has --data.
func checkAttachedFlags(c *cli.Context) error {
	var reasons []string
	for _, flag := range []string{"direct", "on", "seeds", "replays", "trace", "html", "keep", "for"} {
		isImplied := flag == "on" && (c.IsSet("direct") || c.String("on") == string(sim.Cluster))
		if c.IsSet(flag) && !isImplied {
			reasons = append(reasons, "--data cannot be used with --"+flag+". Remove one of the two.")
		}
	}
	if c.Bool("verbose") && c.Bool("quiet") {
		reasons = append(reasons, "--verbose cannot be used with --quiet. Remove one of the two.")
	}
	if c.String("data") == "" {
		reasons = append(reasons, "--data is empty. Name the cluster's directory.")
	} else if connect.MarkOfPlay(c.String("data")).Page != "" {
		reasons = append(reasons, `This cluster is run by "parley play". Enter moves and faults at its prompt.`)
	}
	if c.NArg() != 1 || IsFolder(c.Args().First()) {
		reasons = append(reasons, "--data expects exactly one scenario file. Run the files one at a time.")
	}
	if reasons == nil {
		return nil
	}
	return console.Usagef("run: cannot run on the cluster. Nothing was changed.\n%s", strings.Join(reasons, "\n"))
}

// refusalOfInvalid follows the errors of a file. If one is about the plan of a vote, the author may mean a plan
// that only the cluster has.
func refusalOfInvalid(err error, folder string) error {
	isInVote := func(p model.Problem) bool {
		m := terms.Move{Verb: terms.Verb(p.Path[strings.LastIndex(p.Path, ".")+1:])}
		return m.IsAnswer() || m.Verb == terms.VerbAmend || m.Verb == terms.VerbCall
	}
	var unusable *inputs.Unusable
	var invalid *model.Errors
	hasProblems := errors.As(err, &unusable) && errors.As(unusable.Files[0].Err, &invalid)
	wayOn := "Correct the errors above, and try again."
	if hasProblems && slices.ContainsFunc(invalid.Problems, isInVote) {
		wayOn = "A script cannot vote on a plan that the cluster had before. Propose a new plan in the file, or vote by hand."
	}
	return console.Usagef("run: cannot run this file on %s. Nothing was changed.\n%s", folder, wayOn)
}
