package host

import (
	"errors"
	"fmt"
	"path/filepath"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/system"
)

// ErrFolderGone means that a capital with [Options.EndWithFolder] must end.
var ErrFolderGone = errors.New("its directory was deleted, moved or replaced")

// homeInterval is the time between two looks whether a capital must end with its folder.
const homeInterval = 200 * time.Millisecond

// home is the folder from which a capital was started.
type home struct {
	folder *system.Mark
	lock   *system.Mark // by this file, parley down finds the process; nil without Options.EndWithFolder
	gone   atomic.Bool  // checkHome has failed; this lasts even if the folder comes back
}

// markHome remembers the capital's folder.
func (h *Host) markHome() (err error) {
	if h.options.EndWithFolder {
		h.home.lock, _ = system.MarkOpenFile(h.config.lockPath()) // a capital in memory has none
	}
	if h.config.folder != "" { // settings that a program has made come from no folder
		h.home.folder, err = system.MarkFolder(h.config.folder)
	}
	return err
}

// atHome reports whether the paths of the settings still lead into the capital's own folder. If not,
// the capital must neither write nor read there, except for its keys: see mayLoadKeys.
func (h *Host) atHome() bool {
	return !h.home.gone.Load() && h.home.folder.InPlace() && h.home.lock.InPlace()
}

// mayLoadKeys reports whether changed keys are this capital's. After a deployment has swapped its
// folder, they are if they include its signing key: another founding can have the same names, but not that.
func (h *Host) mayLoadKeys(id *identity.Identity) bool {
	if h.atHome() {
		return true
	}
	_, err := identity.CheckSigningKey(h.config.IdentityFolder(), id.Signing().PublicKey())
	if err != nil {
		h.sparseLog.Error("the old keys and certificates stay in use, because the node's directory was deleted or replaced, "+
			"and its path now lacks this node's signing key", zap.Error(err))
	}
	return err == nil
}

// hasSettings reports whether the capital's folder still has its config.json, and so is not being emptied.
func (h *Host) hasSettings() bool { return exists(filepath.Join(h.config.folder, ConfigFile)) }

// checkHome returns an error if the capital must end with its folder, and reports it once to Failed.
// A capital whose data alone was deleted goes on, because it may have the last copy: see rescue.go.
func (h *Host) checkHome() error {
	if !h.options.EndWithFolder {
		return nil
	}
	otherData := h.stores.Replaced != nil && h.stores.Replaced()
	if h.atHome() && !otherData {
		return nil
	}
	cause := ErrFolderGone.Error()
	switch {
	case !h.home.folder.InPlace() || !h.hasSettings():
	case otherData:
		cause = "its data file was overwritten or replaced"
	case !h.home.lock.InPlace():
		cause = "the file " + nodeLockFile + `, which "parley down" uses to find it, is missing from its directory`
	}
	err := &failure{fmt.Sprintf("%s's node is shutting down because %s",
		h.config.Capital, cause), ErrFolderGone} // every client gets this text
	if !h.home.gone.Swap(true) {
		h.failed <- fmt.Errorf("%w: %s", err, h.config.folder)
	}
	return err
}

// Gone reports whether the folder was deleted, moved or replaced since [Conference.Lock]. Its path may
// then name the folder of other processes.
func (c *Conference) Gone() bool { return !c.locked.InPlace() }

// WhatIsGone returns the path that makes [Conference.Gone] true: the folder, or only the lock file in it.
func (c *Conference) WhatIsGone() string {
	if c.around.InPlace() && IsConference(c.Folder) {
		return c.lockPath()
	}
	return c.Folder
}
