package host

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/record"
)

// firstDataFormat is the highest format of the first release's data folders.
const firstDataFormat = 2

// convertData makes a data folder of the first release one of today, and keeps a copy of the old
// folder beside it. It does nothing to other folders.
//
// Raft's log, terms and votes stay as they are, because package record reads the old entries. So
// each capital converts on its own, and Raft evens out logs of different lengths as after any stop.
// The first leader chooses the id of the new history, so each conversion gets another one.
// The format in ownerFile changes last: until then, the conversion can be repeated.
func convertData(folder string, log *zap.Logger) error {
	var o owner
	if err := readJSON(filepath.Join(folder, ownerFile), &o); err != nil || o.Format > firstDataFormat {
		return err
	}
	stores, err := openStores(folder, log)
	if err != nil {
		return err
	}
	_, _, err = record.Salvage(stores, o.Capital)
	if errors.Is(err, record.ErrNoRecord) {
		err = nil
	}
	if err = errors.Join(err, stores.Close()); err != nil {
		return fmt.Errorf("%s has format %d, and was not converted: %w", folder, o.Format, err)
	}
	kept := fmt.Sprintf("%s.format-%d", folder, o.Format)
	if err := keepCopy(folder, kept); err != nil {
		return fmt.Errorf("%s has format %d and was not converted because a copy could not be saved: %w. "+
			"Make room for the copy and allow this user to write to the parent directory, or restore a backup; "+
			`see "parley restore --help"`, folder, o.Format, err)
	}
	if stores, err = openStores(folder, log); err != nil {
		return err
	}
	used, err := stores.Used()
	if used {
		err = stores.SetConverted()
	}
	o.Format = DataFormat
	if err = errors.Join(err, stores.Close()); err != nil {
		return err
	}
	if err := writeJSON(filepath.Join(folder, ownerFile), o); err != nil {
		return err
	}
	log.Warn("converted the data directory from an earlier version, and kept a copy of the original", zap.String("copy", kept))
	return nil
}

// keepCopy copies a folder. The copy gets its name only when it is whole and on the disk. An earlier
// copy of this name gets another one, because the old version may have run again since.
func keepCopy(folder, name string) error {
	unfinished := name + ".unfinished"
	if err := os.RemoveAll(unfinished); err != nil {
		return err
	}
	from := os.DirFS(folder)
	err := fs.WalkDir(from, ".", func(path string, entry fs.DirEntry, err error) error {
		to := filepath.Join(unfinished, filepath.FromSlash(path))
		switch {
		case path == "lost+found": // of a mounted disk; only root can read it
			return fs.SkipDir
		case err != nil:
			return err
		case entry.IsDir():
			return os.Mkdir(to, 0o700)
		}
		content, err := fs.ReadFile(from, path)
		if err != nil {
			return err
		}
		return identity.WriteFile(to, content, 0o600)
	})
	if err != nil {
		return errors.Join(err, os.RemoveAll(unfinished))
	}
	if _, err := moveAway(name); err != nil {
		return err
	}
	return rename(unfinished, name)
}
