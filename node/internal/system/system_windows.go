package system

import (
	"errors"
	"os"

	"golang.org/x/sys/windows"
)

// IsPortInUse reports whether net.Listen has failed because the port is taken. Windows denies the
// access to a port that is reserved, as by Hyper-V, or that a program has bound exclusively.
func IsPortInUse(err error) bool {
	return errors.Is(err, windows.WSAEADDRINUSE) || errors.Is(err, windows.WSAEACCES)
}

// IsRefused reports whether a connection has failed because nothing listens on the port.
func IsRefused(err error) bool { return errors.Is(err, windows.WSAECONNREFUSED) }

// OpenLog opens or creates a file to append to. The file can be renamed while it is open, which
// os.OpenFile does not allow on Windows.
func OpenLog(path string) (*os.File, error) {
	name, err := windows.UTF16PtrFromString(path)
	var h windows.Handle
	if err == nil {
		h, err = windows.CreateFile(name, windows.FILE_APPEND_DATA|windows.FILE_READ_ATTRIBUTES|windows.SYNCHRONIZE,
			windows.FILE_SHARE_READ|windows.FILE_SHARE_WRITE|windows.FILE_SHARE_DELETE, nil, windows.OPEN_ALWAYS, windows.FILE_ATTRIBUTE_NORMAL, 0)
	}
	if err != nil {
		return nil, &os.PathError{Op: "open", Path: path, Err: err}
	}
	return os.NewFile(uintptr(h), path), nil
}
