package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// Consistency says how recent the result of a read must be.
type Consistency uint8

const (
	// Local reads only this capital's state, which may lack any number of the latest moves.
	Local Consistency = iota

	// Linearizable reads a state that has at least all moves for which Submit returned Recorded
	// before the read began. It needs a leader that is connected to a majority of the voters.
	Linearizable
)

// Read calls f with the state and returns the log index of the last move in that state. f must not
// change the state, or keep any part of it.
//
// While a linearizable read reaches no leader with a majority, it retries. If ctx ends first, the
// error wraps ErrUnavailable. In an expelled capital, the error can wrap ErrExpelled instead. While
// the capital knows that its record differs from the others', each call of Read returns ErrForked.
// After an entry of a later format, it returns ErrOutdated.
// If Read returns an error, it has not called f.
//
// A linearizable read has four steps:
//
//  1. The leader notes its commit index.
//  2. A majority confirms that the leader still leads.
//  3. This capital applies all entries up to that index. If Raft does not deliver them, it fetches them.
//  4. This capital calls f.
func (n *Node) Read(ctx context.Context, c Consistency, f func(*terms.State)) (uint64, error) {
	if err := cmp.Or(n.outdated(), n.fork.err()); err != nil {
		return 0, err
	}
	if c == Linearizable {
		ctx, end, err := n.begin(ctx)
		if err != nil {
			return 0, err
		}
		defer end()
		a, _, _, err := n.call(ctx, request{Kind: kindRead})
		if err == nil && a.Result.Refused {
			return 0, fmt.Errorf("%w: %s", ErrExpelled, a.Result.Reason)
		}
		if err == nil {
			err = n.obtain(ctx, &a)
		}
		if err != nil && n.Leader() == "" {
			if reason := n.expulsion(n.cfg.ID); reason != "" {
				return 0, fmt.Errorf("%w: %s", ErrExpelled, reason)
			}
		}
		if err != nil {
			return 0, fault.Of(ErrUnavailable, err)
		}
	}
	return n.latest().View(f), nil
}

// ReadExclusive is like Read, but no other goroutine reads the state until f has returned. The Hash
// method of the state needs this. With Local, ReadExclusive also works while the capital's record
// differs from the others'.
func (n *Node) ReadExclusive(ctx context.Context, c Consistency, f func(*terms.State)) (uint64, error) {
	if err := n.catchUp(ctx, c); err != nil {
		return 0, err
	}
	return n.latest().ViewExclusive(f), nil
}

// Backup returns a copy of this capital's record. c says how recent the copy must be.
func (n *Node) Backup(ctx context.Context, c Consistency) (*record.Backup, error) {
	if err := cmp.Or(n.catchUp(ctx, c), n.outdated()); err != nil {
		return nil, err
	}
	return n.latest().Backup(n.cfg.ID), nil
}

// applyTimeout limits how long catchUp waits for moves that the state machine has received, but not
// applied yet.
const applyTimeout = time.Second

// catchUp waits until the state is as recent as the parameter c requires. If c is Local, catchUp
// waits only for moves that the state machine has already received.
func (n *Node) catchUp(ctx context.Context, c Consistency) error {
	if c != Local {
		_, err := n.Read(ctx, c, func(*terms.State) {})
		return err
	}
	if r, err := n.currentRaft(); err == nil {
		// Raft counts a move as applied as soon as the state machine has received it. So wait until
		// the state has the move, too.
		ctx, cancel := context.WithTimeout(ctx, applyTimeout)
		defer cancel()
		_ = n.waitApplied(ctx, r.AppliedIndex()) // after an error, the state is read as it is
	}
	return nil
}

// readIndex returns the log index that a linearizable read must wait for. Only the leader can do
// this.
func (n *Node) readIndex(ctx context.Context) (uint64, error) {
	r, err := n.currentRaft()
	if err != nil {
		return 0, err
	}
	raftTerm, commit := r.CurrentTerm(), r.CommitIndex()
	if r.State() != raft.Leader {
		return 0, fault.Errorf(ErrNotLeader, "%s is no longer the leader", n.cfg.ID)
	}
	if !n.committedIn(raftTerm, commit) {
		err := n.barrier(ctx, r)
		return r.CommitIndex(), err
	}
	if err := n.verify(ctx, r, raftTerm); err != nil {
		return 0, err
	}
	if r.CurrentTerm() != raftTerm {
		return 0, fault.Errorf(ErrNotLeader, "%s is no longer the leader", n.cfg.ID)
	}
	return commit, nil
}

// maxVerify limits how often verify asks Raft whether this capital still leads. A second question
// helps if a follower's first answer was to an older message: its next answer is to a new message.
const maxVerify = 3

// verify confirms that this capital still leads in a Raft term. For this, a majority must answer
// messages that were sent after verify was called. If only answers to older messages arrive, verify
// commits an entry instead.
func (n *Node) verify(ctx context.Context, r *raft.Raft, raftTerm uint64) error {
	began := time.Now()
	for range maxVerify {
		if err := n.await(ctx, func() error { return n.futures.wait(r.VerifyLeader()) }); err != nil {
			return err
		}
		conf := r.GetConfiguration()
		if n.peers.MajoritySince(began, raftTerm, n.cfg.ID, conf.Configuration().Servers) {
			return nil
		}
	}
	return n.barrier(ctx, r)
}

// barrier commits an empty entry and waits until all earlier entries are applied. Only the leader
// can do this. barrier also notices a leadership transfer that is stuck: see checkTransfer.
func (n *Node) barrier(ctx context.Context, r *raft.Raft) error {
	err := n.await(ctx, func() error { return n.gate.barrier(r, n.cfg.AttemptTimeout) })
	n.checkTransfer(r, err)
	return err
}

// committedIn reports whether the committed entry at an index belongs to the given Raft term.
// readIndex needs this, because the commit index of a new leader may be too low until the leader
// has committed an entry in its own Raft term.
func (n *Node) committedIn(raftTerm, index uint64) bool {
	var log raft.Log
	return n.stores.Log.GetLog(index, &log) == nil && log.Term == raftTerm
}

// waitApplied waits until the state has every move up to a committed log index.
func (n *Node) waitApplied(ctx context.Context, index uint64) error {
	for {
		change := n.fsm.Changed()
		caughtUp, err := n.caughtUp(index)
		if err != nil || caughtUp {
			return err
		}
		// An empty entry does not close the channel "change", so look again after a moment.
		timer := time.NewTimer(time.Millisecond + n.wakeOffset)
		select {
		case <-change:
			_ = n.inTurn(func() error { return nil }) // Raft raises its applied index on another goroutine
		case <-timer.C:
		case <-ctx.Done():
			timer.Stop()
			return context.Cause(ctx)
		}
		timer.Stop()
	}
}

// caughtUp reports whether the state has every move up to a committed log index. Raft's applied
// index only says which entries the state machine has received. So caughtUp also looks for moves in
// the log that are not in the state yet.
func (n *Node) caughtUp(index uint64) (bool, error) {
	r, err := n.currentRaft()
	if err != nil {
		return false, err
	}
	if r.AppliedIndex() < index {
		return false, nil
	}
	for i := index; i > n.fsm.AppliedIndex(); i-- {
		var log raft.Log
		switch err := n.stores.Log.GetLog(i, &log); {
		case errors.Is(err, raft.ErrLogNotFound):
			return true, nil // the entry is only in a snapshot, and Raft restores a snapshot before it raises its applied index
		case err != nil:
			return false, fmt.Errorf("%s cannot read entry %d of its log: %w", n.cfg.ID, i, err)
		case log.Type == raft.LogCommand:
			return false, nil
		}
	}
	return true, nil
}
