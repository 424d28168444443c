package host

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/internal/format"
	"github.com/parley-sim/parley/node/internal/system"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
)

// DataFormat is the format of a new data folder. It rises to the format of a later log entry before the
// folder holds that entry: see guardData. Folders of the first release are converted when their capital starts,
// and those from oldestDataFormat on only get this number. Folders with any other format are refused and not changed.
const DataFormat = format.Required

const oldestDataFormat = 4

// ownerFile is the file that says to which capital a data folder belongs.
const ownerFile = "owner.json"

// owner is the content of ownerFile: the capital to which a data folder belongs, and the format of
// the folder.
type owner struct {
	Format     int    `json:"format"`     // see DataFormat
	Conference string `json:"conference"` // the name of the conference
	Capital    string `json:"capital"`    // the capital's id
}

// Errors for a data folder that is refused.
var (
	ErrOtherFormat = errors.New("another version of Parley wrote the data directory")
	ErrOtherData   = errors.New("the data directory belongs to another capital")
)

// ensureOwner makes sure that a data folder belongs to a capital. If the folder is new, ensureOwner
// creates it and writes ownerFile. It returns an error if the folder has another owner or format,
// or if it is not new and has no valid ownerFile.
func ensureOwner(folder, conference, capital string) error {
	file := filepath.Join(folder, ownerFile)
	var o owner
	err := readJSON(file, &o)
	if err == nil && o.Format < 1 {
		err = fmt.Errorf(`"format" is missing or invalid in %s`, file)
	}
	switch {
	case errors.Is(err, os.ErrPermission):
		return err
	case errors.Is(err, os.ErrNotExist) && !hasData(folder):
		if err := makeDataFolder(folder); err != nil {
			return err
		}
		return writeJSON(file, owner{DataFormat, conference, capital})
	case err != nil:
		return fmt.Errorf("%w: this file identifies the data directory's capital and format. "+
			"If you have a correct copy of the file, put the copy at this path. Otherwise, rename %s and keep it. "+
			"Then start this node again to fetch the record from the others", err, folder)
	case o.Format > format.Newest, o.Format > firstDataFormat && o.Format < oldestDataFormat:
		return fmt.Errorf("%s: %w: its format is %d, and this version reads formats 1, 2 and %d to %d. Nothing was changed; "+
			"use the version that wrote the directory",
			folder, ErrOtherFormat, o.Format, oldestDataFormat, format.Newest)
	case o.Conference != conference || o.Capital != capital:
		return fmt.Errorf(`%s: %w: it belongs to %s in cluster %s, not to %s in cluster %s. Correct "data" in config.json`, folder, ErrOtherData, o.Capital, o.Conference, capital, conference)
	}
	return nil
}

// makeDataFolder creates a data folder, unless it exists.
func makeDataFolder(folder string) error {
	if _, err := os.Stat(folder); err == nil {
		return nil
	}
	if target, err := os.Readlink(folder); err == nil {
		return fmt.Errorf("%s is a link to %s, which does not exist; mount its disk, or create that directory", folder, target)
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	system.OwnTreeLike(folder, filepath.Dir(folder))
	return nil
}

// ownData gives the files of a capital that runs as root to the owner of the data folder. Otherwise
// the service could not start after somebody has tried the capital by hand.
func (h *Host) ownData() {
	if folder := h.config.DataFolder(); !h.options.Memory && h.atHome() && !h.stores.Replaced() {
		system.OwnTreeLike(filepath.Join(folder, "raft.db"), folder)
		system.OwnTreeLike(filepath.Join(folder, "snapshots"), folder)
	}
}

// openStores opens the stores in the data folder of a capital. If data is damaged, the error says
// what to do.
func openStores(folder string, logger *zap.Logger) (storage.Stores, error) {
	stores, err := disk.OpenWithout(folder, logger, record.ForeignSnapshot)
	return stores, withDamageAdvice(err, folder)
}

// withDamageAdvice adds what to do, if an error says that the data in a folder is damaged.
func withDamageAdvice(err error, folder string) error {
	if errors.Is(err, disk.ErrDamaged) {
		err = fmt.Errorf("%w. Rename %s and keep it. Then start this node again to fetch the record from the others. "+
			"If no more than half of the nodes still have their data, continue from their record: "+
			"restore them from the cluster directory, and list the others with --without. "+
			"Restore a backup only if no node has its data, "+
			`since backups lack the latest moves. See "parley restore --help"`, err, folder)
	}
	return err
}
