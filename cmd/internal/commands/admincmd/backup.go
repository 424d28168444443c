package admincmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/support/textfile"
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
			console.BoolFlag("force", "replace FILE even if it has more moves or is from another cluster; "+
				"the old file is renamed")),
		Action: connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			file := c.String("output")
			if file == "" {
				return console.Usagef("backup: missing output file; specify one with -o FILE")
			}
			info, err := backUp(ctx, e, s, file, c.Bool("force"))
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
func backUp(ctx context.Context, e *console.Env, s *connect.Session, file string, force bool) (info record.BackupInfo, err error) {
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
	if err := e.Claim(file, console.Backup); err != nil {
		return info, err
	}
	err = textfile.Replace(file, content, 0o600, func(*os.File) error { return protectBackup(e, file, &b.Info, force) })
	if errors.As(err, new(*os.LinkError)) {
		return info, console.Usagef("backup: cannot write %s: %v", file, err)
	}
	return b.Info, err
}

// protectBackup returns an error if a file has a backup that the next one cannot stand for. With
// force, it renames the file instead.
func protectBackup(e *console.Env, file string, next *record.BackupInfo, force bool) error {
	if info, err := os.Stat(file); err != nil || info.IsDir() {
		return nil
	} else if !info.Mode().IsRegular() {
		return console.Usagef(`backup: %s is a device or a pipe; use "-o -" for standard output`, file)
	}
	var old record.BackupInfo
	if f, err := os.Open(file); err == nil {
		_ = json.NewDecoder(io.LimitReader(f, 4<<10)).Decode(&old) // if this is no backup, old stays empty
		_ = f.Close()
	}
	if old.Format != next.Format || old.Conference == next.Conference && old.Sequence <= next.Sequence {
		return nil
	}
	what := fmt.Sprintf("%s contains a backup of cluster %.80q with %s, and the new backup of cluster %q has %s",
		file, old.Conference, text.Count(old.Sequence, "move"), next.Conference, text.Count(next.Sequence, "move"))
	if !force {
		return console.Usagef("backup: nothing was saved, because %s.\n"+
			"Choose a different file, or add --force to rename the old one", what)
	}
	kept := file + ".replaced-" + time.Now().UTC().Format("20060102T150405.000000000")
	if err := os.Rename(file, kept); err != nil {
		return console.Usagef("backup: cannot rename %s: %v", file, err)
	}
	e.PrintErr("parley: %s. Renamed the old file to %s", what, kept)
	return nil
}
