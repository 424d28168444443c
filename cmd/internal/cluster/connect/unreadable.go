package connect

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/text"
)

// This file words the way back from a config.json that cannot be read.

// warnedKey is in the metadata of a cli.App whose command has warned of unreadable settings.
const warnedKey = "unreadable settings"

// uncertainKey is in the metadata of a cli.App whose command has submitted a move that may yet be recorded.
const uncertainKey = "uncertain move"

// WarnOfUnreadable prints the advice once for a command, which can open several sessions.
func WarnOfUnreadable(c *cli.Context, readable []*host.Config, unreadable []host.UnreadableConfig) {
	if len(unreadable) == 0 || c.App.Metadata[warnedKey] != nil {
		return
	}
	c.App.Metadata[warnedKey] = true
	fmt.Fprintln(c.App.ErrWriter, "parley: warning: "+repairAdvice(readable, unreadable))
}

// NoteUncertainMove notes that a command has submitted a move that may yet be recorded.
func NoteUncertainMove(app *cli.App) { app.Metadata[uncertainKey] = true }

// FailsAsInvalid reports whether a command's failure must have the exit status of invalid input, which scripts expect
// for a damaged config.json. That status would hide a move that may be recorded, and a script could then repeat the move.
func FailsAsInvalid(app *cli.App) bool {
	return app.Metadata[warnedKey] != nil && app.Metadata[uncertainKey] == nil
}

// unusableCapitals returns the capitals that have a directory, but no readable settings.
func (s *Session) unusableCapitals() (ids []string) {
	for _, x := range s.Unreadable {
		if s.configOf(x.Capital) == nil {
			ids = append(ids, x.Capital)
		}
	}
	return ids
}

// UnreadableText is repairAdvice for the session's directory.
func (s *Session) UnreadableText() string { return repairAdvice(s.Configs, s.Unreadable) }

// WithRepairAdvice replaces the error from opening a cluster's directory if unreadable settings have caused it.
func WithRepairAdvice(err error, folder string) error {
	if err == nil {
		return nil
	}
	c, otherErr := host.OpenReadable(folder)
	if otherErr != nil || len(c.Unreadable) == 0 {
		return err
	}
	return console.Usagef("%s", repairAdvice(c.Configs, c.Unreadable))
}

// repairAdvice names each unreadable config.json, and says how to repair it. It is "" if there is none.
func repairAdvice(readable []*host.Config, unreadable []host.UnreadableConfig) string {
	var all []string
	for _, x := range unreadable {
		all = append(all, fmt.Sprintf("cannot read the settings of %s: %v.\n%s", x.Capital, x.Err, howToRepair(readable, x)))
	}
	return text.Clean(strings.Join(all, "\n"))
}

func howToRepair(readable []*host.Config, x host.UnreadableConfig) string {
	if errors.Is(x.Err, fs.ErrPermission) {
		return "To repair this, change the file's owner or permissions, or run the command as its owner"
	}
	const correct = "To repair the file, correct it, or replace it with your copy"
	if i := slices.IndexFunc(readable, func(c *host.Config) bool { return c.Capital == x.Capital }); i >= 0 {
		return fmt.Sprintf("%s. Or move its directory elsewhere, because %s's node uses %s", correct, x.Capital, readable[i].Folder())
	}
	for _, model := range readable {
		if i := slices.IndexFunc(model.Peers, func(p host.Peer) bool { return p.Capital == x.Capital }); i >= 0 {
			return correct + ". If you have none, " + stepsFromModel(model, model.Peers[i], x)
		}
	}
	key := filepath.Join(x.Folder, "signing.key")
	if _, err := os.Stat(key); err != nil || len(readable) == 0 {
		return correct
	}
	cluster := filepath.Dir(x.Folder)
	return correct + ". If you have none, rebuild the directory:\n" + numbered([]string{
		stopStep(cluster),
		fmt.Sprintf("Move %s out of %s, and keep it.", x.Folder, cluster),
		fmt.Sprintf("Create %s again, and copy only the old signing.key into it.", x.Folder),
		startStep(cluster),
	}) + "The node then fetches the record from the others"
}

// stepsFromModel says how to make a node's settings from those of another node, which has its addresses.
func stepsFromModel(model *host.Config, own host.Peer, x host.UnreadableConfig) string {
	source := filepath.Join(filepath.Dir(x.Folder), filepath.Base(model.Folder()), host.ConfigFile)
	steps := fmt.Sprintf("copy %s in its place, and change these keys:\n"+
		"  \"capital\": %q\n  \"raft\": {\"listen\": %q}\n  \"api\": {\"listen\": %q}\n", source, own.Capital, own.Raft, own.API)
	if model.Probes != "" { // two nodes cannot share a port
		steps += "  \"probes\": \"\"\n"
	}
	return steps + "Leave \"peers\" as it is"
}
