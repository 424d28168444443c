//go:build linux || darwin

package processes

import (
	"os"
	"syscall"
)

// tryLock locks a file or a folder until f is closed. It returns false if another os.File has the
// lock, even one of this process.
func tryLock(f *os.File) bool {
	return syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil
}
