package node

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
)

// maxEarly is how far the time of a move may be ahead of the clocks of a majority of the capitals.
// The leader waits until these clocks have reached the time. If the move is further ahead than
// maxEarly, the leader refuses it. Clocks that are synchronised over a network differ by less.
const maxEarly = 2 * time.Second

// maxLate is how far the time of a move may be behind these clocks when the leader gets it. A window
// opens at the time of the proposal, so this is the most that a proposer can take from the others.
// A time is cut to whole seconds, and the way through a relay can take an AttemptTimeout.
const maxLate = 5 * time.Second

// errEarly: the leader did not give a move to Raft, because it does not know yet that the clocks of
// a majority have reached the time of the move. The caller can send the move again.
var errEarly = errors.New("the move must wait until a quorum of the nodes' clocks has reached its timestamp")

// timeLimits says which limits hold for the time of a move. It must not be early if it advances the
// time of the record. It must not be late if a capital makes it: the machines give their own moves
// the time of the record. A move that is in the record already has no limits.
func (n *Node) timeLimits(m *terms.Move) (notEarly, notLate bool) {
	n.fsm.View(func(s *terms.State) {
		notLate = s.Charter() != nil && !m.Verb.HasNoCapital() && m.Number > s.LastNumber(m.Capital)
		notEarly = notLate && m.Time > s.Now()
	})
	return notEarly, notLate
}

// awaitDue waits until the clocks of a majority have reached the time of a move. If the move is
// more than maxEarly ahead of these clocks, or was more than maxLate behind them when it arrived,
// awaitDue compares the clocks again. If that changes nothing, it refuses the move. Every error
// wraps errEarly: the caller can try again.
func (n *Node) awaitDue(ctx context.Context, m *terms.Move) (refused *terms.Result, err error) {
	if n.cfg.Clock == nil {
		return nil, nil
	}
	arrived := time.Now()
	for compared := false; ; {
		notEarly, notLate := n.timeLimits(m)
		now, known := n.clock.now()
		ahead := m.Time.Time().Sub(now) // a difference that does not fit is cut to the longest Duration
		early, late := notEarly && ahead > maxEarly, notLate && ahead+time.Since(arrived) < -maxLate
		switch {
		case !notLate, known && !late && (!notEarly || ahead <= 0):
			return nil, nil
		case !compared && (!known || early || late):
			compared = true
			n.compareWithOthers(ctx)
		case !known:
			return nil, fmt.Errorf("%w: too few nodes have reported their time", errEarly)
		case early:
			return refuseTime(m, now, "submit the move later, or correct the clock of the machine that sent the move"), nil
		case late:
			return refuseTime(m, now, fmt.Sprintf("a move cannot be backdated by more than %v, "+
				"since that would take time from the others. Submit it without a time", maxLate)), nil
		default:
			if n.pause(ctx, ahead) != nil { // the request has ended
				return nil, errEarly
			}
		}
	}
}

// settleRefusal makes the refusal of a late move final. A copy of the move that came in time can still be
// in the log without being committed, so it commits all earlier entries first. Later copies are
// refused like this one. It returns the index from which the refusal holds, or 0 if another copy is
// about to enter the log or the move is early: a delayed copy of that can still come in time. stands is false if
// the record has a move with that number now.
func (n *Node) settleRefusal(ctx context.Context, r *raft.Raft, m *terms.Move) (index uint64, stands bool, err error) {
	now, known := n.clock.now()
	if !known && n.cfg.Clock != nil { // right after a skip
		now = n.cfg.Clock()
	}
	if m.Time.Time().After(now) || n.arriving.count(m.Capital, 0) > 1 {
		return 0, true, nil
	}
	if err := n.barrier(ctx, r); err != nil {
		return 0, false, fmt.Errorf("%w: %w", raft.ErrNotLeader, err) // this copy is in no log
	}
	_, isNew := n.timeLimits(m)
	return r.CommitIndex(), isNew, nil
}

// arrivals counts, by capital, the submissions that the leader is working on.
type arrivals struct {
	mu        sync.Mutex
	byCapital map[string]int
}

// count changes the number of a capital, and returns it.
func (a *arrivals) count(capital string, change int) int {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.byCapital == nil {
		a.byCapital = map[string]int{}
	}
	a.byCapital[capital] += change
	n := a.byCapital[capital]
	if n == 0 {
		delete(a.byCapital, capital)
	}
	return n
}

func refuseTime(m *terms.Move, now time.Time, cure string) *terms.Result {
	return &terms.Result{Refused: true, Code: terms.RefusedTime, Reason: fmt.Sprintf(
		"the move is dated %s, but a quorum of the nodes' clocks shows %s: %s", m.Time, terms.Instant(now.Unix()), cure)}
}
