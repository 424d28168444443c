package raftlogs

import (
	"math"
	"slices"
	"sort"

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
	if len(a.Moves) == 1 && len(b.Moves) == 1 && &a.Moves[0] == &b.Moves[0] { // simulated nodes share their moves
		return a.RaftTerm == b.RaftTerm
	}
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
	knowsIt := func(l node.Log) bool {
		rest := entriesFrom(&l, e.Index)
		return len(rest) > 0 && rest[0].Committed && rest[0].Index == e.Index && SameEntry(&rest[0], e)
	}
	if e.Committed || slices.ContainsFunc(k.Logs, knowsIt) {
		return true
	}
	// A leader's entries are committed in their order.
	follows := func(x terms.Entry) bool { return x.Index >= e.Index && x.RaftTerm == e.RaftTerm }
	return slices.ContainsFunc(k.Record, follows)
}

// entriesFrom returns the entries of a log from an index on.
func entriesFrom(l *node.Log, index uint64) []node.LogEntry {
	return l.Entries[sort.Search(len(l.Entries), func(i int) bool { return l.Entries[i].Index >= index }):]
}

// isPending reports whether the entry at a place in a log is neither known to be committed, nor left over below a snapshot.
func isPending(l *node.Log, place int) bool {
	e := &l.Entries[place]
	return !e.Committed && e.Index > l.SnapshotIndex
}

// Uncommitted counts the capitals' moves in those entries of a log that nobody knows to be committed.
// A move counts once, because timing decides how often its node sends it.
func (k Known) Uncommitted(log *node.Log) int {
	moves := map[node.LogMove]bool{}
	for i := len(log.Entries) - 1; i >= 0 && isPending(log, i); i-- {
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
	noteConflict := func(index uint64) {
		if index > 0 && (c.Conflict == 0 || index < c.Conflict) {
			c.Conflict = index
		}
	}
	for i := range logs {
		l := &logs[i]
		for j := range i {
			noteConflict(firstConflict(logs[j].Entries, l.Entries))
			if covers(logs[j].Entries, l.Entries) { // that log stands for this one
				break
			}
		}
		for j := len(l.Entries) - 1; j >= 0 && isPending(l, j); j-- {
			e := &l.Entries[j]
			isHidden := e.Index <= compacted && !k.IsCommitted(e)
			isCertain = isCertain && !isHidden
			if isHidden && k.isOvertaken(e) {
				noteConflict(e.Index)
			}
		}
	}
	return c, isCertain || c.Conflict > 0
}

// covers reports whether a has an entry at each index at which b has one. It is false if a has a gap.
func covers(a, b []node.LogEntry) bool {
	if len(a) == 0 || len(b) == 0 {
		return len(b) == 0
	}
	first, last := a[0].Index, a[len(a)-1].Index
	return last-first+1 == uint64(len(a)) && first <= b[0].Index && b[len(b)-1].Index <= last
}

// firstConflict returns the first index at which two logs have different entries, or 0.
func firstConflict(a, b []node.LogEntry) uint64 {
	for i, j := 0, 0; i < len(a) && j < len(b); {
		switch x, y := &a[i], &b[j]; {
		case x.Index < y.Index:
			i++
		case x.Index > y.Index:
			j++
		case !SameEntry(x, y):
			return x.Index
		default:
			i, j = i+1, j+1
		}
	}
	return 0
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
