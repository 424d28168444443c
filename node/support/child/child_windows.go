package child

import (
	"os"
	"syscall"

	"golang.org/x/sys/windows"
)

// attributes returns settings that give a process its own group, so that Ctrl-C does not reach it.
// A detached process also gets its own hidden console, so that it outlives the user's console.
func attributes(detached bool) *syscall.SysProcAttr {
	flags := uint32(windows.CREATE_NEW_PROCESS_GROUP)
	if detached {
		flags |= windows.CREATE_NO_WINDOW
	}
	return &syscall.SysProcAttr{CreationFlags: flags}
}

// killGroup kills only the process itself. The children of the process continue.
func killGroup(p *os.Process) { _ = p.Kill() }
