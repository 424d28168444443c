package stage

import (
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// InstallSnapshot, with the rules of figure 13 of the paper that hashicorp/raft lacks.

func (m *message) isSnapshot() bool {
	_, is := m.body.(*snapshotRequest)
	return is
}

func (s *Stage) tellSnapshotSent(m *message) {
	next := s.nodes[m.from].next[m.to]
	step := raftsteps.Step{Head: fmt.Sprintf("%s sends %s its snapshot", s.names[m.from], s.names[m.to]),
		Why: fmt.Sprintf("it would send entry %d next, but has discarded it", next), Arrows: []raftsteps.Arrow{m.arrow()}}
	s.tell(step).show(s, s.shown[m.from].snapshot.Index)
}

// heartbeat returns a request that gives a node only the sender's term and name.
func (r *snapshotRequest) heartbeat() *raft.AppendEntriesRequest {
	return &raft.AppendEntriesRequest{RPCHeader: r.RPCHeader, Term: r.Term}
}

// receiveSnapshot gives a node a leader's snapshot.
func (s *Stage) receiveSnapshot(m *message, r *snapshotRequest) {
	c, name, leader := m.to, s.names[m.to], s.names[m.from]
	p, before, index := s.nodes[c].process, s.shown[c], r.LastLogIndex
	step := raftsteps.Step{Arrows: []raftsteps.Arrow{m.arrow()}}
	var answer any
	switch {
	case r.Term < before.term:
		answer = p.receive(r)
		step.Head = fmt.Sprintf("%s refuses %s's snapshot", name, leader)
		step.Why = fmt.Sprintf("the message is from term %d, but %s is already in term %d", r.Term, name, before.term)
	case index <= before.applied: // the library would go back to the older state
		p.receive(r.heartbeat())
		answer = &raft.InstallSnapshotResponse{Term: r.Term, Success: true}
		step.Head = fmt.Sprintf("%s only acknowledges %s's snapshot", name, leader)
		step.Why = fmt.Sprintf("it has already applied entry %d", index)
	default:
		answer = s.install(m, r)
		step.Head = fmt.Sprintf("%s installs %s's snapshot up to entry %d", name, leader, index)
		step = step.And("It replaces its state with the snapshot's.")
		step = withFateOfLog(step, before, r)
	}
	_, now := s.look(c)
	if r.Term >= before.term && before.role != raft.Leader {
		s.wind(c)
	}
	s.tellIfDeposed(m, before, r.Term)
	s.answer(m, answer)
	step = withNewTerm(step, before, now)
	s.tell(s.withNewMembers(step, before, now)).show(s, index)
}

// install makes a snapshot its receiver's state, and returns the response.
func (s *Stage) install(m *message, r *snapshotRequest) (answer any) {
	n, before, index := s.nodes[m.to], s.shown[m.to], r.LastLogIndex
	answer = n.process.receive(r)
	if before.termAt(index) != r.LastLogTerm { // step 7 of figure 13
		n.disk.replace(s.nodes[m.from].disk, index)
	}
	n.disk.compacted.Store(index)
	n.process.reopen(n.disk) // the library remembers the end of the old log: hashicorp/raft#697
	n.process.receive(r.heartbeat())

	read := &s.shown[m.to].Read
	if slices.ContainsFunc(n.disk.entries()[:index], func(e entry) bool { return e.move == read.move }) {
		read.hear(nil, "a snapshot has replaced its entry")
	}
	return answer
}

// withFateOfLog adds what an installed snapshot leaves of a log.
func withFateOfLog(step raftsteps.Step, before state, r *snapshotRequest) raftsteps.Step {
	switch index := r.LastLogIndex; {
	case len(before.kept()) == 0:
		return step
	case before.termAt(index) != r.LastLogTerm:
		return step.And("It discards its whole log, which has no entry %d from term %d.", index, r.LastLogTerm)
	case before.last() > index:
		return step.And("It keeps %s, since its entry %d matches.", raftsteps.Entries(index+1, before.last()), index)
	}
	return step
}

// hearInstalled gives a node the answer to its snapshot. That commits nothing, since its entries are committed.
func (s *Stage) hearInstalled(m *message, answer *raft.InstallSnapshotResponse) {
	c, n, r := m.to, s.nodes[m.to], m.call.request.(*snapshotRequest)
	step := raftsteps.Step{Head: fmt.Sprintf("%s gets %s's response", s.names[c], s.names[m.from]),
		Arrows: []raftsteps.Arrow{m.arrow()}}
	s.giveAnswer(m)
	before, now := s.look(c)
	switch {
	case !before.is(raft.Leader, r.Term):
		step = step.And("It is no longer the leader of term %d, so nothing changes.", r.Term)
	case now.role != raft.Leader:
		step = s.names.Deposed(c, before.term, m.from, answer.Term)
	case now.counts(m.from) && answer.Success:
		n.acked[m.from] = max(n.acked[m.from], r.LastLogIndex)
		if !s.isOfFormerMember(m) {
			n.next[m.from] = r.LastLogIndex + 1
			step = step.And("Its nextIndex for %s is now %d, just after the snapshot that it sent.", s.names[m.from], n.next[m.from])
		}
	}
	s.collect(c)
	s.tell(withTermKept(step, now, answer.Term))
}
