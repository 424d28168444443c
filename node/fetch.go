package node

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// Raft sends entries only from the leader to each follower. A capital that lacks this one link could
// send moves through a relay, but could neither read nor sign for a new text. So it fetches committed
// moves from another capital, and applies them to a copy of its state machine, which checks every
// signature. Raft's own state machine must not get them: its snapshots would be ahead of Raft's log.

const (
	// raftPatience is how long a capital that reaches the leader waits for Raft before it fetches.
	// A follower learns within two CommitTimeouts that an entry is committed.
	raftPatience = 300 * time.Millisecond

	// An answer ends when its entries have more than fetchBytes. It must arrive within an AttemptTimeout,
	// also over a slow line.
	fetchBytes = 64 << 10

	fetchForm   = "parley fetch 1"
	fetchedForm = "parley fetched 1"
)

// fetched is the record as far as it was fetched. It is only in memory, and is dropped when Raft has
// delivered the same moves.
type fetched struct {
	turn  chan struct{}         // has an element while a goroutine fetches
	ahead atomic.Pointer[ahead] // nil if nothing was fetched that Raft has not delivered
}

// ahead is the result of a fetch. Each fetch stores a new one, so latest cannot drop what has just grown.
type ahead struct {
	fsm     *record.FSM
	through uint64 // fsm has all moves up to this log index
}

// has reports whether all moves up to a log index were fetched.
func (f *fetched) has(index uint64) bool {
	a := f.ahead.Load()
	return a != nil && a.through >= index
}

// latest returns the state machine with the longest record that this capital has.
func (n *Node) latest() *record.FSM {
	a := n.fetched.ahead.Load()
	if a == nil {
		return n.fsm
	}
	if a.fsm.Moves().Len() > n.fsm.Moves().Len() {
		return a.fsm
	}
	n.fetched.ahead.CompareAndSwap(a, nil)
	return n.fsm
}

// fetchRequest asks for the moves that the sender lacks.
type fetchRequest struct {
	Have   uint64 // length of the sender's record
	Hash   []byte // hash of that record
	Index  uint64 // the committed log index that the sender needs
	PassOn bool   // a capital that lacks moves itself may fetch them from the leader
}

func (q *fetchRequest) fields(c *terms.Codec) {
	c.Form(fetchForm)
	c.Fields(&q.Have, &q.Hash, &q.Index, &q.PassOn)
}

// fetchReply has the next submissions of the record.
type fetchReply struct {
	Log      []raft.Log
	Complete bool // no move up to the requested index is left
}

func (a *fetchReply) fields(c *terms.Codec) {
	c.Form(fetchedForm)
	terms.List(c, &a.Log, func(l *raft.Log) { c.Fields(&l.Index, &l.Term, &l.Data) })
	c.Fields(&a.Complete)
}

// obtain waits until latest has every move up to the index in an answer of the leader. Simulations
// do not fetch, since they show what Raft alone delivers.
func (n *Node) obtain(ctx context.Context, a *reply) error {
	if !n.cfg.Vouch || n.cfg.Links == nil || a.Via[0] == n.cfg.ID {
		return n.waitApplied(ctx, a.Index)
	}
	patience := raftPatience
	if len(a.Via) > 1 { // the answer came through a relay
		patience = 0
	}
	others := slices.DeleteFunc(n.relays(), func(id string) bool { return id == a.Via[0] })
	return n.waitOrFetch(ctx, fetchRequest{Index: a.Index, PassOn: true}, append([]string{a.Via[0]}, others...), patience)
}

// errFetched ends the wait for Raft.
var errFetched = errors.New("the moves were fetched")

// waitOrFetch waits until Raft has delivered the moves up to q.Index, or one of the sources has. It
// asks these only after the time "patience".
func (n *Node) waitOrFetch(ctx context.Context, q fetchRequest, sources []string, patience time.Duration) error {
	if done, err := n.caughtUp(q.Index); done || err != nil {
		return err
	}
	if n.fetched.has(q.Index) {
		return nil
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	n.group.run(func() {
		for wait := patience; n.pause(ctx, wait) == nil; wait = raftPatience {
			for _, source := range sources {
				if n.fetchFrom(ctx, source, q) {
					cancel(errFetched)
					return
				}
			}
		}
	})
	if err := n.waitApplied(ctx, q.Index); !errors.Is(err, errFetched) {
		return err
	}
	return nil
}

// fetchFrom fetches the moves up to q.Index from one capital, and reports whether latest has them now.
func (n *Node) fetchFrom(ctx context.Context, source string, q fetchRequest) bool {
	select {
	case n.fetched.turn <- struct{}{}:
		defer func() { <-n.fetched.turn }()
	case <-ctx.Done():
		return false
	}
	for !n.fetched.has(q.Index) {
		moves := n.Moves()
		hash := moves.Hash()
		q.Have, q.Hash = uint64(moves.Len()), hash[:]
		var a fetchReply
		err := n.ask(ctx, source, n.cfg.AttemptTimeout, q.fields, a.fields)
		if err != nil || !n.applyFetched(&a, q.Index) {
			return false
		}
		if a.Complete || n.Moves().Len() == moves.Len() {
			return a.Complete
		}
	}
	return true
}

// applyFetched applies submissions that continue the record, and reports whether the record has all
// of them. The caller has the turn.
func (n *Node) applyFetched(a *fetchReply, index uint64) bool {
	next := &ahead{fsm: n.latest()}
	if next.fsm == n.fsm {
		if len(a.Log) == 0 {
			return true
		}
		next.fsm = n.fsm.Clone()
	}
	for i := range a.Log {
		results, isNew := next.fsm.Apply(&a.Log[i]).([]terms.Result)
		if isNew && results[0].Sequence == 0 { // no true record has this entry, and its index would hide the true one
			n.fetched.ahead.Store(nil)
			return false
		}
	}
	if a.Complete && !next.fsm.Stopped() {
		next.through = index
	}
	n.fetched.ahead.Store(next)
	n.fsm.ApplyBatch(nil) // wakes those who wait for Changed
	return !next.fsm.Stopped()
}
