//go:build !unix && !windows

package child

import (
	"os"
	"syscall"
)

// attributes returns no settings: the child stays in the process group of its parent.
func attributes(bool) *syscall.SysProcAttr { return nil }

// killGroup kills only the process itself. The children of the process continue.
func killGroup(p *os.Process) { _ = p.Kill() }
