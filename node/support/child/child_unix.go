//go:build unix

package child

import (
	"os"
	"syscall"
)

// attributes returns settings that give a process its own group or, if it is detached, its own
// session.
func attributes(detached bool) *syscall.SysProcAttr {
	if detached {
		return &syscall.SysProcAttr{Setsid: true}
	}
	attr := &syscall.SysProcAttr{Setpgid: true}
	endWithParent(attr)
	return attr
}

// killGroup kills a process and its children. If all have already ended, the error does not matter.
func killGroup(p *os.Process) { _ = syscall.Kill(-p.Pid, syscall.SIGKILL) }
