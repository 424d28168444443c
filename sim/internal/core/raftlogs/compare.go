package raftlogs

import (
	"math"
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// Down is the role of a node that does not run.
const Down = "down"

// State is one node's part in Raft.
type State struct {
	node.Log
	Read     bool   // its log and its Raft term are known
	Role     string // as in parley status; "" if it is not known
	RaftTerm uint64
}

// SameEntry compares two entries with one index. Raft needs only their terms, but a forked record can repeat those.
func SameEntry(a, b *node.LogEntry) bool {
	isUnread := a.Kind == node.EntryUnreadable || b.Kind == node.EntryUnreadable
	return a.RaftTerm == b.RaftTerm && (isUnread || slices.Equal(a.Moves, b.Moves))
}

// Known has all that tells which entries are committed.
type Known struct {
	Logs   []node.Log
	Record []terms.Entry
}

// IsCommitted reports whether the record or some node knows that an entry is committed.
func (k Known) IsCommitted(e *node.LogEntry) bool {
	isIt := func(x node.LogEntry) bool { return x.Committed && x.Index == e.Index && SameEntry(&x, e) }
	knowsIt := func(l node.Log) bool { return slices.ContainsFunc(l.Entries, isIt) }
	if e.Committed || slices.ContainsFunc(k.Logs, knowsIt) {
		return true
	}
	// A leader's entries are committed in their order.
	follows := func(x terms.Entry) bool { return x.Index >= e.Index && x.RaftTerm == e.RaftTerm }
	return slices.ContainsFunc(k.Record, follows)
}

// Uncommitted counts the capitals' moves in those entries of a log that nobody knows to be committed.
// A move counts once, because timing decides how often its node sends it.
func (k Known) Uncommitted(log *node.Log) int {
	moves := map[node.LogMove]bool{}
	for i := range log.Entries {
		for _, m := range log.Entries[i].Moves {
			if !m.Verb.HasNoCapital() && !k.IsCommitted(&log.Entries[i]) {
				moves[m] = true
			}
		}
	}
	return len(moves)
}

// Comparison says how logs differ.
type Comparison struct {
	Shortest, Longest uint64 // their last indexes
	Conflict          uint64 // the first index at which they are known to have different entries, or 0
}

// Compare compares some logs. It returns false if a snapshot hides whether they conflict.
func (k Known) Compare(logs []node.Log) (c Comparison, isCertain bool) {
	var compacted uint64
	c.Shortest, isCertain = logs[0].LastIndex, true
	for _, l := range logs {
		c.Shortest = min(c.Shortest, l.LastIndex)
		c.Longest = max(c.Longest, l.LastIndex)
		compacted = max(compacted, l.SnapshotIndex)
	}
	first := map[uint64]*node.LogEntry{}
	for _, l := range logs {
		for i := range l.Entries {
			e := &l.Entries[i]
			if first[e.Index] == nil {
				first[e.Index] = e
			}
			isHidden := e.Index <= compacted && !k.IsCommitted(e)
			isCertain = isCertain && !isHidden
			conflicts := !SameEntry(first[e.Index], e) || isHidden && k.isOvertaken(e)
			if conflicts && (c.Conflict == 0 || e.Index < c.Conflict) {
				c.Conflict = e.Index
			}
		}
	}
	return c, isCertain || c.Conflict > 0
}

// isOvertaken reports whether the committed log has reached a later Raft term by the index of an entry.
func (k Known) isOvertaken(e *node.LogEntry) bool {
	overtakes := func(x terms.Entry) bool { return x.Index <= e.Index && x.RaftTerm > e.RaftTerm }
	return slices.ContainsFunc(k.Record, overtakes)
}

// Latest returns the most up-to-date of the logs, of which there must be at least one.
func (k Known) Latest() node.Log {
	latest := k.Logs[0]
	for _, l := range k.Logs[1:] {
		isLater := l.LastIndex > latest.LastIndex
		if c, _ := k.Compare([]node.Log{latest, l}); c.Conflict > 0 {
			isLater = rankInConflict(&l) > rankInConflict(&latest)
		}
		if isLater {
			latest = l
		}
	}
	return latest
}

// rankInConflict is the Raft term of a log's last entry. A log that is only a snapshot is committed, and so ranks first.
func rankInConflict(l *node.Log) uint64 {
	if len(l.Entries) == 0 {
		return math.MaxUint64
	}
	return l.Entries[len(l.Entries)-1].RaftTerm
}
