//go:build !unix && !windows

package attach

import (
	"errors"
	"io"
)

// lock fails, because these systems cannot run a cluster.
func lock(string) (io.Closer, error) { return nil, errors.ErrUnsupported }
