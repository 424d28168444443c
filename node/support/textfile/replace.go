package textfile

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Replace is like [os.WriteFile], but at every moment, also after a power cut, the file has either the
// old or the new content. If last is not nil, it gets the new file when that is on the disk, and still has
// another name. An error from it leaves the old file in place.
func Replace(path string, content []byte, mode fs.FileMode, last func(*os.File) error) error {
	temporary := filepath.Join(filepath.Dir(path), ".new-"+rand.Text())
	f, err := os.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	defer func() { _ = os.Remove(f.Name()) }() // does nothing if the file was renamed

	_, err = f.Write(content)
	err = errors.Join(err, f.Sync())
	if err == nil && last != nil {
		err = errors.Join(last(f), f.Sync()) // it may have set the owner or the mode
	}
	if err := errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err := os.Rename(f.Name(), path); err != nil {
		return err
	}
	if folder, err := os.Open(filepath.Dir(path)); err == nil { // without this, a power cut could undo the renaming
		_ = folder.Sync() // some systems do not support this
		_ = folder.Close()
	}
	return nil
}
