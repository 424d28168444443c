package scenariocmd

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/report"
)

// checkSeedsFlags refuses the flags that are about one run, and the backends on which a seed does not repeat a run.
func checkSeedsFlags(c *cli.Context) error {
	if !c.IsSet("seeds") {
		return nil
	}
	if on := sim.Backend(c.String("on")); on == sim.Wall || on == sim.Cluster {
		return console.Usagef("run: --seeds cannot be used with --on %s, because a seed does not repeat a run in real time", on)
	}
	return console.RefuseFlags(c, "cannot be used with --seeds; remove one of the two",
		"seed", "replays", "trace", "html", "keep", "for", "no-machines", "verbose")
}

// playSeeds plays each scenario with the seeds of --seeds. It returns the run of each scenario's worst seed, with the sum of all.
func playSeeds(e *console.Env, c *cli.Context, sources []*inputs.Source) ([]report.Run, error) {
	each, on := c.Int("seeds"), sim.Backend(c.String("on"))
	play := func(ctx context.Context, i int) (worker.Result, error) {
		job := worker.Job{Scenario: sources[i/each].Scenario, Seed: new(int64(i%each + 1)), On: on, Brief: true}
		return playWithRetry(ctx, e, &job), ctx.Err()
	}
	var runs []report.Run
	seeds, total := &report.Seeds{}, each*len(sources)
	bar := e.NewProgress("running", 1)
	err := sweep.InOrder(c.Context, total, runtime.NumCPU(), play, func(r worker.Result) error {
		seeds.Add(r.Report)
		bar.Set(0, float64(len(runs)*each+seeds.Count)/float64(total))
		if seeds.Count < each {
			return nil
		}
		run, err := worstRun(e, c, sources[len(runs)], seeds)
		if err == nil {
			runs, seeds = append(runs, run), &report.Seeds{}
		}
		return err
	})
	bar.Done()
	if err != nil {
		return nil, errors.Join(c.Context.Err(), printSome(e, c, sources[:len(runs)], runs, len(sources)))
	}
	return runs, nil
}

// worstRun plays the worst seed again, since a brief report cannot explain a failure.
func worstRun(e *console.Env, c *cli.Context, s *inputs.Source, seeds *report.Seeds) (report.Run, error) {
	job := worker.Job{Scenario: s.Scenario, Seed: new(seeds.Worst()), On: sim.Backend(c.String("on"))}
	run := runOf(c, s, []worker.Result{playWithRetry(c.Context, e, &job)})
	run.Seed, run.Seeds = *job.Seed, seeds
	seeds.Command = func(seed int64) string { return replayCommand(c, s, seed) }
	err := inputs.FindCauses(e, c, &run)
	return run, err
}

// replayCommand returns the command line for one file and one seed.
func replayCommand(c *cli.Context, s *inputs.Source, seed int64) string {
	file := "FILE"
	if inputs.CanReadAgain(s.File) {
		file = advice.File(s.File)
	}
	command := slices.Concat([]string{"run", file}, advice.Flag("seed", fmt.Sprint(seed)))
	for _, name := range console.Those([]string{"rule", "window"}, c.IsSet) {
		command = append(command, advice.Flag(name, c.String(name))...)
	}
	for _, name := range []string{"veto", "with"} {
		for _, value := range c.StringSlice(name) {
			command = append(command, advice.Flag(name, value)...)
		}
	}
	if c.String("on") == string(sim.Direct) {
		command = append(command, "--direct")
	}
	return advice.Line(command...)
}
