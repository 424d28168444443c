package admincmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/cmd/internal/cluster/proof"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// RestoreResult is the JSON of parley restore.
type RestoreResult struct {
	File string `json:"file"` // the backup or the data folder from which the record was read
	record.BackupInfo
	NewHistory string   `json:"new_history"`        // id of the history that the restore begins; "" if the capitals choose the id when they start
	Without    []string `json:"without,omitempty"`  // ids of the capitals in --without, whose machines were not restored
	Expelled   []string `json:"expelled,omitempty"` // ids of the capitals that get no record, because it has expelled them

	// Capitals has the id and the data folder of each restored capital, as "id" and "data". If the
	// capital already had a record, "replaced" is the folder with this old record. Capitals in
	// --without, and expelled ones, are also in the list if their folders are here. These capitals now have no data.
	Capitals []map[string]string `json:"capitals"`

	DryRun  bool           `json:"dry_run,omitempty"` // nothing was changed
	Dropped []droppedMoves `json:"dropped,omitempty"`
	Proof   *proof.Proof   `json:"proof,omitempty"` // in a dry run: as in parley verify
}

// droppedMoves is a host.Dropped in JSON.
type droppedMoves struct {
	Capitals []string      `json:"capitals"`
	Moves    []terms.Entry `json:"moves"`
}

func RestoreCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name: "restore", Usage: "restore stopped nodes from a backup", ArgsUsage: "SOURCE",
		Description: restoreHelp,
		Flags: append(connect.TargetFlags(false),
			&cli.StringSliceFlag{Name: "without", Usage: "continue without these capitals' nodes, given as `ID,ID`"},
			&cli.StringSliceFlag{Name: "readmit", Usage: "let the restore undo the expulsion of these capitals, given as `ID,ID`"},
			console.BoolFlag("force", "replace existing records; the old data is kept under another name"),
			console.BoolFlag("dry-run", "check SOURCE and show what a restore would do, without changing anything"),
			console.JSONFlag()),
		Action: func(c *cli.Context) error { return restore(e, c) },
	}
}

// capitalsToRestore returns the settings of the capitals in the folder that the command line names.
func capitalsToRestore(e *console.Env, c *cli.Context) ([]*host.Config, error) {
	who, err := connect.TargetOf(c)
	if err != nil || who.Data == "" && c.Bool("dry-run") {
		return nil, err
	}
	if who.Data == "" {
		return nil, missingTarget(c)
	}
	if err := connect.RefuseIfPlayed(c, who.Data); err != nil {
		return nil, err
	}
	configs, err := host.Configs(who.Data)
	if err != nil && !connect.HasNodeDirectory(who.Data) && host.CheckReadable(who.Data) == nil {
		return nil, console.Usagef("restore: %v.\n%s", err, stepsToNewCluster(e, c.Args().First(), who.Data))
	}
	return configs, err
}

// missingTarget returns the error for a restore without --data. A restore replaces records, so it only suggests a target.
func missingTarget(c *cli.Context) error {
	const problem = "restore: missing cluster directory; specify one with --data DIR"
	clusters := console.ConferencesAtHome()
	if len(clusters) == 0 {
		return console.Usagef(problem)
	}
	if len(clusters) > 1 {
		return console.Usagef("%s\nAvailable clusters: %s", problem, console.And(clusters))
	}
	flags := console.FlagsAsTyped(c, "as")
	for _, flag := range []string{"without", "readmit"} {
		if ids := c.StringSlice(flag); len(ids) > 0 {
			flags = append(flags, advice.Flag(flag, strings.Join(ids, ","))...)
		}
	}
	for _, flag := range console.Those([]string{"force", "json"}, c.Bool) {
		flags = append(flags, "--"+flag)
	}
	command := advice.LineOn("restore", c.Args().First(), append(flags, "--data", clusters[0])...)
	return console.Usagef("%s\nThe only cluster here is %s. To restore it, run:\n  %s", problem, clusters[0], command)
}

// namedBy returns the ids of the capitals that a flag names. The settings know most capitals;
// for the others, it reads the backup.
func namedBy(c *cli.Context, flag string, configs []*host.Config, piped *record.Backup) []string {
	var ids []string
	for _, x := range configs {
		ids = append(append(ids, x.Capital), console.NamesOf(x.Peers, func(p host.Peer) string { return p.Capital })...)
	}
	words := strings.FieldsFunc(strings.Join(c.StringSlice(flag), ","), func(r rune) bool { return r == ',' })
	if slices.ContainsFunc(words, func(word string) bool { return !slices.Contains(ids, word) }) {
		if read, _ := host.Restore(nil, c.Args().First(), host.RestoreOptions{DryRun: true, Backup: piped}); read.Record != nil { // the restore reports the error
			ids = append(ids, console.NamesOf(read.Record.State.Charter().Capitals, func(x terms.Capital) string { return x.ID })...)
		}
	}
	return console.NamesOf(words, func(word string) string { return scenarios.MatchID(word, ids) })
}

func restore(e *console.Env, c *cli.Context) error {
	configs, err := capitalsToRestore(e, c)
	if err != nil {
		return err
	}
	var piped *record.Backup
	if c.Args().First() == "-" {
		if piped, err = inputs.ReadBackup(e, "-"); err != nil {
			return console.Usagef("restore: standard input: %v", err)
		}
	}
	without, readmit := namedBy(c, "without", configs, piped), namedBy(c, "readmit", configs, piped)
	if as := c.String("as"); as != "" && configs != nil { // PARLEY_AS and contexts do not count here: without --as, all capitals are restored
		ids := console.NamesOf(configs, func(x *host.Config) string { return x.Capital })
		if as = scenarios.MatchID(as, ids); !slices.Contains(ids, as) {
			return console.Usagef("--as: unknown capital %q%s", as, console.OneOf(as, ids))
		}
		configs = slices.DeleteFunc(configs, func(x *host.Config) bool { return x.Capital != as && !slices.Contains(without, x.Capital) })
	}
	options := host.RestoreOptions{Replace: c.Bool("force"), DryRun: c.Bool("dry-run"), Without: without, Readmit: readmit, Backup: piped}
	done, err := host.Restore(configs, c.Args().First(), options)
	for _, text := range done.Warnings {
		e.PrintErr("parley: %s", text)
	}
	if done.Record != nil {
		warnIfCannotStart(e, c, done.Record, configs, without)
		warnOfOverdue(e, done.Record.State, configs)
	}
	out := RestoreResult{File: done.From, BackupInfo: done.Info, NewHistory: done.History, Without: without, Expelled: done.Expelled,
		Capitals: []map[string]string{}, DryRun: c.Bool("dry-run")}
	for _, x := range done.Dropped {
		out.Dropped = append(out.Dropped, droppedMoves(x))
	}
	if out.DryRun && done.Record != nil {
		out.Proof = proof.Of(done.Record)
		text, textErr := dryRunText(e, c, done, out.Proof, len(configs) > 0, err == nil)
		if textErr = errors.Join(textErr, e.Output(c, out, text)); err == nil {
			return textErr
		}
	}
	switch {
	case errors.Is(err, host.ErrHasRecord) && !done.Changed:
		return console.Usagef("restore: %v.\nUse --force to replace it; the old record is kept under another name", err)
	case err != nil && !done.Changed:
		return console.Usagef("restore: %v", err)
	case err != nil:
		return fmt.Errorf("restore: %w.\nSome nodes were not restored. "+
			"Run the same command again, adding --force if a directory already has a record", err)
	}
	connect.NoteMark(configs[0], notes.Restore, &done.Info)
	text := fmt.Sprintf("Restored: %s\n", backupText(&done.Info))
	if done.From != c.Args().First() {
		text = fmt.Sprintf("Using the longest record: %s\n", done.From) + text
	}
	for _, x := range configs {
		old := done.Replaced[x.Capital]
		one := map[string]string{"id": x.Capital, "data": x.DataFolder()}
		text += fmt.Sprintf("  %s: %s", x.Capital, x.DataFolder())
		if slices.Contains(done.Expelled, x.Capital) {
			text += " is empty because this capital was expelled"
		} else if slices.Contains(without, x.Capital) {
			text += " is empty; the node will get the record from the others"
		}
		if old != "" {
			one["replaced"] = old
			text += fmt.Sprintf(" (the old data is in %s)", old)
		}
		out.Capitals = append(out.Capitals, one)
		text += "\n"
	}
	if absent := absentMembers(done.Record, configs, without); len(absent) > 0 {
		text += wording.Clean("Not restored, because their directories are missing or were not selected: "+console.And(absent)) + ".\n"
	}
	if done.History != "" {
		text += fmt.Sprintf("The restored record starts a new history, with id %s.\n", done.History)
	} else {
		text += "Some voting nodes were not restored here. Restore them from the same source.\n" +
			"The record will start a new history once all voting nodes are running.\n"
	}
	return e.Output(c, out, text)
}

// absentMembers returns the members of a record that a restore neither covers nor leaves out on purpose.
func absentMembers(b *record.Backup, configs []*host.Config, without []string) []string {
	covered := append(console.NamesOf(configs, func(x *host.Config) string { return x.Capital }), without...)
	return console.Those(memberIDs(b), func(id string) bool { return !slices.Contains(covered, id) })
}

// warnOfOverdue names the votes that a record has as open, although the clocks are past their deadlines.
func warnOfOverdue(e *console.Env, state *terms.State, configs []*host.Config) {
	if len(configs) > 0 && !configs[0].KeepsTime {
		return
	}
	now := terms.Instant(host.SkippedIn(configs).Now().Unix())
	for _, v := range state.OpenPlans() {
		if v.Closes != 0 && v.Closes <= now {
			e.PrintErr("parley: warning: the deadline for the vote on %s has passed, and restoring does not reset it.\n"+
				"The vote will close immediately after the restore, counting only the votes in this record", wording.Clean(v.ID))
		}
	}
}

// maxDropped is how many dropped moves a dry run prints. --json has all.
const maxDropped = 50

// dryRunText says what a source holds. If there are folders and they have passed the checks, it also
// lists the moves that a restore would drop.
func dryRunText(e *console.Env, c *cli.Context, done *host.RestoreResult, p *proof.Proof, hasFolders, passed bool) (string, error) {
	var b strings.Builder
	state := done.Record.State
	members := memberIDs(done.Record)
	fmt.Fprintf(&b, "%s is intact, and all signatures are valid: %s\nCapitals: %s. The record ends at %s.\n\n",
		done.From, wording.Clean(backupText(&done.Info)), wording.Clean(strings.Join(members, ", ")),
		timeIn(state.Charter(), done.Info.Now))
	b.WriteString(p.Brief(e.Style(c)))
	var err error
	for _, x := range done.Dropped {
		fmt.Fprintf(&b, "\nA restore would drop %s from the record on %s:\n",
			text.Count(len(x.Moves), "move"), text.Join(x.Capitals, "and"))
		from := x.Moves[0].Result.Sequence
		write := report.RecordWriterFrom(wording.WordsForCommands(state.Charter()), &b, from, e.Style(c))
		for _, earlier := range done.Record.Entries() {
			if earlier.Result.Sequence < from {
				err = errors.Join(err, write(&earlier))
			}
		}
		for i := range x.Moves[:min(len(x.Moves), maxDropped)] {
			err = errors.Join(err, write(&x.Moves[i]))
		}
		if len(x.Moves) > maxDropped {
			fmt.Fprintf(&b, "and %d more (use --json to list them all)\n", len(x.Moves)-maxDropped)
		}
	}
	if !hasFolders {
		b.WriteString("\nAdd --data DIR to check the signing keys and see which moves a restore would drop.\n")
	} else if passed && len(done.Dropped) == 0 {
		b.WriteString("\nA restore would not drop any capital's moves (unreadable records were not checked).\n")
	}
	return b.String() + "Nothing was changed.\n", err
}
