package storage

import "github.com/hashicorp/raft"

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
	var entry raft.Log
	if index <= saved || s.Log.GetLog(index, &entry) != nil || entry.Term != raftTerm {
		return saved, nil // a log that lacks the noted entry may have uncommitted ones before that index
	}
	return index, nil
}

// NoteCommitted writes the CommitNote, if the stores have one.
func (s *SafeStores) NoteCommitted(index, raftTerm uint64) {
	if s.committed != nil {
		s.committed.Raise(index, raftTerm)
	}
}
