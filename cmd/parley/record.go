package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/proof"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

func (e *env) recordCommand() *cli.Command {
	return &cli.Command{
		Name: "record", Usage: "print all moves in the record, refused ones included", ArgsUsage: "[FILE|BACKUP]",
		Description: "With FILE, a scenario is played, and its record is printed.\n" +
			"With BACKUP, a file from parley backup, the command checks and lists that file, and needs no key and no node.\n\n" +
			"With --keep, the command writes a scenario with the moves, the faults that were typed, and the moves that were\n" +
			"not recorded. The cluster need not run. It plays that file, and exits with 1 if a plan ends otherwise.\n\n" +
			"With --json, each move is one line of JSON. With --follow, the command continues until Ctrl-C. If the\n" +
			"capital from which it reads stops or has no leader, it reads from another one. If it finds none with a leader, it says so.",
		Flags: withText(readFlags(
			boolFlag("follow", "print moves as they are made", "f"),
			&cli.StringFlag{Name: "keep", Usage: "write what was typed as a scenario, to the new file `F`"},
			seedFlag(),
			withFlag(),
			&cli.Uint64Flag{Name: "from", Usage: "begin with the `N`th move", Value: 1})...),
		Action: func(c *cli.Context) error {
			if isScenario(c.Args().First()) {
				return e.recordOfScenario(c)
			}
			if err := refuseFlags(c, needsScenario, "seed", "with"); err != nil {
				return err
			}
			if c.IsSet("keep") {
				return e.keepRecord(c)
			}
			if c.NArg() > 0 {
				return e.recordOfFile(c)
			}
			return e.inCluster(e.recordOfCluster)(c)
		},
	}
}

func (e *env) recordOfCluster(ctx context.Context, c *cli.Context, s *session) error {
	lines := json.NewEncoder(e.stdout)
	show := func(x *terms.Entry) error { return lines.Encode(x) }
	from := max(c.Uint64("from"), 1)
	if !c.Bool("json") {
		charter, err := s.readCharter(ctx)
		if err != nil {
			return err
		}
		show = proof.RecordWriter(e.stdout, s.words(charter), from, e.style(c))
		from = 1
	}
	if c.Bool("follow") {
		return e.follow(c.Context, s, from, show) // c.Context has no time limit
	}
	return s.eachMove(ctx, from, s.consistency, show)
}

// eachMove calls show with the moves of the record, from a number on.
func (s *session) eachMove(ctx context.Context, from uint64, consistency node.Consistency, show func(*terms.Entry) error) error {
	for from > 0 {
		page, err := s.reader.Record(ctx, from, 0, consistency)
		if err != nil {
			return err
		}
		for i := range page.Entries {
			if err := show(&page.Entries[i]); err != nil {
				return err
			}
		}
		from = page.Next
	}
	return nil
}

// isScenario tells a scenario from a backup. What is neither counts as a damaged backup, unless it is named like a scenario.
func isScenario(name string) bool {
	info, err := os.Stat(name)
	if isPipe := err == nil && !info.Mode().IsRegular(); isPipe || name == "" || name == "-" || isBackup(name) {
		return false
	}
	if isYAML(name) {
		return true
	}
	file, source, err := scenarios.Open(name)
	if err == nil {
		_, err = scenarios.Parse(file, source)
	}
	return err == nil
}

func (e *env) recordOfScenario(c *cli.Context) error {
	if err := refuseFlags(c, needsCluster, "follow", "keep", "at", "local"); err != nil {
		return err
	}
	played, err := e.playNamed(c, false)
	if err != nil {
		return err
	}
	out := &struct{ io.Writer }{io.Discard} // the earlier moves say what an amendment replaces
	show := report.WordsIn(played.Report.Scenario).RecordWriter(out, e.style(c))
	if c.Bool("json") {
		show = func(x *terms.Entry) error { return json.NewEncoder(out).Encode(x) }
	}
	for _, x := range played.Report.Record {
		if x.Result.Sequence >= c.Uint64("from") {
			out.Writer = e.stdout
		}
		if err := show(&x); err != nil {
			return err
		}
	}
	return nil
}

// recordOfFile lists the moves of a backup, if it holds.
func (e *env) recordOfFile(c *cli.Context) error {
	if c.NArg() > 1 || c.Bool("follow") {
		return usagef("record: name one file that parley backup has written, without --follow; or name none, to read a running cluster")
	}
	b, err := e.checkedBackup(c.Args().First())
	if err != nil {
		return err
	}
	p, from := proof.Of(b), max(c.Uint64("from"), 1)
	if !c.Bool("json") {
		return p.WriteMoves(e.stdout, from, e.style(c))
	}
	lines := json.NewEncoder(e.stdout)
	for _, move := range p.Moves(from) {
		if err := lines.Encode(move); err != nil {
			return err
		}
	}
	return nil
}

// checkedBackup is readBackup with the errors of parley record.
func (e *env) checkedBackup(name string) (*record.Backup, error) {
	b, err := e.readBackup(name)
	if errors.As(err, new(*record.ChangedError)) {
		e.printErr("parley: record: %s: %v", name, text.Clean(err.Error()))
		return nil, exit(sim.StatusFailed)
	}
	if err != nil {
		return nil, usagef("record: %s: %v", name, err)
	}
	return b, nil
}

// leaderlessWarning is how long follow reads from capitals without a leader before it says so. That
// is long enough for an election, and to go on at another capital.
const leaderlessWarning = 5 * time.Second

// follow calls show with each move of the record, until ctx ends. The parameter "first" is the
// number of the move with which it begins.
func (e *env) follow(ctx context.Context, s *session, first uint64, show func(*terms.Entry) error) error {
	var warning *time.Timer // nil while there is a leader
	defer func() {
		if warning != nil {
			warning.Stop()
		}
	}()
	for event, err := range s.reader.Follow(ctx, first-1) {
		switch raft := event.Raft; {
		case ctx.Err() != nil:
			return nil
		case err != nil:
			return err
		case event.Move != nil:
			if err := show(event.Move); err != nil {
				return err
			}
		case raft == nil || raft.Kind != node.EventLeader:
		case raft.Leader == "" && warning == nil:
			warning = time.AfterFunc(leaderlessWarning, func() {
				e.printErr("parley: warning: %s has no leader, so newer moves may be missing here. This command goes on waiting; parley status shows who can be reached", raft.Capital)
			})
		case raft.Leader != "" && warning != nil:
			if !warning.Stop() {
				e.printErr("parley: %s has a leader now, and the record goes on", raft.Capital)
			}
			warning = nil
		}
	}
	return nil
}
