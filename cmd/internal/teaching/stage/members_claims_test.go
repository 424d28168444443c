package stage

import (
	"reflect"
	"slices"

	"github.com/hashicorp/raft"
)

// memberClaims reads the sentences that need a change of members.
var memberClaims = []claim{
	{`@ stores (its own|@'s) (removal|addition) as entry #.`, func(m *moment) bool {
		c, adds := m.who[len(m.who)-1], m.has("addition")
		return m.is().role == "leader" && len(m.is().log) == m.n[0] && m.is().counts(c) == adds && m.was().counts(c) != adds
	}},
	{`It needs # of # members from now on, even before the entry is committed.`, func(m *moment) bool {
		return m.n[0] == m.is().majority() && m.n[1] == len(m.is().members) && m.is().commit < len(m.is().log)
	}},
	{`It is still the leader, but no longer counts itself.`, func(m *moment) bool {
		return m.is().role == "leader" && !m.is().counts(m.subject)
	}},
	{`In the visualizer, @ is not told.`, func(m *moment) bool {
		return !slices.ContainsFunc(m.frame.Flying, func(f Flight) bool {
			isNew := slices.ContainsFunc(m.frame.Messages, func(sent Message) bool { return sent.ID == f.ID })
			return isNew && f.To == m.who[0]
		})
	}},
	{`The majority is smaller now, so no further response was needed.`, func(m *moment) bool {
		return m.is().majority() < m.was().majority()
	}},
	{`@'s (removal|addition) is committed, which does not change whose consent the plan needs.`, func(m *moment) bool {
		countsAt := func(index int) bool { return slices.Contains(membersIn(m.is().log[:index]), m.who[0]) }
		adds := m.has("addition")
		return m.commitsAny(func(index int) bool { return countsAt(index) == adds && countsAt(index-1) != adds })
	}},
	{`@ steps down: its own removal is committed. It is no longer a member, so it starts no elections.`, func(m *moment) bool {
		isRemoved := !slices.Contains(membersIn(m.is().log[:m.is().commit]), m.subject)
		return m.was().role == "leader" && m.is().role == "follower" && isRemoved
	}},
	{`It now counts @ as the members.`, func(m *moment) bool {
		return slices.Equal(m.is().members, m.who) && !slices.Equal(m.was().members, m.who)
	}},
	{`The leader's own copy does not count.`, func(m *moment) bool { return !m.is().counts(m.subject) }},
	{`It does not count itself, so hashicorp/raft gives it no election timer.`, func(m *moment) bool {
		return !m.is().counts(m.subject) && !slices.Contains(m.frame.Nodes[m.subject].Presses, "timeout")
	}},
	{`The request was sent before @'s removal, so the response commits nothing.`, func(m *moment) bool {
		return m.is().commit == m.was().commit && slices.ContainsFunc(m.is().log, func(l raft.Log) bool {
			return l.Type == raft.LogConfiguration && !slices.Contains(membersIn([]raft.Log{l}), m.who[0])
		})
	}},
	{`@ is not a voter in its copy of the configuration. This check is hashicorp/raft's own.`, func(m *moment) bool {
		return !m.was().counts(m.who[0]) && !m.grants() && reflect.DeepEqual(m.was(), m.is())
	}},
	{`@ ignores the request's term, and stays in term #.`, func(m *moment) bool {
		asker := capitalsIn(m.frame.Head)[1]
		return !m.is().counts(asker) && m.who[0] == m.subject && m.is().term == m.n[0] && m.n[0] < m.now[asker].term
	}},
}

// membersIn returns the members of the last configuration in a log.
func membersIn(log []raft.Log) []int {
	for _, l := range slices.Backward(log) {
		if l.Type == raft.LogConfiguration {
			return votersOf(raft.DecodeConfiguration(l.Data))
		}
	}
	return nil
}

func votersOf(k raft.Configuration) []int {
	return those(func(c int) bool {
		return slices.ContainsFunc(k.Servers, func(s raft.Server) bool { return string(s.ID) == idOf(c) })
	})
}

func (n truth) counts(c int) bool { return slices.Contains(n.members, c) }
func (n truth) majority() int     { return len(n.members)/2 + 1 }

// namesOtherMembers reports whether the words list the subject's other members. Words without names mean all nodes.
func (m *moment) namesOtherMembers() bool {
	if len(m.who) == 0 {
		return len(m.is().members) == len(others())
	}
	return slices.Equal(m.who, those(func(c int) bool { return c != m.subject && m.is().counts(c) }))
}
