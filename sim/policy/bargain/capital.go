package bargain

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Table is what everybody knows before the talks begin. It has no limits and no points.
type Table struct {
	// Rounds is how many texts fit into the time of a stage at most. Without such a limit, capitals
	// that answer at once would offer a text every minute while their demands hardly fall.
	Rounds int

	// FromStart lets demands fall from the start of the scenario, and not from a plan's proposal. Then
	// they do not rise again if a plan is proposed anew after its deadline.
	FromStart bool

	charter    *terms.Charter
	plans      []model.Plan
	links      []model.Requirement
	start, end terms.Instant
	seed       int64
	repliesIn  map[string]model.Span // only of the capitals whose policy answers by itself
	bargainers []string              // in the charter's order
	mustOpen   bool                  // the script proposes nothing, so a bargainer proposes the first plan
}

// NewTable returns the table of a scenario, or nil if no capital bargains.
func NewTable(s *model.Scenario, seed int64) *Table {
	if !s.Bargains() {
		return nil
	}
	t := &Table{Rounds: 60, charter: &s.Charter, plans: s.Plans, links: s.Requirements, start: s.Start, end: s.End(), seed: seed,
		repliesIn: map[string]model.Span{}, mustOpen: s.OpenedByBargainer() != nil}
	for i := range s.Parties {
		if p := &s.Parties[i]; p.Policy != nil && len(p.Policy.Program) == 0 {
			t.repliesIn[p.Capital] = p.Policy.RepliesIn
			if p.Policy.Bargains && s.Charter.Capital(p.Capital).Role != terms.Observer {
				t.bargainers = append(t.bargainers, p.Capital)
			}
		}
	}
	return t
}

// Capital is a capital that bargains.
type Capital struct {
	table *Table
	id    string
	party *model.Party
	own   *model.Scenario // a scenario that has this party alone, for policy.Assess

	now    terms.Instant // when it was last asked for a move
	talks  minutes
	read   int                      // how many entries of the record it has read
	tried  map[string]terms.Instant // by plan: when it last looked for a text in vain
	views  map[string]*view         // by plan: see viewOf
	rounds map[string]*round        // by plan: see roundOf
}

// Seat returns the bargainer for a party, or nil if the party does not bargain. t can be nil.
func (t *Table) Seat(party *model.Party) *Capital {
	if t == nil || !slices.Contains(t.bargainers, party.Capital) {
		return nil
	}
	own := &model.Scenario{Horizon: t.end.Sub(t.start), Parties: []model.Party{*party}}
	return &Capital{table: t, id: party.Capital, party: &own.Parties[0], own: own, tried: map[string]terms.Instant{},
		views: map[string]*view{}, rounds: map[string]*round{}}
}

// Hear reads the record as far as the state s of the capital's own machine has applied it. Each
// call must pass the same record, which may have grown.
func (c *Capital) Hear(s *terms.State, record []terms.Entry) {
	for ; c.read < len(record) && record[c.read].Result.Sequence <= s.Sequence(); c.read++ {
		c.talks.add(&record[c.read])
	}
}

// Due returns when the capital wants to make its next move, if nothing happens before. The time can
// have passed. ok is false if the capital only waits for others. Call Hear first.
func (c *Capital) Due(s *terms.State) (at terms.Instant, ok bool) {
	for _, d := range c.duties(s) {
		if !ok || d.at < at {
			at, ok = d.at, true
		}
	}
	return at, ok
}

// Move returns a move that is due, or nil if there is none. The move has no capital, number and
// time yet. Call Hear first.
func (c *Capital) Move(s *terms.State, now terms.Instant) *terms.Move {
	c.now = now
	for _, d := range c.duties(s) {
		if d.at <= now {
			if m := d.do(now); m != nil {
				return m
			}
		}
	}
	return nil
}

// duty is something that the capital will do. The function returns nil if nothing comes of it. It
// can be nil for a duty that is not due yet.
type duty struct {
	at terms.Instant
	do func(now terms.Instant) *terms.Move
}

// duties lists what the capital has to do: for each plan its answer, and then its turn.
func (c *Capital) duties(s *terms.State) (all []duty) {
	if s.Sequence() == 0 || s.HasLeft(c.id) || s.IsExpelled(c.id) {
		return nil
	}
	if c.table.mustOpen && len(c.talks) == 0 {
		return c.openingDuty()
	}
	for _, t := range c.talks {
		if t.Outcome != terms.Open && !t.spoken {
			continue
		}
		r := c.roundOf(s, t)
		if at, ok := c.answerDue(r); ok {
			all = append(all, duty{at, func(now terms.Instant) *terms.Move { return c.answer(r, now) }})
		}
		if at := r.asked.Add(r.reply); max(c.now, s.Now()) < at && r.awaitsAnswer() {
			// Nobody's turn comes earlier. This saves working out the order after each answer.
			all = append(all, duty{at, nil})
		} else if at, ok := c.turnDue(r); ok {
			all = append(all, duty{at, func(now terms.Instant) *terms.Move { return c.takeTurn(r, now) }})
		}
	}
	return all
}

// hasSheet reports whether the capital counts points.
func (c *Capital) hasSheet() bool { return len(c.party.Scores) > 0 }

// assess compares a text with the capital's own limits and sheet.
func (c *Capital) assess(text []terms.Setting) policy.Assessment {
	return policy.Assess(c.own, c.id, text)
}

// mustRefuse reports whether the capital never accepts a text.
func (c *Capital) mustRefuse(text []terms.Setting) bool {
	return c.assess(text).Stance() != policy.Accepts
}

// walkAway returns the fewest points that a party accepts.
func walkAway(p *model.Party) terms.Number {
	if p.WalkAway == nil {
		return 0
	}
	return *p.WalkAway
}
