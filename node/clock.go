package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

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
var errEarly = errors.New("the move must wait until the clocks of a majority of the capitals have reached the time of the move")

// majorityClock knows the latest time that the clocks of a majority of the voters have reached. The
// voters are the capitals that vote in Raft. After a comparison of the clocks, majorityClock adds
// the time that has passed since then.
type majorityClock struct {
	mu       sync.Mutex // protects the other fields
	compared time.Time  // when a majority last answered a comparison of the clocks; zero if never
	reached  time.Time  // the time that a majority of the clocks had reached at that comparison
}

// update computes the time that a majority of the clocks has reached, from the voters' answers. The
// function own returns this capital's time. If an answer has no time, this capital's time is used
// for that voter. update changes nothing if own is nil, or if no majority has answered.
func (c *majorityClock) update(own func() time.Time, voters []string, self string, answers map[string]reply) {
	if own == nil {
		return
	}
	now, ownTime := time.Now(), own()
	var clocks []time.Time
	for _, id := range voters {
		a, answered := answers[id]
		switch {
		case id == self, answered && a.Clock == 0:
			clocks = append(clocks, ownTime)
		case answered:
			clocks = append(clocks, time.Unix(0, int64(a.Clock)).Add(now.Sub(a.received)))
		}
	}
	majority := len(voters)/2 + 1
	if len(clocks) < majority {
		return
	}
	slices.SortFunc(clocks, func(a, b time.Time) int { return b.Compare(a) })
	c.mu.Lock()
	defer c.mu.Unlock()
	c.compared, c.reached = now, clocks[majority-1]
}

// now returns the time that the clocks of a majority have reached. It returns false if no majority
// has answered a comparison yet.
func (c *majorityClock) now() (time.Time, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.compared.IsZero() {
		return time.Time{}, false
	}
	return c.reached.Add(time.Since(c.compared)), true
}

// Now returns the time that the clocks of a majority have reached, or this capital's own time if
// that is not known. So even a capital whose clock is wrong can give its moves the right time.
func (n *Node) Now() time.Time {
	if now, known := n.clock.now(); known {
		return now
	}
	if n.cfg.Clock != nil {
		return n.cfg.Clock()
	}
	return time.Now()
}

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
			return nil, fmt.Errorf("%w: too few capitals have said what their clocks show", errEarly)
		case early:
			return refuseTime(m, now, "submit the move later, or correct the clock of the machine that sent the move"), nil
		case late:
			return refuseTime(m, now, fmt.Sprintf("a move cannot be dated back by more than %v, since that would take time from the others. "+
				"Submit it without a time", maxLate)), nil
		default:
			if n.pause(ctx, ahead) != nil { // the request has ended
				return nil, errEarly
			}
		}
	}
}

func refuseTime(m *terms.Move, now time.Time, cure string) *terms.Result {
	return &terms.Result{Refused: true, Code: terms.RefusedTime, Reason: fmt.Sprintf(
		"the move has the time %s, but the clocks of a majority of the capitals show %s: %s", m.Time, terms.Instant(now.Unix()), cure)}
}
