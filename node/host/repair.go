package host

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// WaitAndRepair waits until ctx ends or the capital fails. If the capital's record differs from
// that of a majority, WaitAndRepair repairs the record and waits again. But if a repair has led to
// the same fork, the capital stays forked, and its status says why. WaitAndRepair returns the host
// that the caller must close, or nil if the capital is closed already.
func (h *Host) WaitAndRepair(ctx context.Context) (*Host, error) {
	for {
		select {
		case <-ctx.Done():
			return h, nil
		case err := <-h.Failed():
			if !errors.Is(err, node.ErrForked) {
				return h, err
			}
		}
		if why := h.sameForkAgain(); why != "" {
			h.unrepaired.Store(why)
			h.log.Error("this node's record differs from the quorum's. " + why)
			continue
		}
		if !Pause(ctx, repairPause) {
			return h, nil
		}
		var err error
		if h, err = h.Repair(ctx); ctx.Err() != nil {
			return h, nil
		} else if err != nil {
			return nil, err
		}
	}
}

// repairPause is the time between a fork and its repair.
const repairPause = time.Second

// sameForkAgain returns what to do if the last repair has brought back the record that it had set
// aside, and "" otherwise. It compares with the copy on disk, so a restart does not repair again.
func (h *Host) sameForkAgain() string {
	earlier, kept := h.beforeRepair, ""
	if !h.options.Memory {
		copies := setAsideAs(h.config.DataFolder(), "forked")
		if restored, _ := h.stores.RestoredHash(); len(copies) == 0 || restored != "" { // a restored record comes from no repair
			return ""
		}
		latest := copies[len(copies)-1]
		earlier, _ = readApplied(latest) // after an error, the beginning of the record is enough
		kept = " Its record from before the repair is in " + latest + "."
	}
	now := h.node.Record()
	both := min(len(now), len(earlier))
	if both == 0 || !slices.EqualFunc(now[:both], earlier[:both], record.SameMove) {
		return ""
	}
	return "A repair led to the same fork, so the node will not try again." + kept + " The nodes probably apply the same log " +
		"in different ways; run the same version of Parley everywhere, and start this node again. If it stays forked, " +
		`choose the correct record; see "parley restore --help"`
}

// readApplied returns the applied moves in a data folder that is not in use. With an error, it returns those it could read.
func readApplied(folder string) ([]terms.Entry, error) {
	return readRecord(folder, storage.Stores.LastApplied)
}

// readLogged is like readApplied, but also returns the moves that the folder does not mark as applied.
func readLogged(folder string) ([]terms.Entry, error) {
	return readRecord(folder, func(s storage.Stores) (uint64, error) { return s.Log.LastIndex() })
}

// readRecord returns the moves in a data folder, up to the log index that lastIndex chooses.
func readRecord(folder string, lastIndex func(storage.Stores) (uint64, error)) ([]terms.Entry, error) {
	stores, err := disk.Inspect(folder)
	if err != nil {
		return nil, err
	}
	defer func() { _ = stores.Close() }() // they were only read
	last, indexErr := lastIndex(stores)
	f := record.NewFSM(record.Options{})
	_, err = f.Load(stores, last)
	return f.Moves().Entries(), errors.Join(indexErr, err)
}

// Repair repairs a capital whose record differs from that of a majority. It closes the capital, and
// starts the capital again without a record. Then the capital receives the others' record. If the
// old record is on disk, Repair first moves it to another folder, and logs the path of this folder.
// After an error, the capital stays closed.
func (h *Host) Repair(ctx context.Context) (*Host, error) {
	atHome := h.atHome() && (h.options.Memory || !h.stores.Replaced())
	if err := h.Close(ctx); err != nil {
		return nil, fmt.Errorf("%s's record differs from the quorum's, and was not repaired, "+
			"because there was an error when the node closed: %w. Start the node again to repair its record", h.config.Capital, err)
	}
	if !atHome {
		return nil, fmt.Errorf("%s's record differs from the quorum's, and was not repaired, because %w",
			h.config.Capital, ErrFolderGone)
	}
	if !h.options.Memory {
		aside, err := setAside(h.config.DataFolder(), "forked")
		if err != nil {
			return nil, fmt.Errorf("%s's record differs from the quorum's, and was not repaired, "+
				"because it could not be moved to another directory: %w. Move the content of %s to another directory, "+
				"and start the node again to fetch the other nodes' record", h.config.Capital, err, h.config.DataFolder())
		}
		h.log.Error("this node's record differs from the quorum's. The old record was moved to another directory, "+
			"and the node will fetch the record from the others", zap.String("folder", aside))
	}
	repaired, err := Start(ctx, h.config, h.options)
	if err == nil && h.options.Memory {
		repaired.beforeRepair = h.node.Record()
	}
	return repaired, err
}
