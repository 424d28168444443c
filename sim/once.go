package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// A move in a script waits for a quorum. With "retry: false" it gives up, like one that is typed on a cluster.

func (p *pending) isTriedOnce() bool { return p.step != nil && p.step.NoRetry }

// wouldWait reports whether a new move of a capital would have to wait for the end of a fault.
func (r *runner) wouldWait(c *capital) bool {
	isBehindAnother := len(c.queue) > 0 && c.queue[0].wait != nil
	return isBehindAnother || r.options.On != Direct && !r.canRecord(c)
}

// holdBack reports a try that has failed, and gives the move up if that was its only one.
func (r *runner) holdBack(c *capital, p *pending, sent bool) {
	r.reportWait(c, p, r.whyNotRecorded(c), sent)
	if !p.isTriedOnce() && slices.Contains(r.inVain.move, c) && r.dependsOnChance(c) {
		p.played.OutOfTries = true
	}
	if p.isTriedOnce() {
		p.played.GivenUp, p.wasConnected = true, r.canRecord(c)
		c.queue = slices.DeleteFunc(c.queue, func(other *pending) bool { return other == p })
		c.givenUp = append(c.givenUp, p)
	}
}

// sentOnce returns the move that was given up, but has got into the record as m. It returns nil if there is none.
func (c *capital) sentOnce(m *terms.Move) *pending {
	isAlike := func(p *pending) bool { return !p.inTimeline && p.played.Verb == m.Verb && p.played.Plan == m.Plan }
	for _, p := range c.givenUp {
		if p.number == m.Number && p.made() == m.Time && isAlike(p) {
			return p
		}
	}
	return nil
}
