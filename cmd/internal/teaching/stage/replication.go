package stage

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
	"github.com/parley-sim/parley/sim/text"
)

// submit makes a capital's move. A follower passes it on to the node that it takes for the leader.
func (s *Stage) submit(m move) {
	switch leader := s.shown[m.By].leader; leader {
	case m.By:
		s.store(m.By, m, nil)
	case raftsteps.Nobody:
		s.tell(raftsteps.Step{Head: s.notStored(m), Why: s.names[m.By] + " does not know of a leader"}.And("Only a leader adds entries to the log."))
	default:
		sent := &message{from: m.By, to: leader, body: m}
		s.queue = append(s.queue, sent)
		s.tell(raftsteps.Step{Head: fmt.Sprintf("%s is on its way to %s", m.words(s.names), s.names[leader]),
			Why: fmt.Sprintf("%s believes that node is the leader, and only a leader adds entries to the log",
				s.names[m.By]), Arrows: []raftsteps.Arrow{sent.arrow()}})
	}
}

// notStored speaks only of one attempt, since a log can have another.
func (s *Stage) notStored(m move) string {
	if slices.Contains(s.retried, m) {
		return "This copy of " + m.words(s.names) + " is not stored"
	}
	return m.words(s.names) + " is not stored"
}

// store gives a node a move for its log.
func (s *Stage) store(c int, m move, arrows []raftsteps.Arrow) {
	data, err := json.Marshal(m)
	must(err)
	p := s.nodes[c].process
	p.do(func() { p.raft.Apply(data, 0) })
	before, now := s.look(c)
	s.collect(c)
	if now.last() == before.last() {
		s.tell(raftsteps.Step{Head: s.notStored(m), Why: s.names[c] + " is not currently the leader", Arrows: arrows})
		return
	}
	what := m.words(s.names)
	if m.By == c {
		what = "its own " + m.noun()
	}
	step := raftsteps.Step{Head: fmt.Sprintf("%s stores %s as entry %d", s.names[c], what, now.last()),
		Why: fmt.Sprintf("it believes it is the leader in term %d", now.term), Arrows: arrows}
	switch {
	case m.Verb == verbRead:
		step = step.And("The client gets a response when its own node applies this entry.")
	case now.log[now.last()-1].isRepeat:
		step = step.And("This entry is a duplicate: an earlier entry has the same client and serial number.")
	default:
		step = step.And("This %s has no effect until it is committed.", nouns[m.Verb])
	}
	s.tell(step)
}

// appendEntries gives a node a leader's entries, or a heartbeat that gets a step of its own.
func (s *Stage) appendEntries(m *message, r *raft.AppendEntriesRequest) {
	c, name := m.to, s.names[m.to]
	isWaived := s.waivesCheck(c, r)
	answer := s.nodes[c].process.receive(s.seenByFollower(c, r)).(*raft.AppendEntriesResponse)
	before, now := s.look(c)
	if r.Term >= before.term && before.role != raft.Leader {
		s.wind(c)
	}
	s.tellIfDeposed(m, before, r.Term)
	first, last := entriesOf(r)
	if !answer.Success {
		s.answer(m, answer)
		step := s.names.Refuses(raftsteps.Refusal{Follower: c, Leader: m.from, Entries: uint64(len(r.Entries)), Term: r.Term, OwnTerm: before.term,
			Before: raftsteps.End{Index: r.PrevLogEntry, Term: r.PrevLogTerm}, Has: before.termAt(r.PrevLogEntry)})
		s.tell(withNewTerm(step, before, now)).show(s, min(r.PrevLogEntry, now.last()))
		return
	}
	fresh := first // the first entry that the node did not have
	for fresh <= last && before.termAt(fresh) == now.termAt(fresh) {
		fresh++
	}
	if fresh <= min(last, before.last()) {
		s.tellDeletion(m, before, fresh)
		before.role, before.term = now.role, now.term // that step has shown them
	}
	step := raftsteps.Step{Arrows: []raftsteps.Arrow{m.arrow()}}
	switch {
	case len(r.Entries) == 0:
		step.Head = fmt.Sprintf("%s accepts %s's heartbeat", name, s.names[m.from])
		step.Why = s.whyAccepted(m, r, last)
	case fresh > last:
		step.Head, step.Why = fmt.Sprintf("%s stores nothing new", name), fmt.Sprintf("it already has %s, "+
			"and sends another acknowledgment", raftsteps.Entries(first, last))
	default:
		step.Head = fmt.Sprintf("%s stores %s", name, raftsteps.Entries(fresh, last))
		step.Why = s.whyAccepted(m, r, fresh-1)
	}
	if isWaived {
		step = step.And("With the check of prevLogTerm, it would have refused: its entry %d is from term %d, not %d.",
			r.PrevLogEntry, before.termAt(r.PrevLogEntry), r.PrevLogTerm)
	}
	step = withNewTerm(step, before, now)
	step = s.withNewMembers(step, before, now)
	switch {
	case now.commit > before.commit && s.off == consistency: // its entry at that index may not be the committed one
		step = step.And("It raises its commit index to %d.", now.commit)
	case now.commit > before.commit:
		step = step.And("It learns that entry %d is committed.", now.commit)
	}
	if m.isLate() {
		step = withNothingUndone(step, r, now)
	}
	s.answer(m, answer)
	frame := s.tell(step)
	frame.show(s, last)
	frame.Waived = isWaived
	if isWaived {
		s.safety.lapses = append(s.safety.lapses, lapse{m.to, before, 1, r.PrevLogEntry})
	}
	if s.shown[m.from].is(raft.Leader, r.Term) {
		s.tellIfOldEntry(m.from)
	}
}

// tellDeletion makes the step between a conflict and the storing of the leader's entries.
func (s *Stage) tellDeletion(m *message, before state, first uint64) {
	now := s.shown[m.to]
	conflict := raftsteps.Conflict{Follower: m.to, Leader: m.from, First: first, Last: before.last(),
		Term: before.termAt(first), LeadersTerm: now.termAt(first), Sent: m.label()}
	gone := before.log[first-1:]
	moves := slices.DeleteFunc(slices.Clone(gone), func(e entry) bool { return e.kind != raft.LogCommand || e.move.Verb == verbRead })
	effect, where := "", raftsteps.Agree(len(gone), "it", "them")
	switch isRetried := func(e entry) bool { return slices.Contains(s.retried, e.move) }; {
	case slices.ContainsFunc(moves, isRetried): // it can have counted from another entry
	case len(moves) == 1:
		effect = fmt.Sprintf(", so the %s in %s never took effect", nouns[moves[0].move.Verb], where)
	case len(moves) > 1:
		effect = ", so the moves in those entries never took effect"
	}
	between := now
	between.Local = before.Local
	between.log, between.commit, between.applied = before.log, before.commit, before.applied
	s.shown[m.to] = between
	step := s.names.Deletes(conflict)
	wasCommitted := s.plan.isCommitted(first, conflict.Term) || s.safety.isCommitted(first, conflict.Term)
	if !wasCommitted { // a stale leader can overwrite a copy outside the majority
		step = step.And("%s%s.", conflict.NeverCommitted(), effect)
	}
	f := s.tell(step)
	f.show(s, first)
	f.Nodes[m.to].GoneFrom = first
	s.shown[m.to] = now
}

// tellIfOldEntry makes a step when a majority first has an entry that a leader may not count.
func (s *Stage) tellIfOldEntry(leader int) {
	logs := raftsteps.Logs{Voters: s.shown[leader].members().nodes, Committed: s.plan.applied,
		TermAt: func(c int, index uint64) uint64 { return s.shown[c].termAt(index) }}
	n := s.shown[leader]
	entry, found := logs.OldEntry(leader, n.term, n.last())
	if isTold := s.oldEntry.term == n.term && s.oldEntry.index == entry.Index; found && !isTold {
		s.oldEntry.term, s.oldEntry.index = n.term, entry.Index
		s.tell(s.names.MayNotCount(leader, n.term, entry)).show(s, entry.Index)
	}
}

// limitCommit gives messages the commit index from before the answer that has released them. A leader
// commits on one goroutine and sends on another, so chance would decide which index they have.
func limitCommit(sent []*message, commit uint64) {
	for _, m := range sent {
		if r, isAppend := m.body.(*raft.AppendEntriesRequest); isAppend {
			r.LeaderCommitIndex = min(r.LeaderCommitIndex, commit)
		}
	}
}

// hearFollower gives a node the answer to its AppendEntries request.
func (s *Stage) hearFollower(m *message, answer *raft.AppendEntriesResponse) {
	c, r := m.to, m.call.request.(*raft.AppendEntriesRequest)
	n, name, follower := s.nodes[c], s.names[c], s.names[m.from]
	s.giveAnswer(m)
	before, now := s.look(c)
	sent := s.collect(c)
	limitCommit(sent, before.commit)
	_, last := entriesOf(r)
	step := raftsteps.Step{Head: fmt.Sprintf("%s gets %s's response", name, follower), Arrows: []raftsteps.Arrow{m.arrow()}}
	switch {
	case !before.is(raft.Leader, r.Term):
		s.tell(withTermKept(step.And("It is no longer the leader of term %d, so nothing changes.", r.Term), now, answer.Term))
	case now.commit > before.commit:
		n.acked[m.from], n.next[m.from] = last, last+1
		step = s.names.Commits(c, m.from, now.commit, now.term)
		if s.off == entryStorage {
			step = s.names.CommitsUnsaved(c, m.from, now.commit, now.term)
		}
		if now.role == raft.Leader {
			s.tellCommit(c, step)
		} else {
			s.tellLastCommit(c, step)
		}
	case now.role != raft.Leader:
		s.tell(withTermKept(s.names.Deposed(c, before.term, m.from, answer.Term), now, answer.Term))
	case s.isOfFormerMember(m):
		s.hearFormerMember(m, step)
	case !answer.Success && sent[0].isSnapshot():
		n.next[m.from] = max(min(r.PrevLogEntry, answer.LastLog+1), 1) // as the library does; a snapshot does not show it
		s.tellSnapshotSent(sent[0])
	case !answer.Success:
		from, to := entriesOf(sent[0].body.(*raft.AppendEntriesRequest))
		s.tell(s.names.GoesBack(c, m.from, from, to)).show(s, from-1)
	case len(r.Entries) == 0:
		s.tell(step.And("The response only acknowledges a heartbeat, so no index changes."))
	default:
		n.acked[m.from], n.next[m.from] = last, last+1
		step.Head = fmt.Sprintf("%s learns that %s has entry %d", name, follower, last)
		if s.off == entryStorage {
			step.Head = fmt.Sprintf("%s learns that %s has acknowledged entry %d", name, follower, last)
		}
		if last <= now.commit {
			step = step.And("The entry is already committed.")
		} else if now.termAt(last) == now.term {
			step = s.withCopies(step, c, last)
		}
		s.tell(step).show(s, last)
	}
}

// withCopies adds how far a leader is from committing an entry.
func (s *Stage) withCopies(step raftsteps.Step, leader int, index uint64) raftsteps.Step {
	members := s.shown[leader].members()
	copies := members.count(func(c int) bool { return c == leader || s.nodes[leader].acked[c] >= index })
	if s.off == entryStorage {
		return step.And("With its own, it has %d of the %d acknowledgments that commit the entry.", copies, members.majority())
	}
	logs := text.Count(copies, "log")
	if members.size() < len(s.nodes) {
		logs = fmt.Sprintf("%d of the %d members' logs", copies, members.size())
	}
	step = step.And("The entry is known to be in %s; it must be in %d to be committed.", logs, members.majority())
	if !members.has(leader) {
		step = step.And("The leader's own copy does not count.")
	}
	return step
}

// tellCommit applies what a leader has just committed, and makes that step.
func (s *Stage) tellCommit(leader int, step raftsteps.Step) {
	now := s.shown[leader]
	if s.plan.isContinuedBy(now) { // otherwise, play ends with this click
		step.More = append(step.More, s.plan.apply(now.log, now.commit, s.names)...)
	}
	f := s.tell(step)
	f.show(s, now.commit)
	f.Decided = true
}
