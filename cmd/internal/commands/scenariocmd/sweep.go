package scenariocmd

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/cmd/internal/packaging/build"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

func SweepCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "sweep",
		Usage:       "run a scenario many times with varied inputs and count outcomes",
		ArgsUsage:   "FILE  |  merge RESULTS...",
		UsageText:   "parley sweep [options] FILE\nparley sweep merge [options] RESULTS...",
		Description: sweepHelp,
		Flags: console.WithText(
			&cli.IntFlag{Name: "runs", Usage: "run the scenario at most `N` times", Value: 1000},
			&cli.StringSliceFlag{Name: "vary", Usage: "vary the input described by `SPEC`; can be repeated", DefaultText: "seed"},
			console.BoolFlag("direct", "apply the voting rules without Raft nodes, which is much faster"),
			console.OnFlag(),
			inputs.WithFlag(),
			&cli.Int64Flag{Name: "seed", Usage: "choose the random inputs with seed `N`", Value: 1},
			console.CountFlag("workers", "use `N` parallel workers", runtime.NumCPU(), 1024, "one per CPU"),
			&cli.StringFlag{Name: "out", Usage: "write each run's inputs and outcome to file `F` (.jsonl or .csv)"},
			&cli.StringFlag{Name: "examples", Usage: "save an example scenario in directory `DIR` for each " +
				"outcome caused by faults, and for the first failed run"},
			console.BoolFlag("resume", "skip the runs that are already in the --out file (.jsonl only)"),
			&cli.StringFlag{Name: "shard", Usage: "run only shard `I/N`; 2/8 is the second of 8 shards"},
			&cli.StringFlag{Name: "shard-from-zero", Usage: "like --shard `I/N`, but numbered from 0, " +
				"as in a Kubernetes indexed Job"},
			console.BoolFlag("strict", "exit with status 1 if an expectation failed in any case, or with 3 if no run could check them"),
			console.BoolFlag("verbose", "also print the details: times, who blocked each plan, and which inputs matter"),
			console.BoolFlag("json", "print the summary as JSON"),
			&cli.StringFlag{Name: "html", Usage: "write an HTML summary with charts to file `F`"},
		),
		Action: func(c *cli.Context) error {
			ext := filepath.Ext(c.String("out"))
			switch {
			case c.NArg() == 0:
				return console.Usagef("sweep: missing scenario file\nTo list the built-in scenarios, run \"parley scenarios\".\n" +
					`To merge shards, run "parley sweep merge RESULTS...".`)
			case c.IsSet("out") && ext != ".jsonl" && ext != ".csv":
				return console.Usagef(`sweep: --out: expected a .jsonl or .csv file, got "%s"`, c.String("out"))
			case c.Args().First() == "merge":
				return mergeSweep(e, c, c.Args().Tail())
			case c.Bool("resume") && ext != ".jsonl":
				return console.Usagef("sweep: --resume requires --out with a .jsonl file\nTo convert it to CSV afterwards, run %s.",
					advice.Command("sweep", "merge", "FILE.jsonl", "--out", "FILE.csv"))
			case c.NArg() > 1:
				return console.Usagef("sweep: expected one scenario file, got %d", c.NArg())
			}
			return runSweep(e, c)
		},
	}
}

// runSweep plays a scenario many times, and prints a summary. With --direct, it plays only the rules,
// in this process. Otherwise, it plays on real Raft, in worker processes.
func runSweep(e *console.Env, c *cli.Context) error {
	s, err := inputs.LoadWithoutPrograms(e, c)
	if err != nil {
		return err
	}
	s.KeepsRefusedVetoes = true // they were checked when the file was loaded
	w, err := sweep.New(sweep.Config{Version: sweepVersion(), Text: string(s.Text),
		Vary: c.StringSlice("vary"), Added: s.Added,
		Seed: c.Int64("seed"), Runs: c.Int("runs"), Direct: c.Bool("direct")}, s.Scenario)
	if err != nil {
		return console.Usagef("sweep: %v", err)
	}
	for _, warning := range w.Warnings() {
		e.PrintErr("parley: warning: %s", warning)
	}
	shard, err := shardOf(c)
	if err != nil {
		return err
	}
	if shard.Count(c.Int("runs")) == 0 { // a shard that only the rounding of the runs leaves empty is no mistake
		return console.Usagef("sweep: --shard: with %d runs, shard %s would be empty; "+
			"use fewer shards or increase --runs", c.Int("runs"), shard)
	}
	player := w.OnStateMachine
	if w.Direct {
		debug.SetGCPercent(800) // the runs need little memory, so less frequent garbage collection is faster
	} else {
		player = onRaft(e, w)
	}
	inputs.NoteFormat(e, s)
	return summarize(e, c, w, shard, func(played int, emit func(*sweep.Result) error) error {
		return w.PlayRest(c.Context, shard, played, c.Int("workers"), w.WithoutRepeats(player), emit)
	})
}

func sweepVersion() string { return build.Version() + " " + runtime.Version() }

// shardOf returns the part of the sweep that --shard or --shard-from-zero names, or the whole sweep.
func shardOf(c *cli.Context) (sweep.Shard, error) {
	switch {
	case c.IsSet("shard") && c.IsSet("shard-from-zero"):
		return sweep.Shard{}, console.Usagef("sweep: --shard and --shard-from-zero cannot be used together")
	case c.IsSet("shard"):
		shard, err := sweep.ParseShard(c.String("shard"))
		if err != nil {
			return shard, console.Usagef("sweep: --shard: %v", err)
		}
		return shard, nil
	case c.IsSet("shard-from-zero"):
		written := c.String("shard-from-zero")
		first, parts, _ := strings.Cut(written, "/")
		index, notNumber := strconv.Atoi(first)
		shard, err := sweep.ParseShard(strconv.Itoa(index+1) + "/" + parts)
		if notNumber != nil || err != nil {
			return shard, console.Usagef("sweep: --shard-from-zero: invalid shard %.80q\n"+
				"With 8 shards, use 0/8 to 7/8. The limit is %d shards.", written, sweep.MaxRuns)
		}
		return shard, nil
	}
	return sweep.Shard{}, nil
}

// onRaft returns a player that plays runs on real Raft, in worker processes. A run that fails twice
// counts as unfinished.
func onRaft(e *console.Env, w *sweep.Sweep) sweep.Player {
	return func(ctx context.Context, run int) (*sweep.Result, error) {
		s := w.Variant(run)
		job := worker.Job{Scenario: s, Brief: !s.HasFaults()} // the run without faults takes its random delays from the timeline
		r := playWithRetry(ctx, e, &job)
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case r.Err != nil:
			e.PrintErr("parley: run %d could not finish: %v", run, r.Err)
			return w.Unfinished(run), nil
		}
		return w.ResultOf(run, r.Report), nil
	}
}

// playWithRetry plays a job again if it fails, since one of many workers can die by chance.
func playWithRetry(ctx context.Context, e *console.Env, job *worker.Job) worker.Result {
	if r := e.Pool.Play(ctx, job); r.Err == nil {
		return r
	}
	return e.Pool.Play(ctx, job)
}

// mergeSweep prints one summary of several files that parley sweep --out has written. Each file has
// a part of the runs of the same sweep: see --shard.
func mergeSweep(e *console.Env, c *cli.Context, files []string) error {
	for _, flag := range []string{"runs", "vary", "with", "direct", "seed", "workers", "shard", "shard-from-zero", "resume"} {
		if c.IsSet(flag) {
			return console.Usagef("sweep: --%s cannot be used with merge, which reads its settings from the results files", flag)
		}
	}
	if len(files) == 0 {
		return console.Usagef("sweep: missing results files to merge")
	}
	var readers []*sweep.Reader
	for _, name := range files {
		f, err := os.Open(name)
		if err != nil {
			return console.Usagef("sweep merge: %v", err)
		}
		defer func() { _ = f.Close() }()
		r, err := sweep.NewReader(name, f)
		if err != nil {
			return console.Usagef("sweep merge: %v", err)
		}
		readers = append(readers, r)
	}
	return summarize(e, c, readers[0].Sweep, sweep.Shard{}, func(_ int, emit func(*sweep.Result) error) error {
		err := sweep.Merge(readers, func(r *sweep.Result) error { return errors.Join(c.Context.Err(), emit(r)) })
		if err != nil && c.Context.Err() == nil {
			return console.Usagef("sweep merge: %v", err)
		}
		return err
	})
}

// summarize writes the results of a sweep to the file of --out, and prints a summary. It gets the
// results from the function play, which must call emit with each result after those that are played
// already. If an error stops play, the file is kept only if --resume can go on with it.
func summarize(e *console.Env, c *cli.Context, w *sweep.Sweep, shard sweep.Shard,
	play func(played int, emit func(*sweep.Result) error) error) error {
	if err := e.ReserveName(c.String("out")); err != nil {
		return err
	}
	read := append(c.Args().Slice(), c.String("out")) // --resume reads its results file
	if err := e.Reserve(c.String("html"), console.Page, read...); err != nil {
		return err
	}
	if err := checkFolder(c, "examples"); err != nil {
		return err
	}
	out, sum, total := c.String("out"), w.NewSum(shard), shard.Count(w.Runs)
	write, closeResults, err := openResults(out, c.Bool("resume"), w, shard, sum)
	if err != nil {
		return err
	}
	bar := e.NewProgress("running", 1)
	err = play(sum.Played, func(r *sweep.Result) error {
		sum.Add(r)
		bar.Set(0, float64(sum.Played)/float64(total))
		return write(r)
	})
	bar.Done()
	if err := errors.Join(err, closeResults()); err != nil {
		if c.Args().First() != "merge" && filepath.Ext(out) == ".jsonl" && sum.Played > 0 {
			e.PrintErr("parley: the runs so far are saved in %s; to continue, repeat the command with --resume", out)
		} else if out != "" {
			_ = os.Remove(out)
		}
		return err
	}
	s := sum.Summary()
	s.ReplayFile, s.ReplayVersion = replayFile(c), sweepVersion()
	unwritten := writeExamples(e, c, w, sum, s)
	if err := errors.Join(printSweep(e, c, w, shard, s), unwritten); err != nil {
		return err
	}
	printFaultWarnings(e, s)
	return sweepStatus(e, c, w, s)
}
