package raftlogs

import (
	"slices"

	"github.com/parley-sim/parley/node"
)

// Copies names some of the nodes that have stored a move, or that have overwritten it.
type Copies struct {
	Move     node.LogMove
	Index    uint64 // of its first entry; a move that is sent again can have several
	RaftTerm uint64
	Nodes    []string // in the charter's order
	Resent   bool     // some of the entries are from later Raft terms
}

// uncommitted is a capital's move that the leader of one Raft term has logged, and that no node has committed.
type uncommitted struct {
	move            node.LogMove
	index, raftTerm uint64
	holders         map[*Node]bool
	hasNewHolder    bool // since the last call of TakeStored
}

// follow begins to follow the moves of a new entry.
func (m *Moment) follow(e node.LogEntry) {
	for _, move := range e.Moves {
		isSame := func(u *uncommitted) bool { return u.move == move && u.raftTerm == e.RaftTerm }
		if move.Verb.HasNoCapital() || slices.ContainsFunc(m.uncommitted, isSame) {
			continue
		}
		u := &uncommitted{move: move, index: e.Index, raftTerm: e.RaftTerm, holders: map[*Node]bool{}}
		m.uncommitted = append(m.uncommitted, u)
	}
}

func (m *Moment) noteHolder(n *Node) {
	for _, u := range m.uncommitted {
		if u.isIn(n) && !u.holders[n] {
			u.holders[n], u.hasNewHolder = true, true
		}
	}
}

func (u *uncommitted) isStoredOn(n *Node) bool { return n.log[u.index] == u.raftTerm }

// isIn is false for an entry that is left over below a snapshot, since no leader can commit it any more.
func (u *uncommitted) isIn(n *Node) bool { return u.isStoredOn(n) && n.snapshot < u.index }

// Commit notes that a node's log is committed up to an index.
func (m *Moment) Commit(n *Node, index uint64) {
	m.uncommitted = slices.DeleteFunc(m.uncommitted, func(u *uncommitted) bool { return u.index <= index && u.isIn(n) })
}

// Wipe notes that a node has lost its disk, which does not count as overwriting its entries.
func (m *Moment) Wipe(n *Node) {
	clear(n.log)
	n.lastRead = nil
	for _, u := range m.uncommitted {
		delete(u.holders, n)
	}
}

// TakeStored returns the uncommitted moves that have reached another log since the last call, with all who have them.
func (m *Moment) TakeStored() (all []Copies) {
	for _, u := range m.uncommitted {
		if c := m.copiesOf(u, u.isIn); u.hasNewHolder && c.Nodes != nil {
			all = m.merge(all, c)
		}
		u.hasNewHolder = false
	}
	return all
}

// TakeOverwritten returns the uncommitted moves that nodes have given up for a leader's log since the last call.
func (m *Moment) TakeOverwritten() (all []Copies) {
	for _, u := range m.uncommitted {
		c := m.copiesOf(u, func(n *Node) bool { return u.holders[n] && !u.isStoredOn(n) })
		for _, id := range c.Nodes {
			delete(u.holders, m.Nodes[id])
		}
		if c.Nodes != nil {
			all = m.merge(all, c)
		}
	}
	return all
}

// IsErased reports whether a move was stored without being committed, and is in no log any more.
func (m *Moment) IsErased(move node.LogMove) bool {
	isIt := func(u *uncommitted) bool { return u.move == move }
	isKept := func(u *uncommitted) bool { return isIt(u) && m.copiesOf(u, u.isIn).Nodes != nil }
	return slices.ContainsFunc(m.uncommitted, isIt) && !slices.ContainsFunc(m.uncommitted, isKept)
}

func (m *Moment) copiesOf(u *uncommitted, passes func(*Node) bool) Copies {
	c := Copies{Move: u.move, Index: u.index, RaftTerm: u.raftTerm}
	for _, id := range m.capitals {
		if passes(m.Nodes[id]) {
			c.Nodes = append(c.Nodes, id)
		}
	}
	return c
}

// merge adds copies to a list that has each move once. On lossy links, a hundred leaders can log the same move.
func (m *Moment) merge(all []Copies, c Copies) []Copies {
	i := slices.IndexFunc(all, func(x Copies) bool { return x.Move == c.Move })
	if i < 0 {
		return append(all, c)
	}
	both := slices.Concat(all[i].Nodes, c.Nodes)
	all[i].Nodes = slices.DeleteFunc(slices.Clone(m.capitals), func(id string) bool { return !slices.Contains(both, id) })
	all[i].Resent = true
	return all
}
