// Package raftlogs has the Raft logs, terms and roles of the nodes at one moment, and compares the logs.
// Both parley log and the expectations about Raft read it. It knows nothing of scenarios or plans.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package raftlogs

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// Node is a node of a run at one moment.
type Node struct {
	Role     string // as in hashicorp/raft; "" while it is down
	RaftTerm uint64
	CutOff   bool // it runs, and cannot record a move
	Paused   bool // it stands still, and keeps its role

	applied, commit uint64                           // moves of the record, and an index of the log
	before          struct{ applied, commit uint64 } // when it went down
	snapshot        uint64
	log             map[uint64]uint64 // the Raft term of each entry, by index
	unconfirmed     map[uint64]bool   // the indexes of the entries that a leader's snapshot covers, and may contradict
	lastRead        *node.Log         // see sharedLog; nil if the log has changed since, other than by growing
}

// Moves returns how many moves the node has applied. One that is down keeps those that it had, unless its disk is lost.
func (n *Node) Moves() int {
	if n.hasOnlyDisk() {
		return int(n.before.applied)
	}
	return int(n.applied)
}

// IsReplaying reports whether the node has restarted, and has not applied all the moves again that it had before.
func (n *Node) IsReplaying() bool { return n.Role != "" && n.applied < n.before.applied }

func (n *Node) hasOnlyDisk() bool { return n.Role == "" && (len(n.log) > 0 || n.snapshot > 0) }

// Moment has the nodes of a run after all that happens at one time.
type Moment struct {
	At       terms.Instant
	Next     terms.Instant    // the time of the next moment; 0 for the last
	Nodes    map[string]*Node // by capital
	Recorded int              // how many moves any node has applied so far

	record   []terms.Entry
	contents map[[2]uint64]node.LogEntry // by index and Raft term

	snapshotTerms map[uint64]uint64 // the Raft term of the last entry of each snapshot, by index

	capitals    []string // in the charter's order
	uncommitted []*uncommitted
}

// Start returns the moment before the first event of a run.
func Start(charter *terms.Charter, record []terms.Entry) *Moment {
	m := &Moment{At: charter.Start, Nodes: map[string]*Node{}, record: record, contents: map[[2]uint64]node.LogEntry{}}
	m.snapshotTerms = map[uint64]uint64{}
	for i := range charter.Capitals {
		m.Nodes[charter.Capitals[i].ID] = &Node{log: map[uint64]uint64{}, unconfirmed: map[uint64]bool{}}
		m.capitals = append(m.capitals, charter.Capitals[i].ID)
	}
	return m
}

// Introduce notes what an entry is, before any node stores it.
func (m *Moment) Introduce(e node.LogEntry) {
	m.contents[[2]uint64{e.Index, e.RaftTerm}] = e
	m.follow(e)
}

// Apply notes that a node has applied its log up to an index.
func (m *Moment) Apply(n *Node, index uint64) {
	moves := sort.Search(len(m.record), func(i int) bool { return m.record[i].Index > index })
	n.applied, m.Recorded = uint64(moves), max(m.Recorded, moves)
}

// Store adds entries of one Raft term to a node's log.
func (m *Moment) Store(n *Node, first, last, raftTerm uint64) {
	if n.lastRead != nil && (first <= n.lastRead.LastIndex || n.log[first-1] == 0) {
		n.lastRead = nil
	}
	for i := first; i <= last && m.contents[[2]uint64{i, raftTerm}].Index > 0; i++ {
		n.log[i] = raftTerm
		delete(n.unconfirmed, i)
	}
	m.noteHolder(n)
}

// Delete removes entries from the node's log.
func (n *Node) Delete(first, last uint64) {
	n.lastRead = nil
	maps.DeleteFunc(n.log, func(i, _ uint64) bool { return first <= i && i <= last })
}

// Stop notes that the node is down.
func (n *Node) Stop() {
	if n.Role != "" {
		n.before.applied, n.before.commit = n.applied, n.commit
	}
	n.Role, n.applied, n.commit = "", 0, 0
	n.Paused = false
}

// Advance notes the node's Raft term and commit index.
func (n *Node) Advance(raftTerm, commit uint64) {
	n.RaftTerm, n.commit = raftTerm, max(n.commit, commit)
}

// SetSnapshot notes the last index of a node's latest snapshot. A snapshot from a leader shows that the node's
// own entries are committed only if they lead up to it.
func (m *Moment) SetSnapshot(n *Node, index uint64) {
	if _, isKnown := m.snapshotTerms[index]; !isKnown { // the first node with this snapshot has taken it from its own log
		m.snapshotTerms[index] = n.log[index]
	}
	if n.log[index] != m.snapshotTerms[index] {
		for i := n.commitIndex() + 1; i <= index; i++ {
			n.unconfirmed[i] = true
		}
	}
	n.snapshot, n.lastRead = index, nil
}

// commitIndex returns the last index that the node knows to be committed, or knew when it went down.
func (n *Node) commitIndex() uint64 {
	if n.hasOnlyDisk() {
		return max(n.commit, n.snapshot, n.before.commit)
	}
	return max(n.commit, n.snapshot)
}

// Stored returns how many moves of the record a capital's node has in its log or snapshot, applied or not.
func (m *Moment) Stored(capital string) int {
	n := m.Nodes[capital]
	has := func(e *terms.Entry) bool { return e.Index <= n.snapshot || n.log[e.Index] == e.RaftTerm }
	moves := n.Moves()
	for moves < len(m.record) && has(&m.record[moves]) {
		moves++
	}
	return moves
}

// Log returns the Raft log of a capital's node, as a real one would send it.
func (m *Moment) Log(capital string) node.Log {
	n := m.Nodes[capital]
	log := node.Log{Capital: capital, LastIndex: n.snapshot, SnapshotIndex: n.snapshot, Entries: []node.LogEntry{}}
	log.CommitIndex = n.commitIndex()
	for _, index := range slices.Sorted(maps.Keys(n.log)) {
		if isLeftOver := index < n.snapshot && n.log[n.snapshot] == 0; isLeftOver {
			continue
		}
		m.appendEntry(&log, n, index)
	}
	return log
}

func (m *Moment) appendEntry(log *node.Log, n *Node, index uint64) {
	entry := m.contents[[2]uint64{index, n.log[index]}]
	entry.Committed = index <= log.CommitIndex && !n.unconfirmed[index]
	log.Entries, log.LastIndex = append(log.Entries, entry), max(log.LastIndex, index)
}

// sharedLog is like Log, but while a log only grows, the results share their entries. So reading it after each move
// costs no more than reading it once.
func (m *Moment) sharedLog(capital string) node.Log {
	n := m.Nodes[capital]
	log, commit := n.lastRead, n.commitIndex()
	if log == nil || min(commit, log.LastIndex) != min(log.CommitIndex, log.LastIndex) {
		log = new(m.Log(capital))
	}
	n.lastRead, log.CommitIndex = log, commit
	for index := log.LastIndex + 1; n.log[index] != 0; index++ {
		m.appendEntry(log, n, index)
	}
	shared := *log
	shared.Entries = slices.Clip(shared.Entries)
	return shared
}

// State returns all that is known of a capital's node. The caller must not change the entries.
func (m *Moment) State(capital string) State {
	n := m.Nodes[capital]
	return State{Log: m.sharedLog(capital), Read: true, Role: cmp.Or(strings.ToLower(n.Role), Down), RaftTerm: n.RaftTerm}
}
