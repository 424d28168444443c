package stage

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// hashicorp/raft adds or removes one member at a time (§4.1 of the Raft thesis). It has no joint consensus.

// Members says whom each node counts, and which changes are possible.
type Members struct {
	Leader  int      `json:"leader"`            // of the latest term, which a change goes to; -1 if there is none
	Changed bool     `json:"changed,omitempty"` // some log has a change of members
	Leaving []int    `json:"leaving,omitempty"` // the node, if any, whose removal in the leader's log is not committed
	Nodes   []Member `json:"nodes"`
}

// Member is a node's part of [Members].
type Member struct {
	Counts   []int  `json:"counts"`           // the members according to its own log
	Majority int    `json:"majority"`         // of those
	Change   string `json:"change,omitempty"` // "remove" or "add", if the leader can do that to this node now
	Why      string `json:"why,omitempty"`    // or else why it cannot
}

// readMembers returns the members of a frame, or nil in a puzzle whose members are fixed.
func (s *Stage) readMembers() *Members {
	leader := s.latestLeader()
	if !s.allows("remove", leader) && !s.allows("add", leader) {
		return nil
	}
	all := &Members{Leader: leader, Changed: s.hasChangedMembers(), Nodes: make([]Member, len(s.nodes))}
	for c, n := range s.shown {
		change, why := s.changeOf(leader, c)
		all.Nodes[c] = Member{Counts: n.members().nodes, Majority: n.members().majority(), Change: change, Why: why}
	}
	if leader != raftsteps.Nobody {
		all.Leaving = s.leavingIn(s.shown[leader])
	}
	return all
}

// leavingIn returns the node that an uncommitted entry of a log removes, if there is one.
// It does not use the node's commit index, which can lag after an election.
func (s *Stage) leavingIn(n state) []int {
	k := n.members()
	isCommitted := k.index <= s.plan.applied && s.plan.termOf[k.index-1] == n.log[k.index-1].term
	if isCommitted || !k.isChange() || k.has(k.changed) {
		return nil
	}
	return []int{k.changed}
}

// latestLeader returns the leader with the latest term, or raftsteps.Nobody.
func (s *Stage) latestLeader() int {
	leaders := s.leaders()
	if len(leaders) == 0 {
		return raftsteps.Nobody
	}
	return slices.MaxFunc(leaders, func(a, b int) int { return cmp.Compare(s.shown[a].term, s.shown[b].term) })
}

// changeOf returns the click with which a leader can add or remove a node, or else why there is none.
// The conditions on commits are the library's, whose call would block until they hold.
func (s *Stage) changeOf(leader, c int) (change, why string) {
	if leader == raftsteps.Nobody || s.shown[leader].role != raft.Leader {
		return "", "Only a leader can change the members."
	}
	l := s.shown[leader]
	change = "add"
	if l.counts(c) {
		change = "remove"
	}
	switch {
	case !s.allows(change, leader):
		return "", fmt.Sprintf("You cannot %s a node in this puzzle.", change)
	case l.counts(c) && l.members().size() <= fewestNodes:
		return "", fmt.Sprintf("The visualizer keeps at least %d members.", fewestNodes)
	case l.termAt(l.commit) != l.term:
		return "", s.names[leader] + " must first commit an entry from its own term."
	case l.members().index > l.commit:
		return "", s.names[leader] + " must first commit the previous change of members."
	}
	return change, ""
}

// changeMembers makes a leader remove a node that it counts, or add one that it does not.
func (s *Stage) changeMembers(leader, c int) {
	n, id := s.nodes[leader], raft.ServerID(idOf(c))
	if l := s.shown[leader]; l.counts(c) {
		n.process.do(func() { n.process.raft.RemoveServer(id, 0, 0) })
	} else {
		fresh := raft.ServerAddress(fmt.Sprintf("%s#%d", id, l.last())) // see Stage.isOfFormerMember
		n.process.do(func() { n.process.raft.AddVoter(id, fresh, 0, 0) })
	}
	before, now := s.look(leader)
	n.acked[c], n.next[c] = 0, 0
	limitCommit(s.collect(leader), before.commit)
	s.tellChange(leader, before)
	if now.commit > before.commit {
		step := s.names.Commits(leader, raftsteps.Nobody, now.commit, now.term)
		s.tellCommit(leader, step.And("The majority is smaller now, so no further response was needed."))
	}
}

// tellChange makes the step in which a leader stores a change. The picture does not yet have what that commits.
func (s *Stage) tellChange(leader int, before state) {
	now := s.shown[leader]
	k := now.members()
	step := raftsteps.Step{Head: fmt.Sprintf("%s stores %s as entry %d", s.names[leader], k.words(s.names), k.index)}
	step = step.And("It needs %d of %d members from now on, even before the entry is committed.", k.majority(), k.size())
	switch {
	case k.changed == leader:
		step.Head = fmt.Sprintf("%s stores its own removal as entry %d", s.names[leader], k.index)
		step = step.And("It is still the leader, but no longer counts itself.")
	case !k.has(k.changed):
		step = step.And("In the visualizer, %s is not told.", s.names[k.changed])
	}
	between := now
	between.Local, between.commit, between.applied = before.Local, before.commit, before.applied
	s.shown[leader] = between
	s.tell(step)
	s.shown[leader] = now
}

// tellLastCommit makes the two steps of a leader that commits its own removal.
func (s *Stage) tellLastCommit(leader int, commit raftsteps.Step) {
	now := s.shown[leader]
	s.shown[leader].role = raft.Leader
	s.tellCommit(leader, commit)
	s.shown[leader] = now
	step := raftsteps.Step{Head: s.names[leader] + " steps down", Why: "its own removal is committed"}
	s.tell(step.And("It is no longer a member, so it starts no elections."))
}

// isOfFormerMember reports whether a leader has removed the node to which a request went, even if it has added
// that node again. The library tries to send a removed node some last requests, but chance decides how many, so
// they are lost unseen. Each addition has a fresh address, which tells them from those to the new member.
func (s *Stage) isOfFormerMember(m *message) bool {
	leader, follower := m.parties()
	return m.call.address != s.shown[leader].members().addresses[follower]
}

// hearFormerMember makes the step of an answer to a request from before its sender's removal.
func (s *Stage) hearFormerMember(m *message, step raftsteps.Step) {
	step = step.And("The request was sent before %s's removal, so the response commits nothing.", s.names[m.from])
	r, acked := m.call.request.(*raft.AppendEntriesRequest), &s.nodes[m.to].acked[m.from]
	hasStored := m.body.(*raft.AppendEntriesResponse).Success && len(r.Entries) > 0
	if hasStored && s.shown[m.to].counts(m.from) { // the library keeps matchIndex by id, not by address
		_, last := entriesOf(r)
		*acked = max(*acked, last)
	}
	s.tell(step)
}

// withNewMembers adds that a leader's entries have changed whom a follower counts.
func (s *Stage) withNewMembers(step raftsteps.Step, before, now state) raftsteps.Step {
	if slices.Equal(before.members().nodes, now.members().nodes) {
		return step
	}
	return step.And("It now counts %s as the members.", s.names.List(now.members().nodes))
}
