package class

import (
	"context"
	"errors"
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

// move stores who makes a move and when, and then makes the move. person is "" if no student makes
// it. The caller holds r.moving.
func (c *Class) move(ctx context.Context, r *room, capital, person string, m terms.Move) error {
	elapsed, number := 0, r.table("").State.LastNumber(capital)+1
	err := c.change(func(s *state) error {
		elapsed = c.elapsed()
		s.seatAt(place{r.number, capital}).Moves[number] = moveOrigin{person, elapsed}
		return nil
	})
	if err != nil {
		return err
	}
	x := incident{Kind: notRecorded, Capitals: []string{capital}, Move: m, Person: person, Down: r.node(capital) == nil}
	x.Move.Capital, x.Move.Number, x.Move.Draft = capital, number, nil
	err = r.submit(ctx, capital, m, elapsed)
	var why *refused
	if errors.As(err, &why) && why.Status == 503 && m.Verb != terms.VerbClock && m.Verb != terms.VerbCall && (x.Down || ctx.Err() == nil) {
		_ = c.change(func(*state) error { // the sender has its error anyway
			c.addIncident(r, x)
			return nil
		})
	}
	return err
}
