package record

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// Entries returns the moves in the backup. The caller must not change them.
func (b *Backup) Entries() []terms.Entry {
	b.decoding.Do(func() { b.entries = b.snapshot.record.Entries() })
	return b.entries
}

// NotIn returns the end of this record, from the first move that the other record does not have in
// the same place.
func (b *Backup) NotIn(other *Backup) []terms.Entry {
	own, theirs, common := b.Entries(), other.Entries(), 0
	for common < min(len(own), len(theirs)) && SameMove(own[common], theirs[common]) {
		common++
	}
	return own[common:]
}

// SameMove reports whether two entries have the same move, made at the same time.
func SameMove(a, b terms.Entry) bool {
	return a.Move.Time == b.Move.Time && a.Move.Digest() == b.Move.Digest()
}

// checkSnapshot compares the index in a snapshot's description, which has no checksum, with the
// state that was just restored from the snapshot. Raft goes on after that index. So if it is too
// high, moves would be skipped.
func (f *FSM) checkSnapshot(stores storage.Stores, meta *raft.SnapshotMeta) error {
	for i := meta.Index; i > f.AppliedIndex(); i-- {
		var entry raft.Log
		switch err := stores.Log.GetLog(i, &entry); {
		case errors.Is(err, raft.ErrLogNotFound), err == nil && i == meta.Index && entry.Term != meta.Term:
			return f.checkApplied(stores, meta) // the log does not show which entries were committed
		case err != nil:
			return err
		case entry.Type == raft.LogCommand:
			return f.skips(meta, i)
		}
	}
	return nil
}

// checkApplied is checkSnapshot for the one move that is known to be committed without the log.
func (f *FSM) checkApplied(stores storage.Stores, meta *raft.SnapshotMeta) error {
	applied, err := stores.LastApplied()
	if err == nil && f.AppliedIndex() < applied && applied <= meta.Index {
		return f.skips(meta, applied)
	}
	return err
}

func (f *FSM) skips(meta *raft.SnapshotMeta, move uint64) error {
	return fmt.Errorf("%w: the meta.json of the snapshot %s says that it ends at log index %d, but it ends at %d, "+
		"and lacks the moves at index %d", storage.ErrDamaged, meta.ID, meta.Index, f.AppliedIndex(), move)
}
