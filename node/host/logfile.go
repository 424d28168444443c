package host

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"

	"github.com/parley-sim/parley/node/internal/system"
)

// MaxLogBytes is the size at which a capital's log file is full: see [OpenLog].
const MaxLogBytes = 8 << 20

// OpenLog opens the file for a capital's log messages. New messages are added at the end of the
// file. When the file is full, a new one begins. The full file is renamed, for example from
// node.log to node.log.1, and replaces an older node.log.1.
func OpenLog(path string) (io.Writer, error) { return openLog(path, MaxLogBytes) }

// logFile is a file of limited size for log messages. If the process crashes, Go's runtime writes
// the reason to the file, too. Several goroutines can call Write at the same time.
type logFile struct {
	path   string
	limit  int64        // size in bytes at which the file is full
	folder *system.Mark // of the file; no new file is made in another folder

	mu   sync.Mutex // protects file and size
	file *os.File
	size int64 // size of the file in bytes; counted from 0 again if no new file could be made
}

func openLog(path string, limit int64) (*logFile, error) {
	folder, err := system.MarkFolder(filepath.Dir(path))
	if err != nil {
		return nil, err
	}
	l := &logFile{path: path, limit: limit, folder: folder}
	return l, l.open()
}

// open opens the file, and closes the one that was open before.
func (l *logFile) open() error {
	file, err := system.OpenLog(l.path)
	if err != nil {
		return err
	}
	info, err := file.Stat()
	if err = errors.Join(err, debug.SetCrashOutput(file, debug.CrashOptions{})); err != nil {
		return errors.Join(err, file.Close())
	}
	if l.file != nil {
		_ = l.file.Close()
	}
	l.file, l.size = file, info.Size()
	return nil
}

// Write appends b to the file. If b does not fit into the file, Write first begins a new one.
func (l *logFile) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.size > 0 && l.size+int64(len(b)) > l.limit && l.folder.InPlace() {
		err := os.Rename(l.path, l.path+".1")
		// ErrNotExist means that there is no file to rename. For example, an earlier Write has
		// renamed the file, but could not open a new one.
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			err = l.open()
		}
		if err != nil {
			l.size = 0 // try again only after l.limit more bytes
			_, _ = fmt.Fprintf(l.file, "parley: cannot rotate the log %s, so it will grow beyond its size limit: %v\n", l.path, err)
		}
	}
	n, err := l.file.Write(b)
	l.size += int64(n)
	return n, err
}
