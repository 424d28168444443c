//go:build !unix && !windows

package host

import (
	"context"
	"io"
	"os"
)

// This system does not have the locks that locks_unix.go uses. So Conference.Stop does not find
// running capitals. But two processes still cannot use the same data folder, because the database
// in it has a lock of its own.

// noLock is what the function lock returns on this system. It locks nothing.
type noLock struct{}

func (noLock) Close() error { return nil }

func lock(string) (io.Closer, error) { return noLock{}, nil }

func lockHolder(string) (int, error) { return 0, nil }

func awaitLock(string) error { return nil }

// suspend and resume are never called here, because lockHolder finds no process.
func suspend(int) error { return nil }

func resume(int) error { return nil }

func notifyAllEnd(parent context.Context) (context.Context, context.CancelFunc) {
	return context.WithCancel(parent)
}

func requestEnd(p *os.Process) error { return p.Kill() } // this system cannot ask a process to end
