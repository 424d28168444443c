package host

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/api"
)

// BlockedElection says why a connected quorum elects no leader: it depends on nodes that have missed a
// change of members, and only a leader could send them that change. All lists have ids of voters.
type BlockedElection struct {
	Candidates []string `json:"candidates"`     // they could win with the votes of Stale
	Stale      []string `json:"stale"`          // their old configurations keep them from giving those votes
	Down       []string `json:"down,omitempty"` // the nodes to start
	Lost       []string `json:"lost,omitempty"` // they run, but have lost their record

	BrokenLinks bool `json:"broken_links,omitempty"` // some running voters do not reach each other, so healing may be enough
}

// String gives the cause, without advice.
func (b *BlockedElection) String() string {
	cause := fmt.Sprintf("no leader can be elected: %s missed a change of members, and cannot vote for %s in Raft",
		strings.Join(b.Stale, " and "), strings.Join(b.Candidates, " or "))
	if len(b.Lost) > 0 {
		cause += ". The record is lost on " + strings.Join(b.Lost, " and ")
	}
	return cause
}

// NeedsRestore reports whether there is no node left to start, and no link to heal.
func (b *BlockedElection) NeedsRestore() bool {
	return len(b.Lost) > 0 && len(b.Down) == 0 && !b.BrokenLinks
}

// findBlockedElection sets n.BlockedElection. It reads the ends of the logs only if that can matter.
func (c *Client) findBlockedElection(ctx context.Context, n *Network, m *members) {
	differs := func(id string) bool { return !slices.Equal(n.votersKnownTo(id), n.Voters) }
	if n.Leader != "" || !slices.ContainsFunc(n.Running, differs) {
		return
	}
	machines := n.Machines()
	c.eachLog(machines, func(i int, from *api.Client) {
		x := &machines[i]
		if log := readLog(ctx, x, from, x.LastIndex, 1); len(log.Entries) > 0 {
			x.lastTerm = log.Entries[0].RaftTerm
		}
	})
	for _, x := range machines {
		n.machines[x.ID] = x
	}
	n.BlockedElection = n.blockedElection(m)
}

// blockedElection counts the votes that each node could get, by the nodes' own configurations. It returns nil
// if one may win, or if none would win even with the votes of the stale nodes.
func (n *Network) blockedElection(m *members) *BlockedElection {
	if !n.HasQuorum() {
		return nil
	}
	b := &BlockedElection{}
	for _, id := range n.Running {
		voters := n.votersKnownTo(id)
		if !slices.Contains(voters, id) || n.lacksRecord(id) || n.behind(id) {
			continue
		}
		granted, stale := n.votesFor(id, m)
		if 2*granted > len(voters) {
			return nil
		}
		if 2*(granted+len(stale)) > len(voters) {
			b.Candidates, b.Stale = append(b.Candidates, id), append(b.Stale, stale...)
		}
	}
	if len(b.Candidates) == 0 {
		return nil
	}
	slices.Sort(b.Stale)
	b.Stale = slices.Compact(b.Stale)
	voters := n.votersKnownTo(b.Candidates[0])
	for _, id := range voters {
		if !n.runs(id) {
			b.Down = append(b.Down, id)
		} else if n.lacksRecord(id) {
			b.Lost = append(b.Lost, id)
		}
		for _, other := range slices.Concat(n.Unreachable(id), n.TooSlow(id)) {
			b.BrokenLinks = b.BrokenLinks || slices.Contains(voters, other)
		}
	}
	return b
}

// votesFor returns how many nodes may vote for a candidate, and which cannot because of their configurations.
// hashicorp/raft refuses its vote to a candidate that its own configuration does not list as a voter.
func (n *Network) votesFor(id string, m *members) (granted int, stale []string) {
	for _, voter := range n.votersKnownTo(id) {
		switch {
		case !n.timely(id, voter), n.lacksRecord(voter), n.hasLaterLog(voter, id):
		case !slices.Contains(n.votersKnownTo(voter), id), n.waitsForOldQuorum(voter, m) && !n.missedOnlyRemovals(voter, id):
			stale = append(stale, voter)
		default:
			granted++
		}
	}
	return granted, stale
}

// hasLaterLog reports whether a node's log is known to be more up to date than another's. Unlike behind, it
// needs no commit index, which a node forgets in a crash.
func (n *Network) hasLaterLog(id, other string) bool {
	x, y := n.machines[id], n.machines[other]
	return y.lastTerm > 0 && cmp.Or(cmp.Compare(x.lastTerm, y.lastTerm), cmp.Compare(x.LastIndex, y.LastIndex)) > 0
}

// waitsForOldQuorum reports whether a node has started with an old configuration, of which too few voters run.
// It does not vote until a majority of those has confirmed its record. Expelled nodes can do that, too.
func (n *Network) waitsForOldQuorum(id string, m *members) bool {
	voters, running := n.votersKnownTo(id), 0
	for _, voter := range voters {
		if x := m.machine(voter); x != nil && x.Answered() {
			running++
		}
	}
	return n.machines[id].State == Waiting && 2*running <= len(voters)
}

// missedOnlyRemovals reports whether a node knows all voters of a candidate, and more.
// A majority of the candidate's voters is then enough to confirm its record.
func (n *Network) missedOnlyRemovals(id, candidate string) bool {
	old, remaining := n.votersKnownTo(id), n.votersKnownTo(candidate)
	isNew := func(voter string) bool { return !slices.Contains(old, voter) }
	return len(remaining) < len(old) && !slices.ContainsFunc(remaining, isNew)
}

// votersKnownTo returns the voters in a running node's own configuration, or n.Voters if it names none.
func (n *Network) votersKnownTo(id string) []string {
	if voters := n.machines[id].voters; len(voters) > 0 {
		return voters
	}
	return n.Voters
}

// lacksRecord reports whether a running node has lost its record, even if it has not found that out yet.
func (n *Network) lacksRecord(id string) bool {
	x := n.machines[id]
	return x.lost || x.State == Waiting && x.LastIndex == 0
}
