//go:build !windows

package system

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
)

// IsPortInUse reports whether net.Listen has failed because the port is taken.
func IsPortInUse(err error) bool { return errors.Is(err, syscall.EADDRINUSE) }

// IsRefused reports whether a connection has failed because nothing listens on the port.
func IsRefused(err error) bool { return errors.Is(err, syscall.ECONNREFUSED) }

// OpenLog opens or creates a file to append to. The file can be renamed while it is open.
func OpenLog(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err == nil {
		OwnLike(f, filepath.Dir(path))
	}
	return f, err
}
