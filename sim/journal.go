package sim

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/internal/core/instant"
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

// collect reads the journal. It applies new moves to the runner's own state, and adds new moves and
// elections to the report.
func (r *runner) collect() {
	r.journal.mu.Lock()
	entries, elections := r.journal.entries, r.journal.elections
	r.journal.entries, r.journal.elections = nil, nil
	r.journal.mu.Unlock()
	for _, e := range elections {
		r.report.Raft.Elections++
		r.report.Timeline = append(r.report.Timeline, Item{Kind: ItemElection, At: r.now, RaftAt: e.at, Capital: e.capital,
			RaftTerm: e.raftTerm})
	}
	for i := range entries {
		result := r.state.Apply(&entries[i].Move)
		r.addEntry(&entries[i], &result)
	}
}

// addEntry adds an entry to the record and to the timeline. The timeline leaves out the founding
// move, moves that begin a new history, and clock moves without events. If the move was refused and
// does not get into the record, or if the record has the move already, addEntry does nothing. The
// parameter "result" is what the runner's own state returned when it applied the move.
func (r *runner) addEntry(e *terms.Entry, result *terms.Result) {
	if result.Sequence == 0 || result.Repeat {
		return
	}
	r.report.Record = append(r.report.Record, *e)
	r.confirmEarly()
	before, after := e.SplitEvents()
	r.witness(before)
	defer r.witness(after)
	switch e.Move.Verb {
	case terms.VerbCharter, terms.VerbHistory:
		return
	case terms.VerbClock:
		if len(result.Events) > 0 {
			r.report.Timeline = append(r.report.Timeline, Item{Kind: ItemEvents, At: e.Move.Time, RaftAt: r.raftTime(), Events: result.Events})
		}
		r.noteCauses(nil, true)
		return
	}
	if p := r.byID[e.Move.Capital].sentOnce(&e.Move); p != nil {
		r.addToTimeline(p, e)
		return
	}
	// The moves of a capital are recorded in order, so this entry is the first move in the
	// capital's queue that the timeline does not have yet.
	for _, p := range r.byID[e.Move.Capital].queue {
		if !p.inTimeline {
			r.addToTimeline(p, e)
			return
		}
	}
}

// addToTimeline adds a move with its result to the timeline. The parameter e is the move's entry in
// the record, or nil if the record does not have the move.
func (r *runner) addToTimeline(p *pending, e *terms.Entry) {
	p.inTimeline, p.ended = true, r.now
	item := Item{Kind: ItemMove, At: r.now, RaftAt: r.raftTime(), Move: p.played, Capital: p.played.Capital}
	var atDeadlines []terms.Event
	if e != nil {
		atDeadlines, _ = e.SplitEvents()
		p.played.Move, p.played.Index = e.Move, e.Index
		p.played.Outcome = string(node.Recorded)
		p.played.Code, p.played.Reason, p.played.Facts = e.Result.Code, e.Result.Reason, e.Result.Facts
		if e.Result.Refused {
			p.played.Outcome = string(node.Refused)
		}
		item.At, item.Events = e.Move.Time, e.Result.Events
		if p.wait != nil && r.now > item.At {
			item.CommittedAt = instant.Set(r.now)
		}
		if p.mayBeEarly {
			r.followEarly(p, e)
		}
	}
	r.endMove(p, item.At)
	r.report.Timeline = append(r.report.Timeline, item)
	r.noteCauses(p.played, len(atDeadlines) > 0)
}
