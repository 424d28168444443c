package class

import (
	"context"
	"errors"

	"github.com/parley-sim/parley/node/terms"
)

// move makes a move. person is "" if no student makes it. The caller holds r.moving.
func (c *Class) move(ctx context.Context, r *room, capital, person string, m terms.Move) error {
	return c.moveFrom(ctx, r, capital, moveOrigin{Person: person}, m)
}

// moveFrom stores who makes a move and when, and then makes the move. If the machines do not record
// it, that becomes an incident. The caller holds r.moving.
func (c *Class) moveFrom(ctx context.Context, r *room, capital string, origin moveOrigin, m terms.Move) error {
	at, x := place{r.number, capital}, unrecordedMove(r, capital, origin.Person, m)
	x.Automatic = origin.Automatic
	var earlier moveOrigin
	err := c.change(func(s *state) error {
		moves := s.seatAt(at).Moves
		origin.At, earlier = c.elapsed(), moves[x.Move.Number]
		moves[x.Move.Number] = origin
		return nil
	})
	if err != nil {
		return err
	}
	number, err := r.submit(ctx, capital, m, origin.At)
	if number > x.Move.Number { // a copy of an earlier move has taken the number
		_ = c.change(func(s *state) error { // the move stands anyway
			moves := s.seatAt(at).Moves
			moves[x.Move.Number], moves[number] = earlier, origin
			return nil
		})
		x.Move.Number = number
	}
	if isNotRecorded(err) && origin.Closer == "" && (ctx.Err() == nil || r.outages()[capital] != "") {
		_ = c.change(func(s *state) error { // the sender has its error anyway
			origin.Failed = true
			s.seatAt(at).Moves[x.Move.Number] = origin
			c.addIncident(r, x)
			return nil
		})
	}
	return err
}

// isNotRecorded reports whether an error says that the machines did not record a move.
func isNotRecorded(err error) bool {
	var why *refused
	return errors.As(err, &why) && why.Status == 503
}

// unrecordedMove returns the incident for the next move of a capital, in case it is not recorded.
func unrecordedMove(r *room, capital, person string, m terms.Move) incident {
	m.Capital, m.Number = capital, r.table("").State.LastNumber(capital)+1
	if m.Draft != nil { // the terms tell it from a later proposal with the same number
		m.Draft = &terms.Draft{Terms: m.Draft.Terms}
	}
	return incident{Kind: notRecorded, Capitals: []string{capital}, Move: m, Person: person, Down: r.node(capital) == nil}
}

// isSameMove reports whether two moves have the same capital, number and content. Of drafts, it compares only
// the terms. An incident from an earlier release has no draft.
func isSameMove(a, b *terms.Move) bool {
	x, y := *a, *b
	if x.Draft != nil && y.Draft != nil {
		if len(x.Draft.Terms) != len(y.Draft.Terms) || len(missingIn(x.Draft.Terms, y.Draft.Terms)) > 0 {
			return false
		}
	}
	x.Conference, x.Time, x.History, x.Draft = y.Conference, y.Time, y.History, y.Draft
	return x.Digest() == y.Digest()
}

// studentMove makes a vote or a proposal of a student. The caller holds r.moving.
func (c *Class) studentMove(ctx context.Context, r *room, at place, person string, m terms.Move) error {
	x := unrecordedMove(r, at.Seat, person, m)
	err := c.move(ctx, r, at.Seat, person, m)
	if err == nil || isNotRecorded(err) {
		_ = c.change(func(s *state) error { // the sender must hear what became of the move
			if s.seatAt(at).Unrecorded = nil; err != nil {
				s.seatAt(at).Unrecorded = &x.Move
			}
			return nil
		})
	}
	return err
}

// turnDown refuses a student's move because the vote has gone on. During an outage, the phone could
// not show that. The cause is then the node, and the move is listed as not recorded.
func (c *Class) turnDown(r *room, at place, person string, m terms.Move, why string) error {
	out := r.outages()[at.Seat]
	if out == "" {
		return refusef(409, "%s", why)
	}
	x := unrecordedMove(r, at.Seat, person, m)
	x.Unsent = true
	_ = c.change(func(s *state) error { // the sender has its error anyway
		s.seatAt(at).Unrecorded = &x.Move
		c.addIncident(r, x)
		return nil
	})
	return notRecordedError(c.words.Whose(at.Seat), out)
}
