package node

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// Log is a part of one node's Raft log. Unlike the record, it can have entries that are never committed.
type Log struct {
	Capital       string     `json:"capital"`        // id of the node's capital
	LastIndex     uint64     `json:"last_index"`     // index of the last entry in the log or, if that is later, in the snapshot
	CommitIndex   uint64     `json:"commit_index"`   // the node knows that the entries up to here are committed
	SnapshotIndex uint64     `json:"snapshot_index"` // index of the last entry in its latest snapshot; 0 without a snapshot
	Entries       []LogEntry `json:"entries"`        // in order; those that only the snapshot has are missing
}

// LogEntry says what an entry of a Raft log is. It leaves out the texts and terms of moves.
type LogEntry struct {
	Index     uint64    `json:"index"`
	RaftTerm  uint64    `json:"raft_term"`
	Kind      string    `json:"kind"`             // one of the constants that begin with Entry
	Committed bool      `json:"committed"`        // the node knows that the entry is committed
	Moves     []LogMove `json:"moves,omitempty"`  // for EntryMoves
	Voters    []string  `json:"voters,omitempty"` // for EntryConfig: ids of the capitals whose nodes vote from here on

	// Deadline says that the entry is a clock move which the node has applied, and at which something fell
	// due. After parley skip, a clock move may only advance the time.
	Deadline bool `json:"deadline,omitempty"`
}

// LogMove names a move in a log entry. The rules may refuse it, even if the entry is committed.
type LogMove struct {
	Capital string     `json:"capital,omitempty"` // "" for a move that belongs to no capital
	Number  uint64     `json:"number,omitempty"`  // the capital's own number for the move
	Verb    terms.Verb `json:"verb"`
	Plan    string     `json:"plan,omitempty"`
}

// The values of LogEntry.Kind.
const (
	EntryMoves      = "moves"      // a submission
	EntryNoOp       = "no-op"      // the empty entry of a new leader
	EntryBarrier    = "barrier"    // an empty entry with which a leader waits until it has applied all before it
	EntryConfig     = "config"     // Raft's configuration
	EntryUnreadable = "unreadable" // this program cannot decode it
)

// Log returns the last entries of this node's log up to the index "to", and at most "limit" of them.
// It asks no other node, so it needs no quorum.
func (n *Node) Log(ctx context.Context, to uint64, limit int) (Log, error) {
	ctx, end, err := n.begin(ctx)
	if err != nil {
		return Log{}, err
	}
	defer end()
	log, err := n.readLog(ctx, to, limit)
	if err != nil {
		return Log{}, fmt.Errorf("%s cannot read its Raft log: %w", n.cfg.ID, err)
	}
	return log, nil
}

func (n *Node) readLog(ctx context.Context, to uint64, limit int) (Log, error) {
	// The commit index is read before the entries, since a leader can replace those above it meanwhile.
	// After a restart, Raft's own is 0 until it hears a leader.
	committed := max(n.Progress().CommitIndex, n.fsm.AppliedIndex())
	snapshot, snapshotErr := n.stores.LatestSnapshot()
	first, firstErr := n.stores.Log.FirstIndex()
	last, lastErr := n.stores.Log.LastIndex()
	if err := errors.Join(snapshotErr, firstErr, lastErr); err != nil {
		return Log{}, err
	}
	log := Log{Capital: n.cfg.ID, Entries: []LogEntry{}}
	if snapshot != nil {
		log.SnapshotIndex = snapshot.Index
		if !n.leadsUpTo(snapshot) {
			first = max(first, snapshot.Index+1)
		}
	}
	log.LastIndex, log.CommitIndex = max(last, log.SnapshotIndex), max(committed, log.SnapshotIndex)
	for index := min(to, last); index >= max(first, 1) && len(log.Entries) < limit; index-- {
		var stored raft.Log
		err := errors.Join(n.stores.Log.GetLog(index, &stored), context.Cause(ctx))
		if errors.Is(err, raft.ErrLogNotFound) { // Raft has just deleted it
			continue
		}
		if err != nil {
			return Log{}, err
		}
		beginsInSnapshot := index == first && index > 1 && index <= log.SnapshotIndex
		if beginsInSnapshot && stored.Type == raft.LogConfiguration { // it may only stand in for the true entry: see AlignLog
			break
		}
		entry := n.describeEntry(&stored)
		entry.Committed = index <= log.CommitIndex
		log.Entries = append(log.Entries, entry)
	}
	slices.Reverse(log.Entries)
	return log, nil
}

// leadsUpTo reports whether the log has the last entry of a snapshot. If not, the snapshot has just come
// from the leader, and the entries before it may never have been committed.
func (n *Node) leadsUpTo(snapshot *raft.SnapshotMeta) bool {
	var last raft.Log
	return n.stores.Log.GetLog(snapshot.Index, &last) == nil && last.Term == snapshot.Term
}

func (n *Node) describeEntry(stored *raft.Log) LogEntry {
	entry := LogEntry{Index: stored.Index, RaftTerm: stored.Term, Kind: EntryUnreadable}
	switch stored.Type {
	case raft.LogNoop:
		entry.Kind = EntryNoOp
	case raft.LogBarrier:
		entry.Kind = EntryBarrier
	case raft.LogConfiguration:
		entry.Kind, entry.Voters = EntryConfig, voters(raft.DecodeConfiguration(stored.Data))
	case raft.LogCommand:
		submission, err := n.fsm.Decode(stored.Data)
		if err != nil {
			break
		}
		entry.Kind = EntryMoves
		for i := range submission.Moves {
			m := &submission.Moves[i]
			entry.Moves = append(entry.Moves, LogMove{Capital: m.Capital, Number: m.Number, Verb: m.Verb, Plan: m.Plan})
		}
		entry.Deadline = n.passedDeadline(stored)
	}
	return entry
}

// passedDeadline reports whether the record has an entry of the log as a clock move that caused events.
func (n *Node) passedDeadline(stored *raft.Log) bool {
	at := record.LogPosition{RaftTerm: stored.Term, Index: stored.Index}
	moves := n.fsm.Moves().UpTo(at)
	if moves.End() != at {
		return false
	}
	first := moves.At(moves.UpTo(record.LogPosition{RaftTerm: at.RaftTerm, Index: at.Index - 1}).Len())
	return first.Move.Verb == terms.VerbClock && len(first.Result.Events) > 0
}
