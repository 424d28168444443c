//go:build unix

package cluster

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

func TestADeletedLockIsNoDeletedFolder(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north")
	w.Up("talks", w.Scenario)
	m := w.At("talks")
	w.Delete("talks", "north", "node.lock")
	w.AwaitAllEnded()
	if out := m.Want(3, "status", "north exited unexpectedly", "node.lock"); strings.Contains(out, "directory was deleted") {
		t.Errorf("the folder is in its place, but: %s", out)
	}
	m.Want(3, "status --json", "node.lock")

	up := harness.StartParley(t, "up", "--data", m.Folder, "--no-page")
	up.WaitFor(": leader")
	w.Delete("talks", "up.lock")
	up.WaitForExit(3)
	if !strings.Contains(up.Stderr.String(), "up.lock") {
		t.Errorf("parley up does not name the file: %s", &up.Stderr)
	}
	if out := m.Want(3, "status"); strings.Contains(out, "unexpectedly") {
		t.Errorf("this time the node was stopped, but: %s", out)
	}
}

func TestAFolderThatOneMayNotReadIsNotEmpty(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north", "south")
	harness.RunParley(t, 0, "init", w.Scenario, "--share-unlisted", "-o", w.Path("talks"))
	asStranger := strangerIn(w)
	wantDenied := func(folder string, commands ...string) {
		t.Helper()
		w.Check(os.Chmod(w.Path(folder), 0))
		defer func() { w.Check(os.Chmod(w.Path(folder), 0o700)) }()
		for _, command := range commands {
			out, err := asStranger(strings.Fields(command)...).CombinedOutput()
			if want := "cannot read " + folder + ": permission denied"; err == nil || !strings.Contains(string(out), want) || strings.Contains(string(out), "parley init") {
				t.Errorf("parley %s must say only %q, but: %v: %s", command, want, err, out)
			}
		}
	}
	wantDenied("talks", "status --data talks", "up --data talks", "up faults.yaml --data talks", "up --fresh --data talks", "down --data talks",
		"init faults.yaml --share-unlisted -o talks", "restore a.backup --data talks", "restore talks --dry-run")
	wantDenied("talks/south", "say hello --as south --data talks", "status --data talks/south")
}

// strangerIn returns commands that the modes of files restrict. They do not restrict root, who therefore
// gives the workplace to another user.
func strangerIn(w *harness.Workplace) func(args ...string) *exec.Cmd {
	if os.Getuid() != 0 {
		return func(args ...string) *exec.Cmd { return harness.ParleyCommand(w.T, w.Dir, args...) }
	}
	const nobody = 65534
	program := w.Path("parley")
	w.Check(os.Chmod(filepath.Dir(w.Dir), 0o755))
	w.Check(exec.Command("cp", harness.ParleyCommand(w.T, ".").Path, program).Run())
	if err := exec.Command("chown", "-R", "65534", w.Dir).Run(); err != nil {
		w.T.Skipf("NOT RUN: there is no other user: %v", err)
	}
	return func(args ...string) *exec.Cmd {
		cmd := exec.Command(program, args...)
		cmd.Dir, cmd.Env = w.Dir, append(os.Environ(), "HOME="+w.Dir, "XDG_CONFIG_HOME=")
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
		return cmd
	}
}

// TestAServiceFollowsItsLink swaps the settings as deployment tools do. The data is elsewhere.
func TestAServiceFollowsItsLink(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t, "north")
	harness.RunParley(t, 0, "init", w.Scenario, "--share-unlisted", "-o", w.Path("v1"))
	config, err := host.LoadConfig(w.Path("v1", "north", "config.json"))
	w.Check(err)
	config.Data = w.Path("data")
	w.Check(config.Save(config.Folder()))
	deploy := func(name string) {
		w.Check(errors.Join(os.Symlink(name, w.Path("next")), os.Rename(w.Path("next"), w.Path("current"))))
	}
	deploy("v1")
	service := harness.StartParley(t, "node", "--config", w.Path("current", "north", "config.json"), "--log-file", w.Path("log"))
	service.WaitFor("listening")
	m := w.At("current")
	m.Want(0, "say first")

	w.Copy("v1", "v2")
	deploy("v2")
	m.Want(0, "rotate key")
	m.Want(0, "say second")
	logs := func(text string) func() bool {
		return func() bool {
			w.At("v1").Try("status") // a node looks at its files when a connection begins
			log, _ := os.ReadFile(w.Path("log"))
			return strings.Contains(string(log), text)
		}
	}
	w.Copy("v2", "v3")
	harness.RunParley(t, 0, "rotate", "certificate", "--valid", "240h", "--data", w.Path("v3"))
	deploy("v3")
	harness.WaitUntil(w.T, "the node has the new certificate", func() bool { return m.Status().Capitals[0].Certificate != "" })

	// Another founding has the same names, but its keys would shut the node out.
	harness.RunParley(t, 0, "init", w.Scenario, "--share-unlisted", "-o", w.Path("other"))
	deploy("other")
	harness.WaitUntil(w.T, "the node says that it keeps its keys", logs("lacks this node's signing key"))
	w.At("v3").Want(0, "say third")
}
