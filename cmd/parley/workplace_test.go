//go:build unix

package main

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

// workplace is a folder with a scenario, in which a test makes the folders of conferences.
type workplace struct {
	t        *testing.T
	dir      string
	scenario string
	locks    []*os.File // of all nodes that were started; they outlast their folders
}

func newWorkplace(t *testing.T, ids ...string) *workplace {
	_, file := newLocalCluster(t, ids...)
	w := &workplace{t: t, dir: filepath.Dir(file), scenario: file}
	t.Cleanup(w.killAll)
	return w
}

func (w *workplace) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// delete removes a folder, and tries again as a person would if a running node has just written a file there.
func (w *workplace) delete(names ...string) {
	w.t.Helper()
	err := os.RemoveAll(w.path(names...))
	for errors.Is(err, syscall.ENOTEMPTY) {
		err = os.RemoveAll(w.path(names...))
	}
	w.check(err)
}

func (w *workplace) path(names ...string) string {
	return filepath.Join(append([]string{w.dir}, names...)...)
}

func (w *workplace) at(name string) localCluster { return localCluster{w.t, w.path(name)} }

var quoted = regexp.MustCompile(`“([^”]*)”`)

// statements returns what was said in the record of a folder.
func (w *workplace) statements(name string) (texts []string) {
	w.t.Helper()
	for _, match := range quoted.FindAllStringSubmatch(w.at(name).want(0, "record"), -1) {
		texts = append(texts, match[1])
	}
	return texts
}

func (w *workplace) wantStatements(name, want string) {
	w.t.Helper()
	if got := strings.Join(w.statements(name), " "); got != want {
		w.t.Errorf("%s holds %q, want %q", name, got, want)
	}
}

// up runs parley up --detach, and returns all that it has printed.
func (w *workplace) up(name string, args ...string) string {
	w.t.Helper()
	defer w.noteNodes(name)
	stdout, stderr := runParley(w.t, 0, append([]string{"up", "--detach", "--data", w.path(name)}, args...)...)
	return stdout + stderr
}

func (w *workplace) down(name string) {
	w.t.Helper()
	var out strings.Builder
	if status := commands.Run(w.t.Context(), []string{"parley", "down", "--data", w.path(name)}, nil, &out, &out); status != 0 {
		w.t.Fatalf("parley down for %s: exit status %d: %s", name, status, &out)
	}
}

func (w *workplace) openLocks(name string) (locks []*os.File) {
	paths, _ := fs.Glob(os.DirFS(w.path(name)), "*/node.lock")
	for _, path := range paths {
		f, err := os.Open(w.path(name, path))
		w.check(err)
		locks = append(locks, f)
	}
	return locks
}

// noteNodes keeps a way to find the nodes of a folder after the folder is gone.
func (w *workplace) noteNodes(name string) { w.locks = append(w.locks, w.openLocks(name)...) }

// holderOf returns the id of the process that has locked a file, or 0.
func holderOf(f *os.File) int {
	lock := syscall.Flock_t{Type: syscall.F_WRLCK}
	if err := syscall.FcntlFlock(f.Fd(), syscall.F_GETLK, &lock); err != nil || lock.Type == syscall.F_UNLCK {
		return 0
	}
	return int(lock.Pid)
}

func (w *workplace) signalAll(s syscall.Signal) {
	for _, f := range w.locks {
		if pid := holderOf(f); pid > 0 {
			_ = signalProcess(pid, s) // it may just have ended
		}
	}
}

func (w *workplace) killAll() {
	w.signalAll(syscall.SIGKILL)
	w.awaitAllEnded()
	for _, f := range w.locks {
		_ = f.Close()
	}
}

func (w *workplace) awaitFree(locks []*os.File) {
	w.t.Helper()
	waitUntil(w.t, "the nodes have ended", func() bool {
		return !slices.ContainsFunc(locks, func(f *os.File) bool { return holderOf(f) != 0 })
	})
}

func (w *workplace) awaitAllEnded() { w.t.Helper(); w.awaitFree(w.locks) }

// awaitEnded waits until no node has a lock in a folder.
func (w *workplace) awaitEnded(name string) {
	w.t.Helper()
	locks := w.openLocks(name)
	w.locks = append(w.locks, locks...)
	w.awaitFree(locks)
}

// copy copies the content of a folder into another, over the files that are there. Its nodes are paused
// meanwhile, because they also write notes of their own, at any time.
func (w *workplace) copy(from, to string) {
	w.t.Helper()
	configs, err := host.Configs(w.path(from))
	w.check(err)
	var running []int
	for _, c := range configs {
		if pid, _ := c.PID(); pid != 0 {
			awaitApplied(w.t, c.Folder())
			running = append(running, pid)
		}
	}
	for _, pid := range running {
		_ = signalProcess(pid, syscall.SIGSTOP) // the node of a moved folder may just have ended
		defer func() { _ = signalProcess(pid, syscall.SIGCONT) }()
	}
	w.check(os.MkdirAll(w.path(to), 0o700))
	if out, err := exec.Command("cp", "-Rp", w.path(from)+"/.", w.path(to)).CombinedOutput(); err != nil {
		w.t.Fatalf("cp: %v: %s", err, out)
	}
}
