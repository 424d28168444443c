package host

import (
	"errors"
	"os"
	"path/filepath"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/identity"
)

// FoundedFile says that the conference exists. It is beside config.json, not in the data folder: if
// no data volume is mounted, the capitals must wait, and not found an empty conference.
const FoundedFile = "founded"

const foundedText = "This capital has had the record of its conference. While this file exists, the capital does not found the\n" +
	"conference again, even if its data folder is empty.\n"

func (c *Config) foundedPath() string { return filepath.Join(c.folder, FoundedFile) }

// wasFounded reports whether the capital has had a record before.
func (c *Config) wasFounded() bool {
	_, err := os.Stat(c.foundedPath())
	return !errors.Is(err, os.ErrNotExist)
}

func (c *Config) writeFounded() error {
	return identity.WriteFile(c.foundedPath(), []byte(foundedText), 0o600)
}

// markFounded writes FoundedFile, if the capital has a record on disk.
func (h *Host) markFounded() {
	if h.options.Memory || h.options.Founded || h.config.wasFounded() || len(h.node.Record()) == 0 {
		return
	}
	if !h.atHome() || !h.hasSettings() {
		return
	}
	if err := h.config.writeFounded(); err != nil {
		h.log.Warn("this capital cannot note in its folder that the cluster is founded. If the data folders of all capitals were missing, "+
			"they would found an empty cluster. To prevent this, start them with --founded from now on", zap.Error(err))
	}
}
