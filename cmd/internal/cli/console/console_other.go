//go:build !windows

package console

import (
	"errors"
	"syscall"
)

// enableColours returns true: outside Windows, terminals interpret ANSI colours already.
func enableColours(int) bool { return true }

func isDiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}
