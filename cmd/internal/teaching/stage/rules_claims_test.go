package stage

import (
	"slices"

	"github.com/hashicorp/raft"
)

// ruleClaims has the sentences that the stage says only while a rule is off.
var ruleClaims = []claim{
	{`it has not voted for another node in this term, and does not compare logs.`, func(m *moment) bool {
		request := m.arrived().(*raft.RequestVoteRequest)
		own := m.was().termAt(len(m.was().log))
		isBehind := int(request.LastLogTerm) < own || int(request.LastLogTerm) == own && int(request.LastLogIndex) < len(m.was().log)
		return m.frame.Without == restriction && len(m.votesOfSubject()) == 1 && m.frame.Waived == isBehind
	}},
	{`With the election restriction, it would have refused:`, func(m *moment) bool { return m.waives(restriction) }},
	{`With its vote saved, it would have refused: it has already voted for (itself|@) in term #.`, func(m *moment) bool {
		votes := m.votesOfSubject()
		return m.waives(voteStorage) && m.is().term == m.n[0] && len(votes) > 1 && votes[0] == append(m.who, m.subject)[0]
	}},
	{`@ crashes. Its faulty disk keeps its log and term, (but loses its vote|and has no vote to lose). Its role and commit index are lost.`,
		func(m *moment) bool {
			hadVote := m.was().votedFor >= 0
			keepsRest := m.noLogChanges() && m.is().term == m.was().term
			return m.is().role == "down" && keepsRest && m.is().votedFor < 0 && m.has("loses") == hadVote && m.waives(voteStorage) == hadVote
		}},

	{`@ stores %: it has an entry #, and does not check that entry's term.`, func(m *moment) bool {
		return m.was().termAt(m.n[0]) != m.is().termAt(m.n[0]) && len(m.is().log) == m.n[1] && m.ignoresTermOf(m.n[2])
	}},
	{`@ accepts @'s heartbeat: it has an entry #, and does not check that entry's term.`, func(m *moment) bool {
		return m.noLogChanges() && m.ignoresTermOf(m.n[0])
	}},
	{`With the check of prevLogTerm, it would have refused: its entry # is from term #, not #.`, func(m *moment) bool {
		request := m.arrived().(*raft.AppendEntriesRequest)
		isAsSent := int(request.PrevLogEntry) == m.n[0] && int(request.PrevLogTerm) == m.n[2]
		return m.waives(consistency) && isAsSent && m.was().termAt(m.n[0]) == m.n[1] && m.n[1] != m.n[2]
	}},
	{`It raises its commit index to #.`, func(m *moment) bool { return m.was().commit < m.n[0] && m.is().commit == m.n[0] }},

	{`@ crashes. It loses %, since it saves only entries that it knows to be committed. ` +
		`With all rules, it would have kept its whole log. Its role and commit index are lost.`, func(m *moment) bool {
		kept := m.referee.known[m.subject]
		return m.waives(entryStorage) && m.is().role == "down" && len(m.is().log) == kept && m.n[0] == kept+1 && len(m.was().log) == m.n[1]
	}},
	{`@ restarts as a follower in term #. Its faulty disk has saved %. Its commit index starts again at 0.`, func(m *moment) bool {
		return m.is().role == "follower" && m.is().term == m.n[0] && m.n[1] == 1 && len(m.is().log) == m.n[2] && m.is().commit == 0
	}},
	{`@ learns that @ has acknowledged entry #.`, func(m *moment) bool {
		return m.is().role == "leader" && int(m.is().match[m.who[1]]) == m.n[0] && m.hasAcknowledged(m.who[1], m.n[0])
	}},
	{`With its own, it has # of the # acknowledgments that commit the entry.`, func(m *moment) bool {
		index := numbersIn(m.frame.Head)[0]
		known := those(func(c int) bool { return c == m.subject || int(m.is().match[c]) >= index })
		return m.n[0] == len(known) && m.n[0] < m.n[1] && m.n[1] == m.is().majority() && m.is().commit < index
	}},
	{`@'s commit index rises to #: after @'s response, @ knows that a majority has acknowledged entry #, which is from @'s own term \(#\).`,
		func(m *moment) bool {
			copies := those(func(c int) bool { return m.hasAcknowledged(c, m.n[0]) })
			isOwn := m.is().term == m.n[2] && m.is().termAt(m.n[0]) == m.n[2]
			return m.was().commit < m.n[0] && m.is().commit == m.n[0] && isOwn && len(copies) >= m.is().majority()
		}},

	{`Election Safety is violated: a term may have at most one leader, but @ were both elected in term #.`, func(m *moment) bool {
		return len(m.who) == 2 && m.each(m.who, func(c int) bool { return m.referee.leaders[[2]int{c, m.n[0]}] != nil })
	}},
	{`@ ha(s|ve) voted twice in term #, because (it|each) forgot its first vote in a crash.`, func(m *moment) bool {
		return m.each(m.who, func(c int) bool { return len(m.referee.votes[[2]int{c, m.n[0]}]) > 1 })
	}},
	{`@ voted for @ without comparing logs.`, func(m *moment) bool {
		term := numbersIn(m.frame.Rest)[2]
		hasVoted := func(c int) bool { return slices.Contains(m.referee.votes[[2]int{c, term}], m.subject) }
		return m.frame.Without == restriction && m.each(m.who, hasVoted)
	}},
	{`@ accepted a request without checking prevLogTerm.`, (*moment).namesLapses},
	{`@ lost the unsaved entry in a crash.`, (*moment).namesLapses},
	{`Log Matching is violated: @ both have an entry # from term #, so their logs must be identical up to there, ` +
		`but they differ at entry #.`, func(m *moment) bool {
		a, b := m.now[m.who[0]], m.now[m.who[1]]
		isFirst := startsWith(a.log, b.log[:m.n[2]-1]) && !same(a.log[m.n[2]-1], b.log[m.n[2]-1])
		return a.termAt(m.n[0]) == m.n[1] && b.termAt(m.n[0]) == m.n[1] && m.n[2] < m.n[0] && isFirst
	}},
	{`Leader Completeness is violated: entry # was committed in term #, so every later leader must have it, ` +
		`but @ won term # without it.`, func(m *moment) bool {
		leader := truth{log: m.referee.leaders[[2]int{m.subject, m.n[2]}]}
		for key := range m.referee.committed {
			if key[0] == m.n[0] && key[2] == m.n[1] && leader.termAt(key[0]) != key[1] {
				return leader.log != nil && m.n[1] < m.n[2]
			}
		}
		return false
	}},
}

// rareRuleClaims has those that random clicks need not reach.
var rareRuleClaims = []claim{
	{`No log still has entry # from term #.`, func(m *moment) bool { return m.copies(m.n[0], m.n[1]) == 0 }},
	{`Entry # is beyond the columns shown.`, func(m *moment) bool { return m.n[0] >= int(m.frame.First)+Columns }},
	{`The entry counts as committed because a majority stored (it|a later entry) in term #, ` +
		`although no node knows that.`, func(m *moment) bool {
		index, copies := int(m.frame.Violation.Index), map[int]bool{}
		for key := range m.referee.acknowledged {
			isMeant := key[1] == index || key[1] > index && m.has("later")
			if isMeant && key[2] == m.n[0] {
				copies[key[0]] = true
			}
		}
		return len(copies) >= m.is().majority()
	}},
	{`State Machine Safety is violated: all nodes must apply the same entry at index #, ` +
		`but @ applied one from term #, and @ one from term #.`, func(m *moment) bool {
		first, second := m.referee.applied[m.n[0]][0], m.now[m.who[1]]
		return int(first.Term) == m.n[1] && second.applied >= m.n[0] && second.termAt(m.n[0]) == m.n[2] && m.n[1] != m.n[2]
	}},
}

func (m *moment) namesLapses() bool {
	return m.each(m.who, func(c int) bool { return m.referee.hasLapsed[c] })
}

func (m *moment) waives(r Rule) bool { return m.frame.Without == r && m.frame.Waived }

func (m *moment) votesOfSubject() []int { return m.referee.votes[[2]int{m.subject, m.is().term}] }

// arrived returns the request that the click has delivered, as it was sent.
func (m *moment) arrived() any {
	for _, f := range m.frame.Ended {
		if !f.Lost && f.To == m.subject {
			return m.sent[f.ID]
		}
	}
	return nil
}

func (m *moment) ignoresTermOf(index int) bool {
	request, has := m.arrived().(*raft.AppendEntriesRequest), m.was().termAt(index)
	return int(request.PrevLogEntry) == index && has != 0 && m.waives(consistency) == (has != int(request.PrevLogTerm))
}

// hasAcknowledged reports whether a node has ever had the subject's entry at an index.
func (m *moment) hasAcknowledged(c, index int) bool {
	return m.referee.acknowledged[[3]int{c, index, m.is().termAt(index)}]
}
