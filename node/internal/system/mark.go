package system

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// Mark remembers which file or folder a path has named. People delete, move and replace folders while
// a process runs, and then the same path names something else. A nil Mark is always in place.
type Mark struct {
	path string
	info fs.FileInfo
	open *os.File // while it is open, the system gives its inode number to no other folder
}

// MarkFolder marks the folder at a path. Close the result.
func MarkFolder(path string) (*Mark, error) {
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrPermission) { // a folder can be usable, although it cannot be listed
		return MarkOpenFile(path)
	}
	if err != nil {
		return nil, err
	}
	info, err := f.Stat()
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &Mark{path, info, f}, nil
}

// MarkOpenFile marks a file that this process keeps open. It does not open the file again, since a
// process that closes a file loses its POSIX locks on it.
func MarkOpenFile(path string) (*Mark, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	return &Mark{path: path, info: info}, nil
}

// Missing reports whether the path names nothing now.
func (m *Mark) Missing() bool {
	if m == nil {
		return false
	}
	_, err := os.Stat(m.path)
	return isMissing(err)
}

// Replaced reports whether the path names something else now.
func (m *Mark) Replaced() bool {
	if m == nil {
		return false
	}
	now, err := os.Stat(m.path)
	return err == nil && !os.SameFile(m.info, now)
}

// InPlace reports whether the path still names what was marked. An error of the disk, or a lack of
// rights, is no proof of the contrary.
func (m *Mark) InPlace() bool {
	if m == nil {
		return true
	}
	now, err := os.Stat(m.path)
	if err != nil {
		return !isMissing(err)
	}
	return os.SameFile(m.info, now)
}

func isMissing(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
}

// Close releases the folder.
func (m *Mark) Close() {
	if m != nil && m.open != nil {
		_ = m.open.Close() // it was only read
	}
}
