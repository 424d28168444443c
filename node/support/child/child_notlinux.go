//go:build unix && !linux

package child

import "syscall"

// endWithParent does nothing on this system. Here, a child must exit by itself when its standard
// input ends: see Start.
func endWithParent(*syscall.SysProcAttr) {}
