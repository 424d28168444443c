package sim

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// If a scenario changes its members, the runner does not predict who votes in Raft. It reads that from the nodes,
// because a change of Raft's configuration can come days after the decision, or be lost with its leader.

// configuration is what the runner knows of Raft's configuration, beside the fields of each [host].
type configuration struct {
	lastIndex uint64   // of the log from which it was read
	reported  []string // the voters that the timeline has
}

// nodeView is a running node with the configuration in its own log, committed or not.
type nodeView struct {
	node.Stats
	servers []node.RaftServer
}

// readConfiguration takes Raft's configuration from the node that leads, or could be elected. If none could, it takes
// that of the newest log, unless a node that has stopped since had a longer one.
func (ms *machines) readConfiguration() {
	if !ms.changesMembers {
		return
	}
	var running []nodeView
	for _, c := range ms.capitals {
		if m, isUp := c.machine.(nodeMachine); isUp {
			running = append(running, nodeView{m.node.Stats(), m.node.RaftServers()})
		}
	}
	slices.SortStableFunc(running, func(a, b nodeView) int { return compareLogEnds(&b, &a) })
	best := slices.IndexFunc(running, func(v nodeView) bool { return ms.couldWin(&v, running) })
	if best < 0 && (len(running) == 0 || running[0].LastIndex < ms.configuration.lastIndex) {
		return
	}
	from := &running[max(best, 0)]
	if len(from.servers) == 0 { // its disk is empty
		return
	}
	for _, c := range ms.capitals {
		c.votes = slices.Contains(from.Voters, c.id)
		c.unlisted = !slices.ContainsFunc(from.servers, func(s node.RaftServer) bool { return s.ID == c.id })
	}
	ms.voters, ms.configuration.lastIndex = len(from.Voters), from.LastIndex
	ms.forgetReach()
}

// compareLogEnds orders logs as Raft does in an election. A log that ends in a snapshot has no known Raft term.
func compareLogEnds(a, b *nodeView) int {
	if a.LastTerm == 0 || b.LastTerm == 0 {
		return cmp.Compare(a.LastIndex, b.LastIndex)
	}
	return cmp.Or(cmp.Compare(a.LastTerm, b.LastTerm), cmp.Compare(a.LastIndex, b.LastIndex))
}

// couldWin reports whether a majority of the voters in a node's own configuration could vote for it.
func (ms *machines) couldWin(candidate *nodeView, running []nodeView) bool {
	arrives := func(from, to *nodeView) bool {
		return !ms.lines[model.Link{From: from.Capital, To: to.Capital}].Blocks()
	}
	votes := 0
	for i := range running {
		voter := &running[i]
		isAsked := slices.Contains(candidate.Voters, voter.Capital) && arrives(candidate, voter) && arrives(voter, candidate)
		if isAsked && compareLogEnds(voter, candidate) <= 0 {
			votes++
		}
	}
	return slices.Contains(candidate.Voters, candidate.Capital) && votes > len(candidate.Voters)/2
}

// whyConfigurationLags names a change of Raft's configuration that the leader can make and has not made, or returns "".
func (ms *machines) whyConfigurationLags(leader *capital) (why string) {
	if !ms.changesMembers {
		return ""
	}
	leader.view(func(s *terms.State) {
		for _, c := range ms.capitals {
			whose := ms.scenario.Charter.Name(c.id) + "'s node"
			canCatchUp := ms.connected(leader, c) && !slices.Contains(ms.inVain.log, c)
			switch isMember := s.IsMember(c.id); {
			case s.Charter() == nil:
			case isMember && c.unlisted:
				why = whose + " has not been added to Raft"
			case isMember && !c.votes && canCatchUp && s.Charter().Capital(c.id).VotesInRaft():
				why = whose + " has not become a Raft voter"
			case !isMember && !c.unlisted && ms.canSpare(leader, c):
				why = whose + " has not been removed from Raft"
			}
		}
	})
	return why
}

// canSpare reports whether the leader reaches a majority of the voters that remain without a capital.
func (ms *machines) canSpare(leader, leaving *capital) bool {
	remaining, able := 0, 0
	for _, c := range ms.capitals {
		if !c.votes || c == leaving {
			continue
		}
		remaining++
		if ms.isPrompt(leader, c) && c.machine.Status().NoVote == "" {
			able++
		}
	}
	return able > remaining/2
}

// reportVoters adds to the timeline that Raft's voters have changed, if they have.
func (ms *machines) reportVoters() {
	if !ms.changesMembers {
		return
	}
	ids := ms.voterIDs()
	if slices.Equal(ids, ms.configuration.reported) {
		return
	}
	ms.configuration.reported, ms.report.Raft.Voters = ids, len(ids)
	ms.addItem(Item{Kind: ItemVoters, Voters: ids}, ms.timeAt(ms.raftTime()))
	ms.emitReachAs(EventVoters)
}

func (ms *machines) voterIDs() (ids []string) {
	for _, c := range ms.capitals {
		if c.votes {
			ids = append(ids, c.id)
		}
	}
	return ids
}

// VotersAt returns the capitals whose nodes count for Raft's quorum after all that happens up to an instant.
func (r *Report) VotersAt(at terms.Instant) (ids []string) {
	for _, it := range slices.Backward(r.Timeline) {
		if it.Kind == ItemVoters && it.At <= at {
			return it.Voters
		}
	}
	for _, c := range r.Scenario.Charter.Capitals {
		if c.VotesInRaft() && !slices.Contains(r.Scenario.Newcomers, c.ID) {
			ids = append(ids, c.ID)
		}
	}
	return ids
}
