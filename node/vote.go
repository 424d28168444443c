package node

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/terms"
)

// ifItsVoteIsNeeded is the way out for a learner whose vote an election needs. Release 0.7.0 could leave
// such folders, if it was stopped while one voter became two.
const ifItsVoteIsNeeded = "If all nodes are running and connected but still elect no leader, " +
	"continue from their current record: stop all nodes, restore them with the cluster directory as the source, " +
	`and start them again; see "parley restore --help"`

// regainVote waits until this capital has the record, and then asks the leader for a vote in Raft.
// A newly admitted capital gets its first vote in the same way. done is true if the capital has the
// vote, or if the record gives it none: observers and expelled capitals do not vote in Raft.
func (n *Node) regainVote() (done bool, err error) {
	ctx, cancel := context.WithTimeout(n.ctx, n.cfg.AttemptTimeout)
	defer cancel()
	for _, kind := range []string{kindRead, kindVote} {
		a := n.route(ctx, &request{Kind: kind, Hops: maxHops})
		if a.Fate != answered && n.joining.currentRole() == roleLearner {
			return false, fmt.Errorf("%s. %s", a.Reason, ifItsVoteIsNeeded)
		}
		if a.Fate != answered {
			return false, errors.New(a.Reason)
		}
		if a.Result.Refused { // an observer, or an expelled capital
			err := n.setRole(roleFull)
			return err == nil, err
		}
		err := n.waitApplied(ctx, a.Index)
		if err != nil && len(a.Via) > 1 {
			return false, fmt.Errorf("it reaches the leader, %s, only through %s, and gets its vote only over a direct link", a.Via[len(a.Via)-1], a.Via[0])
		}
		if err != nil {
			return false, err
		}
		if n.joining.currentRole() == roleLearner { // stored before it asks: from then on, an election may need it
			if err := n.setRole(roleCaughtUp); err != nil {
				return false, err
			}
		}
	}
	if err := n.setRole(roleFull); err != nil {
		return false, err
	}
	n.log.Info("this node has received the record and is now a Raft voter")
	return true, nil
}

// claimVote asks the leader for a vote in Raft if the record gives this capital one and Raft's
// configuration does not. This happens after a capital was expelled and admitted again.
func (n *Node) claimVote(r *raft.Raft) {
	demoted := slices.ContainsFunc(r.GetConfiguration().Configuration().Servers, func(s raft.Server) bool {
		return string(s.ID) == n.cfg.ID && s.Suffrage != raft.Voter
	})
	if votes, _ := n.votesByRecord(n.cfg.ID); votes && demoted && n.joining.currentRole() == roleFull {
		if _, err := n.regainVote(); err != nil {
			n.log.Debug("this node is not a Raft voter yet", zap.Error(err))
		}
	}
}

// votesByRecord reports whether a capital has a vote in Raft according to the record, and whether
// the conference is founded.
func (n *Node) votesByRecord(capital string) (votes, founded bool) {
	n.fsm.View(func(s *terms.State) {
		machines := Servers(s.Members())
		votes = slices.ContainsFunc(machines, func(m RaftServer) bool { return m.ID == capital && m.Votes })
		founded = len(machines) > 0
	})
	return votes, founded
}

// giveOrTakeVote gives a capital a vote in Raft. If the parameter give is false, it takes the vote
// away instead. If this succeeds, the reply has the id of the record's history. A capital that
// waits for the record stores this id. Only the leader calls giveOrTakeVote.
func (n *Node) giveOrTakeVote(ctx context.Context, capital string, give bool) reply {
	if refused, expelled := n.expelledReply(capital); expelled {
		return refused
	}
	change := n.takeVote
	if give {
		change = n.giveVote
	}
	a := reply{Fate: answered}
	err := n.await(ctx, func() (err error) {
		a.Result, err = change(capital)
		return err
	})
	if err == nil && !a.Result.Refused {
		a.History, err = n.stores.History()
	}
	if err != nil {
		return failed(notStored, err)
	}
	return a
}

// takeVote takes away the Raft vote of a capital that may have lost its disk. It returns when the
// change is committed. It returns an empty terms.Result only to have the same type as giveVote.
func (n *Node) takeVote(capital string) (terms.Result, error) {
	return terms.Result{}, n.changeVote(capital, func(r *raft.Raft, s raft.Server) error {
		if s.Suffrage != raft.Voter {
			return nil
		}
		n.log.Warn(capital + " may have lost its record or part of it, " +
			"so it cannot vote in Raft until it has received the record again")
		return n.futures.wait(r.DemoteVoter(s.ID, 0, n.cfg.AttemptTimeout))
	})
}

// giveVote makes a capital a voter in Raft. The result is a refusal if the record gives the capital
// no vote in Raft, for example because it is an observer. Only the leader calls giveVote.
func (n *Node) giveVote(capital string) (terms.Result, error) {
	votes, founded := n.votesByRecord(capital)
	if !founded {
		return terms.Result{}, errors.New("the cluster has not been created yet")
	}
	if !votes {
		return terms.Result{Refused: true, Code: terms.RefusedNotAllowed, Reason: capital + "'s node is a Raft non-voter"}, nil
	}
	return terms.Result{}, n.changeVote(capital, func(r *raft.Raft, s raft.Server) error {
		if s.Suffrage == raft.Voter {
			return nil
		}
		n.log.Info(capital + " has received the whole record and is being promoted to Raft voter")
		return n.futures.wait(r.AddVoter(s.ID, s.Address, 0, n.cfg.AttemptTimeout))
	})
}

// changeVote changes whether a capital votes in Raft. The given function makes the change: it gets
// the capital's entry in Raft's configuration. changeVote returns when the new configuration is
// committed.
func (n *Node) changeVote(capital string, change func(*raft.Raft, raft.Server) error) error {
	r, err := n.currentRaft()
	if err != nil {
		return err
	}
	servers := r.GetConfiguration().Configuration().Servers
	at := slices.IndexFunc(servers, func(s raft.Server) bool { return string(s.ID) == capital })
	if at < 0 {
		return fmt.Errorf("the leader has not added %s to Raft's configuration yet", capital)
	}
	if err := change(r, servers[at]); err != nil {
		return err
	}
	return n.inTurn(func() error { return n.gate.barrier(r, n.cfg.AttemptTimeout) })
}
