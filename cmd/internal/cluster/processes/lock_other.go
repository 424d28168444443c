//go:build !linux && !darwin

package processes

import "os"

// tryLock locks nothing on systems other than Linux and macOS. So the folders of killed runs are
// not removed there.
func tryLock(*os.File) bool { return false }
