package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/windows"
)

// Windows removes a lock when its process ends, but does not say who has a lock. So the holder
// writes its id into the file. It locks one byte to keep others out, then writes the id, and then
// locks a second byte. While the second byte is locked, the id is that of a living process. Both
// bytes are beyond the end of the file, because others cannot read locked bytes.
const (
	exclusionByte = 1 << 20
	validByte     = exclusionByte + 1
)

func lockByte(f *os.File, at, flags uint32) error {
	return windows.LockFileEx(windows.Handle(f.Fd()), flags, 0, 1, 0, &windows.Overlapped{Offset: at})
}

// lock locks a file, and creates it if it does not exist. The lock lasts until the file is closed
// or the process ends. The error is a [*RunningError] if another process has the lock.
func lock(path string) (io.Closer, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	for {
		err = lockByte(f, exclusionByte, windows.LOCKFILE_EXCLUSIVE_LOCK|windows.LOCKFILE_FAIL_IMMEDIATELY)
		if !errors.Is(err, windows.ERROR_LOCK_VIOLATION) {
			break
		}
		if pid, err := lockHolder(path); pid != 0 || err != nil {
			_ = f.Close()
			return nil, &RunningError{PID: pid, NoPID: err}
		}
		time.Sleep(time.Millisecond) // the other process is between its two locks
	}
	if err == nil {
		_, err = fmt.Fprintf(f, "%-10d", os.Getpid()) // long enough to cover an earlier id
	}
	if err == nil {
		err = lockByte(f, validByte, windows.LOCKFILE_EXCLUSIVE_LOCK)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("cannot lock %s: %w", path, err), f.Close())
	}
	return f, nil
}

// lockHolder returns the id of the process that has locked a file, or 0 if there is none.
func lockHolder(path string) (pid int, err error) {
	f, err := os.Open(path)
	if errors.Is(err, os.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	defer func() { _ = f.Close() }()
	if err = lockByte(f, validByte, windows.LOCKFILE_FAIL_IMMEDIATELY); errors.Is(err, windows.ERROR_LOCK_VIOLATION) {
		var id []byte
		if id, err = io.ReadAll(io.LimitReader(f, 10)); err == nil {
			pid, err = strconv.Atoi(strings.TrimSpace(string(id)))
		}
	}
	if err != nil {
		return 0, fmt.Errorf("cannot determine which process has locked %s: %w", path, err)
	}
	return pid, nil
}

// awaitLock waits until no process has the lock of a file.
func awaitLock(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	return lockByte(f, validByte, 0)
}

// suspend fails, and resume does nothing: Windows has no signal that pauses a process.
func suspend(int) error { return errors.ErrUnsupported }

func resume(int) error { return nil }

// endEvent returns the name of the event that asks a process to end. It stands for a signal.
func endEvent(pid int) *uint16 {
	name, _ := windows.UTF16PtrFromString(fmt.Sprint(`Local\parley-end-`, pid)) // the name has no NUL
	return name
}

// requestEnd asks a process to end: see NotifyAllEnd. It kills a process that cannot be asked, such
// as one in another logon session.
func requestEnd(p *os.Process) error {
	event, err := windows.OpenEvent(windows.EVENT_MODIFY_STATE, false, endEvent(p.Pid))
	if err != nil {
		return p.Kill()
	}
	defer func() { _ = windows.CloseHandle(event) }()
	return windows.SetEvent(event)
}

// endRequested returns a context that ends when another process has called requestEnd for this one.
var endRequested = sync.OnceValue(func() context.Context {
	event, err := windows.CreateEvent(nil, 1, 0, endEvent(os.Getpid()))
	if err != nil {
		return context.Background() // then requestEnd kills this process
	}
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		defer cancel()
		_, _ = windows.WaitForSingleObject(event, windows.INFINITE)
	}()
	return ctx
})

func notifyAllEnd(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	stop := context.AfterFunc(endRequested(), func() { cancel(errors.New("another process requested a shutdown")) })
	return ctx, func() {
		stop()
		cancel(nil)
	}
}
