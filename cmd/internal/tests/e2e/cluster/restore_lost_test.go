//go:build unix

package cluster

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

// pasteAll runs the commands in an output, each of which must succeed.
func pasteAll(t *testing.T, dir, output string) {
	t.Helper()
	for _, command := range harness.PrintedCommands(output) {
		pasteOne(t, dir, command)
	}
}

func pasteOne(t *testing.T, dir, command string) string {
	t.Helper()
	shell := exec.Command("sh", "-c", command)
	shell.Dir = dir
	out, err := shell.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v: %s", command, err, out)
	}
	return string(out)
}

// TestABackupLeadsBackToACluster loses a cluster that was made from names and has changed its members.
func TestABackupLeadsBackToACluster(t *testing.T) {
	t.Parallel()
	m := upWith(t, "north south isle --rule majority --veto south")
	inOwnProcess(m, 0, "admit", "oslo", "--as", "all")
	m.Want(0, "expel isle --change-voters --as all")
	m.Want(0, "propose truce --set buffer=20 --as all")
	safe, members := t.TempDir(), []string{"north", "south", "oslo"}
	backup := filepath.Join(safe, "saved backup")
	told := inOwnProcess(m, 0, "backup", "-o", backup)
	inOwnProcess(m, 0, "down")
	keyIn := func(folder, id string) string { return filepath.Join(folder, id, "signing.key") }
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, id := range members {
		harness.WantText(t, told, "has no keys", keyIn(m.Folder, id))
		must(os.Rename(keyIn(m.Folder, id), filepath.Join(safe, id)))
	}
	must(os.RemoveAll(m.Folder))

	told = inOwnProcess(m, 2, "restore", backup)
	harness.WantText(t, told, "signing.key of north, south and oslo", "add --force")
	steps := harness.PrintedCommands(told)
	if len(steps) != 3 {
		t.Fatalf("want the commands init, restore and up: %s", told)
	}

	// Without the keys, the terms can be read.
	pasteOne(t, safe, steps[0])
	harness.WantText(t, pasteOne(t, safe, steps[1]+" --force"), "north, south, oslo", "The record can still be read")
	pasteOne(t, safe, steps[2])
	m.Want(0, "terms", "truce v1")
	inOwnProcess(m, 0, "down")
	must(os.RemoveAll(m.Folder))

	pasteOne(t, safe, steps[0])
	for _, id := range members {
		must(os.Rename(filepath.Join(safe, id), keyIn(m.Folder, id)))
	}
	pasteOne(t, safe, steps[1])
	pasteOne(t, safe, steps[2])
	m.Want(0, "terms", "truce v1")
	m.Want(0, "crash north")
	m.Want(0, "propose aid --set convoys=4 --as south,oslo", "yes 2/3")
	inOwnProcess(m, 0, "down")

	must(os.RemoveAll(filepath.Join(m.Folder, "south")))
	must(os.RemoveAll(filepath.Join(m.Folder, "oslo")))
	harness.WantText(t, inOwnProcess(m, 0, "restore", backup, "--force"), "were not selected: south and oslo.")

	// What is left of a directory stays as it is.
	must(os.RemoveAll(filepath.Join(m.Folder, "north")))
	must(os.RemoveAll(filepath.Join(m.Folder, "isle")))
	steps = harness.PrintedCommands(inOwnProcess(m, 2, "restore", backup))
	harness.WantText(t, pasteOne(t, safe, steps[0]), "Created "+m.Folder+"-2")
}

// TestADroppedMoveIsReported gives one node a move that the others, whose disks were rolled back, do not have.
func TestADroppedMoveIsReported(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "ash", "birch", "cedar")
	m := w.At("talks")
	w.Up("talks", w.Scenario)
	m.Want(0, "say kept --as ash")
	harness.AwaitApplied(t, m.Folder)
	w.Down("talks")
	putBack := keepData(t, m, "birch", "cedar")
	w.Up("talks")
	m.Want(0, "say precious --as ash")
	harness.AwaitApplied(t, m.Folder)
	w.Down("talks")
	putBack()
	w.Check(os.Rename(w.Path("talks", "ash"), w.Path("ash")))
	w.Up("talks")
	m.Want(0, "say after --as birch")
	w.Check(os.Rename(w.Path("ash"), w.Path("talks", "ash")))
	inOwnProcess(m, 0, "restart", "ash")

	const notice = "Node ash has set aside a record with 1 move that the cluster lacks"
	var aside []string
	harness.WaitUntil(t, "ash has repaired its record", func() bool {
		aside, _ = filepath.Glob(w.Path("talks", "ash", "data.forked-*"))
		return len(aside) > 0
	})
	m.Eventually(0, "status", notice, aside[0])
	m.Want(0, "status --json", notice)
	harness.WaitUntil(t, "ash has the record on disk, and not only a fetched copy in memory", func() bool {
		var status host.ConferenceStatus
		answer := harness.RunInProcess(t, "status", "--json", "--data", m.Folder) // the notice goes to standard error
		w.Check(json.Unmarshal([]byte(answer.Out), &status))
		nodes := status.Capitals
		lags := func(x host.Machine) bool { return x.AppliedIndex == 0 || x.AppliedIndex != nodes[0].AppliedIndex }
		return !slices.ContainsFunc(nodes, lags)
	})
	m.Want(0, "crash ash")
	m.Want(0, "status", notice, aside[0])
	inOwnProcess(m, 0, "restart", "ash")
	m.Eventually(0, "status --data "+w.Path("talks", "birch"), notice, aside[0])
	w.Check(os.RemoveAll(aside[0]))
	if out := m.Want(0, "status"); strings.Contains(out, "set aside") {
		t.Errorf("the directory is gone, but: %s", out)
	}
}
