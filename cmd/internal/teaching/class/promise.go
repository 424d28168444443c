package class

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// promise is a student's "Accept if": the capital accepts as soon as the text has exactly the wanted
// terms. It ends with the seat's next vote or proposal, recorded or not, or when the vote closes.
type promise struct {
	person string
	wanted []terms.Setting // the whole text that the student has confirmed
	ended  bool            // a later move of the seat has failed, so the record does not show the end
}

// promiseEnded is what the phones of a seat say after a failed move has ended its promise.
const promiseEnded = "A later vote or proposal of yours was not confirmed. It has still cancelled your “Accept if”, " +
	"so you will not accept automatically. You must vote again."

// promiseWasEnded replaces promiseEnded after the vote.
const promiseWasEnded = "A later vote or proposal of yours was not confirmed. It still cancelled your “Accept if”."

// acceptsAutomatically tells a kept promise from a student's tap on Accept.
const acceptsAutomatically = "accepts automatically under its “Accept if”"

// promiseOf returns the promise of a seat, or nil if the record has none. The caller holds c.mu.
func (c *Class) promiseOf(r *room, t *recap.Table, capital string) (p *promise) {
	at := place{r.number, capital}
	if c.policyPlays(at) {
		return nil
	}
	unrecorded := c.state.seatAt(at).Unrecorded
	var proposed []terms.Setting
	for _, x := range t.Story {
		m := &x.Entry.Move
		if x.Terms != nil {
			proposed = x.Terms
		}
		if m.Capital == capital && (m.IsAnswer() || x.Terms != nil) {
			p = nil
			person := c.madeBy(r, x.Entry).Person
			if m.If != nil && person != "" {
				ended := unrecorded != nil && !isSameMove(unrecorded, m)
				p = &promise{person, wantedBy(m.If, proposed), ended}
			}
		}
		if hasEvent(x.Entry, terms.EventDecided, terms.EventStagePassed) {
			p = nil
		}
	}
	return p
}

// wantedBy returns a text with the values that a student's condition asks for.
func wantedBy(condition *terms.Condition, proposed []terms.Setting) []terms.Setting {
	var asked []terms.Setting
	for _, x := range condition.All {
		asked = append(asked, terms.Setting{Term: x.Test.Term, Value: x.Test.Values[0]})
	}
	kept := slices.DeleteFunc(slices.Clone(proposed), func(s terms.Setting) bool {
		return slices.ContainsFunc(asked, func(x terms.Setting) bool { return x.Term == s.Term })
	})
	return append(kept, asked...)
}

// missingIn returns the settings that a text does not have.
func missingIn(proposed, settings []terms.Setting) []terms.Setting {
	return slices.DeleteFunc(slices.Clone(settings), func(s terms.Setting) bool {
		return slices.ContainsFunc(proposed, func(x terms.Setting) bool { return x.Term == s.Term && x.Value.Equal(s.Value) })
	})
}

// isMetBy reports whether a text has exactly the wanted terms.
func (p *promise) isMetBy(proposed []terms.Setting) bool {
	return len(proposed) == len(p.wanted) && len(missingIn(proposed, p.wanted)) == 0
}

// showPromise adds the promise of a seat to the seat's own page. An ended promise is no longer shown
// as the seat's answer. Other pages keep the recorded answer, because a failed move is private.
func (c *Class) showPromise(s *SeatState, p *promise, proposed []terms.Setting) {
	if !p.ended {
		s.AcceptIf = c.promiseWords(p, proposed)
		return
	}
	s.AcceptIf = promiseEnded
	if s.Text.Answer == "if" {
		hideOwnAnswer(s, "must vote again")
	}
}

// showCancelledPromise keeps a condition off the seat's own page after the vote, if a failed move had
// cancelled the condition. unrecorded is the seat's last move if that failed, or else nil.
func showCancelledPromise(s *SeatState, t *recap.Table, unrecorded *terms.Move) {
	if unrecorded == nil || unrecorded.Verb == terms.VerbPropose { // a new proposal comes after the vote
		return
	}
	if s.Text.Answers[s.Seat.ID].Kind == "if" && !isSameMove(unrecorded, &answerOf(t, s.Seat.ID).Entry.Move) {
		s.AcceptIf = promiseWasEnded
		hideOwnAnswer(s, "its condition was cancelled")
	}
}

// hideOwnAnswer replaces the seat's answer on the seat's own page with some words.
func hideOwnAnswer(s *SeatState, words string) {
	s.Text.Answer = ""
	delete(s.Text.Answers, s.Seat.ID)
	for i := range s.Text.Parties {
		if own := &s.Text.Parties[i]; own.ID == s.Seat.ID {
			own.Symbol, own.Word = recap.None, words
		}
	}
}

// promiseWords describes a promise to the students of its seat.
func (c *Class) promiseWords(p *promise, proposed []terms.Setting) string {
	if p.isMetBy(proposed) {
		return "These are the terms that you asked for. You accept them automatically as soon as your node can record it."
	}
	var changes []string
	for _, line := range c.words.Articles(missingIn(proposed, p.wanted)) {
		changes = append(changes, text.Quoted(line))
	}
	for _, s := range proposed {
		if !slices.ContainsFunc(p.wanted, func(x terms.Setting) bool { return x.Term == s.Term }) {
			changes = append(changes, "no "+c.words.Terms([]string{s.Term}))
		}
	}
	return "You accept automatically if the plan changes to " + text.Join(changes, "and") +
		", with all other terms as they are. Your next vote or proposal cancels this."
}

// keepPromises accepts the text for the seats whose promise it meets. If a fault keeps such a vote
// out, that is listed once, and a later call casts the vote after the repair. The caller holds
// r.moving.
func (c *Class) keepPromises(ctx context.Context, r *room) {
	for _, seat := range c.seats {
		t := r.table("")
		position, _ := t.State.PositionOf(t.Plan.ID, seat.ID)
		c.mu.Lock()
		p, now := c.promiseOf(r, t, seat.ID), c.elapsed()
		c.mu.Unlock()
		if p == nil || p.ended || !p.isMetBy(t.Plan.Terms) || position == terms.Consent || !t.State.IsAsked(t.Plan.ID, seat.ID) {
			continue
		}
		last, isOut := r.promised[seat.ID], r.outages()[seat.ID] != ""
		if last.version == t.Plan.Version && (isOut || now < last.again) {
			continue
		}
		next := attempt{version: t.Plan.Version}
		if !isOut {
			next.again = now + retryPause
		}
		r.promised[seat.ID] = next
		consent := terms.Move{Verb: terms.VerbConsent, Plan: t.Plan.ID, Version: t.Plan.Version}
		_ = c.moveFrom(ctx, r, seat.ID, moveOrigin{Person: p.person, Automatic: true}, consent)
	}
}

// attempt is the last try to keep the promise of a seat.
type attempt struct {
	version int
	again   int // when to try again at the earliest, in seconds of the talk
}
