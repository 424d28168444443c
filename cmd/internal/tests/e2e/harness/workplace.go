//go:build unix

package harness

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/node/host"
)

// Workplace is a folder with a scenario, in which a test makes the folders of conferences.
type Workplace struct {
	T        *testing.T
	Dir      string
	Scenario string
	Locks    []*os.File // of all nodes that were started; they outlast their folders
}

// NewWorkplace writes a scenario with these capitals. At the end of the test, all nodes of Up are killed.
func NewWorkplace(t *testing.T, ids ...string) *Workplace {
	_, file := NewLocalCluster(t, ids...)
	w := &Workplace{T: t, Dir: filepath.Dir(file), Scenario: file}
	t.Cleanup(w.killAll)
	return w
}

func (w *Workplace) Check(err error) {
	w.T.Helper()
	if err != nil {
		w.T.Fatal(err)
	}
}

// Delete removes a folder, and tries again as a person would if a running node has just written a file there.
func (w *Workplace) Delete(names ...string) {
	w.T.Helper()
	err := os.RemoveAll(w.Path(names...))
	for errors.Is(err, syscall.ENOTEMPTY) {
		err = os.RemoveAll(w.Path(names...))
	}
	w.Check(err)
}

func (w *Workplace) Path(names ...string) string {
	return filepath.Join(append([]string{w.Dir}, names...)...)
}

func (w *Workplace) At(name string) LocalCluster { return LocalCluster{w.T, w.Path(name)} }

var quoted = regexp.MustCompile(`“([^”]*)”`)

// Statements returns what was said in the record of a folder.
func (w *Workplace) Statements(name string) (texts []string) {
	w.T.Helper()
	for _, match := range quoted.FindAllStringSubmatch(w.At(name).Want(0, "record"), -1) {
		texts = append(texts, match[1])
	}
	return texts
}

func (w *Workplace) WantStatements(name, want string) {
	w.T.Helper()
	if got := strings.Join(w.Statements(name), " "); got != want {
		w.T.Errorf("%s holds %q, want %q", name, got, want)
	}
}

// Up runs parley up --detach, and returns all that it has printed.
func (w *Workplace) Up(name string, args ...string) string {
	w.T.Helper()
	defer w.noteNodes(name)
	stdout, stderr := RunParley(w.T, 0, append([]string{"up", "--detach", "--data", w.Path(name)}, args...)...)
	return stdout + stderr
}

func (w *Workplace) Down(name string) {
	w.T.Helper()
	var out strings.Builder
	if status := commands.Run(w.T.Context(), []string{"parley", "down", "--data", w.Path(name)}, nil, &out, &out); status != 0 {
		w.T.Fatalf("parley down for %s: exit status %d: %s", name, status, &out)
	}
}

func (w *Workplace) OpenLocks(name string) (locks []*os.File) {
	paths, _ := fs.Glob(os.DirFS(w.Path(name)), "*/node.lock")
	for _, path := range paths {
		f, err := os.Open(w.Path(name, path))
		w.Check(err)
		locks = append(locks, f)
	}
	return locks
}

// noteNodes keeps a way to find the nodes of a folder after the folder is gone.
func (w *Workplace) noteNodes(name string) { w.Locks = append(w.Locks, w.OpenLocks(name)...) }

// HolderOf returns the id of the process that has locked a file, or 0.
func HolderOf(f *os.File) int {
	lock := syscall.Flock_t{Type: syscall.F_WRLCK}
	if err := syscall.FcntlFlock(f.Fd(), syscall.F_GETLK, &lock); err != nil || lock.Type == syscall.F_UNLCK {
		return 0
	}
	return int(lock.Pid)
}

func (w *Workplace) SignalAll(s syscall.Signal) {
	for _, f := range w.Locks {
		if pid := HolderOf(f); pid > 0 {
			_ = SignalProcess(pid, s) // it may just have ended
		}
	}
}

func (w *Workplace) killAll() {
	w.SignalAll(syscall.SIGKILL)
	w.AwaitAllEnded()
	for _, f := range w.Locks {
		_ = f.Close()
	}
}

func (w *Workplace) AwaitFree(locks []*os.File) {
	w.T.Helper()
	WaitUntil(w.T, "the nodes have ended", func() bool {
		return !slices.ContainsFunc(locks, func(f *os.File) bool { return HolderOf(f) != 0 })
	})
}

func (w *Workplace) AwaitAllEnded() { w.T.Helper(); w.AwaitFree(w.Locks) }

// AwaitEnded waits until no node has a lock in a folder.
func (w *Workplace) AwaitEnded(name string) {
	w.T.Helper()
	locks := w.OpenLocks(name)
	w.Locks = append(w.Locks, locks...)
	w.AwaitFree(locks)
}

// Copy copies the content of a folder into another, over the files that are there. Its nodes are paused
// meanwhile, because they also write notes of their own, at any time.
func (w *Workplace) Copy(from, to string) {
	w.T.Helper()
	configs, err := host.Configs(w.Path(from))
	w.Check(err)
	var running []int
	for _, c := range configs {
		if pid, _ := c.PID(); pid != 0 {
			AwaitApplied(w.T, c.Folder())
			running = append(running, pid)
		}
	}
	for _, pid := range running {
		_ = SignalProcess(pid, syscall.SIGSTOP) // the node of a moved folder may just have ended
		defer func() { _ = SignalProcess(pid, syscall.SIGCONT) }()
	}
	w.Check(os.MkdirAll(w.Path(to), 0o700))
	if out, err := exec.Command("cp", "-Rp", w.Path(from)+"/.", w.Path(to)).CombinedOutput(); err != nil {
		w.T.Fatalf("cp: %v: %s", err, out)
	}
}
