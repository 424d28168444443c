package storage

import (
	"errors"

	"github.com/hashicorp/raft"
)

// CommitNote keeps the position of the latest log entry that is known to be committed. It is cheap enough to write
// before each acknowledgement. It outlasts a crash of the process, but need not outlast a power loss.
type CommitNote interface {
	// Raise notes a position, unless a higher index was noted since the start. Any goroutine may call it.
	Raise(index, raftTerm uint64)

	// Position returns the noted position, or zeros if there is none.
	Position() (index, raftTerm uint64)
}

// LastApplied returns the index up to which the log is known to be committed, or 0. It is the later of the index that
// [SafeStores.SaveApplied] has stored and that of the CommitNote.
func (s Stores) LastApplied() (uint64, error) {
	saved, err := s.number(appliedKey)
	if err != nil || s.Committed == nil {
		return saved, err
	}
	index, raftTerm := s.Committed.Position()
	if index <= saved || !s.hasEntry(index, raftTerm) {
		return saved, nil // a log that lacks the noted entry may have uncommitted ones before that index
	}
	return index, nil
}

// LostIndex returns a log index that is noted as committed, although neither the log nor a snapshot has that entry.
// It is 0 if there is none. A note is written only when its entry is on the disk, so no power loss can cause this.
func (s Stores) LostIndex() (uint64, error) {
	saved, savedErr := s.number(appliedKey)
	last, lastErr := s.Log.LastIndex()
	snapshot, err := s.LatestSnapshot()
	if err := errors.Join(savedErr, lastErr, err); err != nil {
		return 0, err
	}
	var covered uint64
	if snapshot != nil {
		covered = snapshot.Index
	}
	if s.Committed != nil {
		if index, raftTerm := s.Committed.Position(); index > covered && !s.hasEntry(index, raftTerm) {
			return index, nil
		}
	}
	if saved > max(last, covered) {
		return saved, nil
	}
	return 0, nil
}

func (s Stores) hasEntry(index, raftTerm uint64) bool {
	var entry raft.Log
	return s.Log.GetLog(index, &entry) == nil && entry.Term == raftTerm
}

// ClearApplied deletes the index that [SafeStores.SaveApplied] has stored.
func (s Stores) ClearApplied() error { return s.Stable.SetUint64([]byte(appliedKey), 0) }

// NoteCommitted writes the CommitNote, if the stores have one.
func (s *SafeStores) NoteCommitted(index, raftTerm uint64) {
	if s.committed != nil {
		s.pending.begin()
		defer s.pending.end()
		s.committed.Raise(index, raftTerm)
	}
}
