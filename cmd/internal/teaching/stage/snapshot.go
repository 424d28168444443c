package stage

import (
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Snapshot is what a node has saved in place of its first entries (§7). Without one, Index is 0.
type Snapshot struct {
	Index uint64 `json:"index"` // lastIncludedIndex
	Term  uint64 `json:"term"`  // lastIncludedTerm
	Holds *Truce `json:"holds,omitempty"`

	Members []int    `json:"members,omitempty"`
	Serials []Serial `json:"serials,omitempty"` // of the clients that have made a move, in the order of the nodes
}

// Serial is the highest serial number among a client's moves in a snapshot.
type Serial struct {
	Client  int `json:"client"`
	Highest int `json:"highest"`
}

// Compaction is a node's snapshot in a frame.
type Compaction struct {
	Snapshot
	Why string `json:"why,omitempty"` // why the node cannot take a new one now

	GivesMembers bool `json:"givesMembers,omitempty"` // no entry after the snapshot changes the node's members
}

// kept returns the entries that no snapshot has replaced.
func (s state) kept() []entry { return s.log[s.snapshot.Index:] }

// snapshotAfter returns a node's snapshot after it has acted. A new one, taken or installed, has its present state.
func (n *node) snapshotAfter(before, now state) Snapshot {
	index := n.disk.compacted.Load()
	if index == before.snapshot.Index {
		return before.snapshot
	}
	var moves []move
	for _, e := range now.log[:index] {
		moves = append(moves, e.move)
	}
	members := now.log[index-1].members.nodes
	return Snapshot{Index: index, Term: now.termAt(index), Holds: now.Holds, Members: members, Serials: serialsOf(moves)}
}

// snapshotIn returns the snapshot that a request carries.
func (s *Stage) snapshotIn(r *snapshotRequest) *Snapshot {
	moves := r.data.moves()
	saved, _ := planAfter(s.plan.conference, moves)
	sent := &Snapshot{Index: r.LastLogIndex, Term: r.LastLogTerm, Holds: saved.truce, Serials: serialsOf(moves)}
	for _, server := range raft.DecodeConfiguration(r.Configuration).Servers {
		sent.Members = append(sent.Members, placeOf(string(server.ID)))
	}
	slices.Sort(sent.Members)
	return sent
}

// serialsOf leaves out reads, since a state machine does not remember them.
func serialsOf(moves []move) (all []Serial) {
	var highest [mostNodes]int
	for _, m := range moves {
		if m.Verb != verbRead {
			highest[m.By] = max(highest[m.By], m.Serial)
		}
	}
	for c, serial := range highest {
		if serial > 0 {
			all = append(all, Serial{c, serial})
		}
	}
	return all
}

func (s *Stage) readSnapshots() (all []Compaction) {
	if !s.allows("snapshot", raftsteps.Nobody) {
		return nil
	}
	for c, n := range s.shown {
		givesMembers := n.members().index <= n.snapshot.Index
		all = append(all, Compaction{n.snapshot, s.whyNoSnapshot(c), givesMembers})
	}
	return all
}

// whyNoSnapshot returns why a node cannot take a snapshot, or "".
func (s *Stage) whyNoSnapshot(c int) string {
	n := s.shown[c]
	reachesMachine := func(e entry) bool { return e.kind != raft.LogNoop }
	switch {
	case !s.runs(c):
		return s.names[c] + " is down."
	case n.applied == 0:
		return s.names[c] + " must first apply an entry."
	case n.applied == n.snapshot.Index:
		return s.names[c] + " has applied nothing since its last snapshot."
	case !slices.ContainsFunc(n.log[n.snapshot.Index:n.applied], reachesMachine):
		return s.names[c] + " has applied only no-ops since its last snapshot."
	}
	return ""
}

func (s *Stage) takeSnapshot(c int) {
	var err error
	p, name := s.nodes[c].process, s.names[c]
	p.do(func() { err = p.raft.Snapshot().Error() })
	before, now := s.look(c)
	if err != nil && now.members().index > now.applied {
		s.tell(raftsteps.Step{Head: name + " takes no snapshot", Why: "in hashicorp/raft, it must first apply a change of members"})
		return
	}
	must(err)
	index := now.snapshot.Index
	replaced := raftsteps.Entries(before.snapshot.Index+1, index)
	if before.snapshot.Index > 0 {
		replaced = "its old snapshot and " + replaced
	}
	step := raftsteps.Step{Head: fmt.Sprintf("%s replaces %s with a snapshot", name, replaced)}
	step = step.And("It saves its state, the members, and the last included index (%d) and term (%d).", index, now.snapshot.Term)
	switch {
	case index < now.applied:
		step = step.And("In hashicorp/raft, a snapshot never ends with a no-op.")
	case index < now.last():
		step = step.And("It keeps %s, which it has not applied.", raftsteps.Entries(index+1, now.last()))
	}
	s.tell(step).show(s, index)
}

// withRecovery adds what a restarted node has. It promises no replay, since a leader may yet replace the log.
func withRecovery(step raftsteps.Step, now state) raftsteps.Step {
	index := now.snapshot.Index
	if index == 0 {
		return step.And("The node still has its log, but does not know which entries are committed.")
	}
	step = step.And("It loads its state up to entry %d from its snapshot.", index)
	if index == now.last() {
		return step.And("It has no entries to replay.")
	}
	return step.And("It cannot replay later entries yet, since it does not know whether they are committed.")
}

// withCompactedLogs words a voter's comparison of two logs whose lengths may no longer be their last indexes.
func (s *Stage) withCompactedLogs(step raftsteps.Step, request *message, theirs raftsteps.End) raftsteps.Step {
	asker, voter := s.shown[request.from], s.shown[request.to]
	if asker.snapshot.Index == 0 && voter.snapshot.Index == 0 {
		return step
	}
	if own := voter.end(); own.Term == theirs.Term && own.Index != theirs.Index {
		order := "lower"
		if theirs.Index > own.Index {
			order = "higher"
		}
		step.Why = fmt.Sprintf("both logs end in term %d, and %s's last index (%d) is %s than its own (%d)",
			own.Term, s.names[request.from], theirs.Index, order, own.Index)
	}
	if len(asker.kept()) == 0 || len(voter.kept()) == 0 {
		step = step.And("An empty log ends where its snapshot does.")
	}
	return step
}
