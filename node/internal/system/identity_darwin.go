package system

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// FileIdentity returns a file's inode number on APFS and HFS+, which keep it and do not use it again, and otherwise "".
// The birth time would not do, because a copy can have the same.
func FileIdentity(f *os.File) string {
	var volume unix.Statfs_t
	var file unix.Stat_t
	if unix.Fstatfs(int(f.Fd()), &volume) != nil || unix.Fstat(int(f.Fd()), &file) != nil {
		return ""
	}
	if kind := unix.ByteSliceToString(volume.Fstypename[:]); kind != "apfs" && kind != "hfs" {
		return ""
	}
	return fmt.Sprint(file.Ino)
}
