package class

import (
	"cmp"
	"context"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// The largest numbers of letters in names and notes.
const (
	longestName = 30
	longestNote = 500
)

// oneLine puts a text of a person on one line. If the text is empty or too long, it returns an
// error. If kind is "A note" and longest is 500, this error is "A note must have 1 to 500 letters."
func oneLine(s, kind string, longest int) (string, error) {
	s = wording.Clean(s)
	if s == "" || utf8.RuneCountInString(s) > longest {
		return "", refusef(400, "%s must be 1 to %d characters long.", kind, longest)
	}
	return s, nil
}

// countInMinute adds n to a counter, and returns its new value. All counters start again at 0 every
// minute. The caller holds c.mu.
func (c *Class) countInMinute(name string, n int) int {
	if now := c.now(); now.Sub(c.minute) >= time.Minute {
		c.minute, c.counts = now, map[string]int{}
	}
	c.counts[name] += n
	return c.counts[name]
}

// atSeat calls f with the seat of the student who sent a request, and stores what f changes. It
// returns an error if the student has no seat or sends too many requests, or if the class has
// ended.
func (c *Class) atSeat(q *request, f func(here *seat) error) error {
	return c.change(func(s *state) error {
		p := s.person(q.sender)
		switch {
		case p == nil:
			return refusef(401, "You are not in the class. Reload this page to join.")
		case c.countInMinute("requests of "+p.Name, 1) > requestsPerMinute:
			return refusef(429, "You have sent too many requests. Try again in a minute.")
		case p.Seat == "":
			return refusef(409, "You do not have a seat yet. Ask your teacher for one.")
		case s.Ended:
			return refusef(409, "The class has ended.")
		}
		return f(s.seatAt(p.place))
	})
}

// beginMove checks that a student may make a move for their capital now. If so, no policy plays the
// seat any more, and r.moving is locked: nobody else can make a move in the room until the caller
// unlocks r.moving.
func (c *Class) beginMove(q *request) (at place, r *room, err error) {
	err = c.atSeat(q, func(here *seat) error {
		at, here.Policy = here.place, false // students play the seat again
		waits := map[string]string{Lobby: "have not started", Paused: "are paused", Over: "are over"}[c.state.Phase]
		switch {
		case here.Pen != q.sender:
			return refusef(403, "Only %s, who has the pen, can vote or make proposals for %s. To ask for a turn, click “Give me the pen”.",
				here.Pen, c.words.Name(at.Seat))
		case waits != "":
			return refusef(409, "The talks %s.", waits)
		}
		return nil
	})
	if err != nil {
		return at, nil, err
	}
	r = c.allRooms()[at.Room-1]
	r.moving.Lock()
	return at, r, nil
}

// answers has the words that pages use for the positions of capitals that have answered. A capital
// that has answered, and still has the position Absent, accepts only under a condition.
var answers = map[terms.Position]string{terms.Consent: "yes", terms.Object: "no", terms.Abstain: "abstain", terms.Absent: "if"}

// answer records a capital's answer to the text. An answer that is sent twice counts once.
func (c *Class) answer(ctx context.Context, q *request) error {
	at, r, err := c.beginMove(q)
	if err != nil {
		return err
	}
	defer r.moving.Unlock()
	t := r.table("")
	v := &t.Plan
	m, err := c.answerMove(t, at.Seat, q)
	if err != nil {
		return err
	}
	switch notAsked := c.whyNotAsked(t, at.Seat); {
	case q.Version != v.Version:
		return c.turnDown(r, at, q.sender, m, "The plan has changed. Read it again.")
	case notAsked != "" && answerOf(t, at.Seat) == nil: // an answer that ended a stage can come twice
		return c.turnDown(r, at, q.sender, m, notAsked)
	case c.isRepeated(r, t, at.Seat, &m):
		return nil
	case v.Outcome != terms.Open:
		return c.turnDown(r, at, q.sender, m, "The vote on this plan has ended.")
	}
	wanted, _ := c.withValues(v.Terms, q.Values) // the values are possible: see answerMove
	if why := c.against(at.Seat, wanted, true); m.Verb == terms.VerbConsent && why != "" && !q.Sure {
		if m.If != nil {
			why = "Check the terms you requested. " + why
		}
		return &refused{Status: 409, Ask: why + " Accept this plan anyway?"}
	}
	if err := c.studentMove(ctx, r, at, q.sender, m); err != nil {
		return err
	}
	c.giveIn(context.WithoutCancel(ctx), r)
	return nil
}

// answerMove returns the move for a student's answer to the version that the phone shows.
func (c *Class) answerMove(t *recap.Table, capital string, q *request) (terms.Move, error) {
	m := terms.Move{Verb: terms.VerbConsent, Plan: t.Plan.ID}
	settings, err := c.withSent(nil, q.Values)
	switch {
	case err != nil, q.Answer == "yes":
	case q.Answer == "abstain":
		m.Verb = terms.VerbAbstain
	case q.Answer == "if" && len(settings) > 0:
		m.If = &terms.Condition{}
		for _, s := range settings {
			m.If.All = append(m.If.All, terms.Condition{Test: &terms.Test{Term: s.Term, Op: terms.OpIn, Values: []terms.Value{s.Value}}})
		}
	case q.Answer == "no" && !slices.ContainsFunc(q.Terms, func(term string) bool { return c.scenario.Charter.Term(term) == nil }):
		m = objection(t.State, capital, &t.Plan, q.Terms...)
	default:
		err = refusef(400,
			`Invalid vote: expected "yes", "abstain", "if" with the values you need, or "no" with the terms you object to.`)
	}
	m.Version = q.Version
	return m, err
}

// isRepeated reports whether the students of a capital have given this answer already. After an
// answer of the computer, or after a move that was not recorded, the same answer is new.
func (c *Class) isRepeated(r *room, t *recap.Table, capital string, m *terms.Move) bool {
	last := answerOf(t, capital)
	c.mu.Lock()
	defer c.mu.Unlock()
	unrecorded := c.state.seatAt(place{r.number, capital}).Unrecorded
	isOvertaken := unrecorded != nil && (last == nil || last.Entry.Move.Number < unrecorded.Number)
	if isOvertaken || c.byComputer(r, last) {
		return false
	}
	if position, _ := t.State.PositionOf(t.Plan.ID, capital); position == terms.Consent && m.Verb == terms.VerbConsent && m.If == nil {
		return true // the capital has accepted, perhaps because the text is its own
	}
	if last == nil {
		return false
	}
	again := *m
	again.Capital, again.Number = capital, last.Entry.Move.Number
	return isSameMove(&again, &last.Entry.Move)
}

// propose proposes a text with other values. If the vote on the last text is still open, the move
// is an amendment. Otherwise it is a new proposal.
func (c *Class) propose(ctx context.Context, q *request) error {
	at, r, err := c.beginMove(q)
	if err != nil {
		return err
	}
	defer r.moving.Unlock()
	t := r.table("")
	v, last := &t.Plan, lastProposal(t)
	settings, err := c.withSent(v.Terms, q.Values)
	if err != nil {
		return err
	}
	changed := missingIn(v.Terms, settings)
	open := v.Outcome == terms.Open
	m := terms.Move{Verb: terms.VerbAmend, Plan: v.ID, Version: q.Version, Set: changed}
	if !open {
		draft := c.scenario.Plan(v.ID).Draft
		draft.Terms = settings
		m = terms.Move{Verb: terms.VerbPropose, Plan: v.ID, Draft: &draft}
	}
	switch not, why := recap.Forbidden(c.public, settings), c.against(at.Seat, settings, true); {
	case len(changed) == 0 && last.Move.Capital == at.Seat && q.Version != v.Version: // the request was repeated
	case q.Version != v.Version:
		return c.turnDown(r, at, q.sender, m, "The plan has changed. Read the new version before you propose your own.")
	case open && len(changed) == 0:
		return refusef(409, "These terms have already been proposed. Change a value first.")
	case v.Outcome == terms.Adopted:
		return c.turnDown(r, at, q.sender, m, "The plan has already been signed.")
	case not != "":
		return refusef(409, "%s", not)
	case why != "" && !q.Sure:
		return &refused{Status: 409, Ask: why + " Propose this plan anyway?"}
	default:
		if err := c.studentMove(ctx, r, at, q.sender, m); err != nil {
			return err
		}
		c.keepPromises(context.WithoutCancel(ctx), r)
		c.giveIn(context.WithoutCancel(ctx), r)
	}
	return c.change(func(s *state) error {
		s.seatAt(at).Draft = Draft{}
		return nil
	})
}

// draft stores the values that a student tries. Everybody at the seat sees them. So a student
// without the pen (the right to make moves for the seat) can suggest values.
func (c *Class) draft(_ context.Context, q *request) error {
	return c.atSeat(q, func(here *seat) error {
		here.Draft = Draft{By: q.sender, Values: q.Values}
		_, err := c.withSent(nil, q.Values)
		return err
	})
}

// note sends a private note to one other capital of the room, or to all capitals of the room.
func (c *Class) note(_ context.Context, q *request) error {
	words, err := oneLine(q.Text, "A note", longestNote)
	if err != nil {
		return err
	}
	return c.atSeat(q, func(here *seat) error {
		switch s := &c.state; {
		case q.To != "all" && (!slices.Contains(c.places(), place{here.Room, q.To}) || q.To == here.Seat):
			return refusef(400, "Send the note to another capital in your room, or to everyone.")
		case !s.NotesOn:
			return refusef(409, "Your teacher has turned off notes. Talk to the others in person.")
		case c.countInMinute("notes of "+q.sender, 1) > notesPerMinute:
			return refusef(429, "You are sending notes too quickly. Wait a minute, or talk to the others in person.")
		case s.notesFrom(here.place) >= mostNotes:
			return refusef(409, "You cannot send any more notes (limit: %d per capital). Talk to the others in person.", mostNotes)
		case s.storeIfNew(q.id):
			s.Notes = append(s.Notes, Message{Minute: c.elapsed() / 60, Text: words, Room: here.Room, From: here.Seat, To: q.To, Person: q.sender})
		}
		return nil
	})
}

// pen carries out a request about the pen: the right to make moves for a seat. A person without the
// pen can ask for it. The person who has the pen can give it away or keep it.
func (c *Class) pen(_ context.Context, q *request) error {
	return c.atSeat(q, func(here *seat) error {
		switch {
		case here.Pen != q.sender && here.Asked == "": // if somebody has asked already, a second request changes nothing
			here.Asked, here.AskedAt = q.sender, c.now()
		case here.Pen == q.sender && q.Person != "" && !slices.Contains(c.state.peopleAt(here.place), q.Person):
			return refusef(400, "You cannot give the pen to %s, who is not playing your capital.", q.Person)
		case here.Pen == q.sender:
			here.Pen, here.Asked = cmp.Or(q.Person, q.sender), ""
		}
		return nil
	})
}

// hand tells the lecturer that a person has a question, or no longer has one.
func (c *Class) hand(_ context.Context, q *request) error {
	return c.atSeat(q, func(here *seat) error {
		if here.Hand = ""; q.On {
			here.Hand = q.sender
		}
		return nil
	})
}
