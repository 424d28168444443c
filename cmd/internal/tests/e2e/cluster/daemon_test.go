//go:build unix

package cluster

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// oneCapital writes the folder of a conference that has only kyiv, and starts nothing.
func oneCapital(t *testing.T) *harness.Cluster {
	t.Helper()
	m := &harness.Cluster{T: t, Folder: filepath.Join(t.TempDir(), "one")}
	m.Must(os.WriteFile(m.Folder+".yaml", []byte("scenario: one\ncapitals: {kyiv: {role: belligerent}}\n"), 0o600))
	harness.RunParley(t, 0, "init", m.Folder+".yaml", "-o", m.Folder)
	return m
}

// TestNohupAndNoLogReader starts a capital as nohup does, with output that nobody reads.
func TestNohupAndNoLogReader(t *testing.T) {
	t.Parallel()
	m := oneCapital(t)
	self, err := exec.LookPath("parley")
	m.Must(err)
	reader, writer, err := os.Pipe()
	m.Must(err, reader.Close())
	cmd := exec.Command("sh", "-c", `trap "" HUP; exec "$0" node --config "$1"`, self, m.Path("kyiv", "config.json"))
	cmd.Stdout, cmd.Stderr = writer, writer
	m.Must(cmd.Start(), writer.Close())
	t.Cleanup(func() { _ = cmd.Process.Kill() })
	m.Do(0, "say", "before", "--as", "kyiv")
	m.Must(cmd.Process.Signal(syscall.SIGHUP))
	m.Do(0, "say", "after", "--as", "kyiv")
	out, stderr := harness.RunParley(t, 0, "down", "--data", m.Folder)
	if err := cmd.Wait(); err != nil || !strings.Contains(out, "stopped kyiv") {
		t.Errorf("the capital has ended with %v, and parley down says: %s%s", err, out, stderr)
	}
}

// TestRootLeavesFilesToTheService runs all commands that write to a capital's folder as root.
func TestRootLeavesFilesToTheService(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("NOT RUN: commands as root (the test does not run as root)")
	}
	t.Parallel()
	const service = 65534
	m := oneCapital(t)
	each := func(f func(path string)) {
		m.Must(filepath.WalkDir(m.Path("kyiv"), func(path string, _ fs.DirEntry, err error) error {
			f(path)
			return err
		}))
	}
	each(func(path string) { m.Must(os.Chown(path, service, service)) })
	backup := filepath.Join(t.TempDir(), "backup")
	harness.RunParley(t, 0, "up", "--data", m.Folder, "--detach")
	t.Cleanup(func() { harness.RunParley(t, 0, "down", "--data", m.Folder) })
	m.Do(0, "rotate", "key")
	m.Do(0, "rotate", "certificate")
	m.Do(0, "snapshot")
	m.Do(0, "backup", "-o", backup)
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	m.Do(0, "restore", backup, "--force")
	each(func(path string) {
		info, err := os.Lstat(path)
		if m.Must(err); info.Sys().(*syscall.Stat_t).Uid != service {
			t.Errorf("%s does not belong to the service's user", path)
		}
	})
}
