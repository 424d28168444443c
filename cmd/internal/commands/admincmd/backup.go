package admincmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// BackupResult is the JSON of parley backup.
type BackupResult struct {
	File string `json:"file"` // the file with the backup
	record.BackupInfo
}

func BackupCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name: "backup", Usage: "save the record to a file",
		Description: backupHelp,
		Flags: connect.ReadFlags(&cli.StringFlag{Name: "output",
			Aliases: []string{"o"}, Usage: "write to `FILE` (- for standard output)"},
			console.BoolFlag("force", "has no effect: an old backup with other moves is always kept")),
		Action: connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			file := c.String("output")
			if file == "" {
				return console.Usagef("backup: missing output file; specify one with -o FILE")
			}
			info, err := backUp(ctx, e, s, file)
			if err != nil {
				return err
			}
			connect.NoteMark(s.Config, notes.Backup, &info)
			if file == "-" || e.OwnStream(file) != nil {
				e.PrintErr("%s", backupText(&info)+"\n"+keysText(s))
				return nil
			}
			return e.Output(c, BackupResult{file, info}, file+": "+backupText(&info)+"\n"+keysText(s)+"\n")
		}),
	}
}

// backupText describes a backup in one line. The field History is an id of the record: each restore
// gives the record a new id.
func backupText(i *record.BackupInfo) string {
	history := ""
	if i.History != "" {
		history = ", history id " + i.History
	}
	return fmt.Sprintf("cluster %s, %s%s, as stored by %s at Raft index %d; state hash %s", i.Conference, text.Count(i.Sequence, "move"), history,
		i.Capital, i.Index, i.StateHash)
}

// keysText says what else a restore needs.
func keysText(s *connect.Session) string {
	told := "The backup has no keys. To restore it after a directory is lost, you also need\n" +
		"each member's signing.key. Keep a private copy of these files"
	if s.Folder == "" {
		return told + ", one from each node."
	}
	told += ":"
	for _, config := range s.Configs {
		told += "\n  " + text.OneLine(filepath.Join(config.IdentityFolder(), "signing.key"))
	}
	for _, x := range s.Unreadable {
		told += "\n  " + text.OneLine(filepath.Join(x.Folder, "signing.key"))
	}
	return told
}

// backUp gets a backup and checks it. Then it writes it to a temporary file, which it renames to the
// name that the user has given. If this name is "-", it writes to standard output, and needs no folder.
func backUp(ctx context.Context, e *console.Env, s *connect.Session, file string) (info record.BackupInfo, err error) {
	stream := e.OwnStream(file)
	if file == "-" {
		stream = e.Stdout
	}
	if stream == nil {
		file = console.FollowLinks(file)                             // a link stays a link
		probe, err := os.CreateTemp(filepath.Dir(file), ".backup-*") // before the wait for the cluster
		if err != nil {
			return info, console.Usagef("backup: cannot create a file in %s: %v", filepath.Dir(file), err)
		}
		_ = probe.Close()
		_ = os.Remove(probe.Name())
		if err := e.Reserve(file, console.Backup); err != nil {
			return info, err
		}
	}
	content, err := s.FetchMembersBackup(ctx)
	if err != nil {
		return info, err
	}
	b, err := record.ReadBackup(bytes.NewReader(content))
	if err != nil {
		return info, fmt.Errorf("backup: nothing was saved, because the node sent an invalid backup: %w.\n"+
			"Try again, or choose another node with --at ID", err)
	}
	if b.Info.Sequence == 0 {
		return info, fmt.Errorf("backup: nothing was saved, because the record on %s's node is empty.\n"+
			"Choose another node with --at ID (see %s)", b.Info.Capital, s.Command("status"))
	}
	if stream != nil {
		_, err = stream.Write(content)
		return b.Info, err
	}
	return b.Info, saveBackup(e, file, content, b)
}

// saveBackup writes content, which is the encoding of next, to a file. It loses no move of a backup that is there.
func saveBackup(e *console.Env, file string, content []byte, next *record.Backup) error {
	if err := e.Claim(file, console.Backup); err != nil {
		return err
	}
	err := textfile.Replace(file, content, 0o600, func(*os.File) error { return protectBackup(e, file, next) })
	if errors.As(err, new(*os.LinkError)) {
		return console.Usagef("backup: cannot write %s: %v", file, err)
	}
	return err
}

// protectBackup renames a file that has a backup, unless the next backup has all its moves.
func protectBackup(e *console.Env, file string, next *record.Backup) error {
	if info, err := os.Stat(file); err != nil || info.IsDir() {
		return nil
	} else if !info.Mode().IsRegular() {
		return console.Usagef(`backup: %s is a device or a pipe; use "-o -" for standard output`, file)
	}
	if !console.IsEarlierOutput(file, console.Backup) { // Claim has kept a copy
		return nil
	}
	why := whyKeep(file, next)
	if why == "" {
		return nil
	}
	kept := file + ".replaced-" + time.Now().UTC().Format("20060102T150405.000000000")
	if err := os.Rename(file, kept); err != nil {
		return console.Usagef("backup: nothing was saved, because %s, and the file cannot be renamed: %v.\n"+
			"Choose another output file", why, err)
	}
	e.PrintErr("parley: %s. Renamed the old file to %s", why, kept)
	return nil
}

// whyKeep says why the next backup cannot stand for the one in a file. It returns "" if it can.
func whyKeep(file string, next *record.Backup) string {
	content, err := os.ReadFile(file)
	var old *record.Backup
	if err == nil {
		old, err = record.ReadBackup(bytes.NewReader(content))
	}
	if err != nil {
		return fmt.Sprintf("the old backup in %s cannot be read, so it may have moves that the new one lacks", file)
	}
	if lacking := old.NotIn(next); len(lacking) > 0 {
		return fmt.Sprintf("the old backup in %s has %s that the new one lacks", file, text.Count(len(lacking), "move"))
	}
	inOldHistory := func(e terms.Entry) bool { return e.Move.History == old.Info.History }
	if !slices.ContainsFunc(next.Entries(), inOldHistory) {
		return fmt.Sprintf("the old backup in %s is of a history that the new one does not continue", file)
	}
	return ""
}
