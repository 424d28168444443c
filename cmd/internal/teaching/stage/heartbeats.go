package stage

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// beat moves the clocks of the leaders until they have sent to each follower. If some have news, only
// the one with the latest term sends, so that one story is told at a time.
func (s *Stage) beat() {
	leaders := s.leaders()
	withNews := slices.DeleteFunc(s.leaders(), func(c int) bool { return !s.hasNews(c) })
	if len(withNews) > 0 {
		leaders = []int{slices.MaxFunc(withNews, func(a, b int) int { return cmp.Compare(s.shown[a].term, s.shown[b].term) })}
	}
	for _, c := range leaders {
		s.nodes[c].process.wait(longestPause)
		if _, now := s.look(c); now.role != raft.Leader {
			s.tell(s.names.GivesUp(c, 0).And("In hashicorp/raft, unlike in the paper, " +
				"a leader steps down if it loses contact with a majority for too long."))
		}
		for _, m := range s.collect(c) {
			if len(withNews) > 0 && s.changesNothing(m) {
				s.take(m)
				s.confirmUnseen(m, s.nodes[m.to].process.receive(m.body))
			}
		}
	}
	s.dropOldLosses()
}

// changesNothing reports whether a message is a heartbeat that tells its receiver only what it knows.
func (s *Stage) changesNothing(m *message) bool {
	n := s.shown[m.to]
	if !s.isCalm(m) || s.hasLost(m.from, m.to) {
		return false
	}
	return n.leader == m.from && n.commit >= m.body.(*raft.AppendEntriesRequest).LeaderCommitIndex
}

// tellRetries makes steps of the entries and snapshots that a beat has put on their way, and reports whether
// there are any. A leader waits for a beat with entries only after a message without an answer.
func (s *Stage) tellRetries() bool {
	retries := slices.DeleteFunc(slices.Clone(s.queue), func(m *message) bool {
		r, isAppend := m.body.(*raft.AppendEntriesRequest)
		isHeartbeat := isAppend && len(r.Entries) == 0
		return isHeartbeat || s.obstacleOf(m) != none
	})
	for rest := retries; len(rest) > 0; {
		first, arrows, alike := rest[0], []raftsteps.Arrow{}, 0
		if first.isSnapshot() {
			s.tellSnapshotSent(first)
			rest = rest[1:]
			continue
		}
		for ; alike < len(rest) && rest[alike].from == first.from && rest[alike].label() == first.label(); alike++ {
			arrows = append(arrows, rest[alike].arrow())
		}
		s.tell(raftsteps.Step{Head: fmt.Sprintf("%s retries, sending %s to %s",
			s.names[first.from], first.label(), s.names.List(receiversOf(rest[:alike]))),
			Why: raftsteps.Agree(alike, "its previous message", "its previous messages") + " got no response", Arrows: arrows})
		rest = rest[alike:]
	}
	return len(retries) > 0
}

// hasNews reports whether a leader's next messages would change anything, or be lost for the first time.
func (s *Stage) hasNews(leader int) bool {
	l := s.shown[leader]
	lacking := s.those(func(c int) bool {
		switch n := s.shown[c]; {
		case c == leader || !l.counts(c):
			return false
		case !s.connected(leader, c) && s.nodes[leader].next[c] <= l.snapshot.Index:
			return s.lossTold[leader][c] != raftsteps.End{Index: l.snapshot.Index, Term: l.term}
		case !s.connected(leader, c):
			return s.lossTold[leader][c] != l.end()
		default:
			follows := n.term == l.term && n.leader == leader
			isBehind := n.commit < l.commit || s.nodes[leader].acked[c] < l.last()
			return !follows || isBehind || s.hasLost(leader, c)
		}
	})
	return len(lacking) > 0
}

// isCalm reports whether a message is a heartbeat that can at most raise a commit index.
func (s *Stage) isCalm(m *message) bool {
	r, isAppend := m.body.(*raft.AppendEntriesRequest)
	if !isAppend || len(r.Entries) > 0 || s.obstacleOf(m) != none {
		return false
	}
	n := s.shown[m.to]
	return n.term == r.Term && n.termAt(r.PrevLogEntry) == r.PrevLogTerm // a new member refuses its first heartbeat
}

// deliverHeartbeats makes one step of a calm heartbeat and of those like it.
func (s *Stage) deliverHeartbeats(first *message) {
	leader, like := first.from, first.body.(*raft.AppendEntriesRequest)
	var reached, learners []int
	var arrows []raftsteps.Arrow
	for _, m := range slices.Clone(s.queue) {
		r, _ := m.body.(*raft.AppendEntriesRequest)
		isLike := s.isCalm(m) && r.Term == like.Term && r.LeaderCommitIndex == like.LeaderCommitIndex && m.due == first.due
		if !isLike {
			continue
		}
		s.take(m)
		s.end(m, false)
		s.lossTold[leader][m.to] = raftsteps.End{}
		answer := s.nodes[m.to].process.receive(r)
		if before, now := s.look(m.to); now.commit > before.commit {
			learners = append(learners, m.to)
		}
		s.wind(m.to)
		s.confirmUnseen(m, answer)
		reached, arrows = append(reached, m.to), append(arrows, m.arrow())
	}
	if len(learners) > 0 {
		s.tell(s.names.Learn(learners, leader, like.LeaderCommitIndex)).show(s, like.LeaderCommitIndex)
		return
	}
	s.tell(raftsteps.Step{Head: fmt.Sprintf("%s's heartbeat reaches %s", s.names[leader], s.names.List(reached)), Arrows: arrows}.
		And("A heartbeat is an AppendEntries with no entries."))
	s.resting = true
}

// confirmUnseen returns the yes to a heartbeat at once. It needs no step, since it changes no index.
func (s *Stage) confirmUnseen(m *message, answer any) {
	if s.stillRuns(m.caller) {
		s.giveAnswer(&message{body: answer, call: m.call, caller: m.caller})
		s.collect(m.from)
	}
}
