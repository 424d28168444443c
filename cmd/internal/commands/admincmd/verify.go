package admincmd

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/proof"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// VerifyResult is the JSON of parley verify.
type VerifyResult struct {
	File           string `json:"file"`
	Valid          bool   `json:"valid"`
	Move           uint64 `json:"move,omitempty"`   // the first move that does not hold; 0 if none can be named
	Reason         string `json:"reason,omitempty"` // why the file is not valid
	Conference     string `json:"conference,omitempty"`
	Moves          uint64 `json:"moves,omitempty"`
	Future         bool   `json:"ends_in_future,omitempty"`  // by this machine's clock
	SkippedSeconds int64  `json:"skipped_seconds,omitempty"` // with --data: how far parley skip has set the clocks of that folder ahead
	*proof.Proof
	Own *ownRecord `json:"own,omitempty"` // with --data
}

// ownRecord is the record with which parley verify has compared a file.
type ownRecord struct {
	Capital string `json:"capital"`
	Moves   uint64 `json:"moves"`
}

func VerifyCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name: "verify", Usage: "check a backup and show what its signatures prove", ArgsUsage: "BACKUP",
		Description: verifyHelp,
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "data",
				Usage: "also compare the file with your own record in `DIR`, a cluster or node directory"},
			&cli.StringFlag{Name: "as", Usage: "with --data, compare with capital `ID`'s record",
				DefaultText: "the first capital that has a record"},
			console.JSONFlag()},
		Action: func(c *cli.Context) error { return verify(e, c) },
	}
}

func verify(e *console.Env, c *cli.Context) error {
	out := VerifyResult{File: c.Args().First()}
	words, err := console.Await(c.Context, e, "verifying", func() (string, error) { return out.check(e, c) })
	if err != nil {
		return err
	}
	if _, err := console.UntilInterrupted(c.Context, func() (*any, error) { return nil, e.Output(c, out, words) }); err != nil || out.Valid {
		return err
	}
	return console.Exit(sim.StatusFailed)
}

// check fills in the result for out.File, and returns it in words. It prints nothing, so it can be abandoned.
func (out *VerifyResult) check(e *console.Env, c *cli.Context) (string, error) {
	wrap := func(s string) string {
		page := text.NewPage(e.Style(c))
		page.Para(text.Plain, "", "", text.Clean(s))
		return page.String()
	}
	refuse := func(move uint64, reason string) (string, error) {
		out.Move, out.Reason = move, reason
		return wrap(fmt.Sprintf("NOT VALID: %s: %s.\n", out.File, reason)), nil
	}
	b, err := inputs.ReadBackup(e, out.File)
	if changed, is := errors.AsType[*record.ChangedError](err); is {
		return refuse(changed.Move, changed.Reason)
	} else if err != nil {
		return "", console.Usagef("verify: %s: %v", out.File, err)
	}
	out.Conference, out.Moves = b.Info.Conference, b.Info.Sequence
	head := fmt.Sprintf("VALID: %s has %s from cluster %s.\nThe record ends at %s. All signatures are valid.\n",
		out.File, text.Count(out.Moves, "move"), proof.Label(out.Conference), timeIn(b.State.Charter(), b.Info.Now))
	out.Future = b.EndsAfter(time.Now())
	if out.Future {
		head += "WARNING: the record ends in the future, according to this machine's clock. " +
			"A postdated move can close a vote early.\n"
		head += fmt.Sprintf("The record is %s ahead. On a local cluster, \"parley skip\" can cause this.\n",
			report.Ahead(int64(b.Info.Now)-time.Now().Unix()))
	}
	p := proof.Of(b)
	if c.IsSet("data") {
		s, err := connect.FindCapital(c, false)
		if err != nil {
			return "", console.Usagef("verify: %v", err)
		}
		own, err := recordToCompare(s)
		if err != nil {
			return "", console.Usagef("verify: cannot read %s's record: %v", s.Config.Capital, err)
		}
		out.Own = &ownRecord{s.Config.Capital, own.Info.Sequence}
		if move := proof.FirstDifference(b.Entries(), own.Entries()); move > 0 {
			return refuse(move, differenceText(move, b, own))
		}
		if move, reason := givenKeyDifference(p, own, s.Config); move > 0 {
			return refuse(move, reason)
		}
		head += out.Own.text(out.Moves)
		out.SkippedSeconds = host.SkippedIn(s.Configs).Seconds
		if out.SkippedSeconds > 0 {
			head += fmt.Sprintf("Your cluster's clocks are %s ahead because of \"parley skip\" or a script.\n", report.Ahead(out.SkippedSeconds))
		}
	}
	out.Valid, out.Proof = true, p
	if c.Bool("json") {
		return "", nil
	}
	return wrap(head) + "\n" + p.Describe(e.Style(c)), nil
}

// recordToCompare returns the record of the session's capital. If none was named, it takes the first member that
// has a record, and sets s.Config to it. The longest record says who is expelled, because that node may not know.
func recordToCompare(s *connect.Session) (*record.Backup, error) {
	if s.Named || len(s.Configs) == 0 {
		return s.Config.Record()
	}
	type reading struct {
		config *host.Config
		record *record.Backup
		err    error
	}
	var all []reading
	var longest *record.Backup
	for _, config := range s.Configs {
		own, err := config.Record()
		if !errors.Is(err, record.ErrNoRecord) {
			all = append(all, reading{config, own, err})
		}
		if err == nil && (longest == nil || own.Info.Sequence > longest.Info.Sequence) {
			longest = own
		}
	}
	if len(all) == 0 {
		return nil, record.ErrNoRecord
	}
	isMember := func(x reading) bool { return longest == nil || !longest.State.IsExpelled(x.config.Capital) }
	chosen := all[max(slices.IndexFunc(all, isMember), 0)]
	s.Config = chosen.config
	return chosen.record, chosen.err
}

// givenKeyDifference returns the move of a file that gives a former member a key which one's own record or
// folder does not confirm, and the reason in words. The move is 0 if there is none.
func givenKeyDifference(file *proof.Proof, own *record.Backup, config *host.Config) (move uint64, reason string) {
	if given := file.GivenAfter(own.Info.Sequence); given != nil {
		return given.Move, fmt.Sprintf("%s. This key is not in %s's record, which ends at move %d",
			file.Words(given), config.Capital, own.Info.Sequence)
	}
	given := file.LastGiven(config.Capital)
	if given == nil {
		return 0, ""
	}
	if _, err := identity.CheckSigningKey(config.IdentityFolder(), own.State.Charter().Capital(config.Capital).Key); err != nil {
		return given.Move, fmt.Sprintf("%s. This key is not in %s's directory", file.Words(given), config.Capital)
	}
	return 0, ""
}

// text says how a file with that many moves and this record continue each other.
func (o *ownRecord) text(moves uint64) string {
	switch {
	case moves > o.Moves:
		return fmt.Sprintf("The file matches %s's record and keys up to move %d, and is %s longer.\n",
			o.Capital, o.Moves, text.Count(moves-o.Moves, "move"))
	case moves < o.Moves:
		return fmt.Sprintf("The file matches %s's record and keys, but is %s behind.\n",
			o.Capital, text.Count(o.Moves-moves, "move"))
	}
	return fmt.Sprintf("The file matches %s's record and keys.\n", o.Capital)
}

// differenceText says that a file and one's own record differ from a move on.
func differenceText(move uint64, file, own *record.Backup) string {
	reason := fmt.Sprintf("move %d differs from move %[1]d in %s's record", move, own.Info.Capital)
	switch {
	case move == 1:
		reason += ": the file has a different initial configuration or different keys, or is from another cluster"
	case file.Info.History != own.Info.History:
		reason += ". Their history ids differ; restoring an older backup drops later moves"
	}
	return reason
}

// timeIn writes a time of a record as its rows do, and with the zone.
func timeIn(charter *terms.Charter, at terms.Instant) string {
	return text.OneLine(wording.WordsForCommands(charter).When(at) + " " + charter.Zone.String())
}
