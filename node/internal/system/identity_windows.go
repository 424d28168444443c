package system

import (
	"fmt"
	"os"

	"golang.org/x/sys/windows"
)

// FileIdentity returns a file's id on a volume that can open files by their ids, as NTFS can, and otherwise "".
// On FAT, the id changes when a file is renamed or the volume is defragmented.
func FileIdentity(f *os.File) string {
	handle := windows.Handle(f.Fd())
	var flags uint32
	err := windows.GetVolumeInformationByHandle(handle, nil, 0, nil, nil, &flags, nil, 0)
	if err != nil || flags&windows.FILE_SUPPORTS_OPEN_BY_FILE_ID == 0 {
		return ""
	}
	var file windows.ByHandleFileInformation
	if windows.GetFileInformationByHandle(handle, &file) != nil {
		return ""
	}
	return fmt.Sprintf("%d.%d", file.FileIndexHigh, file.FileIndexLow)
}
