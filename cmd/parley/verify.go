package main

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/charmbracelet/x/ansi"
	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/proof"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/text"
)

// verifyResult is the JSON of parley verify.
type verifyResult struct {
	File       string `json:"file"`
	Valid      bool   `json:"valid"`
	Move       uint64 `json:"move,omitempty"`   // the first move that does not hold; 0 if none can be named
	Reason     string `json:"reason,omitempty"` // why the file is not valid
	Conference string `json:"conference,omitempty"`
	Moves      uint64 `json:"moves,omitempty"`
	*proof.Proof
	Own *ownRecord `json:"own,omitempty"` // with --data
}

// ownRecord is the record with which parley verify has compared a file.
type ownRecord struct {
	Capital string `json:"capital"`
	Moves   uint64 `json:"moves"`
}

func (e *env) verifyCommand() *cli.Command {
	return &cli.Command{
		Name: "verify", Usage: "check a backup, and say what its signatures prove", ArgsUsage: "BACKUP",
		Description: "BACKUP is a file from parley backup, or - for standard input. The command needs no key and no node.\n" +
			"It prints the agreed texts, the fingerprint of each capital's key, and how far each capital vouches for the record.\n\n" +
			"Exit status: 0 the record holds; 1 it was changed, or contradicts your own; 2 the file cannot be read as a backup.",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "data", Usage: "also compare the file with your own record, in the folder of the conference or of the capital: `DIR`"},
			&cli.StringFlag{Name: "as", Usage: "with --data: compare with the record of capital `ID`", DefaultText: "the first one"},
			jsonFlag()},
		Action: e.verify,
	}
}

func (e *env) verify(c *cli.Context) error {
	out := verifyResult{File: c.Args().First()}
	wrap := func(s string) string { return ansi.Wordwrap(text.Clean(s), max(e.style(c).Width, 90), "") } // a line with a key stays whole
	refuse := func(move uint64, reason string) error {
		out.Move, out.Reason = move, reason
		return errors.Join(e.output(c, out, wrap(fmt.Sprintf("NOT VALID: %s: %s.\n", out.File, reason))), exit(sim.StatusFailed))
	}
	b, err := e.readBackup(out.File)
	var changed *record.ChangedError
	switch {
	case errors.As(err, &changed):
		return refuse(changed.Move, changed.Reason)
	case err != nil:
		return usagef("verify: %s: %v", out.File, err)
	case b.Info.Sequence == 0:
		return usagef("verify: %s has no moves: ask for a backup of a capital that has the record", out.File)
	}
	out.Conference, out.Moves = b.Info.Conference, b.Info.Sequence
	head := fmt.Sprintf("VALID: %s has %s of the conference %s, up to %s.\nAll its signatures hold.\n", out.File, text.Count(out.Moves, "move"), out.Conference, b.Info.Now)
	if c.IsSet("data") {
		s, err := findCapital(c, false)
		if err != nil {
			return usagef("verify: %v", err)
		}
		own, err := s.config.Record()
		if err != nil {
			return usagef("verify: the record of %s cannot be read: %v", s.config.Capital, err)
		}
		out.Own = &ownRecord{s.config.Capital, own.Info.Sequence}
		if move := proof.FirstDifference(b.Entries(), own.Entries()); move > 0 {
			return refuse(move, differenceText(move, b, own))
		}
		head += out.Own.text(out.Moves)
	}
	out.Valid, out.Proof = true, proof.Of(b)
	return e.output(c, out, wrap(head+"\n"+out.Describe(b)))
}

// readBackup reads and checks the backup in a file or, if the name is "-", on standard input.
func (e *env) readBackup(name string) (*record.Backup, error) {
	var from io.Reader = e.stdin
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, fmt.Errorf("it cannot be opened (%w): name a file that parley backup has written", errors.Unwrap(err))
		}
		defer func() { _ = f.Close() }() // the file was only read
		if info, err := f.Stat(); err == nil && info.IsDir() {
			return nil, errors.New("this is a folder: save its record with parley backup -o FILE, and name that file")
		}
		from = f
	}
	return record.ReadBackup(from)
}

// text says how a file with that many moves and this record continue each other.
func (o *ownRecord) text(moves uint64) string {
	switch {
	case moves > o.Moves:
		return fmt.Sprintf("It continues the record of %s, with the same keys up to move %d, and has %s more.\n", o.Capital, o.Moves, text.Count(moves-o.Moves, "move"))
	case moves < o.Moves:
		return fmt.Sprintf("The record of %s continues it, with the same keys, and has %s more.\n", o.Capital, text.Count(o.Moves-moves, "move"))
	}
	return fmt.Sprintf("The record of %s is the same, with the same keys.\n", o.Capital)
}

// differenceText says that a file and one's own record differ from a move on.
func differenceText(move uint64, file, own *record.Backup) string {
	reason := fmt.Sprintf("its move %d is not move %[1]d of the record of %s", move, own.Info.Capital)
	switch {
	case move == 1:
		reason += ": it has another charter or other keys, or is of another conference"
	case file.Info.History != own.Info.History:
		reason += ". The two have different histories: a restore from an older backup drops later moves"
	}
	return reason
}
