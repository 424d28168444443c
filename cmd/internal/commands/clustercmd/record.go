package clustercmd

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/proof"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

func RecordCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name: "record", Usage: "list all committed moves, including refused ones", ArgsUsage: "[FILE|BACKUP]",
		Description: recordHelp,
		Flags: console.WithText(connect.ReadFlags(
			console.BoolFlag("follow", "print moves as they are made", "f"),
			&cli.StringFlag{Name: "keep", Usage: "save the cluster's moves and faults as a new scenario file `F`"},
			console.SeedFlag(),
			inputs.WithFlag(),
			&cli.Uint64Flag{Name: "from", Usage: "start at move number `N`", Value: 1})...),
		Action: func(c *cli.Context) error {
			if isScenario(c.Args().First()) {
				return recordOfScenario(e, c)
			}
			if err := console.RefuseFlags(c, inputs.NeedsScenario, "seed", "with"); err != nil {
				return err
			}
			if c.IsSet("keep") {
				return keepRecord(e, c)
			}
			if c.NArg() > 0 {
				return recordOfFile(e, c)
			}
			if c.Bool("follow") {
				return followFolder(e, c)
			}
			return connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
				return recordOfCluster(ctx, e, c, s)
			})(c)
		},
	}
}

func recordOfCluster(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session) error {
	from := max(c.Uint64("from"), 1)
	show, err := movePrinter(ctx, e, c, s, from)
	switch {
	case err != nil:
		return err
	case c.Bool("json"):
		return s.EachMove(ctx, from, s.Consistency, show)
	}
	return s.EachMoveExplained(ctx, from, show)
}

// movePrinter returns a function that prints the moves from some number on. Without --json, it must first get the
// earlier moves that explain them.
func movePrinter(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, from uint64) (func(*terms.Entry) error, error) {
	if c.Bool("json") {
		lines := json.NewEncoder(e.Stdout)
		return func(x *terms.Entry) error { return lines.Encode(x) }, nil
	}
	charter, err := s.ReadCharter(ctx)
	if err != nil {
		return nil, err
	}
	return report.RecordWriterFrom(s.Words(charter), e.Stdout, from, e.Style(c)), nil
}

// isScenario tells a scenario from a backup. What is neither counts as a damaged backup, unless it is named like a scenario.
func isScenario(name string) bool {
	info, err := os.Stat(name)
	if isPipe := err == nil && !info.Mode().IsRegular(); isPipe || name == "" || name == "-" || inputs.IsBackup(name) {
		return false
	}
	if console.IsYAML(name) {
		return true
	}
	file, source, err := scenarios.Open(name)
	if err == nil {
		_, err = scenarios.Parse(file, source)
	}
	return err == nil
}

func recordOfScenario(e *console.Env, c *cli.Context) error {
	if err := console.RefuseFlags(c, inputs.NeedsCluster, "follow", "keep", "at", "local"); err != nil {
		return err
	}
	played, err := inputs.PlayNamed(e, c, false)
	if err != nil {
		return err
	}
	moves, from := played.Report.Record, c.Uint64("from")
	show := report.RecordWriterFrom(wording.WordsIn(played.Report.Scenario), e.Stdout, from, e.Style(c))
	if c.Bool("json") {
		moves = slices.DeleteFunc(moves, func(x terms.Entry) bool { return x.Result.Sequence < from })
		show = func(x *terms.Entry) error { return json.NewEncoder(e.Stdout).Encode(x) }
	}
	for _, x := range moves {
		if err := show(&x); err != nil {
			return err
		}
	}
	return nil
}

// recordOfFile lists the moves of a backup, if it holds.
func recordOfFile(e *console.Env, c *cli.Context) error {
	if c.NArg() > 1 || c.Bool("follow") {
		return console.Usagef("record: cannot read multiple backup files, or use --follow with a backup.\n" +
			"To read a running cluster, leave out the file")
	}
	b, err := checkedBackup(e, c.Args().First())
	if err != nil {
		return err
	}
	p, from := proof.Of(b), max(c.Uint64("from"), 1)
	if !c.Bool("json") {
		return p.WriteMoves(e.Stdout, from, e.Style(c))
	}
	lines := json.NewEncoder(e.Stdout)
	for _, move := range p.Moves(from) {
		if err := lines.Encode(move); err != nil {
			return err
		}
	}
	return nil
}

// checkedBackup is ReadBackup with the errors of parley record.
func checkedBackup(e *console.Env, name string) (*record.Backup, error) {
	b, err := inputs.ReadBackup(e, name)
	if errors.As(err, new(*record.ChangedError)) {
		e.PrintErr("parley: record: %s: %v", name, text.Clean(err.Error()))
		return nil, console.Exit(sim.StatusFailed)
	}
	if err != nil {
		return nil, console.Usagef("record: %s: %v", name, err)
	}
	return b, nil
}
