package stage

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// message is on its way from one node to another.
type message struct {
	from, to int
	body     any      // a request or an answer of Raft, or a move for the leader
	call     *call    // the request that it is or answers; nil for a move
	caller   *process // who waits for the answer

	id      int // 0 until a step shows it
	answers int // the id of the request that it answers
	due     int // when it arrives, while time runs
}

// entriesOf returns the indexes of the first and the last entry of a request. Without entries, first
// is last + 1.
func entriesOf(r *raft.AppendEntriesRequest) (first, last uint64) {
	return r.PrevLogEntry + 1, r.PrevLogEntry + uint64(len(r.Entries))
}

// label says in a word or two what a message is.
func (m *message) label() string {
	switch b := m.body.(type) {
	case *snapshotRequest:
		return "snapshot"
	case *raft.InstallSnapshotResponse:
		if b.Success {
			return "accepted"
		}
		return "refused"
	case *raft.RequestVoteRequest:
		return "vote request"
	case *raft.RequestVoteResponse:
		if b.Granted {
			return "vote: yes"
		}
		return "vote: no"
	case *raft.AppendEntriesRequest:
		if len(b.Entries) == 0 {
			return "heartbeat"
		}
		return raftsteps.Entries(entriesOf(b))
	case *raft.AppendEntriesResponse:
		switch {
		case !b.Success:
			return "refused"
		case len(m.call.request.(*raft.AppendEntriesRequest).Entries) == 0:
			return "accepted"
		}
		return "stored"
	}
	return nouns[m.body.(move).Verb]
}

// noun names a message in a sentence.
func (m *message) noun() string {
	switch b := m.body.(type) {
	case *raft.RequestVoteResponse, *raft.AppendEntriesResponse, *raft.InstallSnapshotResponse:
		return "response"
	case *raft.AppendEntriesRequest:
		if len(b.Entries) > 0 {
			return "message with " + m.label()
		}
	}
	return m.label()
}

func (m *message) arrow() raftsteps.Arrow {
	a := raftsteps.Arrow{From: m.from, To: m.to, Label: m.label()}
	switch b := m.body.(type) {
	case *raft.RequestVoteRequest:
		a.Label = "vote?"
	case *raft.RequestVoteResponse:
		a.Refuses = !b.Granted
	case *raft.AppendEntriesResponse:
		a.Refuses = !b.Success
	case *raft.InstallSnapshotResponse:
		a.Refuses = !b.Success
	}
	return a
}

func (m *message) isAnswer() bool { return m.call != nil && m.body != m.call.request }

func (m *message) isLate() bool { return m.call != nil && m.call.isGivenUp }

// parties returns who has made the request that a message is or answers, and to whom.
func (m *message) parties() (asker, asked int) {
	if m.isAnswer() {
		return m.to, m.from
	}
	return m.from, m.to
}

// collect puts a node's new requests on their way, and returns them. They get the order of their
// receivers, since that of the node's goroutines is chance.
func (s *Stage) collect(c int) (sent []*message) {
	p := s.nodes[c].process
	for _, call := range p.port.take() {
		m := &message{from: c, to: placeOf(call.to), body: call.request, call: call, caller: p}
		if s.isStray(m) {
			s.drop(m)
			continue
		}
		if r, isAppend := m.body.(*raft.AppendEntriesRequest); isAppend {
			s.nodes[c].next[m.to] = r.PrevLogEntry + 1
		}
		sent = append(sent, m)
	}
	slices.SortStableFunc(sent, func(a, b *message) int { return cmp.Compare(a.to, b.to) })
	s.queue = append(s.queue, sent...)
	return sent
}

// isStray reports whether only the library, and not the paper's Raft, would send a message: a heartbeat
// that follows no entry of its term, or a late message of a node that no longer leads or has removed the receiver.
// These are lost unseen.
func (s *Stage) isStray(m *message) bool {
	if r, isSnapshot := m.body.(*snapshotRequest); isSnapshot {
		return !s.shown[m.from].is(raft.Leader, r.Term) || s.isOfFormerMember(m)
	}
	r, isAppend := m.body.(*raft.AppendEntriesRequest)
	if !isAppend {
		return false
	}
	sender := s.shown[m.from]
	isEarly := len(r.Entries) == 0 && r.PrevLogTerm != r.Term
	return isEarly || !sender.is(raft.Leader, r.Term) || s.isOfFormerMember(m)
}

// take takes a message off its way.
func (s *Stage) take(m *message) {
	is := func(other *message) bool { return other == m }
	s.queue, s.held = slices.DeleteFunc(s.queue, is), slices.DeleteFunc(s.held, is)
}

// drop loses a message.
func (s *Stage) drop(m *message) {
	s.take(m)
	s.endCall(m)
}

// endCall tells who still waits for a message, or for the answer to it, that none will come.
func (s *Stage) endCall(m *message) {
	if m.call != nil && !m.isLate() && s.stillRuns(m.caller) {
		m.caller.do(func() { m.call.answer <- nil })
	}
}

func (s *Stage) stillRuns(p *process) bool {
	return slices.ContainsFunc(s.nodes, func(n *node) bool { return n.process == p })
}

// obstacle is why a message cannot arrive.
type obstacle int

const (
	none obstacle = iota
	linkCut
	receiverDown
	receiverRestarted
)

func (s *Stage) obstacleOf(m *message) obstacle {
	switch {
	case s.cut[m.from][m.to]:
		return linkCut
	case !s.runs(m.to):
		return receiverDown
	case m.isAnswer() && !s.stillRuns(m.caller):
		return receiverRestarted
	}
	return none
}

// upcoming returns the next message that will arrive, or nil.
func (s *Stage) upcoming() *message {
	for _, m := range s.queue {
		if s.obstacleOf(m) == none {
			return m
		}
	}
	return nil
}

// isLostAgain reports whether a message cannot arrive, and only repeats what a step has shown to be lost
// on its link.
func (s *Stage) isLostAgain(m *message) bool {
	end, isLeaders := reachOf(m.body)
	return isLeaders && s.obstacleOf(m) != none && s.lossTold[m.from][m.to] == end
}

// hasLost reports whether the last that a step has shown of a leader's messages to a node is a loss.
func (s *Stage) hasLost(leader, c int) bool { return s.lossTold[leader][c] != raftsteps.End{} }

// reachOf returns the last entry that a leader's request has, follows or covers, with the request's term.
func reachOf(request any) (end raftsteps.End, isLeaders bool) {
	switch r := request.(type) {
	case *raft.AppendEntriesRequest:
		_, last := entriesOf(r)
		return raftsteps.End{Index: last, Term: r.Term}, true
	case *snapshotRequest:
		return raftsteps.End{Index: r.LastLogIndex, Term: r.Term}, true
	}
	return end, false
}

// dropOldLosses drops the messages that are lost again, without a step.
func (s *Stage) dropOldLosses() {
	for _, m := range slices.Clone(s.queue) {
		if s.isLostAgain(m) {
			s.drop(m)
		}
	}
}

// loseBlocked makes one step of the first message that cannot arrive, and of those like it. It returns
// false if all can arrive.
func (s *Stage) loseBlocked() bool {
	i := slices.IndexFunc(s.queue, func(m *message) bool { return s.obstacleOf(m) != none })
	if i < 0 {
		return false
	}
	first, why := s.queue[i], s.obstacleOf(s.queue[i])
	var lost []*message
	for _, m := range s.queue[i:] {
		isLike := m.from == first.from && m.label() == first.label() && s.obstacleOf(m) == why && m.due == first.due
		if isLike && !slices.Contains(receiversOf(lost), m.to) {
			lost = append(lost, m)
		}
	}
	s.loseAt(why, lost)
	return true
}

// loseAt makes the step of equal messages of one sender that an obstacle stops.
func (s *Stage) loseAt(why obstacle, lost []*message) {
	first, step, n := lost[0], s.lose(lost), len(lost)
	switch why {
	case linkCut:
		step.Why = raftsteps.Agree(n, "the link is cut", "the links are cut")
	case receiverDown:
		step.Why = raftsteps.Agree(n, s.names[first.to]+" is down", "they are down")
	default:
		step.Why = raftsteps.Agree(n, s.names[first.to]+" has", "they have") + " crashed since sending the request"
	}
	s.tell(step)
}

// lose drops equal messages of one sender, and returns their step.
func (s *Stage) lose(lost []*message) raftsteps.Step {
	first := lost[0]
	step := raftsteps.Step{Head: fmt.Sprintf("%s's %s does not reach %s", s.names[first.from], first.noun(), s.names.List(receiversOf(lost)))}
	for _, m := range lost {
		if end, isLeaders := reachOf(m.body); isLeaders {
			s.lossTold[m.from][m.to] = end
		}
		s.drop(m)
		s.end(m, true)
		a := m.arrow()
		a.Lost = true
		step.Arrows = append(step.Arrows, a)
	}
	return step
}

func receiversOf(all []*message) (receivers []int) {
	for _, m := range all {
		receivers = append(receivers, m.to)
	}
	return receivers
}

// deliver lets a message arrive, and with a calm heartbeat those like it.
func (s *Stage) deliver(m *message) {
	if s.isCalm(m) {
		s.deliverHeartbeats(m)
	} else {
		s.deliverAlone(m)
	}
}

// deliverAlone lets a message arrive, and makes the steps of its receiver.
func (s *Stage) deliverAlone(m *message) {
	s.lossTold[m.from][m.to] = raftsteps.End{}
	s.take(m)
	s.end(m, false)
	switch b := m.body.(type) {
	case *snapshotRequest:
		s.receiveSnapshot(m, b)
	case *raft.InstallSnapshotResponse:
		if m.isLate() {
			s.ignoreLate(m, b.Term, b.Success)
		} else {
			s.hearInstalled(m, b)
		}
	case move:
		s.store(m.to, b, []raftsteps.Arrow{m.arrow()})
	case *raft.RequestVoteRequest:
		s.vote(m, b)
	case *raft.RequestVoteResponse:
		s.countVote(m, b)
	case *raft.AppendEntriesRequest:
		s.appendEntries(m, b)
	case *raft.AppendEntriesResponse:
		if m.isLate() {
			s.ignoreLate(m, b.Term, b.Success)
		} else {
			s.hearFollower(m, b)
		}
	}
}

// answer puts the answer to a request on its way.
func (s *Stage) answer(m *message, body any) {
	s.queue = append(s.queue, &message{from: m.to, to: m.from, body: body, call: m.call, caller: m.caller, answers: m.id})
}

// giveAnswer gives an answer to the node that waits for it.
func (s *Stage) giveAnswer(m *message) { m.caller.do(func() { m.call.answer <- m.body }) }
