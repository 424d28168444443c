package class

import (
	"context"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

const (
	penWait   = 30 * time.Second // if nobody decides on a request for the pen (the right to make moves for a seat) in this time, the person who has asked gets the pen
	savePause = 10 * time.Second // how often the clock of the talk is stored; after a crash, the clock continues from the last stored time
)

// run calls tick every second until ctx ends.
func (c *Class) run(ctx context.Context) {
	second := time.Tick(time.Second)
	for {
		select {
		case <-ctx.Done():
			return
		case <-second:
			c.tick(ctx)
		}
	}
}

// tick does what is due. It gives the pen (the right to make moves for a seat) to people who have
// waited for it, sends news, makes moves for seats that a policy plays, and ends the talk and its
// votes when no time is left. If the changed state cannot be stored, the next tick makes the
// changes again.
func (c *Class) tick(ctx context.Context) {
	phase, ended := "", false
	_ = c.change(func(s *state) error {
		for _, x := range s.Seats {
			if x.Asked != "" && c.now().Sub(x.AskedAt) >= penWait {
				x.Pen, x.Asked = x.Asked, ""
			}
		}
		if left := s.Total - c.elapsed(); s.Phase == Talk {
			for i := range s.News {
				if n := &s.News[i]; !n.Sent && n.Left > 0 && left <= n.Left {
					s.send(n, c.elapsed()/60)
				}
			}
			if left <= 0 {
				c.setPhase(Over)
			} else if c.now().Sub(s.Since) >= savePause {
				c.setPhase(Talk)
			}
		}
		for _, r := range c.rooms {
			c.addElections(r)
			if now, _ := r.machines(); !slices.Equal(now, r.seen) { // nothing reports a new commit index
				r.seen = now
				c.wake()
			}
		}
		phase, ended = s.Phase, s.Ended
		return nil
	})
	switch phase {
	case Over:
		c.closeVotes(ctx, ended)
	case Talk:
		for _, r := range c.allRooms() {
			c.playPolicies(ctx, r)
		}
	}
}

// objection returns the move with which a capital says no to a text. If the capital may veto the
// text, the move is a veto. The parameter "citing" names the terms that are the reason, if there
// are any.
func objection(state *terms.State, id string, v *terms.PlanView, citing ...string) terms.Move {
	m := terms.Move{Verb: terms.VerbObject, Plan: v.ID, Version: v.Version, Citing: citing}
	if state.MayVeto(v.ID, id) {
		m.Verb = terms.VerbVeto
	}
	return m
}
