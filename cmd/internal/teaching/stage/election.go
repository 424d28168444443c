package stage

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
	"github.com/parley-sim/parley/sim/text"
)

// canTimeOut reports whether a node has an election timer. In hashicorp/raft, one that does not count itself has none.
func (s *Stage) canTimeOut(c int) bool {
	return s.runs(c) && s.shown[c].role != raft.Leader && s.shown[c].counts(c)
}

// timeOut lets the election timer of a follower or a candidate run out.
func (s *Stage) timeOut(c int) {
	n := s.nodes[c]
	n.process.timeOut()
	s.timeouts++
	n.timedOut, n.votes = s.timeouts, 1
	before, now := s.look(c)
	if before.role == raft.Candidate { // look has seen no new role
		s.wind(c)
	}
	step := s.names.Stands(c, now.term, raftsteps.TimedOut)
	step = step.And("It requests votes from %s.", s.nameReceivers(c, "the other nodes"))
	for _, m := range s.collect(c) {
		step.Arrows = append(step.Arrows, m.arrow())
	}
	s.tell(step)
}

// nameReceivers lists the other members that a node counts. If it counts every node, it returns the words for all.
func (s *Stage) nameReceivers(c int, all string) string {
	n := s.shown[c]
	if n.members().size() == len(s.nodes) {
		return all
	}
	return s.names.List(s.those(func(other int) bool { return other != c && n.counts(other) }))
}

// vote gives a node a request for its vote.
func (s *Stage) vote(m *message, r *raft.RequestVoteRequest) {
	voter := s.nodes[m.to]
	answer := voter.process.receive(s.seenByVoter(r)).(*raft.RequestVoteResponse)
	before, now := s.look(m.to)
	if answer.Granted && before.role != raft.Leader {
		s.wind(m.to)
	}
	s.tellIfDeposed(m, before, r.Term)
	asked := raftsteps.Request{Asker: idOf(m.from), Term: r.Term, VoterTerm: now.term, Disk: voter.disk,
		AskerEnd: raftsteps.End{Index: r.LastLogIndex, Term: r.LastLogTerm}, VoterEnd: now.end()}
	reason, other := asked.Reason()
	if !now.counts(m.from) { // the library checks this first, even before the term
		reason = raftsteps.NoVoter
	}
	s.answer(m, answer)
	step := s.names.Votes(raftsteps.Vote{Voter: m.to, Asker: m.from, Granted: answer.Granted, Reason: reason, Other: placeOf(other),
		Term: r.Term, VoterTerm: now.term, AskerEnd: asked.AskerEnd, VoterEnd: asked.VoterEnd})
	if reason == raftsteps.NoVoter {
		step = step.And("This check is hashicorp/raft's own.")
	}
	if r.Term > now.term {
		step = step.And("%s ignores the request's term, and stays in term %d.", s.names[m.to], now.term)
	}
	comparesLogs := reason == raftsteps.LogBehind || reason == raftsteps.LogFits
	if comparesLogs {
		step = s.withCompactedLogs(step, m, asked.AskerEnd)
	}
	isWaived := false
	if answer.Granted {
		step, isWaived = s.withMissingRule(step, ballot{r.Term, m.to, m.from}, reason)
	}
	frame := s.tell(withNewTerm(step, before, now))
	frame.Waived = isWaived
	namesLogs := comparesLogs && (s.off != restriction || isWaived)
	if namesLogs && s.shown[m.from].end() != asked.AskerEnd {
		frame.Aside = fmt.Sprintf("That was %s's log when it asked.", s.names[m.from])
	}
}

// withNewTerm adds that a request has given its receiver a later term, or has ended its candidacy. A
// leader has a step of its own for that.
func withNewTerm(step raftsteps.Step, before, now state) raftsteps.Step {
	switch {
	case before.role == raft.Candidate && now.role == raft.Follower:
		return step.And("It is no longer a candidate, and becomes a follower in term %d.", now.term)
	case before.role == raft.Follower && now.term > before.term:
		return step.And("It is now in term %d.", now.term)
	}
	return step
}

// withTermKept adds where the library leaves figure 2 of the paper: only a candidate takes a later term
// from an answer, and only from one to its present request.
func withTermKept(step raftsteps.Step, now state, ofAnswer uint64) raftsteps.Step {
	if ofAnswer <= now.term {
		return step
	}
	return step.And("In the Raft paper, it would adopt term %d from this response; in hashicorp/raft, it stays in term %d.",
		ofAnswer, now.term)
}

// tellIfDeposed makes a step if a request has ended its receiver's leadership. The picture has the new
// role and term, but not yet what else the request does.
func (s *Stage) tellIfDeposed(m *message, before state, later uint64) {
	now := s.shown[m.to]
	if before.role != raft.Leader || now.role == raft.Leader {
		return
	}
	between := now
	between.Local, between.snapshot = before.Local, before.snapshot
	between.log, between.commit, between.applied, between.vote = before.log, before.commit, before.applied, raftsteps.Nobody
	s.shown[m.to] = between
	s.tell(s.names.Deposed(m.to, before.term, m.from, later))
	s.shown[m.to] = now
}

// countVote gives a node the answer to its request for a vote.
func (s *Stage) countVote(m *message, answer *raft.RequestVoteResponse) {
	c, term := m.to, m.call.request.(*raft.RequestVoteRequest).Term
	n, name := s.nodes[c], s.names[c]
	s.giveAnswer(m)
	before, now := s.look(c)
	what := "refusal"
	if answer.Granted {
		what = "vote"
	}
	step := raftsteps.Step{Head: fmt.Sprintf("%s gets %s's %s", name, s.names[m.from], what), Arrows: []raftsteps.Arrow{m.arrow()}}
	stood := before.is(raft.Candidate, term)
	if stood && answer.Granted {
		n.votes++
	}
	switch {
	case before.is(raft.Leader, term):
		step = withTermKept(step.And("It is already the leader."), now, answer.Term)
	case !stood:
		step = withTermKept(step.And("It is no longer a candidate in term %d.", term), now, answer.Term)
	case now.role == raft.Leader:
		n.wonEmpty = len(before.kept()) == 0
		s.greet(c, step)
		return
	case now.role == raft.Follower:
		step = step.And("The response is from term %d, so %s becomes a follower in that term.", now.term, name)
	default:
		step = step.And("It has %s and needs %d to win.", text.Count(n.votes, "vote"), now.members().majority())
		if rivals := s.splitBetween(term); rivals != nil && s.off != voteStorage {
			step = step.And("The vote is split between %s: no leader can be elected until a new term starts.", s.names.List(rivals))
		}
	}
	s.tell(step)
}

// splitBetween returns the candidates of a term if there are several, no message of their election is
// left, and neither those who voted for one node nor those who can still vote are a majority for any of them.
func (s *Stage) splitBetween(term uint64) []int {
	ofElection := func(m *message) bool {
		if m.call == nil {
			return false
		}
		r, isVote := m.call.request.(*raft.RequestVoteRequest)
		return isVote && r.Term == term
	}
	rivals := s.those(func(c int) bool { return s.shown[c].is(raft.Candidate, term) })
	var votes [mostNodes]string
	for c, n := range s.nodes {
		if s.shown[c].term > term { // its disk may no longer have its vote
			return nil
		}
		votes[c] = raftsteps.VotedFor(n.disk, term)
	}
	for c, n := range s.shown {
		votesAlike := func(other int) bool { return votes[other] == votes[c] }
		if n.members().isMajority(votesAlike) || n.hasEntryOf(term) { // a winner may have changed the members since
			return nil
		}
	}
	if len(rivals) < 2 || slices.ContainsFunc(s.underWay(), ofElection) {
		return nil
	}
	return rivals
}

// greet makes the step of a new leader. Its first messages are empty, and lost unseen: the next ones have
// its own entry, so that an election needs one round of messages less.
func (s *Stage) greet(c int, step raftsteps.Step) {
	n := s.nodes[c]
	n.acked, n.next = [mostNodes]uint64{}, [mostNodes]uint64{}
	n.process.wait(firstPause)
	_, now := s.look(c)
	s.collect(c)
	n.process.wait(firstPause)
	s.collect(c)
	step.Head = fmt.Sprintf("%s is elected leader of term %d", s.names[c], now.term)
	step.Why = fmt.Sprintf("it has %d of the %d votes", n.votes, now.members().size())
	step = step.And("It appends a no-op (an empty entry) at index %d and sends it to %s.",
		now.last(), s.nameReceivers(c, "the others"))
	s.tell(step).Decided = true
	s.tellIfOldEntry(c)
}

// nextTimer returns the node whose timer the next click on Next lets run out.
func (s *Stage) nextTimer() (c int, found bool) {
	if s.isCued() {
		return s.cues[0].timer, s.cues[0].isTimeout
	}
	if s.isTimed() {
		_, _, c = s.nextEvent()
		return c, c != raftsteps.Nobody && s.shown[c].role != raft.Leader
	}
	c, found = s.nextToTimeOut()
	return c, found && s.isIdle()
}

// nextToTimeOut returns the node whose timer runs out first, if a majority is connected and has no leader.
//
// That is the one with the latest term. A leader of hashicorp/raft does not take that term from an answer,
// so it would otherwise depose one new leader after the other. Nodes of the same term take turns, since
// not each can win.
func (s *Stage) nextToTimeOut() (c int, found bool) {
	if slices.ContainsFunc(s.leaders(), s.reachesMajority) {
		return 0, false
	}
	hasChance := s.reachesMajority
	if s.hasChangedMembers() { // the others ignore a removed node's term, so it would keep its turn for ever
		hasChance = s.couldWin
	}
	isWaiting := func(c int) bool { return s.canTimeOut(c) && !s.hearsLeader(c) }
	able := s.those(func(c int) bool { return isWaiting(c) && hasChance(c) })
	if len(able) == 0 {
		return 0, false
	}
	sooner := func(a, b int) int {
		return cmp.Or(cmp.Compare(s.shown[b].term, s.shown[a].term), cmp.Compare(s.nodes[a].timedOut, s.nodes[b].timedOut))
	}
	first := slices.MinFunc(able, sooner)
	// A node that reaches no majority cannot win, but its requests spread its term all the same.
	ahead := s.those(func(c int) bool {
		reachesAble := slices.ContainsFunc(able, func(other int) bool { return s.canAsk(c, other) })
		return reachesAble && isWaiting(c) && s.shown[c].term > s.shown[first].term
	})
	return slices.MinFunc(append(ahead, first), sooner), true
}

// canAsk reports whether a candidate's request would be sent to a voter, arrive and be considered.
func (s *Stage) canAsk(c, voter int) bool {
	return s.shown[c].counts(voter) && s.connected(c, voter) && s.shown[voter].counts(c)
}

// couldWin reports whether a node can ask a majority whose logs are not ahead of its own.
func (s *Stage) couldWin(c int) bool {
	n := s.shown[c]
	return n.members().isMajority(func(voter int) bool { return s.canAsk(c, voter) && !s.shown[voter].isAheadOf(n.end()) })
}

// lacksWinner reports whether there is no leader, and neither a new election nor a held message can give one.
func (s *Stage) lacksWinner() bool {
	canLead := func(c int) bool { return s.canTimeOut(c) && s.couldWin(c) }
	return len(s.leaders()) == 0 && len(s.held) == 0 && len(s.those(canLead)) == 0
}

// hearsLeader reports whether a node is connected to a leader that counts it.
func (s *Stage) hearsLeader(c int) bool {
	sendsToIt := func(leader int) bool { return s.connected(c, leader) && s.shown[leader].counts(c) }
	return slices.ContainsFunc(s.leaders(), sendsToIt)
}
