package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// answerAsLeader answers a request that only the leader can answer, and adds the time of its arrival.
func (n *Node) answerAsLeader(ctx context.Context, q *request) reply {
	arrived := time.Now()
	a := n.carryOut(ctx, q)
	if now, known := n.clock.now(); known {
		a.Clock = uint64(now.Add(-time.Since(arrived)).UnixNano())
	}
	return a
}

func (n *Node) carryOut(ctx context.Context, q *request) reply {
	if q.Kind == kindSubmit || q.Kind == kindNumber {
		if err := n.checkHistory(); err != nil {
			return failed(notStored, err)
		}
	}
	if q.Kind == kindSubmit {
		return n.recordAll(ctx, q.Move)
	}
	a := reply{Fate: answered}
	if len(q.Via) > 0 && (q.Kind == kindLost || q.Kind == kindVote) { // Via[0] is the capital that asks
		if a = n.giveOrTakeVote(ctx, q.Via[0], q.Kind == kindVote); a.Fate != answered || a.Result.Refused {
			return a
		}
	}
	var err error
	isOwnNumber := n.cfg.LeaderKnowsNumber && q.Kind == kindNumber && len(q.Via) == 0
	if p := n.Progress(); isOwnNumber && p.State == raft.Leader && p.AppliedIndex == p.LastIndex {
		a.Index = p.LastIndex
	} else if a.Index, err = n.readIndex(ctx); err != nil {
		return failed(notStored, err)
	}
	if q.Kind == kindRead && len(q.Via) > 0 { // refuse an expelled capital: it would wait for entries that it never gets
		if refused, expelled := n.expelledReply(q.Via[0]); expelled {
			return refused
		}
	}
	if q.Kind == kindNumber {
		if err := n.waitApplied(ctx, a.Index); err != nil {
			return failed(notStored, err)
		}
		n.fsm.View(func(s *terms.State) {
			a.Number, a.History = s.LastNumber(q.Capital), s.History()
			if c := s.Charter(); c != nil {
				a.Conference = c.Conference
			}
		})
	}
	return a
}

// recordAll records an encoded submission, which is a list of moves that a capital sends together.
// It returns the result of each move. If a move is malformed, recordAll refuses the whole
// submission, and Raft does not get it.
func (n *Node) recordAll(ctx context.Context, encoded []byte) reply {
	a := reply{Fate: answered}
	s, err := n.fsm.Decode(encoded)
	if err != nil {
		a.Results = []terms.Result{record.MalformedResult(err)}
		return a
	}
	for i := range s.Moves {
		if refused := cmp.Or(s.Moves[i].Malformed(), n.misread(s.Moves[i])); refused != nil {
			a.Results = []terms.Result{*refused}
			return a
		}
	}
	if refused, err := n.refuseExpelled(ctx, s); err != nil {
		return failed(notStored, err)
	} else if refused != nil {
		a.Results = []terms.Result{*refused}
		return a
	}
	a.Results, a.Index, err = n.apply(ctx, &s.Moves[0], encoded)
	if f := fateOf(err); f != answered {
		a = failed(f, err)
		a.tooEarly = errors.Is(err, errEarly)
		return a
	}
	if a.Results[0].Code == terms.RefusedNumber {
		n.fsm.View(func(state *terms.State) { a.Number = state.LastNumber(s.Moves[0].Capital) })
	}
	return a
}

// misread returns a refusal if the conference's edition of the rules would take a move for another
// one, unless the record already has the move.
func (n *Node) misread(move terms.Move) (refused *terms.Result) {
	n.latest().View(func(s *terms.State) {
		if c := s.Charter(); c != nil {
			refused = c.Rules().Misreads(&move)
		}
	})
	if refused != nil {
		if receipt, known := n.lookUp(move); known && receipt.Result.Sequence > 0 {
			return nil
		}
	}
	return refused
}

// apply gives an encoded submission to Raft when firstMove, its first move, is due: see awaitDue.
// The other moves have the same time. apply returns the results of the state machine and the index
// of the log entry, or a refusal of awaitDue with the index of settleRefusal.
func (n *Node) apply(ctx context.Context, firstMove *terms.Move, encoded []byte) ([]terms.Result, uint64, error) {
	r, err := n.currentRaft()
	if err != nil {
		return nil, 0, fmt.Errorf("%w: %w", raft.ErrNotLeader, err)
	}
	n.arriving.count(firstMove.Capital, 1)
	defer n.arriving.count(firstMove.Capital, -1)
	refused, err := n.awaitDue(ctx, firstMove)
	if err != nil {
		return nil, 0, err
	}
	if refused != nil {
		index, stands, err := n.settleRefusal(ctx, r, firstMove)
		if stands || err != nil {
			return []terms.Result{*refused}, index, err
		}
	}
	var future raft.ApplyFuture
	err = n.await(ctx, func() error {
		return n.gate.execute(r, func() raft.Future {
			future = r.Apply(encoded, n.cfg.AttemptTimeout)
			return future
		})
	})
	n.checkTransfer(r, err)
	if err != nil {
		return nil, 0, err
	}
	results, ok := future.Response().([]terms.Result)
	if !ok {
		return nil, 0, fmt.Errorf("%w: the state machine returned no result", raft.ErrLeadershipLost)
	}
	return results, future.Index(), nil
}

// applyGate controls the access to Raft's command queue. When Raft stops, it never answers the
// commands that are still in the queue. So the gate is closed before Raft stops.
type applyGate struct {
	mu         lock         // protects stopped; held while a command enters the queue
	stopped    *raft.Raft   // the Raft for which the gate is closed; nil if there is none
	unanswered atomic.Int64 // number of commands that Raft has not answered
	futures    futures
}

// execute uses the function put to add a command to Raft's queue, and waits for Raft's answer. If
// the gate is closed, put is not called, and the error wraps raft.ErrNotLeader.
func (g *applyGate) execute(r *raft.Raft, put func() raft.Future) error {
	g.mu.Lock()
	if g.stopped == r {
		g.mu.Unlock()
		return fmt.Errorf("%w: Raft is stopping", raft.ErrNotLeader)
	}
	g.unanswered.Add(1)
	defer g.unanswered.Add(-1)
	f := put()
	g.mu.Unlock()
	return g.futures.wait(f)
}

// barrier commits an empty entry and waits until all earlier entries are applied.
func (g *applyGate) barrier(r *raft.Raft, timeout time.Duration) error {
	return g.execute(r, func() raft.Future { return r.Barrier(timeout) })
}

// close closes the gate for the given Raft. After this, the Raft gets no more commands.
func (g *applyGate) close(r *raft.Raft) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.stopped = r
}

// drain waits until Raft has answered all commands, but at most for drainTimeout. The parameter
// pause is the time between two checks.
func (g *applyGate) drain(pause time.Duration) {
	for end := time.Now().Add(drainTimeout); g.unanswered.Load() > 0 && time.Now().Before(end); {
		time.Sleep(pause)
	}
}

// drainTimeout limits how long drain waits. Raft can need longer, for example on a slow network.
const drainTimeout = 20 * time.Millisecond
