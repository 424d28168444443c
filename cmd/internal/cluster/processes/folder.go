package processes

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// A run on a cluster removes its temporary folder at the end. If the run is killed, the folder
// stays. So each run marks and locks its folder, and the next run removes old marked folders that are not locked.

const (
	folderPrefix = "parley-cluster-" // the names of the folders begin with this
	markerFile   = ".temporary"      // holds the name of its folder, so that a copied or renamed folder is not marked
	minAge       = time.Minute       // a newer folder is not removed, since its run has perhaps not locked it yet
)

// NewFolder creates a temporary folder for a cluster.
func NewFolder() (folder string, remove func(), err error) {
	folder, release, err := newFolder(os.TempDir())
	if err != nil {
		return "", nil, err
	}
	return folder, func() {
		_ = os.RemoveAll(folder) // otherwise a later run removes it
		release()
	}, nil
}

// empty removes all that is in a folder, which keeps its lock.
func empty(folder string) error {
	entries, err := os.ReadDir(folder)
	for _, x := range entries {
		err = errors.Join(err, os.RemoveAll(filepath.Join(folder, x.Name())))
	}
	return err
}

// newFolder first removes the old folders that killed runs have left in a directory. Then it
// creates a folder there for a new run, and locks this folder. Call release to unlock it.
func newFolder(dir string) (folder string, release func(), err error) {
	removeOld(dir, time.Now().Add(-minAge))
	if folder, err = os.MkdirTemp(dir, folderPrefix); err != nil {
		return "", nil, err
	}
	lock, err := os.Open(folder)
	if err != nil {
		return folder, func() {}, err
	}
	tryLock(lock) // the folder is new, so nobody else has locked it
	return folder, func() { _ = lock.Close() }, mark(folder)
}

// mark allows later runs to remove a folder.
func mark(folder string) error {
	return os.WriteFile(filepath.Join(folder, markerFile), []byte(filepath.Base(folder)), 0o600)
}

func isMarked(folder string) bool {
	name, err := os.ReadFile(filepath.Join(folder, markerFile))
	return err == nil && string(name) == filepath.Base(folder)
}

// removeOld removes the folders that killed runs have left, if they were last changed before the
// given time. It ignores errors, since a folder can belong to another user.
func removeOld(dir string, before time.Time) {
	old, err := fs.Glob(os.DirFS(dir), folderPrefix+"*")
	if err != nil {
		return
	}
	for _, name := range old {
		folder := filepath.Join(dir, name)
		if info, err := os.Lstat(folder); err != nil || !info.IsDir() || !info.ModTime().Before(before) {
			continue
		}
		lock, err := os.Open(folder)
		if err != nil {
			continue
		}
		if isMarked(folder) && tryLock(lock) {
			_ = os.RemoveAll(folder)
		}
		_ = lock.Close()
	}
}
