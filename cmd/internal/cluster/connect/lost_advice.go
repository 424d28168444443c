package connect

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
)

// This file words the way back from lost directories. No text ends with a command, because callers add a full stop.

// ifBackupIsLater begins a caveat: the surviving nodes may have been down when the last backup was made.
const ifBackupIsLater = "If you have a backup with later moves than that record, "

// RebuildAdvice says how to do without a copy of some missing directories, while the other nodes have a quorum.
// The verb is "up" or "restart".
func (s *Session) RebuildAdvice(verb string, missing []string) string {
	conference, err := host.OpenConference(s.Folder)
	if err != nil {
		return err.Error()
	}
	if err := conference.CheckAuthority(); err != nil {
		return fmt.Sprintf("No directory can be rebuilt: %v.\nIf you have no copy, %s", err, s.stepsToNewDirectories())
	}
	return fmt.Sprintf("If you have only the signing keys, copy them to %s. Then %s rebuilds the rest, without a restore",
		console.And(console.NamesOf(missing, conference.SigningKeyPath)), s.startCommand(verb))
}

// whyLossBlocksStart is like lossAdvice, but is "" if the nodes should be started.
func (s *Session) whyLossBlocksStart(missing []string) string {
	l := s.findLoss(missing)
	if !l.blocksStart() || len(missing) == 0 && s.hasRemoteNodes() {
		return ""
	}
	survivor := s.survivingRecord()
	// If a voter has the record and no directory is missing, the running nodes can tell best whether they need a restore.
	if len(missing) == 0 && !s.isStopped() && hasVoterAmong(survivor, l.holders) {
		return ""
	}
	return s.lossAdvice(l, survivor)
}

func hasVoterAmong(b *record.Backup, ids []string) bool {
	isOne := func(x terms.Capital) bool { return x.VotesInRaft() && slices.Contains(ids, x.ID) }
	return b != nil && slices.ContainsFunc(b.State.Members(), isOne)
}

// lossAdvice says why a cluster cannot start, and how to restore it. The surviving record can be nil.
func (s *Session) lossAdvice(l *loss, survivor *record.Backup) string {
	var told string
	if len(l.missing) > 0 {
		told = fmt.Sprintf("Directories missing from %s: %s. The other nodes cannot form a quorum. "+
			"Copy the directories back, and run %s.\n", s.Folder, console.And(l.missing), s.startCommand("up"))
	}
	if len(l.empty) > 0 {
		told += "The cluster was created before, but these nodes have no record: " + console.And(l.empty) + ". " +
			"If their disks are not mounted, mount them.\n"
	}
	if survivor == nil {
		return told + "Otherwise, restore your latest backup, because no member's record was found:\n" + s.stepsFromBackup(l)
	}
	conference, err := host.OpenConference(s.Folder)
	canRebuild := err == nil && (len(l.missing) == 0 || conference.CheckAuthority() == nil)
	if !canRebuild || !hasVoterAmong(survivor, slices.Concat(l.holders, l.empty)) {
		return told + "Otherwise, " + s.stepsToNewDirectories()
	}
	absent := slices.DeleteFunc(slices.Clone(l.missing), survivor.State.IsExpelled)
	flags := advice.Flag("data", s.Folder)
	if len(absent) > 0 {
		flags = append(flags, advice.Flag("without", strings.Join(absent, ","))...)
	}
	steps, _ := s.stepsToSave()
	steps = append(steps, "Restore that record: "+advice.LineOn("restore", s.Folder, flags...))
	if len(absent) > 0 {
		steps = append(steps, "Copy the signing keys to "+console.And(console.NamesOf(absent, conference.SigningKeyPath))+".")
	}
	return told + "Otherwise, continue from the remaining nodes:\n" + numbered(append(steps, startStep(s.Folder))) +
		ifBackupIsLater + "use it as the source in step 3, and add --force"
}

// stepsToSave returns the steps that stop the cluster and save its longest record, and the new file.
func (s *Session) stepsToSave() (steps []string, file string) {
	file = unusedPath(s.Folder, "-saved", ".backup")
	flags := append([]string{"--local", "-o", advice.File(file)}, advice.Flag("data", s.Folder)...)
	return []string{stopStep(s.Folder), "Save the longest surviving record: " + advice.LineOn("backup", "", flags...)}, file
}

func (s *Session) stepsToNewDirectories() string {
	steps, file := s.stepsToSave()
	return "move the record to new directories:\n" + numbered(append(steps, s.stepsFromInit(file)...)) +
		ifBackupIsLater + "use it as the source in steps 3 and 5"
}

func (s *Session) stepsFromInit(backup string) []string {
	folder := unusedPath(s.Folder, "", "")
	return []string{
		"Create new directories: " + advice.LineOn("init", backup, "-o", advice.File(folder)),
		"Copy each member's old signing.key to its new directory.",
		restoreStep(backup, folder),
		startStep(folder),
	}
}

func (s *Session) stepsFromBackup(l *loss) string {
	var steps []string
	if !s.isStopped() {
		steps = append(steps, stopStep(s.Folder))
	}
	if len(l.missing)+len(l.holders) > 0 { // data of an expelled capital, or unreadable data, stays as it is
		steps = append(steps, s.stepsFromInit("BACKUP")...)
	} else {
		steps = append(steps, restoreStep("BACKUP", s.Folder), startStep(s.Folder))
	}
	return numbered(steps) + "Replace BACKUP with the name of your file"
}

func stopStep(folder string) string {
	return "Stop the nodes: " + advice.LineOn("down", "", advice.Flag("data", folder)...)
}

func restoreStep(backup, folder string) string {
	return "Restore the record: " + advice.LineOn("restore", backup, advice.Flag("data", folder)...)
}

func startStep(folder string) string {
	return "Start the nodes: " + advice.LineOn("up", "", append(advice.Flag("data", folder), "--detach")...)
}

func numbered(steps []string) (lines string) {
	for i, step := range steps {
		lines += fmt.Sprintf("%d. %s\n", i+1, step)
	}
	return lines
}

// unusedPath returns a path beside a folder that does not exist yet.
func unusedPath(folder, suffix, extension string) string {
	folder = filepath.Clean(folder)
	hasNoName := folder == "." || filepath.Base(folder) == ".."
	if full, err := filepath.Abs(folder); err == nil && hasNoName {
		folder = full
	}
	path := folder + suffix + extension
	for i := 2; ; i++ {
		if _, err := os.Lstat(path); err != nil {
			return path
		}
		path = fmt.Sprintf("%s%s-%d%s", folder, suffix, i, extension)
	}
}

// LostClusterAdvice is for a directory without any node. The command that it names prints the further steps.
func LostClusterAdvice(folder string) string {
	restore := advice.CommandOn("restore", "BACKUP", advice.Flag("data", folder)...)
	return "To bring back a lost cluster from a backup, run " + restore
}

// WithLostClusterAdvice adds [LostClusterAdvice] to an error if a cluster's directory has lost all its nodes.
func WithLostClusterAdvice(err error, folder string) error {
	if err == nil || !host.IsConference(folder) || HasNodeDirectory(folder) {
		return err
	}
	return console.Usagef("%v.\n%s", err, LostClusterAdvice(folder))
}

// HasNodeDirectory reports whether a folder is a node's directory, or may have one. A cluster's directory can have lost them all.
func HasNodeDirectory(folder string) bool {
	files, err := os.ReadDir(folder)
	isNode := func(f os.DirEntry) bool {
		inside := filepath.Join(folder, f.Name())
		_, err := os.Lstat(filepath.Join(inside, host.ConfigFile))
		return f.Name() == host.ConfigFile || err == nil || host.CheckReadable(inside) != nil
	}
	return host.IsConference(folder) && (err != nil || slices.ContainsFunc(files, isNode))
}
