package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// SetServers changes Raft's configuration, one change at a time, until it has the given machines.
// New machines are added without a vote: see join.go. Machines that are not in the list are
// removed, except this capital's own: see removeServer. A listed machine without an address is
// neither added nor changed. If a change fails, SetServers still tries the others. If this capital
// does not lead, the error wraps ErrNotLeader.
func (n *Node) SetServers(ctx context.Context, want []RaftServer) error {
	return n.withRaft(ctx, "change Raft's configuration", func(r *raft.Raft) error {
		if r.State() != raft.Leader {
			return ErrNotLeader
		}
		var errs []error
		remove := func(id string) {
			if _, stays := findServer(want, id); !stays {
				if err := n.removeServer(ctx, r, raft.ServerID(id)); err != nil {
					errs = append(errs, fmt.Errorf("cannot remove %s's node: %w", id, err))
				}
			}
		}
		// Removals come first: an expelled capital must get no more moves, and its address is free then.
		for _, s := range serversOf(r) {
			if s.ID != n.cfg.ID {
				remove(s.ID)
			}
		}
		for _, w := range want {
			if err := n.updateServer(r, w, want); err != nil {
				errs = append(errs, fmt.Errorf("cannot add or update %s's node: %w", w.ID, err))
			}
		}
		if _, listed := findServer(serversOf(r), n.cfg.ID); listed {
			remove(n.cfg.ID) // last, because it ends the leadership
		}
		return errors.Join(errs...)
	})
}

// updateServer adds or changes the machine w, if necessary. The parameter "want" has all machines
// as they should be.
func (n *Node) updateServer(r *raft.Raft, w RaftServer, want []RaftServer) error {
	have := serversOf(r)
	now, listed := findServer(have, w.ID)
	if w.Address == "" || listed && (!now.Votes || w.Votes) && now.Address == w.Address {
		return nil // no address, or nothing to change
	}
	// Raft refuses an address that another machine has. If that machine has moved, too, it gets its
	// new address first. If that one is taken as well, as when two machines swap, it gets a
	// placeholder until its own turn.
	if i := slices.IndexFunc(have, func(s RaftServer) bool { return s.Address == w.Address && s.ID != w.ID }); i >= 0 {
		holder := have[i]
		next, _ := findServer(want, holder.ID)
		if next.Address == "" || next.Address == w.Address {
			return fmt.Errorf(`%s has the same address, %s; correct "peers" in every node's config.json`, holder.ID, w.Address)
		}
		if holder.Address = next.Address; slices.ContainsFunc(have, func(s RaftServer) bool { return s.Address == next.Address }) {
			holder.Address = "moving-" + holder.ID
		}
		if err := n.setServer(r, holder, holder.Votes); err != nil {
			return err
		}
	}
	return n.setServer(r, w, now.Votes)
}

// RaftServers returns the machines in the latest configuration of this capital's log, which need not be committed.
func (n *Node) RaftServers() []RaftServer {
	r, err := n.currentRaft()
	if err != nil {
		return nil
	}
	return serversOf(r)
}

// serversOf returns the machines in Raft's current configuration.
func serversOf(r *raft.Raft) (list []RaftServer) {
	for _, s := range r.GetConfiguration().Configuration().Servers {
		list = append(list, RaftServer{ID: string(s.ID), Address: string(s.Address), Votes: s.Suffrage == raft.Voter})
	}
	return list
}

func findServer(list []RaftServer, id string) (RaftServer, bool) {
	if i := slices.IndexFunc(list, func(s RaftServer) bool { return s.ID == id }); i >= 0 {
		return list[i], true
	}
	return RaftServer{}, false
}

// votersOf returns the ids of the capitals that vote in Raft's current configuration.
func votersOf(r *raft.Raft) []string { return voters(r.GetConfiguration().Configuration()) }

// voters returns the ids of the capitals that vote in a configuration.
func voters(conf raft.Configuration) (ids []string) {
	for _, s := range conf.Servers {
		if s.Suffrage == raft.Voter {
			ids = append(ids, string(s.ID))
		}
	}
	return ids
}

// others returns the given capitals without this one.
func (n *Node) others(capitals []string) []string {
	return slices.DeleteFunc(slices.Clone(capitals), func(id string) bool { return id == n.cfg.ID })
}

// removeServer removes a machine from Raft's configuration. It refuses unless a majority of the
// remaining voters can vote now, because otherwise they could not elect a leader.
//
// A leader does not remove itself. The last entry of its log would be its own removal, so it would
// not vote for a capital that lacks this entry. But that capital may need this vote to become the
// leader. So the leader first makes another capital the leader, which then removes the old leader.
func (n *Node) removeServer(ctx context.Context, r *raft.Raft, id raft.ServerID) error {
	able, err := n.awaitQuorumWithout(ctx, r, string(id))
	if err != nil {
		return err
	}
	if string(id) == n.cfg.ID {
		return n.TransferLeadership(ctx, n.longestLog(able)) // the new leader removes this capital
	}
	return n.futures.wait(r.RemoveServer(id, 0, n.cfg.AttemptTimeout))
}

// awaitQuorumWithout waits until a majority of the voters that would remain without a capital has accepted
// a new message of this leader, and returns these voters.
//
// A reply to a request would not show that a node can vote. A node whose disk is empty, or is known to be an
// older copy, replies too. But it refuses Raft's messages until it is a non-voter: see roleNone.
func (n *Node) awaitQuorumWithout(ctx context.Context, r *raft.Raft, leaving string) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, recallTimeout)
	defer cancel()
	began, raftTerm := time.Now(), r.CurrentTerm()
	// This sends heartbeats at once.
	if err := n.futures.wait(r.VerifyLeader()); err != nil {
		return nil, err
	}
	for pause := minPause; ; pause = min(2*pause, maxPause) {
		remaining := slices.DeleteFunc(votersOf(r), func(id string) bool { return id == leaving })
		var able []string
		for _, id := range remaining {
			if id == n.cfg.ID || n.peers.AcceptedSince(began, raftTerm, id) {
				able = append(able, id)
			}
		}
		if len(able) > len(remaining)/2 {
			return able, nil
		}
		if n.pause(ctx, pause) != nil {
			return nil, errors.New("the remaining nodes could not elect a leader, " +
				"because too few of them can be reached and have their record; start those that are down")
		}
	}
}

// longestLog returns the follower that has stored most of this leader's log. A leadership transfer to
// one that lags can fail again and again. If the followers are a majority, this one has all committed entries.
func (n *Node) longestLog(followers []string) string {
	return slices.MaxFunc(followers, func(a, b string) int {
		_, indexA := n.peers.Position(a)
		_, indexB := n.peers.Position(b)
		return cmp.Compare(indexA, indexB)
	})
}

// setServer adds a machine to Raft's configuration, updates its address, or takes its vote away. A
// new machine gets its vote later: see join.go. The parameter w describes the machine as it should
// be. The parameter hasVote says whether the machine has a vote now.
func (n *Node) setServer(r *raft.Raft, w RaftServer, hasVote bool) error {
	id, address := raft.ServerID(w.ID), raft.ServerAddress(w.Address)
	switch {
	case hasVote && w.Votes: // its address has changed
		return n.futures.wait(r.AddVoter(id, address, 0, n.cfg.AttemptTimeout))
	case hasVote:
		return n.futures.wait(r.DemoteVoter(id, 0, n.cfg.AttemptTimeout))
	}
	return n.futures.wait(r.AddNonvoter(id, address, 0, n.cfg.AttemptTimeout))
}
