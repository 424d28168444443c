package system

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// FileIdentity returns a text that stays the same when a file is written or renamed and when the machine restarts,
// and that no later copy has. It is "" if the system keeps nothing like that.
//
// On Linux that is the birth time, which no program can set. Device numbers can change at a restart, as can the inode
// numbers of FAT, overlay and network file systems.
func FileIdentity(f *os.File) string {
	var x unix.Statx_t
	err := unix.Statx(int(f.Fd()), "", unix.AT_EMPTY_PATH, unix.STATX_BTIME, &x)
	if err != nil || x.Mask&unix.STATX_BTIME == 0 {
		return ""
	}
	return fmt.Sprintf("%d.%09d", x.Btime.Sec, x.Btime.Nsec)
}
