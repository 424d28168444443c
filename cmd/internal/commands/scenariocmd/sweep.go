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

	"github.com/parley-sim/parley/cmd/internal/build"
	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/cmd/internal/inputs"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/worker"
)

func SweepCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:      "sweep",
		Usage:     "run a scenario many times with varied inputs: how sure is its outcome?",
		ArgsUsage: "FILE  |  merge RESULTS...",
		Description: "The SPEC of --vary says which input varies, and between which values:\n" +
			"  seed                      each run has its own seed (the default)\n" +
			"  moscow.walk_away=40..80   a number between two bounds\n" +
			"  kyiv.replies_in=6h..48h   how long Kyiv takes to answer: the same time for all answers of a run\n" +
			"  moscow.red_lines=on,off   with all its red lines, or with none; red_lines.2: only the second one varies\n" +
			"  moscow.needs=on,off       the same for its needs\n" +
			"  moscow.concession=0.2..5  when it gives in: below 1 late, above 1 early; also concession.initial,\n" +
			"                            concession.over\n" +
			"  moscow.otherwise=consent,abstain  its answer to a text that it can accept\n" +
			"  force=un,coalition        the term force, in every plan that sets it; truce.force: only in the plan truce\n" +
			"  moscow.bargains=true,false  whether it bargains, or only answers\n" +
			"  truce.procedure=a,b       the procedure that decides on the plan truce\n" +
			"  truce.window=10d..60d     the window of each of its stages; the horizon grows with it\n" +
			"  crashes=0.1/d for 1h..1d  random crashes: how many a day in the whole\n" +
			"                            cluster, and for how long\n" +
			"  cuts=0.2/d for 1h..1d     random cuts of links between two capitals\n" +
			"  partitions=0.1/d for 1d   the capitals fall into two random sides\n\n" +
			"Instead of a capital, you can name a group, or write only the setting. Then each capital that has the setting\n" +
			"gets a random value of its own.\n\n" +
			"To divide a sweep between machines, run --shard 1/8 on one, 2/8 on the next, and so on, each with --out.\n" +
			"parley sweep merge reads their .jsonl files, and gives the same result as the whole sweep.\n\n" +
			"Exit status: 0 done; 1 a check failed in a run; 2 a file or the command line is wrong; 3 interrupted,\n" +
			"or a run could not be finished.",
		Flags: console.WithText(
			&cli.IntFlag{Name: "runs", Usage: "do `N` runs", Value: 1000},
			&cli.StringSliceFlag{Name: "vary", Usage: "vary `SPEC`; can be repeated", DefaultText: "seed"},
			console.BoolFlag("direct", "apply only the rules, without nodes: much faster"),
			console.OnFlag(),
			inputs.WithFlag(),
			&cli.Int64Flag{Name: "seed", Usage: "choose the random inputs with seed `N`", Value: 1},
			console.CountFlag("workers", "do `N` runs at a time", runtime.NumCPU(), 1024, "one for each processor"),
			&cli.StringFlag{Name: "out", Usage: "write the inputs and the outcome of each run to file `F`, which ends with .jsonl or .csv"},
			&cli.StringFlag{Name: "examples", Usage: "for each outcome that faults changed, write one run as a scenario file into directory `DIR`"},
			console.BoolFlag("resume", "do only the runs that the .jsonl file of --out does not have yet"),
			&cli.StringFlag{Name: "shard", Usage: "do only part `I/N` of the runs: 2/8 is the second of 8 parts"},
			&cli.StringFlag{Name: "shard-from-zero", Usage: "like --shard `I/N`, but 0/8 is the first of 8 parts, as an indexed Job of Kubernetes counts"},
			console.BoolFlag("json", "print the summary as JSON"),
			&cli.StringFlag{Name: "html", Usage: "write a page with the summary and charts to file `F`"},
		),
		Action: func(c *cli.Context) error {
			ext := filepath.Ext(c.String("out"))
			switch {
			case c.NArg() == 0:
				return console.Usagef("sweep: name a scenario file; parley scenarios lists the library, " +
					"and parley sweep merge RESULTS... merges shards")
			case c.IsSet("out") && ext != ".jsonl" && ext != ".csv":
				return console.Usagef("sweep: --out takes a file that ends with .jsonl or .csv, not %s", c.String("out"))
			case c.Args().First() == "merge":
				return mergeSweep(e, c, c.Args().Tail())
			case c.Bool("resume") && ext != ".jsonl":
				return console.Usagef("sweep: --resume goes on with a results file that ends with .jsonl: " +
					"name it with --out. For a table, use parley sweep merge FILE.jsonl --out FILE.csv afterwards")
			case c.NArg() > 1:
				return console.Usagef("sweep: name one scenario, not %d", c.NArg())
			}
			return runSweep(e, c)
		},
	}
}

// runSweep plays a scenario many times, and prints a summary. With --direct, it plays only the rules,
// in this process. Otherwise, it plays on real Raft, in worker processes.
func runSweep(e *console.Env, c *cli.Context) error {
	s, err := inputs.LoadOneWith(e, c, c.Args().First())
	if err != nil {
		return err
	}
	w, err := sweep.New(sweep.Config{Version: build.Version() + " " + runtime.Version(), Text: string(s.Text),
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
	if shard.Count(w.Runs) == 0 {
		return console.Usagef("sweep: --shard: with %d runs, there is no run for shard %s; "+
			"use fewer shards, or more --runs", w.Runs, shard)
	}
	player := w.OnStateMachine
	if w.Direct {
		debug.SetGCPercent(800) // the runs need little memory, so less frequent garbage collection is faster
	} else {
		player = onRaft(e, w)
	}
	return summarize(e, c, w, shard, func(played int, emit func(*sweep.Result) error) error {
		return w.PlayRest(c.Context, shard, played, c.Int("workers"), player, emit)
	})
}

// shardOf returns the part of the sweep that --shard or --shard-from-zero names, or the whole sweep.
func shardOf(c *cli.Context) (sweep.Shard, error) {
	switch {
	case c.IsSet("shard") && c.IsSet("shard-from-zero"):
		return sweep.Shard{}, console.Usagef("sweep: --shard and --shard-from-zero both name the part: leave out one of them")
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
			return shard, console.Usagef("sweep: --shard-from-zero: %.80q is not a shard: "+
				"of 8 shards, the first is 0/8 and the last is 7/8; there can be %d", written, sweep.MaxShards)
		}
		return shard, nil
	}
	return sweep.Shard{}, nil
}

// onRaft returns a player that plays runs on real Raft, in worker processes. A run that fails twice
// counts as unfinished.
func onRaft(e *console.Env, w *sweep.Sweep) sweep.Player {
	return func(ctx context.Context, run int) (*sweep.Result, error) {
		job := worker.Job{Scenario: w.Variant(run), Brief: true}
		r := e.Pool.Play(ctx, &job)
		if r.Err != nil && ctx.Err() == nil {
			r = e.Pool.Play(ctx, &job)
		}
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case r.Err != nil:
			e.PrintErr("parley: run %d could not be finished: %v", run, r.Err)
			return w.Unfinished(run), nil
		}
		return w.ResultOf(run, r.Report), nil
	}
}

// mergeSweep prints one summary of several files that parley sweep --out has written. Each file has
// a part of the runs of the same sweep: see --shard.
func mergeSweep(e *console.Env, c *cli.Context, files []string) error {
	for _, flag := range []string{"runs", "vary", "with", "direct", "seed", "workers", "shard", "shard-from-zero", "resume"} {
		if c.IsSet(flag) {
			return console.Usagef("sweep: merge takes no --%s, because the results files say what was played", flag)
		}
	}
	if len(files) == 0 {
		return console.Usagef("sweep: name the results files to merge")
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
	bar := e.NewProgress("playing", 1)
	err = play(sum.Played, func(r *sweep.Result) error {
		sum.Add(r)
		bar.Set(0, float64(sum.Played)/float64(total))
		return write(r)
	})
	bar.Done()
	if err := errors.Join(err, closeResults()); err != nil {
		if c.Args().First() != "merge" && filepath.Ext(out) == ".jsonl" && sum.Played > 0 {
			e.PrintErr("parley: %s has the runs that were played so far; the same command with --resume goes on", out)
		} else if out != "" {
			_ = os.Remove(out)
		}
		return err
	}
	s := sum.Summary()
	unwritten := writeExamples(e, c, sum, s)
	if err := errors.Join(e.OutputCharts(c, s, s.Title(), s.Report()), unwritten); err != nil {
		return err
	}
	for _, t := range s.Technical {
		switch t.Outcome {
		case sweep.CheckFailed:
			return &console.Failure{Status: sim.StatusFailed, Text: "a check failed in some runs: " +
				"this is an error in Parley; please report it: see “Report a bug” in Parley's CONTRIBUTING.md"}
		case sweep.Unfinished:
			return &console.Failure{Status: sim.StatusUnknown, Text: "some runs could not be played to their end; " +
				"the summary says how many"}
		}
	}
	return nil
}
