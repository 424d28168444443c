package sim

import (
	"crypto/sha256"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/check"
)

// journal collects what the machines report from their own goroutines.
type journal struct {
	checker check.Run // compares what the machines report
	watch   *watcher  // passes changes on to Options.Watch

	mu        sync.Mutex    // protects the fields below
	last      uint64        // log index of the last move that any capital has applied
	applied   []uint64      // by capital.index: the log index of the last move that the capital has applied
	entries   []terms.Entry // moves that the runner has not read yet
	elections []election    // elections that the runner has not read yet
}

// election says which capital was elected leader, and when.
type election struct {
	capital  string
	raftTerm uint64
	at       time.Duration // Raft time since the run began
}

// lastMove returns the log index of the last move that any capital has applied.
func (j *journal) lastMove() uint64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.last
}

// appliedBy returns the log index of the last move that the capital c has applied.
func (j *journal) appliedBy(c *capital) uint64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.applied[c.index]
}

// addApplied notes that a capital has applied a move.
func (j *journal) addApplied(c *capital, e *terms.Entry, a *check.Application) {
	j.checker.Applied(c.id, *a)
	j.watch.emit(Event{Kind: EventApplied, Capital: c.id, Index: e.Index, RaftTerm: e.RaftTerm})
	j.mu.Lock()
	defer j.mu.Unlock()
	j.applied[c.index] = e.Index
	if e.Index > j.last {
		j.last = e.Index
		j.entries = append(j.entries, *e)
	}
}

// addRestored notes that a capital has loaded a snapshot, which has the state after the log entry
// with this index. Index 0 means that the capital has started with an empty state.
func (j *journal) addRestored(c *capital, index uint64, hash [32]byte) {
	j.checker.Restored(c.id, index, hash)
	j.watch.emit(Event{Kind: EventRestored, Capital: c.id, Index: index})
	j.mu.Lock()
	defer j.mu.Unlock()
	j.applied[c.index] = index
}

// addElection adds an election. The parameter "log" is the new leader's Raft log, or nil if this
// log cannot be read.
func (j *journal) addElection(e election, log *check.Log) {
	j.checker.Leader(e.raftTerm, e.capital, log)
	j.mu.Lock()
	defer j.mu.Unlock()
	j.elections = append(j.elections, e)
}

// setApplied is for the direct world, which has only one goroutine and no log to check.
func (j *journal) setApplied(c *capital, index uint64) { j.applied[c.index] = index }

// takeNew removes and returns the moves and elections that were not read yet.
func (j *journal) takeNew() ([]terms.Entry, []election) {
	j.mu.Lock()
	defer j.mu.Unlock()
	entries, elections := j.entries, j.elections
	j.entries, j.elections = nil, nil
	return entries, elections
}

// shared keeps results that are the same for all capitals: hashes of log entries and decoded moves.
type shared struct {
	mu      sync.Mutex              // protects the other fields: each machine has its own goroutines
	last    *cachedEntry            // the entry used last; often needed next, since all capitals apply an entry at about the same time
	entries map[string]*cachedEntry // by the content of the log entry
}

// cachedEntry is what was computed for a log entry.
type cachedEntry struct {
	content string            // the data of the log entry
	sum     [32]byte          // SHA-256 of content
	moves   *terms.Submission // the decoded moves; nil if they were not needed yet
}

func newShared() *shared {
	return &shared{entries: map[string]*cachedEntry{}}
}

// entry returns what is cached for a log entry, and adds it if necessary. The caller holds s.mu.
func (s *shared) entry(b []byte) *cachedEntry {
	if s.last != nil && s.last.content == string(b) {
		return s.last
	}
	e := s.entries[string(b)]
	if e == nil {
		e = &cachedEntry{content: string(b), sum: sha256.Sum256(b)}
		s.entries[e.content] = e
	}
	s.last = e
	return e
}

// decode is terms.DecodeSubmission with a cache.
func (s *shared) decode(b []byte) (*terms.Submission, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	e := s.entry(b)
	if e.moves == nil {
		moves, err := terms.DecodeSubmission(b)
		if err != nil {
			return nil, err
		}
		e.moves = moves
	}
	return e.moves, nil
}

// digest is sha256.Sum256 with a cache.
func (s *shared) digest(b []byte) [32]byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.entry(b).sum
}

// digestAt returns the digest of one entry of a capital's log. It reads the entry into l. The
// caller can pass the same l again, so that not every call needs new memory.
func (s *shared) digestAt(store raft.LogStore, index uint64, l *raft.Log) [32]byte {
	if err := store.GetLog(index, l); err != nil {
		return [32]byte{} // the checks will find that this digest differs from those of other capitals
	}
	return s.digest(l.Data)
}

// readLog reads all entries that a capital's Raft log still has, and the index of its last
// snapshot.
func (s *shared) readLog(stores storage.Stores) check.Log {
	var log check.Log
	if snapshots, err := stores.Snapshots.List(); err == nil && len(snapshots) > 0 {
		log.Snapshot = snapshots[0].Index
	}
	store := stores.Log
	first, err := store.FirstIndex()
	if err != nil || first == 0 {
		return log
	}
	last, err := store.LastIndex()
	if err != nil {
		return log
	}
	log.Snapshot = max(log.Snapshot, first-1)
	log.Entries = make([]check.LogEntry, 0, max(last+1, first)-first)
	var l raft.Log
	for i := first; i <= last; i++ {
		err := store.GetLog(i, &l)
		if err != nil && i <= log.Snapshot {
			continue // the snapshot has replaced it, and the log goes on after that
		}
		if err != nil {
			break // for example, a new leader truncated the log meanwhile
		}
		log.Entries = append(log.Entries, check.LogEntry{Index: l.Index, RaftTerm: l.Term, Digest: s.digest(l.Data)})
	}
	return log
}
