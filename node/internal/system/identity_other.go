//go:build !linux && !darwin && !windows

package system

import "os"

// FileIdentity returns "", because no stable identity of files is known on this system.
func FileIdentity(*os.File) string { return "" }
