package disk

import (
	"slices"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// startLog keeps the entries after the snapshot, as checkEntries has read them. A start reads each of
// them three more times, once for the record and twice in Raft, and decoding them would be most of its work.
type startLog struct {
	raft.LogStore
	entries atomic.Pointer[[]raft.Log] // with consecutive indexes; nil after release
}

func (s *startLog) release() { s.entries.Store(nil) }

// find returns the entry with an index, or nil if it is not kept.
func (s *startLog) find(index uint64) *raft.Log {
	p := s.entries.Load()
	if p == nil || len(*p) == 0 {
		return nil
	}
	if at := index - (*p)[0].Index; at < uint64(len(*p)) {
		return &(*p)[at]
	}
	return nil
}

func (s *startLog) GetLog(index uint64, l *raft.Log) error {
	if kept := s.find(index); kept != nil {
		*l = *kept
		return nil
	}
	return s.LogStore.GetLog(index, l)
}

func (s *startLog) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

func (s *startLog) StoreLogs(logs []*raft.Log) error {
	if slices.ContainsFunc(logs, func(l *raft.Log) bool { return s.find(l.Index) != nil }) {
		s.release()
	}
	return s.LogStore.StoreLogs(logs)
}

func (s *startLog) DeleteRange(first, last uint64) error {
	s.release()
	return s.LogStore.DeleteRange(first, last)
}
