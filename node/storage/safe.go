package storage

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"
)

// ErrCrashed: a write was refused, because SafeStores.Crash was called before.
var ErrCrashed = errors.New("the node has crashed")

// SafeStores wraps a capital's stores for Raft. It works around faults of hashicorp/raft v1.8.0:
//
//   - When a capital votes, Raft first stores the Raft term of the vote, and then the candidate.
//     After a crash between the two writes, the stored vote would be for the candidate of the
//     previous vote, whose log may lack committed moves. So the candidate is stored first.
//   - Raft panics if it cannot store its Raft term, for example on a full disk. So the Raft term
//     stays in memory until it can be stored. Until then, the capital stores no entry and gives no
//     vote.
//   - Raft deletes entries that the record needs: see DeleteRange.
type SafeStores struct {
	raft.LogStore
	raft.StableStore
	raft.SnapshotStore

	// If the latest snapshot ends at the last entry that DeleteRange would delete,
	// KeepSnapshotEntry makes DeleteRange keep this entry: see AlignLog.
	KeepSnapshotEntry bool

	committed CommitNote    // can be nil
	log       *zap.Logger   // for log messages
	applied   func() uint64 // returns the index of the last applied log entry; nil if ProtectApplied was not called
	saved     atomic.Uint64 // the index that SaveApplied has stored last, perhaps before a restart; 0 if there is none

	failure      atomic.Pointer[Failure] // see LastFailure
	failed       atomic.Uint64           // see Errors
	refusedBytes atomic.Int64            // see Probe
	pending      pendingWrites           // see Hangs

	mu      sync.Mutex     // protects crashed
	crashed bool           // true after Crash: nothing is written any more
	writes  sync.WaitGroup // the writes in progress

	// Two goroutines must not change these two fields at the same time:
	unstoredTerm atomic.Uint64 // a Raft term that could not be stored yet; 0 if there is none
	voteTerm     uint64        // the Raft term of the last vote; Set stores it after the candidate
}

// NewSafeStores returns SafeStores that keep their data in the given stores.
func NewSafeStores(inner Stores, log *zap.Logger) *SafeStores {
	return &SafeStores{LogStore: inner.Log, StableStore: inner.Stable, SnapshotStore: inner.Snapshots, committed: inner.Committed, log: log}
}

// Stores returns these protected stores as a value of the type Stores.
func (s *SafeStores) Stores() Stores {
	return Stores{Log: s, Stable: s, Snapshots: s, Committed: s.committed}
}

// Crash simulates a crash: it refuses all new writes, and waits for those in progress. Reads still
// work, because Raft panics if a read fails.
func (s *SafeStores) Crash() {
	s.mu.Lock()
	s.crashed = true
	s.mu.Unlock()
	s.writes.Wait()
}

// write is writeUntimed for the log and the stable store, whose writes are short unless the disk hangs.
func (s *SafeStores) write(store func() error) error {
	s.pending.begin()
	defer s.pending.end()
	return s.writeUntimed(store)
}

// writeUntimed calls the function store, unless the capital has crashed.
func (s *SafeStores) writeUntimed(store func() error) error {
	s.mu.Lock()
	if s.crashed {
		s.mu.Unlock()
		return ErrCrashed
	}
	s.writes.Add(1)
	s.mu.Unlock()
	defer s.writes.Done()
	return s.noteFailure(store())
}

// writeAfterTerm calls the function store. If the Raft term could not be stored before,
// writeAfterTerm first stores the Raft term. Two goroutines must not call writeAfterTerm at the
// same time.
func (s *SafeStores) writeAfterTerm(store func() error) error {
	return s.write(func() error {
		if raftTerm := s.unstoredTerm.Load(); raftTerm > 0 {
			if err := s.StableStore.SetUint64([]byte(raftTermKey), raftTerm); err != nil {
				return fmt.Errorf("cannot store Raft term %d, which must be stored before any entry or vote: %w", raftTerm, err)
			}
			s.unstoredTerm.Store(0)
			s.log.Info("this node can store its data again")
		}
		return store()
	})
}

// SetUint64 stores a number. If the current Raft term cannot be stored, it stays in memory, and
// SetUint64 returns no error. The Raft term of a vote also stays in memory, until Set has stored
// the candidate that gets the vote.
func (s *SafeStores) SetUint64(key []byte, value uint64) error {
	if string(key) == voteTermKey {
		s.voteTerm = value
		return nil
	}
	err := s.write(func() error { return s.StableStore.SetUint64(key, value) })
	if string(key) != raftTermKey {
		return err
	}
	if err == nil {
		s.unstoredTerm.Store(0)
		return nil
	}
	if s.unstoredTerm.Swap(value) == 0 && !errors.Is(err, ErrCrashed) {
		s.log.Error("this node cannot store its data; check its disk, which may be full. Until the data can be stored again, "+
			"this node receives no new moves and does not vote in Raft",
			zap.Error(err))
	}
	return nil
}

// GetUint64 returns a stored number. For the Raft term, it returns the latest value, even if that
// could not be stored yet.
func (s *SafeStores) GetUint64(key []byte) (uint64, error) {
	if raftTerm := s.unstoredTerm.Load(); raftTerm > 0 && string(key) == raftTermKey {
		return raftTerm, nil
	}
	return s.StableStore.GetUint64(key)
}

// Set stores a value. If the value is the candidate that gets the vote of this capital, Set then
// also stores the Raft term of the vote.
func (s *SafeStores) Set(key, value []byte) error {
	if string(key) != voteForKey {
		return s.write(func() error { return s.StableStore.Set(key, value) })
	}
	return s.writeAfterTerm(func() error {
		if err := s.StableStore.Set(key, value); err != nil {
			return err
		}
		return s.StableStore.SetUint64([]byte(voteTermKey), s.voteTerm)
	})
}

// StoreLog stores an entry: see StoreLogs.
func (s *SafeStores) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

// StoreLogs stores entries. If a Raft term could not be stored before, it is stored first.
func (s *SafeStores) StoreLogs(entries []*raft.Log) error {
	err := s.writeAfterTerm(func() error { return s.LogStore.StoreLogs(entries) })
	if err == nil {
		s.noteStored(entries)
	} else {
		s.noteRefused(entries)
	}
	return err
}

// ProtectApplied makes DeleteRange refuse to delete applied moves that no snapshot has. The
// function applied returns the last applied log index. The result saved is that of
// [Stores.LastApplied].
func (s *SafeStores) ProtectApplied(applied func() uint64) (saved uint64, err error) {
	saved, err = s.Stores().LastApplied()
	s.saved.Store(saved)
	s.applied = applied
	return saved, err
}

// SaveApplied stores the index of the last log entry that this capital has applied, if
// ProtectApplied was called. Raft does not store this index. After a restart, DeleteRange needs it
// to keep the applied moves, because they were already reported as recorded. Two goroutines must
// not call SaveApplied at the same time.
func (s *SafeStores) SaveApplied() {
	if s.applied == nil {
		return
	}
	index := s.applied()
	if index <= s.saved.Load() {
		return
	}
	if err := s.SetUint64([]byte(appliedKey), index); err != nil {
		// The next call tries again.
		s.log.Debug("could not store the index of the last applied entry", zap.Error(err))
		return
	}
	s.saved.Store(index)
}

// DeleteRange deletes entries from the log. If KeepSnapshotEntry is true and the latest snapshot
// ends at the last of these entries, DeleteRange keeps that entry. After a call of ProtectApplied,
// it refuses to delete applied moves that no snapshot has, because these moves were reported as
// recorded.
func (s *SafeStores) DeleteRange(first, last uint64) error {
	snapshot, err := s.Stores().LatestSnapshot()
	if err != nil {
		return err
	}
	if s.applied != nil {
		applied := max(s.saved.Load(), s.applied())
		if first <= applied && (snapshot == nil || snapshot.Index < min(last, applied)) {
			return fmt.Errorf("the record has forked: the leader has different log entries from this node. "+
				"This node has already applied its own entries from index %d to %d, and keeps them. "+
				"If the cluster's status shows this node as forked, follow the instructions there", first, applied)
		}
	}
	if s.KeepSnapshotEntry && snapshot != nil && snapshot.Index == last {
		last--
	}
	if last < first {
		return nil
	}
	return s.write(func() error { return s.LogStore.DeleteRange(first, last) })
}

// Create begins a snapshot, and returns a sink that receives its content. List shows the snapshot
// only after the sink was closed.
func (s *SafeStores) Create(version raft.SnapshotVersion, index, raftTerm uint64, members raft.Configuration,
	membersIndex uint64, transport raft.Transport) (sink raft.SnapshotSink, err error) {
	err = s.writeUntimed(func() error {
		sink, err = s.SnapshotStore.Create(version, index, raftTerm, members, membersIndex, transport)
		return err
	})
	if err != nil {
		return nil, err
	}
	return &safeSink{sink, s}, nil
}

// safeSink receives the content of a new snapshot.
type safeSink struct {
	raft.SnapshotSink
	stores *SafeStores
}

// Write adds content to the snapshot.
func (s *safeSink) Write(b []byte) (int, error) {
	n, err := s.SnapshotSink.Write(b)
	return n, s.stores.noteFailure(err)
}

// Close completes the snapshot. After a crash, Close removes the snapshot instead.
func (s *safeSink) Close() error {
	if err := s.stores.writeUntimed(s.SnapshotSink.Close); !errors.Is(err, ErrCrashed) {
		return err
	}
	return errors.Join(ErrCrashed, s.Cancel())
}
