//go:build unix

package console

import (
	"os"
	"os/signal"
	"syscall"

	"golang.org/x/sys/unix"
)

// WasTyped reports whether this process leads the foreground group of a terminal. A shell makes a
// typed command that leader. In a script, the script leads.
func WasTyped(fd int) bool {
	foreground, err := unix.IoctlGetInt(fd, unix.TIOCGPGRP)
	return err == nil && foreground == os.Getpid()
}

// FailReadsInBackground makes a read of the terminal fail after Ctrl-Z and bg. By default, the read
// would stop the process each time it continues, and only kill -9 could end it.
func FailReadsInBackground() { signal.Ignore(syscall.SIGTTIN) }
