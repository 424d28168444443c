package stage

import (
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// underWay returns all messages that can still arrive: first those that Next delivers, then the held ones.
func (s *Stage) underWay() []*message { return slices.Concat(s.queue, s.held) }

// numbered returns the message on its way that a step has shown with a number, or nil.
func (s *Stage) numbered(id int) *message {
	for _, m := range s.underWay() {
		if m.id == id && id > 0 {
			return m
		}
	}
	return nil
}

// handle carries out a click on a message.
func (s *Stage) handle(do string, m *message) {
	switch {
	case do == "hold":
		s.hold(m)
	case do == "drop":
		s.loseOnTheWay(m)
	case s.obstacleOf(m) != none:
		s.loseAt(s.obstacleOf(m), []*message{m})
	default:
		s.deliverAlone(m)
	}
}

// hold keeps a message from Next. Its sender goes on waiting: see Stage.giveUp.
func (s *Stage) hold(m *message) {
	s.take(m)
	s.held = append(s.held, m)
	step := raftsteps.Step{Head: fmt.Sprintf("%s's %s is held back on its way to %s", s.names[m.from], m.noun(), s.names[m.to])}
	s.tell(step.And("The message will not arrive until you deliver it. The nodes are not notified."))
}

// awaited returns a held message that keeps a leader from sending to a follower, or nil. Without its
// pipeline, hashicorp/raft has one such request open at a time. A candidate can wait for its whole term.
func (s *Stage) awaited() *message {
	for _, m := range s.held {
		if m.call == nil || m.isLate() {
			continue
		}
		leader, _ := m.parties()
		if r, isLeaders := reachOf(m.call.request); isLeaders && s.shown[leader].is(raft.Leader, r.Term) {
			return m
		}
	}
	return nil
}

// giveUp ends a leader's wait for the answer, as the timeout of a real transport does. The message stays held.
func (s *Stage) giveUp(m *message) {
	s.endCall(m)
	m.call.isGivenUp = true
	leader, follower := m.parties()
	step := raftsteps.Step{Head: fmt.Sprintf("%s gives up waiting for %s's response",
		s.names[leader], s.names[follower]), Why: "the request has timed out"}
	s.tell(step.And("The leader cannot tell whether its request or the response was lost. The %s is still held back.", m.noun()))
}

// ignoreLate makes the step of an answer for which its receiver has given up waiting.
func (s *Stage) ignoreLate(m *message, term uint64, success bool) {
	sent, _ := reachOf(m.call.request)
	now, follower := s.shown[m.to], s.names[m.from]
	step := raftsteps.Step{Head: fmt.Sprintf("%s ignores %s's late response", s.names[m.to], follower),
		Why: "hashicorp/raft discards responses to requests that have timed out", Arrows: []raftsteps.Arrow{m.arrow()}}
	if now.is(raft.Leader, sent.Term) && success && now.counts(m.from) {
		match := s.nodes[m.to].acked[m.from]
		step = step.And("Its matchIndex for %s stays %d.", follower, match)
		if sent.Index > match {
			step = step.And("In the Raft paper, the leader would raise it to %d.", sent.Index)
		} else {
			step = step.And("A response never counts twice, because the leader keeps one matchIndex per follower.")
		}
	}
	s.tell(withTermKept(step, now, term))
}

// withNothingUndone adds what an overtaken request that a follower accepts has left as it was.
func withNothingUndone(step raftsteps.Step, r *raft.AppendEntriesRequest, now state) raftsteps.Step {
	_, last := entriesOf(r)
	if last = max(last, now.snapshot.Index); last < now.last() {
		step = step.And("It keeps %s, because a follower deletes entries only if they conflict with the leader's.",
			raftsteps.Entries(last+1, now.last()))
	}
	if r.LeaderCommitIndex < now.commit {
		step = step.And("Its commit index stays at %d, although the message carries an older one (%d).", now.commit, r.LeaderCommitIndex)
	}
	return step
}
