package stage

import (
	"reflect"
	"slices"

	"github.com/hashicorp/raft"
)

// snapshotClaims reads the sentences that need a snapshot.
var snapshotClaims = []claim{
	{`@ replaces (its old snapshot and )?% with a snapshot.`, func(m *moment) bool {
		isRange := m.n[0] == m.was().snapshot+1 && m.n[1] == m.is().snapshot
		return isRange && m.n[1] <= m.was().applied && m.has("old") == (m.was().snapshot > 0)
	}},
	{`It saves its state, the members, and the last included index \(#\) and term \(#\).`, func(m *moment) bool {
		hasState := reflect.DeepEqual(m.frame.Snapshots[m.subject].Holds, m.frame.Nodes[m.subject].Holds)
		return hasState && m.is().snapshot == m.n[0] && m.is().snapshotTerm == m.n[1]
	}},
	{`In hashicorp/raft, a snapshot never ends with a no-op.`, func(m *moment) bool {
		n := m.is()
		return n.log[n.snapshot-1].Type != raft.LogNoop && n.log[n.applied-1].Type == raft.LogNoop
	}},
	{`It keeps %, which it has not applied.`, func(m *moment) bool { return m.keepsRange() && m.is().applied < m.n[0] }},
	{`@ crashes. Its snapshot, log, term and vote are saved on disk. Its role and commit index are lost.`, func(m *moment) bool {
		keepsVote := m.is().term == m.was().term && m.is().votedFor == m.was().votedFor
		return m.is().role == "down" && m.is().snapshot > 0 && m.noLogChanges() && keepsVote
	}},
	{`@ restarts as a follower in term #. It loads its state up to entry # from its snapshot.`, func(m *moment) bool {
		return m.is().role == "follower" && m.is().term == m.n[0] && m.is().applied == m.n[1] && m.was().snapshot == m.n[1]
	}},
	{`It has no entries to replay.`, func(m *moment) bool { return m.is().isEmpty() }},
	{`It cannot replay later entries yet, since it does not know whether they are committed.`, func(m *moment) bool {
		return !m.is().isEmpty() && m.is().commit == m.is().snapshot
	}},
	{`both logs end in term #, and @'s last index \(#\) is (higher|lower) than its own \(#\).`, func(m *moment) bool {
		isOwnEnd := len(m.is().log) == m.n[2] && m.is().termAt(m.n[2]) == m.n[0]
		return isOwnEnd && m.has("higher") == (m.n[1] > m.n[2]) && m.has("higher") == m.grants()
	}},
	{`An empty log ends where its snapshot does.`, func(m *moment) bool {
		return m.is().isEmpty() || m.now[capitalsIn(m.frame.Head)[1]].isEmpty()
	}},
	{`@ sends @ its snapshot: it would send entry # next, but has discarded it.`, func(m *moment) bool {
		return m.is().role == "leader" && int(m.is().next[m.who[1]]) == m.n[0] && m.n[0] <= m.is().snapshot
	}},
	{`@ refuses @'s snapshot:`, func(m *moment) bool { return reflect.DeepEqual(m.was(), m.is()) }},
	{`@ only acknowledges @'s snapshot: it has already applied entry #.`, func(m *moment) bool {
		return m.was().applied >= m.n[0] && m.is().snapshot == m.was().snapshot && m.noLogChanges()
	}},
	{`@ installs @'s snapshot up to entry #.`, func(m *moment) bool {
		isOfLeader := m.history.leaders[m.is().term] == m.who[1]
		return isOfLeader && m.was().applied < m.n[0] && m.is().applied == m.n[0] && m.is().snapshot == m.n[0]
	}},
	{`It replaces its state with the snapshot's.`, func(m *moment) bool {
		hasState := reflect.DeepEqual(m.frame.Snapshots[m.subject].Holds, m.frame.Nodes[m.subject].Holds)
		return hasState && m.was().applied < m.is().snapshot && m.is().applied == m.is().snapshot
	}},
	{`It discards its whole log, which has no entry # from term #.`, func(m *moment) bool {
		return m.is().isEmpty() && m.was().termAt(m.n[0]) != m.n[1] && m.is().snapshotTerm == m.n[1]
	}},
	{`It keeps %, since its entry # matches.`, func(m *moment) bool {
		return m.keepsRange() && m.was().termAt(m.n[2]) == m.is().snapshotTerm
	}},
	{`Its nextIndex for @ is now #, just after the snapshot that it sent.`, func(m *moment) bool {
		return int(m.is().next[m.who[0]]) == m.n[0] && m.n[0] <= m.is().snapshot+1
	}},
}

// rareSnapshotClaims reads those that random clicks need not reach.
var rareSnapshotClaims = []claim{
	{`@ takes no snapshot: in hashicorp/raft, it must first apply a change of members.`, func(m *moment) bool {
		isChange := func(l raft.Log) bool { return l.Type == raft.LogConfiguration }
		return reflect.DeepEqual(m.was(), m.is()) && slices.ContainsFunc(m.is().log[m.is().applied:], isChange)
	}},
}

func (n truth) isEmpty() bool { return n.snapshot == len(n.log) }

// keepsRange reports whether the words name exactly the entries after the subject's snapshot.
func (m *moment) keepsRange() bool {
	return m.noLogChanges() && m.n[0] == m.is().snapshot+1 && m.n[1] == len(m.is().log)
}
