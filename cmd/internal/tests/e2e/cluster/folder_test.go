//go:build unix

package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// TestADeletedConferenceStaysAway pauses the old nodes, so that they find a new folder under their name.
func TestADeletedConferenceStaysAway(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	w := harness.NewWorkplace(t, "north", "south")
	w.Up("talks", w.Scenario)
	w.At("talks").Want(0, "say old --as north")
	old := w.Locks
	w.SignalAll(syscall.SIGSTOP)
	w.Delete("talks")
	w.Up("talks", w.Scenario)
	w.At("talks").Want(0, "say new --as north")
	w.SignalAll(syscall.SIGCONT)
	w.AwaitFree(old)
	if written, _ := filepath.Glob(w.Path("talks", "*", "data", "snapshots", "*")); len(written) > 0 {
		t.Errorf("the old nodes have written %q", written)
	}
	w.WantStatements("talks", "new")
}

func TestUpEndsWithItsFolder(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for _, mode := range []string{"--no-page", "--dev"} {
		w := harness.NewWorkplace(t, "north")
		up := harness.StartParley(t, "up", w.Scenario, "--data", w.Path("talks"), mode)
		up.WaitFor(": leader")
		w.Copy("talks", "copy")
		w.At("copy").Want(2, "say hello", "running from "+w.Path("talks"))

		w.Check(up.Cmd.Process.Signal(syscall.SIGSTOP))
		w.Delete("talks")
		w.Up("talks", w.Scenario)
		w.Check(up.Cmd.Process.Signal(syscall.SIGCONT))
		up.WaitForExit(3)
		if !strings.Contains(up.Stderr.String(), "was deleted, moved or replaced") {
			t.Errorf("parley up %s does not say why it has ended: %s", mode, &up.Stderr)
		}
		w.At("talks").Want(0, "say hello") // it has not stopped the new node
	}
}

// TestAFolderIsOverwrittenWhileItRuns copies over the files, so that all keep their inodes.
func TestAFolderIsOverwrittenWhileItRuns(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north")
	w.Up("talks", w.Scenario)
	w.At("talks").Want(0, "say first")
	w.Copy("talks", "saved")
	w.At("talks").Want(0, "say second")
	w.Copy("saved", "talks")
	w.At("talks").Want(3, "say third --wait 1s")
	w.AwaitAllEnded()
	w.Up("talks")
	w.WantStatements("talks", "first")
}

// TestANodeOfUpOutlivesItsData checks the rescue: the node may have the last copy of the record.
func TestANodeOfUpOutlivesItsData(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north")
	w.Up("talks", w.Scenario)
	m := w.At("talks")
	m.Want(0, "say first")
	w.Delete("talks", "north", "data")
	m.Eventually(0, "status", "North is unsaved")
	m.Want(0, "backup -o "+w.Path("backup"), "2 moves")
	m.Want(0, "say second", "RECORDED", "WARNING: the data file on north's node was deleted")
	if _, notice := harness.RunParley(t, 0, "down", "--data", m.Folder); !strings.Contains(notice, "parley restore") {
		t.Errorf("parley down does not say how to go on: %q", notice)
	}
	if out, _ := harness.RunParley(t, 0, "restore", w.Path("talks", "north", "data"), "--dry-run"); !strings.Contains(out, "3 moves") {
		t.Errorf("the rescued data folder as a source: %s", out)
	}
	if _, refusal := harness.RunParley(t, 3, "up", "--detach", "--data", m.Folder); !strings.Contains(refusal, "snapshots were rescued") {
		t.Errorf("parley up does not name the rescued record: %s", refusal)
	}
	harness.RunParley(t, 0, "restore", m.Folder, "--data", m.Folder)
	w.Up("talks")
	w.WantStatements("talks", "first second")
}

// TestOneCapitalLosesItsFiles deletes first the data of one capital, and then its folder.
func TestOneCapitalLosesItsFiles(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north", "south", "isle")
	w.Up("talks", w.Scenario)
	m := w.At("talks")
	m.Want(0, "say first --as isle")
	w.Delete("talks", "isle", "data")
	w.Down("talks")
	w.Up("talks")
	m.Want(0, "record --at isle", "first")

	// A rescue on a full disk leaves only an unfinished snapshot. And a log that cannot be opened is named.
	m.Want(0, "crash isle")
	w.Delete("talks", "isle", "data")
	w.Check(os.MkdirAll(w.Path("talks", "isle", "data", "snapshots", "2-5-1.tmp"), 0o700))
	log := w.Path("talks", "isle", "node.log")
	w.Check(errors.Join(os.Remove(log), os.Mkdir(log, 0o700)))
	if _, refusal := harness.RunParley(t, 3, "restart", "--data", m.Folder); !strings.Contains(refusal, "is a directory") {
		t.Errorf("parley restart does not say why the node has ended: %s", refusal)
	}
	w.Check(os.Remove(log))
	w.Up("talks")
	m.Want(0, "record --at isle", "first")
	w.Delete("talks", "isle")
	m.Want(2, "say second --as isle", "is missing isle's data directory")
	m.Want(0, "say second --as north")
	w.Down("talks")
	w.AwaitAllEnded()
}

// TestANodeByHandWhoseFolderIsReplaced has a node that parley up has not started, and that therefore goes on.
func TestANodeByHandWhoseFolderIsReplaced(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north")
	harness.RunParley(t, 0, "init", w.Scenario, "--share-unlisted", "-o", w.Path("talks"))
	w.Copy("talks", "keys")
	harness.StartParley(t, "node", "--config", w.Path("talks", "north", "config.json")).WaitFor("listening")
	w.At("talks").Want(0, "say first")
	w.At("keys").Want(2, "say second", "running from "+w.Path("talks"))
	w.Copy("talks", "saved")
	w.Delete("talks")
	w.Check(os.Rename(w.Path("saved"), w.Path("talks")))
	refusal := w.At("talks").Want(2, "say second", "has been deleted, moved or replaced since", `To stop that node, run "kill`)
	_, advice, found := strings.Cut(refusal, ": parley ")
	if !found {
		t.Fatalf("the refusal suggests no command: %s", refusal)
	}
	advice, _, _ = strings.Cut(advice, " To stop")
	w.At("talks").Want(0, strings.Replace(advice, "FILE", w.Path("advised"), 1), "2 moves")
	w.At("keys").Want(0, "backup -o "+w.Path("backup"), "2 moves")
}

func TestACommandForACopyIsRefused(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	w := harness.NewWorkplace(t, "north", "south", "isle")
	w.Up("talks", w.Scenario)
	talks, trial := w.At("talks"), w.At("trial")
	talks.Want(0, "say before --as north")
	w.Copy("talks", "trial")
	for _, command := range []string{"say no --as north", "status", "record", "plans", "snapshot", "chair south", "crash north", "restart",
		"isolate north", "slow north --by 1s", "rotate key --as north", "backup -o " + w.Path("backup")} {
		trial.Want(2, command, "nothing was done, because this command is for "+trial.Folder, "running from "+talks.Folder)
	}
	for _, lock := range w.OpenLocks("trial") { // a read-only copy, at least for a user who is not root
		w.Check(errors.Join(lock.Chmod(0o400), lock.Close()))
	}
	w.At("trial/north").Want(2, "say no", "running from "+talks.Folder)
	if _, notice := harness.RunParley(t, 0, "down", "--data", trial.Folder); !strings.Contains(notice, "running from "+talks.Folder) {
		t.Errorf("parley down for the copy does not name the folder that runs: %q", notice)
	}

	// The same folder under another name, a client's keys, and an address that the user has named.
	w.Check(os.Symlink(talks.Folder, w.Path("link")))
	w.At("link").Want(0, "say link --as north")
	w.Copy("talks/north", "elsewhere/laptop")
	w.Delete("elsewhere/laptop/data")
	w.At("elsewhere/laptop").Want(0, "say laptop")
	c, _ := openCluster(t, talks.Folder)
	trial.Want(0, "say address --as north --api "+configOf(c, "north").API.Address())
	w.WantStatements("talks", "before link laptop address")
}

// TestACopyRunsBesideItsOriginal starts the copy while a port of the original is free, and with a cut.
func TestACopyRunsBesideItsOriginal(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north", "south", "isle")
	w.Up("talks", w.Scenario)
	talks, trial := w.At("talks"), w.At("trial")
	talks.Want(0, "say both --as north")
	talks.Want(0, "slow south isle --by 1ms")
	w.Copy("talks", "trial")
	w.Copy("talks", "part")
	talks.Want(0, "crash north")

	w.Delete("part", "isle")
	if _, refusal := harness.RunParley(t, 2, "up", "--detach", "--data", w.Path("part")); !strings.Contains(refusal, "is missing isle's data directory") {
		t.Errorf("a copy that would share a node with its original: %q", refusal)
	}
	w.Up("trial")
	talks.Eventually(0, "status", "Links delayed by 1ms") // parley up has healed only the lines of the copy
	talks.Want(0, "say original --as south")
	trial.Want(0, "say copy --as north")
	talks.Want(0, "restart", "Restarted: north")
	w.WantStatements("talks", "both original")
	w.WantStatements("trial", "both copy")
}

func TestUpFresh(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north")
	if out := w.Up("talks", w.Scenario, "--fresh"); strings.Contains(out, "old cluster") {
		t.Errorf("there was no old cluster, but: %s", out)
	}
	w.At("talks").Want(0, "say old")
	harness.RunParley(t, 2, "up", w.Path("no.yaml"), "--fresh", "--data", w.Path("talks"))
	inside := harness.StartCommand(t, harness.ParleyCommand(t, w.Path("talks"), "up", "--fresh", "--data", "."))
	inside.WaitForExit(2)
	w.WantStatements("talks", "old") // neither mistake has stopped it

	old := w.Locks
	out := w.Up("talks", "--fresh")
	kept, _ := filepath.Glob(w.Path("talks.old-*"))
	if len(kept) != 1 || !strings.Contains(out, filepath.Base(kept[0])) || harness.HolderOf(old[0]) != 0 {
		t.Fatalf("want that the old node has ended, and that one folder is kept and named; got %q and: %s", kept, out)
	}
	w.WantStatements("talks", "")
	w.Up(filepath.Base(kept[0]))
	w.WantStatements(filepath.Base(kept[0]), "old")

	// A capital's folder from before has the same names, but other keys.
	w.Down("talks")
	w.Delete("talks", "north")
	w.Copy(filepath.Base(kept[0])+"/north", "talks/north")
	w.At("talks").Want(2, "status", "north belongs to a different cluster named faults")
	if _, refusal := harness.RunParley(t, 2, "up", "--data", w.Path("talks")); !strings.Contains(refusal, "a different cluster named faults") {
		t.Errorf("parley up with a folder of the old cluster: %q", refusal)
	}

	// A folder with other things is never renamed.
	if _, refusal := harness.RunParley(t, 2, "up", w.Scenario, "--fresh", "--data", w.Dir); !strings.Contains(refusal, "not a cluster directory") {
		t.Errorf("--fresh for a folder that has no cluster: %q", refusal)
	}
}

func TestUpFreshBehindALinkAndAfterDamage(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north")
	w.Check(os.Mkdir(w.Path("disk"), 0o700))
	w.Check(os.Symlink(w.Path("disk"), w.Path("talks")))
	w.Up("talks", w.Scenario)
	w.At("talks").Want(0, "say old")
	w.Check(os.Remove(w.Path("talks", "charter.json")))
	w.Up("talks", w.Scenario, "--fresh")
	w.WantStatements("disk", "")
	if kept, _ := filepath.Glob(w.Path("disk.old-*", "north", "data", "raft.db")); len(kept) != 1 {
		t.Errorf("the old record is not beside the target of the link: %q", kept)
	}
}

func TestACopyOfACapitalInsideTheFolderIsNotUsed(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north")
	w.Up("talks", w.Scenario)
	w.Copy("talks/north", "talks/2026-north")
	w.At("talks").Want(0, "say first")
	w.Down("talks")
	if out := w.Up("talks"); !strings.Contains(out, "ignoring 2026-north in ") {
		t.Errorf("parley up does not name the copy: %s", out)
	}
	w.WantStatements("talks", "first")
}

// TestDownSavesWhatNoNodeCanRescue puts another folder in the place of the data, in which the node writes no snapshot.
func TestDownSavesWhatNoNodeCanRescue(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north")
	w.Up("talks", w.Scenario)
	w.At("talks").Want(0, "say first")
	harness.WaitUntil(w.T, "it has noted the founding", func() bool { _, err := os.Stat(w.Path("talks", "north", "founded")); return err == nil })
	data := w.Path("talks", "north", "data")
	w.Check(errors.Join(os.RemoveAll(data), os.Mkdir(data, 0o700)))
	cmd := harness.ParleyCommand(t, ".", "down", "--data", w.Path("talks"))
	cmd.Env = append(os.Environ(), "TMPDIR="+w.Dir)
	down := harness.StartCommand(t, cmd)
	down.WaitForExit(0)
	saved, _ := filepath.Glob(w.Path("*.backup"))
	if len(saved) != 1 || !strings.Contains(down.Stderr.String(), saved[0]) {
		t.Fatalf("want that one backup is written and named; got %q and: %s", saved, &down.Stderr)
	}
	if out, _ := harness.RunParley(t, 0, "record", saved[0]); !strings.Contains(out, "first") {
		t.Errorf("the backup lacks the move: %s", out)
	}
}
