package host

import (
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/internal/format"
)

// Hindrance is why a running node does not count toward a quorum. It completes a sentence about the node.
type Hindrance string

// The hindrances of a running node.
const (
	LacksRecord      Hindrance = "has no complete record"
	NeedsUpgrade     Hindrance = "must be upgraded to receive the log"
	HasForked        Hindrance = "has a different record"
	CannotStore      Hindrance = "cannot write to its disk"
	MayHaveForgotten Hindrance = "may have forgotten a write"
)

// Hindrance returns what keeps a running node from voting or storing, or "". Only MayHaveForgotten depends on its links.
func (n *Network) Hindrance(id string) Hindrance {
	x := n.machines[id]
	switch {
	case !n.runs(id):
		return ""
	case x.State == Outdated, n.isLeftBehind(&x):
		return NeedsUpgrade
	case x.State == Forked:
		return HasForked
	case x.StorageError != "" && !n.keepsUp(&x): // after a repair, releases up to 0.22.0 report the error until the next move
		return CannotStore
	case n.lacksRecord(id):
		return LacksRecord
	case n.Leader == "" && slices.ContainsFunc(x.waitsFor, func(other string) bool { return n.waitsInVain(id, other) }):
		return MayHaveForgotten
	}
	return ""
}

// isLeftBehind reports whether the record has entries that a node cannot read. The leader does not send
// them, so the node itself does not know.
func (n *Network) isLeftBehind(x *Machine) bool {
	if x.programFormat == 0 { // its release does not say what it reads
		return n.recordFormat >= format.Vouching
	}
	return x.programFormat < n.recordFormat
}

// keepsUp reports whether a node has stored the whole log of its leader.
func (n *Network) keepsUp(x *Machine) bool {
	head := n.machines[x.Leader]
	return head.isLeader() && x.LastIndex >= head.LastIndex
}

// Hindered returns the running voters that have a Hindrance.
func (n *Network) Hindered() []string {
	return those(n.Voters, func(id string) bool { return n.Hindrance(id) != "" })
}

// Counts reports whether a node counts toward a quorum: it is a voter, runs, and can vote and store.
// All that a Network says about quorums follows from this and the links.
func (n *Network) Counts(id string) bool {
	if !slices.Contains(n.Voters, id) || !n.runs(id) || n.Hindrance(id) != "" {
		return false
	}
	// After its start, a node takes no part in Raft until a majority has confirmed its record.
	return n.machines[id].State != Waiting || n.surplus(id, n.Voters) >= 0
}

// surplus returns how many more of some voters a node reaches directly and in time than a quorum needs.
func (n *Network) surplus(id string, voters []string) int {
	return len(those(voters, func(voter string) bool { return n.timely(id, voter) })) - n.Quorum()
}

func those(ids []string, keep func(string) bool) []string {
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return !keep(id) })
}

func without(ids []string, absent ...string) []string {
	return those(ids, func(id string) bool { return !slices.Contains(absent, id) })
}

// AssumeNetwork returns the network in which all members are healthy, except for those that are down.
// A link is broken if cut has it in either direction.
func AssumeNetwork(members, voters, down []string, cut map[[2]string]bool) *Network {
	n := &Network{Members: members, Voters: voters, Down: down, Running: without(members, down...),
		broken: maps.Clone(cut)}
	for link, isCut := range cut {
		if isCut {
			n.broken[[2]string{link[1], link[0]}] = true
		}
	}
	return n
}

// HasQuorumWithout reports whether the voters can form a quorum without some nodes, if nothing else fails.
func HasQuorumWithout(voters, absent []string) bool {
	return AssumeNetwork(voters, voters, absent, nil).HasQuorum()
}

// Spares returns how many nodes can crash, whichever they are, without ending the quorum. With broken links,
// a positive number is a lower bound. It is -1 if there is no leader, or no quorum of fully healthy nodes.
func (n *Network) Spares() int {
	healthy := those(n.Voters, func(id string) bool {
		x := n.machines[id]
		isReady := x.State == leader || x.State == follower || x.State == candidate || x.State == Expelled // it votes until Raft removes it
		isSound := x.StorageError == "" && x.unsaved == "" && x.History == n.machines[n.Leader].History
		return n.Counts(id) && isReady && isSound
	})
	spares := -1
	for n.surelySurvives(healthy, spares+1) {
		spares++
	}
	isNeeded := func(id string) bool { return !n.surelySurvives(without(healthy, id), 0) }
	if spares == 0 && !slices.ContainsFunc(healthy, isNeeded) {
		return 1
	}
	return spares
}

// surelySurvives reports whether some crashes are too few to hit all nodes that could still lead after them.
// A node without a link to the present leader misses entries, so it can vote, but not win.
func (n *Network) surelySurvives(healthy []string, crashes int) bool {
	couldLead := func(id string) bool { return n.timely(id, n.Leader) && n.surplus(id, healthy) >= crashes }
	return len(those(healthy, couldLead)) > crashes
}

// Quorum returns how many voters are a majority.
func (n *Network) Quorum() int { return len(n.Voters)/2 + 1 }

// CanLead reports whether a capital votes, and reaches a quorum directly.
func (n *Network) CanLead(id string) bool {
	return n.Counts(id) && n.surplus(id, those(n.Voters, n.Counts)) >= 0
}

// HasQuorum reports whether any capital can lead.
func (n *Network) HasQuorum() bool { return slices.ContainsFunc(n.Running, n.CanLead) }

// CanElect reports whether there is a leader, or waiting may bring one. Raft elects no capital
// whose log lacks a committed entry, even if no other reaches a quorum. See also BlockedElection.
func (n *Network) CanElect() bool {
	if n.BlockedElection != nil {
		return false
	}
	return n.Leader != "" || slices.ContainsFunc(n.Running, func(id string) bool { return n.CanLead(id) && !n.behind(id) })
}

// behind reports whether the log of a capital ends before an entry that another has applied.
func (n *Network) behind(id string) bool {
	x := n.machines[id]
	return slices.ContainsFunc(n.Running, func(other string) bool {
		return n.machines[other].History == x.History && n.machines[other].AppliedIndex > x.LastIndex
	})
}

// CanRecord reports whether a capital can record a move, now or after an election.
func (n *Network) CanRecord(id string) bool {
	if why := n.Hindrance(id); why != "" && why != CannotStore { // other nodes can store its move
		return false
	}
	return n.ReachesQuorum(id) && n.CanElect() && !slices.Contains(n.Expelled, id)
}

// ReachesQuorum reports whether a capital reaches the leader, directly or through one other capital.
// Before an election, any capital that can lead counts.
func (n *Network) ReachesQuorum(id string) bool {
	reaches := func(target string) bool {
		return slices.ContainsFunc(n.Running, func(relay string) bool { return n.connected(id, relay) && n.connected(relay, target) })
	}
	if n.Leader != "" {
		return reaches(n.Leader)
	}
	return slices.ContainsFunc(n.Running, func(other string) bool { return reaches(other) && n.CanLead(other) })
}

// Unreachable returns the running capitals that a running capital does not reach.
func (n *Network) Unreachable(id string) (ids []string) {
	for _, other := range n.Running {
		if n.runs(id) && n.Broken(id, other) {
			ids = append(ids, other)
		}
	}
	return ids
}

// CutOff reports whether a capital runs, but reaches no quorum and has a broken or too slow line to another
// that runs. If too few voters work, mending lines would not help, so no capital is cut off.
func (n *Network) CutOff(id string) bool {
	if known := n.machines[id].Leader; slices.Contains(n.Down, known) { // it may follow a leader that only the client cannot reach
		return false
	}
	hasBadLink := len(n.Unreachable(id)) > 0 || len(n.TooSlow(id)) > 0
	return hasBadLink && n.hasEnoughVoters() && !n.atBest().ReachesQuorum(id)
}

// hasEnoughVoters reports whether there would be a quorum if all links worked.
func (n *Network) hasEnoughVoters() bool {
	healed := *n
	healed.broken, healed.slow = nil, nil
	return HasQuorumWithout(n.Voters, slices.Concat(without(n.Voters, n.Running...), healed.Hindered()))
}
