package host

import (
	"context"
	"fmt"
	"path/filepath"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/support/advice"
)

// A capital whose data file is deleted goes on with the open file, because the others may need it for
// a majority. It may also have the last copy of the record. So it keeps that in a snapshot, which a
// leader can send, and which Restore can read.

// rescuedFile marks a data folder that has only such snapshots.
const rescuedFile = "rescued"

const rescuedText = "This node's data file was deleted while it was running. The snapshots contain its record; " +
	"\"parley restore\" can read this directory.\n"

// checkData notices if the data file was deleted, moved or replaced.
func (h *Host) checkData() {
	lost := h.stores.Lost()
	switch lostBefore := h.dataLost.Swap(lost); {
	case lost && lostBefore: // not at the first look, because the whole folder may be about to go
		h.rescue(h.ctx)
	case lost:
		h.log.Error("this node is unsaved: " + h.unsaved())
	}
}

// rescue writes a snapshot with all moves, if the data file is gone and the capital's folder is not.
// After an error, the next call tries again.
func (h *Host) rescue(ctx context.Context) {
	onlyDataIsGone := h.unsaved() != "" && h.atHome() && h.hasSettings()
	if !onlyDataIsGone || h.stores.Rescue() != nil {
		return
	}
	if folder := h.config.DataFolder(); !isRescued(folder) && ensureOwner(folder, h.config.Conference, h.config.Capital) == nil {
		_ = identity.WriteFile(filepath.Join(folder, rescuedFile), []byte(rescuedText), 0o600)
	}
	if snapshot, _ := h.stores.LatestSnapshot(); snapshot == nil || snapshot.Index < h.node.Stats().LastMoveIndex {
		_ = h.node.Snapshot(ctx)
	}
}

// unsaved returns what to do if the data file is gone, and "" otherwise.
func (h *Host) unsaved() string {
	if h.stores.Lost == nil || !h.stores.Lost() {
		return ""
	}
	return unsavedAdvice(h.config.DataFolder())
}

func unsavedAdvice(dataFolder string, clusterFlags ...string) string {
	backup := advice.CommandOn("backup", "", append([]string{"-o", "FILE"}, clusterFlags...)...)
	return fmt.Sprintf("its data file was deleted, moved or replaced, so it cannot start again with its data. "+
		"First make a backup: %s. Then stop the node, rename its data directory (%s) if it still exists, "+
		"and start the node again to fetch the record from the others. Do this with one node at a time, "+
		"and wait until %s no longer shows it as waiting. If it does not receive the record, restore the backup",
		backup, dataFolder, advice.CommandOn("status", "", clusterFlags...))
}

func isRescued(folder string) bool {
	return exists(filepath.Join(folder, rescuedFile)) && !hasData(folder)
}

// LacksData reports whether the capital has had a record, but has no data file now.
func (c *Config) LacksData() bool { return c.WasFounded() && !hasData(c.DataFolder()) }

// Rescued reports whether the capital has lost its data file while it ran, and has kept its record in
// a snapshot. It is false again after the next start.
func (c *Config) Rescued() bool {
	return isRescued(c.DataFolder()) && disk.HasSnapshots(c.DataFolder())
}

// setRescuedAside lets a capital start as after a lost disk. It cannot start from its snapshot, since
// it no longer knows how it has voted in Raft.
func setRescuedAside(folder string, log *zap.Logger) error {
	if !isRescued(folder) {
		return nil
	}
	aside, err := setAside(folder, "rescued")
	if err == nil {
		log.Warn("this node lost its data file and will fetch the record from the others. "+
			"Its rescued data was moved to another directory", zap.String("folder", aside))
	}
	return err
}

// rescuedBefore returns the folders in which setRescuedAside has last kept the snapshots of these data folders.
func rescuedBefore(folders ...string) (kept []string) {
	for _, folder := range folders {
		if all := setAsideAs(folder, "rescued"); len(all) > 0 {
			kept = append(kept, all[len(all)-1])
		}
	}
	return kept
}
