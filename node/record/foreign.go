package record

import (
	"io"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// ForeignSnapshot returns the id of the latest snapshot if it belongs to another founding than the
// log, and "" otherwise. Such a snapshot is valid in itself, even with the same charter and keys.
// What cannot be read is not called foreign: other checks report damage.
func ForeignSnapshot(stores storage.Stores) (id string) {
	own, _ := stores.History()
	meta, _ := stores.LatestSnapshot()
	if own == "" || meta == nil {
		return ""
	}
	if history := snapshotHistory(stores, meta.ID); history == "" || history == own {
		return ""
	}
	// A restored snapshot also ends in another history. But then the log has moves only after it, and
	// they do not found the conference.
	index, first := firstMove(stores.Log)
	if first == nil || index > meta.Index && first.Verb != terms.VerbCharter {
		return ""
	}
	return meta.ID
}

// snapshotHistory returns the history of the last move in a snapshot, or "". It checks no signature,
// which would double the time of a start.
func snapshotHistory(stores storage.Stores, id string) string {
	_, content, err := stores.Snapshots.Open(id)
	if err != nil {
		return ""
	}
	defer func() { _ = content.Close() }() // it was only read
	b, err := io.ReadAll(content)
	s := &snapshot{}
	if err != nil || s.decode(b) != nil || len(s.log) == 0 {
		return ""
	}
	last, err := decode(s.log[len(s.log)-1].Data)
	if err != nil {
		return ""
	}
	return last.Moves[0].History
}

// firstMove returns the first move in a log and its index, or nil.
func firstMove(log raft.LogStore) (index uint64, move *terms.Move) {
	first, _ := log.FirstIndex()
	for i := first; ; i++ {
		var entry raft.Log
		if log.GetLog(i, &entry) != nil {
			return 0, nil
		}
		if s, err := decode(entry.Data); entry.Type == raft.LogCommand && err == nil {
			return i, &s.Moves[0]
		}
	}
}
