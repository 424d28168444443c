package copies

import (
	"iter"
	"maps"
	"slices"
	"sort"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// Node is a node of a run at one moment.
type Node struct {
	Role     string // as in hashicorp/raft; "" while it is down
	RaftTerm uint64
	CutOff   bool // it runs, and cannot record a move

	applied, commit uint64                           // moves of the record, and an index of the log
	before          struct{ applied, commit uint64 } // when it went down
	snapshot        uint64
	log             map[uint64]uint64 // the Raft term of each entry, by index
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
	contents map[[2]uint64]*sim.Content // by index and Raft term
}

// Moments follows the events of a run. Each moment overwrites the one before.
func Moments(charter *terms.Charter, record []terms.Entry, events []sim.Event) iter.Seq[*Moment] {
	return func(yield func(*Moment) bool) {
		m := &Moment{At: charter.Start, Nodes: map[string]*Node{}, record: record, contents: map[[2]uint64]*sim.Content{}}
		for i := range charter.Capitals {
			m.Nodes[charter.Capitals[i].ID] = &Node{log: map[uint64]uint64{}}
		}
		for i := range events {
			e := &events[i]
			if e.Kind == sim.EventTime && e.Time > m.At {
				if m.Next = e.Time; !yield(m) {
					return
				}
				m.At, m.Next = e.Time, 0
			}
			m.take(e)
		}
		yield(m)
	}
}

func (m *Moment) take(e *sim.Event) {
	switch n := m.Nodes[e.Capital]; {
	case e.Kind == sim.EventEntry:
		m.contents[[2]uint64{e.Index, e.RaftTerm}] = e.Content
	case e.Kind == sim.EventReach:
		for id, n := range m.Nodes {
			n.CutOff = !slices.Contains(e.CanRecord, id)
		}
	case n == nil:
	case e.Kind == sim.EventRestored && e.Index == 0: // a crash empties the state before EventDown comes
	case e.Kind == sim.EventApplied || e.Kind == sim.EventRestored:
		moves := sort.Search(len(m.record), func(i int) bool { return m.record[i].Index > e.Index })
		n.applied, m.Recorded = uint64(moves), max(m.Recorded, moves)
	case e.Kind == sim.EventStored && !e.StandIn:
		for i := e.First; i <= e.Index && m.contents[[2]uint64{i, e.RaftTerm}] != nil; i++ {
			n.log[i] = e.RaftTerm
		}
	default:
		n.take(e)
	}
}

func (n *Node) take(e *sim.Event) {
	switch e.Kind {
	case sim.EventUp:
		n.Role = raft.Follower.String()
	case sim.EventDown:
		if n.Role != "" {
			n.before.applied, n.before.commit = n.applied, n.commit
		}
		n.Role, n.applied, n.commit = "", 0, 0
	case sim.EventRole:
		if n.Role != "" {
			n.Role = e.Role
		}
	case sim.EventState:
		n.RaftTerm, n.commit = e.RaftTerm, max(n.commit, e.Index)
	case sim.EventSnapshot:
		n.snapshot = e.Index
	case sim.EventTruncated:
		maps.DeleteFunc(n.log, func(i, _ uint64) bool { return i > e.Index })
	case sim.EventCompacted, sim.EventStored: // a stand-in is not the entry
		maps.DeleteFunc(n.log, func(i, _ uint64) bool { return e.First <= i && i <= e.Index })
	}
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
	log.CommitIndex = max(n.commit, n.snapshot)
	if n.hasOnlyDisk() {
		log.CommitIndex = max(log.CommitIndex, n.before.commit)
	}
	for _, index := range slices.Sorted(maps.Keys(n.log)) {
		if isLeftOver := index < n.snapshot && n.log[n.snapshot] == 0; isLeftOver {
			continue
		}
		entry := m.entry(index, n.log[index])
		entry.Committed = index <= log.CommitIndex
		log.Entries, log.LastIndex = append(log.Entries, entry), max(log.LastIndex, index)
	}
	return log
}

var entryKinds = map[string]string{
	raft.LogCommand.String(): node.EntryMoves, raft.LogNoop.String(): node.EntryNoOp,
	raft.LogBarrier.String(): node.EntryBarrier, raft.LogConfiguration.String(): node.EntryConfig,
}

func (m *Moment) entry(index, raftTerm uint64) node.LogEntry {
	content := m.contents[[2]uint64{index, raftTerm}]
	entry := node.LogEntry{Index: index, RaftTerm: raftTerm, Kind: entryKinds[content.Type], Voters: content.Voters}
	for _, move := range content.Moves {
		entry.Moves = append(entry.Moves, node.LogMove(move))
	}
	return entry
}
