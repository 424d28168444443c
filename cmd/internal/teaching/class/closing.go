package class

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// closer is what has closed a vote. The record has only a capital's call or a deadline of the
// scenario, which stand in for it.
type closer string

const (
	byTeacher closer = "teacher"
	byClock   closer = "clock"
)

// closingWords says what has closed a vote, as it happens or in the past tense. The caller holds c.mu.
func (c *Class) closingWords(r *room, e *terms.Entry) (present, past string) {
	switch c.madeBy(r, e).Closer {
	case byTeacher:
		return "The teacher closes the vote.", "The teacher closed the vote."
	case byClock:
		return "Time is up, and the vote closes.", "The vote closed when time was up."
	}
	return "The vote closes.", ""
}

// closeVotes ends the votes of all rooms when the lecturer ends the class. If only the time is up,
// it ends just those that pass by it: a closed vote is in the record for good, and the lecturer can
// still give the other rooms more time. If a vote cannot be closed now, a later tick tries again.
func (c *Class) closeVotes(ctx context.Context, ended bool) {
	c.mu.Lock()
	unplayed := c.state.Unplayed
	c.mu.Unlock()
	if unplayed { // nobody could vote, so the record must not say that they failed to
		return
	}
	for _, r := range c.allRooms() {
		if ended {
			_ = c.closeVote(ctx, r, byTeacher)
		} else if c.passesIfClosed(r) {
			_ = c.closeVote(ctx, r, byClock)
		}
	}
}

// closingMove returns the move that ends the present stage of a vote, and the capitals that may make
// it. If the vote has a deadline, the move sets the time of the record to it. Otherwise it is a call.
func (c *Class) closingMove(v *terms.PlanView) (m terms.Move, by []string) {
	if v.Closes != 0 {
		for _, capital := range c.scenario.Charter.Capitals {
			if capital.VotesInRaft() {
				by = append(by, capital.ID)
			}
		}
		return terms.Move{Verb: terms.VerbClock, Time: v.Closes}, by
	}
	if by = c.scenario.Charter.Procedure(v.Procedure).Callers; len(by) == 0 {
		by = slices.Concat([]string{v.Proposer}, v.Tally.Consent, v.Tally.Object, v.Tally.Abstain, v.Tally.Absent)
	}
	return terms.Move{Verb: terms.VerbCall, Plan: v.ID}, by
}

// letTeacherCall lists callers, so that the teacher can close a vote without a deadline even if a seat with a
// veto has not voted. No seat can call a vote itself. A class under earlier rules has stored its charter without them.
func (c *Class) letTeacherCall() {
	charter := &c.scenario.Charter
	if !charter.Rules().HoldsVetoes() {
		return
	}
	for i := range charter.Procedures {
		if p := &charter.Procedures[i]; len(p.Callers) == 0 {
			for _, seat := range c.seats {
				p.Callers = append(p.Callers, seat.ID)
			}
		}
	}
	c.public.Charter.Procedures = charter.Procedures
}

// passesIfClosed reports whether the open text of a room would be adopted if its vote closed now.
// It tries this on a copy of the state.
func (c *Class) passesIfClosed(r *room) bool {
	t := r.table("")
	if t.Plan.Outcome != terms.Open {
		return false
	}
	state := terms.New(terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }}) // the machines have checked the signatures
	var last terms.Move
	for _, e := range r.record() {
		state.Apply(&e.Move)
		last = e.Move
	}
	for {
		v, _ := state.Plan(t.Plan.ID)
		if v.Outcome != terms.Open {
			return v.Outcome == terms.Adopted
		}
		m, capitals := c.closingMove(&v)
		by := capitals[0]
		m.Conference, m.History, m.Capital, m.Number, m.Time = last.Conference, last.History, by, state.LastNumber(by)+1, max(m.Time, state.Now())
		state.Apply(&m)
		if after, _ := state.Plan(v.ID); after.Outcome == terms.Open && after.Stage == v.Stage {
			return false // the move had no effect
		}
	}
}

// closeVote ends the vote on the text of a room. If the text then goes to another stage, closeVote
// also ends the vote of that stage.
func (c *Class) closeVote(ctx context.Context, r *room, who closer) error {
	r.moving.Lock()
	defer r.moving.Unlock()
	for {
		v := &r.table("").Plan
		if v.Outcome != terms.Open {
			return nil
		}
		m, capitals := c.closingMove(v)
		by := r.connected(capitals)
		if by == "" {
			why := "its cluster has no quorum"
			if r.connected(r.capitals) != "" {
				why = "only " + c.words.Amid(capitals) + " may close it, which a fault prevents"
			}
			return refusef(503, "Cannot close the vote in room %d because %s. "+
				"Restart any stopped nodes, repair any cut links, and try again.", r.number, why)
		}
		if err := c.moveFrom(ctx, r, by, moveOrigin{Closer: who}, m); err != nil {
			return err
		}
	}
}

// connected returns one of some capitals whose node can record a move, if possible the leader. It
// returns "" if there is none.
func (r *room) connected(capitals []string) (id string) {
	machines, lines := r.machines()
	outages := outagesOf(machines, lines)
	for _, m := range machines {
		if slices.Contains(capitals, m.ID) && outages[m.ID] == "" && (id == "" || m.Leader) {
			id = m.ID
		}
	}
	return id
}
