package processes

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
)

// mirror is a copy of a capital's state. It replays the moves of the capital's event stream, some
// milliseconds after the capital itself.
type mirror struct {
	mu       sync.Mutex // protects the other fields
	state    *terms.State
	sequence uint64 // number of moves in the state
	index    uint64 // log index of the last move
	compared uint64 // number of moves in the state when its hash was last compared: see compare
}

// follow reads the capital's event stream until ctx ends.
func (p *process) follow(ctx context.Context) {
	for e, err := range p.client.Follow(ctx, 0) {
		switch {
		case err != nil:
			if ctx.Err() == nil {
				p.cluster.fail(fmt.Errorf("cannot read %s's events: %w", p.capital.id, err))
			}
			return
		case e.Move != nil:
			if err := p.apply(e.Move); err != nil {
				p.cluster.fail(err)
				return
			}
		case e.Raft != nil:
			p.cluster.run.Observed(e.Raft)
			if e.Raft.Kind == node.EventState && e.Raft.State == raft.Leader.String() {
				p.cluster.elected(p.capital.id, e.Raft.RaftTerm)
			}
		}
	}
}

// apply applies a move to the mirror, which is a copy of the capital's state, and reports to the
// runner that the capital has applied the move.
func (p *process) apply(e *terms.Entry) error {
	w, m := p.cluster, &p.mirror
	m.mu.Lock()
	defer m.mu.Unlock()
	m.state.Apply(&e.Move)
	if w.inspect != nil {
		if err := w.inspect(e, m.state); err != nil {
			return err
		}
	}
	if err := w.run.Applied(p.capital.id, e, m.state.Hash()); err != nil {
		return err
	}
	m.sequence, m.index = e.Result.Sequence, e.Index
	if c := w.capitals[e.Move.Capital]; c != nil {
		raise(&c.number, e.Move.Number)
	}
	raise(&w.longest, m.sequence)
	return nil
}

func (p *process) View(f func(*terms.State)) {
	p.mirror.mu.Lock()
	defer p.mirror.mu.Unlock()
	f(p.mirror.state)
}

func (p *process) Status() sim.MachineStatus {
	ctx, cancel := context.WithTimeout(p.cluster.run.Context, answerTimeout)
	defer cancel()
	s, err := p.client.Status(ctx)
	if err != nil {
		return sim.MachineStatus{Silent: true}
	}
	leads := s.State == raft.Leader.String()
	// An election before the beginning of the event stream is not in the stream, so Status reports
	// it. But the answer s can be wrong: the capital reads first whether it leads, and then its
	// Raft term. In between, a new term can begin, in which another capital leads. If the term is
	// the same as at the last call, no new term has begun, and the answer is right.
	if leads && s.RaftTerm == p.before.RaftTerm {
		p.cluster.elected(p.capital.id, s.RaftTerm)
	}
	p.before = s
	applied := s.AppliedIndex
	if index, all := p.compare(&s); !all {
		applied = min(applied, index)
	}
	return sim.MachineStatus{Leads: leads, Leader: s.Leader, Last: s.LastIndex, Applied: applied, NoVote: s.NoVoteReason}
}

// RaftState reads the node's role, its Raft term and its whole log.
func (p *process) RaftState() raftlogs.State {
	if p.paused != nil {
		return p.paused.raft
	}
	ctx, cancel := context.WithTimeout(p.cluster.run.Context, answerTimeout)
	defer cancel()
	s, err := p.client.Status(ctx)
	if err != nil {
		return raftlogs.State{}
	}
	log, err := p.client.Log(ctx, 0, 0)
	for page := log; err == nil && len(page.Entries) > 0 && page.Entries[0].Index > 1; {
		page, err = p.client.Log(ctx, page.Entries[0].Index-1, 0)
		log.Entries = append(page.Entries, log.Entries...)
	}
	return raftlogs.State{Log: log, Read: err == nil, Role: strings.ToLower(s.State), RaftTerm: s.RaftTerm}
}

func (p *process) Read(ctx context.Context, c node.Consistency) (moves uint64, err error) {
	state, err := p.client.State(ctx, c)
	return state.Sequence, err
}

// compare lets the checks compare two hashes: the capital's own hash of its state, which is in the
// status s, and the mirror's hash. This is possible only if both states have the same moves.
//
// It returns the log index of the last move in the mirror, and whether the mirror has all moves
// that the capital had when it sent s.
func (p *process) compare(s *api.Status) (index uint64, all bool) {
	m := &p.mirror
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.sequence == s.Sequence && m.sequence > m.compared {
		var hash [32]byte
		if b, err := hex.DecodeString(s.StateHash); err == nil {
			copy(hash[:], b)
		}
		p.cluster.run.Hashed(p.capital.id, m.index, hash)
		m.compared = m.sequence
	}
	return m.index, m.sequence >= s.Sequence
}

const (
	extraTime   = 10 * time.Second // after the time limit of a move, the runner waits this much longer for the capital's answer
	mirrorPause = time.Millisecond // between two checks whether a mirror has the move
)

// Submit makes a move through the capital's interface, which signs it. If the capital answers that
// the move is recorded, Submit waits until a mirror has it: that of this capital or of another one.
func (p *process) Submit(ctx context.Context, m terms.Move, timeout time.Duration) (node.Receipt, error) {
	m.Time = model.NonZero(m.Time)      // the client would leave 0 out, and the node would choose a time
	next := p.capital.number.Load() + 1 // read now, because a mirror can have the move before Submit has the answer
	receipt, err := p.send(ctx, m, timeout)
	if isUnanswered(&receipt, err) { // only the runner makes the capital's moves, one at a time
		receipt.Number = next
	}
	return receipt, err
}

// isUnanswered reports whether the answer with a move's number was lost, for example because the process ended.
func isUnanswered(receipt *node.Receipt, err error) bool {
	return errors.Is(err, node.ErrUnknown) && receipt.Number == 0
}

// send submits a move as it is. If the move has no time, its node dates it.
func (p *process) send(ctx context.Context, m terms.Move, timeout time.Duration) (node.Receipt, error) {
	w := p.cluster
	ctx, cancel := context.WithTimeout(context.WithValue(ctx, waitKey{}, timeout), timeout+extraTime)
	defer cancel()
	defer context.AfterFunc(p.awake.Load(), cancel)()
	m.Capital = "" // the move is this process's own, so the client need not spend the timeout on checking that
	answer, err := p.client.Submit(ctx, m)
	receipt := node.Receipt{Outcome: answer.Outcome, MayBeRecorded: answer.MayBeRecorded, Number: answer.Number,
		Index: answer.Index, Via: answer.Via, Result: answer.Result}
	if err == nil && answer.Sequence > 0 {
		raise(&p.capital.number, answer.Number)
		// The stream of moves can be slower than the answer.
		for w.longest.Load() < answer.Sequence && w.Err() == nil && host.Pause(ctx, mirrorPause) {
		}
	}
	return receipt, err
}

func (p *process) TransferLeadership(ctx context.Context, to string) error {
	_, err := p.client.MakeLeader(ctx, to)
	return err
}

// raise sets n to a number, but only if this number is greater than n.
func raise(n *atomic.Uint64, to uint64) {
	for old := n.Load(); to > old && !n.CompareAndSwap(old, to); old = n.Load() {
	}
}
