package class

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

const (
	// computerRounds is how many texts the computer offers in a talk at most, so that students have
	// time to read each.
	computerRounds = 12

	retryPause = 10 // seconds until the computer tries again for a seat whose move was not recorded
)

// computer plays the seats of a room that no student plays. They bargain, whatever the file says:
// their demands fall as the talk goes on, and they make offers of their own.
type computer struct {
	seats    []place
	total    int // the length of the talk, in seconds
	capitals []*bargain.Capital
	record   []terms.Entry // see follow
}

// newComputer returns the computer for some seats of a room.
func (c *Class) newComputer(r *room, seats []place, total int) *computer {
	s := *c.scenario
	s.Horizon, s.Parties = terms.Duration(total), slices.Clone(s.Parties)
	for i := range s.Parties {
		p := &s.Parties[i]
		if !slices.Contains(seats, place{r.number, p.Capital}) {
			*p = model.Party{Capital: p.Capital}
			continue
		}
		p.Policy = new(*p.Policy)
		p.Policy.Bargains = true
	}
	x := &computer{seats: seats, total: total}
	if table := bargain.NewTable(&s, int64(r.number)); table != nil {
		table.Rounds, table.FromStart = computerRounds, true
		for _, at := range seats {
			x.capitals = append(x.capitals, table.Seat(&s.Parties[slices.IndexFunc(s.Parties, func(p model.Party) bool { return p.Capital == at.Seat })]))
		}
	}
	return x
}

// follow copies the new entries of a room's record for its computer, with the time of the talk and
// without deadlines. In a class, only the end of the talk closes a vote. The caller holds c.mu.
func (c *Class) follow(r *room, record []terms.Entry) {
	for _, e := range record[min(len(r.computer.record), len(record)):] {
		e.Move.Time, e.Result.Events = c.scenario.Start.Add(terms.Duration(c.madeBy(r, &e).At)), slices.Clone(e.Result.Events)
		for i := range e.Result.Events {
			e.Result.Events[i].Time, e.Result.Events[i].Until = e.Move.Time, 0
		}
		r.computer.record = append(r.computer.record, e)
	}
}

// quickPolicy returns the policy with which a capital plays in a class. An answer takes less than a
// minute, even if the scenario says days. The policy runs no program, and has no concession of its
// own, since that counts days.
func quickPolicy(given *model.Policy) *model.Policy {
	p := model.Policy{Otherwise: model.AnswerConsent}
	if given != nil {
		p = *given
	}
	p.Program, p.Concession, p.RepliesIn = nil, nil, model.Span{Min: 10, Max: 50}
	return &p
}

// playPolicies makes one move in a room for a seat that the computer plays, if such a move is due.
func (c *Class) playPolicies(ctx context.Context, r *room) {
	if !r.moving.TryLock() {
		return // somebody else is making a move; the next tick tries again
	}
	defer r.moving.Unlock()
	c.keepPromises(ctx, r) // those that had to wait for a repair
	t, record := r.table(""), r.record()
	c.mu.Lock()
	now, total, proposed := c.elapsed(), c.state.Total, c.madeBy(r, lastProposal(t)).At
	played := slices.DeleteFunc(c.places(), func(at place) bool { return at.Room != r.number || !c.policyPlays(at) })
	if !slices.Contains(c.playingRooms(), r) {
		played = nil // the room stays as it is for students who come late
	}
	if r.computer == nil || r.computer.total != total || !slices.Equal(r.computer.seats, played) {
		r.computer = c.newComputer(r, played, total)
	}
	c.follow(r, record)
	yields := c.yields(r, t)
	c.mu.Unlock()
	// If several moves are due, the earliest comes first: that keeps the order of the turns.
	clock := c.scenario.Start.Add(terms.Duration(now))
	due, order := make([]terms.Instant, len(played)), []int{}
	for i, b := range r.computer.capitals {
		if failed, ok := c.lastTry[played[i]]; ok && now-failed < retryPause {
			continue
		}
		b.Hear(t.State, r.computer.record)
		due[i], _ = b.Due(t.State)
		order = append(order, i)
	}
	slices.SortStableFunc(order, func(i, j int) int { return int(due[i] - due[j]) })
	for _, i := range order {
		m := yields[played[i].Seat]
		if m == nil {
			m = r.computer.capitals[i].Move(t.State, clock)
		}
		if m == nil {
			m = c.duePledge(played[i], t.State, now-proposed)
		}
		if m == nil {
			continue
		}
		if c.move(ctx, r, played[i].Seat, "", *m) != nil {
			c.lastTry[played[i]] = now
		}
		c.keepPromises(ctx, r)
		return // the state has changed
	}
}

// isNotYet reports whether a move is the computer's no to a text that it could live with.
func isNotYet(m *terms.Move) bool {
	return m.Verb == terms.VerbObject && bargain.Stance(m.Text) == bargain.NotYet
}

// studentsAccept reports whether students have accepted the text of a room, and all other students
// with a vote have abstained. The caller holds c.mu.
func (c *Class) studentsAccept(r *room, t *recap.Table) (accept bool) {
	tally := &t.Plan.Tally
	for _, seat := range c.seats {
		id, last := seat.ID, answerOf(t, seat.ID)
		asked := slices.Contains(slices.Concat(tally.Consent, tally.Object, tally.Abstain, tally.Absent), id)
		switch {
		case c.policyPlays(place{r.number, id}), !asked && !c.hasVote(id):
		case c.byComputer(r, last): // the students came later, and have not answered themselves
			return false
		case slices.Contains(tally.Consent, id):
			accept = true
		case last != nil && last.Entry.Move.Verb == terms.VerbAbstain:
		case asked:
			return false
		case last != nil && last.Entry.Move.Verb == terms.VerbConsent, // in an earlier stage
			last == nil && lastProposal(t).Move.Capital == id && c.madeBy(r, lastProposal(t)).Person != "":
			accept = true
		default:
			return false
		}
	}
	return accept
}

// yields returns the consents that the computer owes, by capital. Once all students have accepted a
// text, it stops hoping for more, and accepts the text if that is within its limits. Otherwise it
// would spoil the room's agreement. The caller holds c.mu.
func (c *Class) yields(r *room, t *recap.Table) map[string]*terms.Move {
	v, all := &t.Plan, map[string]*terms.Move{}
	if v.Outcome != terms.Open || !c.studentsAccept(r, t) {
		return nil
	}
	for _, id := range slices.Concat(v.Tally.Object, v.Tally.Absent) {
		if c.policyPlays(place{r.number, id}) && len(c.party(id).Scores) > 0 && policy.Assess(c.scenario, id, v.Terms).Stance() == policy.Accepts {
			all[id] = &terms.Move{Verb: terms.VerbConsent, Plan: v.ID, Version: v.Version}
		}
	}
	return all
}

// giveIn makes the moves of yields at once, so that the end of the talk cannot come between. If one
// fails, playPolicies tries again. The caller holds r.moving.
func (c *Class) giveIn(ctx context.Context, r *room) {
	for _, seat := range c.seats {
		c.mu.Lock()
		all := c.yields(r, r.table(""))
		c.mu.Unlock()
		if m := all[seat.ID]; len(all) == 0 || m != nil && c.move(ctx, r, seat.ID, "", *m) != nil {
			return
		}
	}
}

// duePledge returns a pledge that a seat's policy makes after so many seconds, or nil.
func (c *Class) duePledge(at place, state *terms.State, seconds int) *terms.Move {
	p := policy.New(c.scenario, c.party(at.Seat), int64(at.Room))
	for _, task := range p.Tasks(state) {
		if task.Matter.Pledge != "" && seconds >= int(p.Delay(task)) {
			return p.Do(state, task, state.Now()).Move
		}
	}
	return nil
}

// policyPlays reports whether the computer plays a seat: the lecturer has chosen this, or nobody
// sits there. The caller holds c.mu.
func (c *Class) policyPlays(at place) bool {
	return c.state.seatAt(at).Policy || len(c.state.peopleAt(at)) == 0
}
