package disk

import (
	"fmt"
	"os"
	"path/filepath"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/storage"
)

// Foreign returns the id of a snapshot that does not belong to the log in the stores, or "". Only a
// caller that can read snapshots knows this. The stores have not been checked for damage yet.
type Foreign func(storage.Stores) (snapshot string)

// setAside moves the foreign snapshots out of the folder of the snapshots. If the data folder is
// only read, a foreign snapshot is an error.
func (foreign Foreign) setAside(dir string, stores storage.Stores, logger *zap.Logger, readOnly bool) error {
	if foreign == nil {
		return nil
	}
	for id := foreign(stores); id != ""; id = foreign(stores) {
		path, aside := filepath.Join(dir, snapshotsFolder, id), filepath.Join(dir, "foreign-"+id)
		if readOnly {
			return fmt.Errorf("%s is a snapshot of a different cluster with the same name; move it out of the directory", path)
		}
		if err := os.Rename(path, aside); err != nil {
			return fmt.Errorf("a snapshot of a different cluster with the same name cannot be set aside: %w", err)
		}
		logger.Warn("a snapshot belongs to a different cluster with the same name, so it was set aside", zap.String("path", aside))
	}
	return nil
}
