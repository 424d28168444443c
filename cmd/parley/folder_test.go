//go:build unix

package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func skipIfShort(t *testing.T) {
	if testing.Short() {
		t.Skip("only in the long form")
	}
}

// TestADeletedConferenceStaysAway pauses the old nodes, so that they find a new folder under their name.
func TestADeletedConferenceStaysAway(t *testing.T) {
	t.Parallel()
	w := newWorkplace(t, "north", "south")
	w.up("talks", w.scenario)
	w.at("talks").want(0, "say old --as north")
	old := w.locks
	w.signalAll(syscall.SIGSTOP)
	w.delete("talks")
	w.up("talks", w.scenario)
	w.at("talks").want(0, "say new --as north")
	w.signalAll(syscall.SIGCONT)
	w.awaitFree(old)
	if written, _ := filepath.Glob(w.path("talks", "*", "data", "snapshots", "*")); len(written) > 0 {
		t.Errorf("the old nodes have written %q", written)
	}
	w.wantStatements("talks", "new")
}

func TestUpEndsWithItsFolder(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for _, mode := range []string{"--no-page", "--dev"} {
		w := newWorkplace(t, "north")
		up := startParley(t, "up", w.scenario, "--data", w.path("talks"), mode)
		up.waitFor(": leader")
		w.copy("talks", "copy")
		w.at("copy").want(2, "say hello", "runs from "+w.path("talks"))

		w.check(up.cmd.Process.Signal(syscall.SIGSTOP))
		w.delete("talks")
		w.up("talks", w.scenario)
		w.check(up.cmd.Process.Signal(syscall.SIGCONT))
		up.waitForExit(3)
		if !strings.Contains(up.stderr.String(), "was deleted, moved or replaced") {
			t.Errorf("parley up %s does not say why it has ended: %s", mode, &up.stderr)
		}
		w.at("talks").want(0, "say hello") // it has not stopped the new node
	}
}

// TestAFolderIsOverwrittenWhileItRuns copies over the files, so that all keep their inodes.
func TestAFolderIsOverwrittenWhileItRuns(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := newWorkplace(t, "north")
	w.up("talks", w.scenario)
	w.at("talks").want(0, "say first")
	w.copy("talks", "saved")
	w.at("talks").want(0, "say second")
	w.copy("saved", "talks")
	w.at("talks").want(3, "say third --wait 1s")
	w.awaitAllEnded()
	w.up("talks")
	w.wantStatements("talks", "first")
}

// TestANodeOfUpOutlivesItsData checks the rescue: the node may have the last copy of the record.
func TestANodeOfUpOutlivesItsData(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := newWorkplace(t, "north")
	w.up("talks", w.scenario)
	m := w.at("talks")
	m.want(0, "say first")
	w.delete("talks", "north", "data")
	m.eventually(0, "status", "North is unsaved")
	m.want(0, "backup -o "+w.path("backup"), "2 moves")
	m.want(0, "say second", "RECORDED", "WARNING: the data file of north's node was deleted")
	if _, notice := runParley(t, 0, "down", "--data", m.folder); !strings.Contains(notice, "parley restore") {
		t.Errorf("parley down does not say how to go on: %q", notice)
	}
	if out, _ := runParley(t, 0, "restore", w.path("talks", "north", "data"), "--dry-run"); !strings.Contains(out, "3 moves") {
		t.Errorf("the rescued data folder as a source: %s", out)
	}
	if _, refusal := runParley(t, 3, "up", "--detach", "--data", m.folder); !strings.Contains(refusal, "snapshots were rescued") {
		t.Errorf("parley up does not name the rescued record: %s", refusal)
	}
	runParley(t, 0, "restore", m.folder, "--data", m.folder)
	w.up("talks")
	w.wantStatements("talks", "first second")
}

// TestOneCapitalLosesItsFiles deletes first the data of one capital, and then its folder.
func TestOneCapitalLosesItsFiles(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := newWorkplace(t, "north", "south", "isle")
	w.up("talks", w.scenario)
	m := w.at("talks")
	m.want(0, "say first --as isle")
	w.delete("talks", "isle", "data")
	w.down("talks")
	w.up("talks")
	m.want(0, "record --at isle", "first")

	// A rescue on a full disk leaves only an unfinished snapshot. And a log that cannot be opened is named.
	m.want(0, "crash isle")
	w.delete("talks", "isle", "data")
	w.check(os.MkdirAll(w.path("talks", "isle", "data", "snapshots", "2-5-1.tmp"), 0o700))
	log := w.path("talks", "isle", "node.log")
	w.check(errors.Join(os.Remove(log), os.Mkdir(log, 0o700)))
	if _, refusal := runParley(t, 3, "restart", "--data", m.folder); !strings.Contains(refusal, "is a directory") {
		t.Errorf("parley restart does not say why the node has ended: %s", refusal)
	}
	w.check(os.Remove(log))
	w.up("talks")
	m.want(0, "record --at isle", "first")
	w.delete("talks", "isle")
	m.want(2, "say second --as isle", "has no folder of isle")
	m.want(0, "say second --as north")
	w.down("talks")
	w.awaitAllEnded()
}

// TestANodeByHandWhoseFolderIsReplaced has a node that parley up has not started, and that therefore goes on.
func TestANodeByHandWhoseFolderIsReplaced(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := newWorkplace(t, "north")
	runParley(t, 0, "init", w.scenario, "-o", w.path("talks"))
	w.copy("talks", "keys")
	startParley(t, "node", "--config", w.path("talks", "north", "config.json")).waitFor("listening")
	w.at("talks").want(0, "say first")
	w.at("keys").want(2, "say second", "runs from "+w.path("talks"))
	w.copy("talks", "saved")
	w.delete("talks")
	w.check(os.Rename(w.path("saved"), w.path("talks")))
	refusal := w.at("talks").want(2, "say second", "has been deleted, moved or replaced since", "To stop that node, run kill")
	_, advice, _ := strings.Cut(refusal, "run parley ")
	advice, _, _ = strings.Cut(advice, " To stop")
	w.at("talks").want(0, strings.Replace(advice, "FILE", w.path("advised"), 1), "2 moves")
	w.at("keys").want(0, "backup -o "+w.path("backup"), "2 moves")
}

func TestACommandForACopyIsRefused(t *testing.T) {
	t.Parallel()
	w := newWorkplace(t, "north", "south", "isle")
	w.up("talks", w.scenario)
	talks, trial := w.at("talks"), w.at("trial")
	talks.want(0, "say before --as north")
	w.copy("talks", "trial")
	for _, command := range []string{"say no --as north", "status", "record", "plans", "snapshot", "chair south", "crash north", "restart",
		"isolate north", "slow north --by 1s", "rotate key --as north", "backup -o " + w.path("backup")} {
		trial.want(2, command, "nothing was done", "runs from "+talks.folder+", not from "+trial.folder)
	}
	for _, lock := range w.openLocks("trial") { // a read-only copy, at least for a user who is not root
		w.check(errors.Join(lock.Chmod(0o400), lock.Close()))
	}
	w.at("trial/north").want(2, "say no", "runs from "+talks.folder)
	if _, notice := runParley(t, 0, "down", "--data", trial.folder); !strings.Contains(notice, "runs from "+talks.folder) {
		t.Errorf("parley down for the copy does not name the folder that runs: %q", notice)
	}

	// The same folder under another name, a client's keys, and an address that the user has named.
	w.check(os.Symlink(talks.folder, w.path("link")))
	w.at("link").want(0, "say link --as north")
	w.copy("talks/north", "elsewhere/laptop")
	w.delete("elsewhere/laptop/data")
	w.at("elsewhere/laptop").want(0, "say laptop")
	c, _ := openCluster(t, talks.folder)
	trial.want(0, "say address --as north --api "+configOf(c, "north").API.Address())
	w.wantStatements("talks", "before link laptop address")
}

// TestACopyRunsBesideItsOriginal starts the copy while a port of the original is free, and with a cut.
func TestACopyRunsBesideItsOriginal(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := newWorkplace(t, "north", "south", "isle")
	w.up("talks", w.scenario)
	talks, trial := w.at("talks"), w.at("trial")
	talks.want(0, "say both --as north")
	talks.want(0, "slow south isle --by 1ms")
	w.copy("talks", "trial")
	w.copy("talks", "part")
	talks.want(0, "crash north")

	w.delete("part", "isle")
	if _, refusal := runParley(t, 2, "up", "--detach", "--data", w.path("part")); !strings.Contains(refusal, "has no folder of isle") {
		t.Errorf("a copy that would share a node with its original: %q", refusal)
	}
	w.up("trial")
	talks.eventually(0, "status", "Links slower by 1ms") // parley up has healed only the lines of the copy
	talks.want(0, "say original --as south")
	trial.want(0, "say copy --as north")
	talks.want(0, "restart", "Restarted: north")
	w.wantStatements("talks", "both original")
	w.wantStatements("trial", "both copy")
}

func TestUpFresh(t *testing.T) {
	t.Parallel()
	w := newWorkplace(t, "north")
	if out := w.up("talks", w.scenario, "--fresh"); strings.Contains(out, "old cluster") {
		t.Errorf("there was no old cluster, but: %s", out)
	}
	w.at("talks").want(0, "say old")
	runParley(t, 2, "up", w.path("no.yaml"), "--fresh", "--data", w.path("talks"))
	inside := startCommand(t, parleyCommand(t, w.path("talks"), "up", "--fresh", "--data", "."))
	inside.waitForExit(2)
	w.wantStatements("talks", "old") // neither mistake has stopped it

	old := w.locks
	out := w.up("talks", "--fresh")
	kept, _ := filepath.Glob(w.path("talks.old-*"))
	if len(kept) != 1 || !strings.Contains(out, filepath.Base(kept[0])) || holderOf(old[0]) != 0 {
		t.Fatalf("want that the old node has ended, and that one folder is kept and named; got %q and: %s", kept, out)
	}
	w.wantStatements("talks", "")
	w.up(filepath.Base(kept[0]))
	w.wantStatements(filepath.Base(kept[0]), "old")

	// A capital's folder from before has the same names, but other keys.
	w.down("talks")
	w.delete("talks", "north")
	w.copy(filepath.Base(kept[0])+"/north", "talks/north")
	w.at("talks").want(2, "status", "north belongs to another founding")
	if _, refusal := runParley(t, 2, "up", "--data", w.path("talks")); !strings.Contains(refusal, "another founding") {
		t.Errorf("parley up with a folder of the old cluster: %q", refusal)
	}

	// A folder with other things is never renamed.
	if _, refusal := runParley(t, 2, "up", w.scenario, "--fresh", "--data", w.dir); !strings.Contains(refusal, "not the folder of a cluster") {
		t.Errorf("--fresh for a folder that has no cluster: %q", refusal)
	}
}

func TestUpFreshBehindALinkAndAfterDamage(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := newWorkplace(t, "north")
	w.check(os.Mkdir(w.path("disk"), 0o700))
	w.check(os.Symlink(w.path("disk"), w.path("talks")))
	w.up("talks", w.scenario)
	w.at("talks").want(0, "say old")
	w.check(os.Remove(w.path("talks", "charter.json")))
	w.up("talks", w.scenario, "--fresh")
	w.wantStatements("disk", "")
	if kept, _ := filepath.Glob(w.path("disk.old-*", "north", "data", "raft.db")); len(kept) != 1 {
		t.Errorf("the old record is not beside the target of the link: %q", kept)
	}
}

func TestACopyOfACapitalInsideTheFolderIsNotUsed(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := newWorkplace(t, "north")
	w.up("talks", w.scenario)
	w.copy("talks/north", "talks/2026-north")
	w.at("talks").want(0, "say first")
	w.down("talks")
	if out := w.up("talks"); !strings.Contains(out, "not used") || !strings.Contains(out, "2026-north") {
		t.Errorf("parley up does not name the copy: %s", out)
	}
	w.wantStatements("talks", "first")
}

// TestDownSavesWhatNoNodeCanRescue puts another folder in the place of the data, in which the node writes no snapshot.
func TestDownSavesWhatNoNodeCanRescue(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := newWorkplace(t, "north")
	w.up("talks", w.scenario)
	w.at("talks").want(0, "say first")
	waitUntil(w.t, "it has noted the founding", func() bool { _, err := os.Stat(w.path("talks", "north", "founded")); return err == nil })
	data := w.path("talks", "north", "data")
	w.check(errors.Join(os.RemoveAll(data), os.Mkdir(data, 0o700)))
	cmd := parleyCommand(t, ".", "down", "--data", w.path("talks"))
	cmd.Env = append(os.Environ(), "TMPDIR="+w.dir)
	down := startCommand(t, cmd)
	down.waitForExit(0)
	saved, _ := filepath.Glob(w.path("*.backup"))
	if len(saved) != 1 || !strings.Contains(down.stderr.String(), saved[0]) {
		t.Fatalf("want that one backup is written and named; got %q and: %s", saved, &down.stderr)
	}
	if out, _ := runParley(t, 0, "record", saved[0]); !strings.Contains(out, "first") {
		t.Errorf("the backup lacks the move: %s", out)
	}
}
