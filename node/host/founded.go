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

const foundedText = "This node's cluster was created before. While this file exists, the node will not create the\n" +
	"cluster again, even if its data directory is empty.\n"

func (c *Config) foundedPath() string { return filepath.Join(c.folder, FoundedFile) }

// WasFounded reports whether the capital's folder has [FoundedFile].
func (c *Config) WasFounded() bool {
	_, err := os.Lstat(c.foundedPath())
	return !errors.Is(err, os.ErrNotExist)
}

// WriteFounded writes [FoundedFile], so that the capital waits for a record instead of founding the conference.
func (c *Config) WriteFounded() error {
	return identity.WriteFile(c.foundedPath(), []byte(foundedText), 0o600)
}

// markFounded writes FoundedFile, if the capital has a record on disk.
func (h *Host) markFounded() {
	if h.options.Memory || h.options.Founded || h.config.WasFounded() || h.node.Moves().Len() == 0 {
		return
	}
	if !h.atHome() || !h.hasSettings() {
		return
	}
	if err := h.config.WriteFounded(); err != nil {
		h.log.Warn("cannot mark the cluster as created in this node's directory. If all nodes lost their data directories, "+
			"they would create an empty cluster. To prevent this, start them with --founded from now on", zap.Error(err))
	}
}
