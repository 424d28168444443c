package inputs

import (
	"context"
	"errors"
	"fmt"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/trace"
)

// Why a flag is refused.
const (
	NeedsScenario = "requires a scenario file; specify one, or remove the flag"
	NeedsCluster  = "applies only to a cluster; remove the flag or the file argument"
)

// LoadWithoutPrograms reads the one scenario of a command that cannot run programs.
func LoadWithoutPrograms(e *console.Env, c *cli.Context) (*Source, error) {
	s, err := LoadOneWith(e, c, c.Args().First())
	if err != nil {
		return nil, err
	}
	for id := range sim.Programs(s.Scenario) {
		return nil, console.Usagef("%s: %s uses an external program for %s, which this command cannot run\n"+
			"If you trust the program, first save its moves with %s.",
			c.Command.Name, s.File, id, advice.Command("run", advice.File(c.Args().First()), "--allow-programs", "--keep", "NEW.yaml"))
	}
	return s, nil
}

// PlayNamed plays the one scenario of a command line.
func PlayNamed(e *console.Env, c *cli.Context, watch bool) (*worker.Result, error) {
	s, err := LoadWithoutPrograms(e, c)
	if err != nil {
		return nil, err
	}
	results, err := e.Play(c.Context,
		[]worker.Job{{Scenario: s.Scenario, Seed: new(console.SeedOf(c, s.Scenario)), On: sim.Virtual, Watch: watch}})
	if err != nil {
		return nil, err
	}
	if results[0].Err != nil {
		return nil, fmt.Errorf("could not finish running %s: %w", s.File, results[0].Err)
	}
	return &results[0], nil
}

// FindCauses plays the replays that the report of a run needs. If one fails, the run itself still stands.
func FindCauses(e *console.Env, c *cli.Context, run *report.Run) error {
	if c.IsSet("for") { // a party is not told of faults
		return nil
	}
	if err := run.FindCauses(c.Context); err != nil && c.Context.Err() == nil {
		e.PrintErr("parley: %s: cannot tell which fault was responsible, because a replay failed: %v", run.Scenario.ID, err)
	}
	return c.Context.Err()
}

// PlayTraced plays a scenario once for each seed, and returns the runs with all messages between
// machines. If allowPrograms is true, the scenario's programs may play capitals.
func PlayTraced(ctx context.Context, e *console.Env, s *Source, allowPrograms bool, seeds ...int64) ([]*trace.Run, error) {
	var jobs []worker.Job
	for _, seed := range seeds {
		jobs = append(jobs, worker.Job{Scenario: s.Scenario, Text: s.Text, MessagesApart: true, Seed: &seed,
			On: sim.Virtual, Programs: allowPrograms, Brief: true})
	}
	results, err := e.Play(ctx, jobs)
	for _, r := range results {
		err = errors.Join(err, r.Err)
	}
	if err != nil {
		return nil, fmt.Errorf("could not finish running %s: %w", s.File, err)
	}
	return worker.ReadRuns(s.File, results)
}
