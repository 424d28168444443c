//go:build unix

package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/parley-sim/parley/node/internal/system"
)

// File locks show which process runs a capital, because the system removes a lock when its process
// ends. A file with the process id would not be enough: it would remain after a crash, and another
// process could get the same id.

// lock locks a file, and creates it if it does not exist. The lock lasts until the file is closed
// or the process ends. The error is a [*RunningError] if another process has the lock.
func lock(path string) (io.Closer, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	system.OwnLike(f, filepath.Dir(path))
	err = syscall.FcntlFlock(f.Fd(), syscall.F_SETLK, wholeFile())
	if err == nil {
		return f, nil
	}
	_ = f.Close()
	if errors.Is(err, syscall.EAGAIN) || errors.Is(err, syscall.EACCES) {
		pid, err := lockHolder(path)
		if pid == 0 && err == nil { // the other process has just ended, or released the lock
			return lock(path)
		}
		return nil, &RunningError{PID: pid, NoPID: err}
	}
	return nil, fmt.Errorf("cannot lock %s: %w", path, err)
}

// wholeFile describes a lock of a whole file.
func wholeFile() *syscall.Flock_t {
	return &syscall.Flock_t{Type: syscall.F_WRLCK, Whence: io.SeekStart}
}

// lockHolder returns the id of the process that has locked a file, or 0 if there is none. A process
// must not call lockHolder for a file that it has locked itself, because lockHolder opens and
// closes the file. By the rules of POSIX, a process that closes a file loses its locks on the file.
func lockHolder(path string) (pid int, err error) {
	f, err := os.Open(path) // the folder can be read-only
	if errors.Is(err, os.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	defer func() { _ = f.Close() }()
	l := wholeFile()
	if err := syscall.FcntlFlock(f.Fd(), syscall.F_GETLK, l); err != nil {
		return 0, fmt.Errorf("cannot determine which process has locked %s: %w", path, err)
	}
	switch {
	case l.Type == syscall.F_UNLCK:
		return 0, nil
	case l.Pid <= 0:
		return 0, fmt.Errorf("%s is locked by a process in another container or on another machine; stop that process there", path)
	}
	return int(l.Pid), nil
}

// awaitLock waits until no process has the lock of a file.
func awaitLock(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	for {
		err := syscall.FcntlFlock(f.Fd(), syscall.F_SETLKW, wholeFile())
		if !errors.Is(err, syscall.EINTR) {
			return err
		}
	}
}

func suspend(pid int) error { return syscall.Kill(pid, syscall.SIGSTOP) }

func resume(pid int) error { return syscall.Kill(pid, syscall.SIGCONT) }

// endDespiteNohup has the meaning of AllEnd, but also reaches a process that ignores AllEnd.
const endDespiteNohup = syscall.SIGUSR2

// requestEnd asks a process to end: see NotifyAllEnd. Earlier releases know only the first signal.
func requestEnd(p *os.Process) error {
	if err := p.Signal(AllEnd); err != nil {
		return err
	}
	_ = p.Signal(endDespiteNohup) // the process may have ended
	return nil
}

func notifyAllEnd(parent context.Context) (context.Context, context.CancelFunc) {
	if signal.Ignored(AllEnd) {
		return signal.NotifyContext(parent, endDespiteNohup)
	}
	return signal.NotifyContext(parent, AllEnd, endDespiteNohup)
}
