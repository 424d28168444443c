package node

import (
	"cmp"
	"maps"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
)

// This file decides whose replies a starting node needs: see "An old copy of a disk" in DESIGN.md.

// voterView has the voters in a node's configuration, and the position of the last entry in its log.
type voterView struct {
	raftTerm, index uint64
	voters          []string
}

func (v *voterView) fields(c *terms.Codec) { c.Fields(&v.raftTerm, &v.index, &v.voters) }

// isLaterThan compares two logs as a Raft election does.
func (v *voterView) isLaterThan(other voterView) bool {
	return cmp.Or(cmp.Compare(v.raftTerm, other.raftTerm), cmp.Compare(v.index, other.index)) > 0
}

// ownVoterView returns false if the end of the log cannot be read.
func (n *Node) ownVoterView(r *raft.Raft) (voterView, bool) {
	index := r.LastIndex()
	var last raft.Log
	if n.stores.Log.GetLog(index, &last) != nil {
		snapshot, err := n.stores.LatestSnapshot()
		if err != nil || snapshot == nil || snapshot.Index != index {
			return voterView{}, false
		}
		last.Term = snapshot.Term
	}
	return voterView{raftTerm: last.Term, index: index, voters: votersOf(r)}, true
}

// isConfirmedBy reports whether a starting node and those that have replied are a majority of the voters.
func isConfirmedBy(voters []string, self string, replies map[string]reply) bool {
	present := 0
	for _, id := range voters {
		if _, replied := replies[id]; replied || id == self {
			present++
		}
	}
	return present > len(voters)/2
}

// isConfirmedByRemaining is isConfirmedBy for the voters of the latest log, if the starting node, whose
// view v is, has missed only removals.
func (v *voterView) isConfirmedByRemaining(self string, replies map[string]reply) bool {
	latest, source := *v, self
	for _, id := range slices.Sorted(maps.Keys(replies)) {
		var view voterView
		if terms.Decode(replies[id].Hash, view.fields) == nil && view.isLaterThan(latest) {
			latest, source = view, id
		}
	}
	wasNotAsked := func(id string) bool { return !slices.Contains(v.voters, id) }
	bothRemain := slices.Contains(latest.voters, self) && slices.Contains(latest.voters, source)
	return bothRemain && !slices.ContainsFunc(latest.voters, wasNotAsked) && isConfirmedBy(latest.voters, self, replies)
}
