// Package system hides what differs between operating systems: who owns a new file, how a busy port
// is reported, whether an open file can be renamed, and whether a path still names the same folder.
// It knows nothing of capitals.
package system

import (
	"errors"
	"fmt"
)

// ErrPortInUse means that a port cannot be opened because it is taken.
var ErrPortInUse = errors.New("the port is in use")

// ListenError returns the error of a net.Listen. If the port is taken, the result wraps
// ErrPortInUse, and says where a person can choose another port.
func ListenError(err error, where string) error {
	if !IsPortInUse(err) {
		return err
	}
	return fmt.Errorf("%w; stop that process, or choose another port %s: %w", ErrPortInUse, where, err)
}
