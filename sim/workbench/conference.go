package workbench

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/analyst/feasible"
	"github.com/parley-sim/parley/sim/internal/analyst/standing"
	"github.com/parley-sim/parley/sim/internal/explain/account"
	"github.com/parley-sim/parley/sim/report"
)

// Conference replays the record of a conference move by move, and describes its plans in words.
type Conference struct {
	State *terms.State // the state after the moves so far

	book    *standing.Book      // where the parties stand
	s       *scenarios.Scenario // a copy, whose charter changes when a capital is admitted
	words   report.Words        // writes names, terms and values for people
	undated bool                // people play the conference, so no sentence names a day of the scenario: see Follow
	onBoard bool                // the page shows one plan at a time, and the parties in alphabetical order

	record []terms.Entry // all moves so far
	time   terms.Instant // when something last happened
	plan   string        // the id of the plan that changed last; "" if nobody has proposed one

	timeline []sim.Item   // the moves with their places in the file: see Learn
	run      *account.Run // what the nodes did; nil if that is not known
}

// NewConference returns a conference before its first move. It needs the scenario's charter, and
// also uses the scores and policies of the capitals, if the scenario has them.
func NewConference(s *scenarios.Scenario) *Conference {
	b := standing.New(s)
	return &Conference{State: b.State, book: b, s: b.Scenario, words: b.Words}
}

// KnowOnlyRecord tells the conference that a party may have given an answer that was never recorded,
// so that [Conference.Moment] does not say "did not answer".
func (c *Conference) KnowOnlyRecord() {
	c.book.RecordOnly = true
	c.words.Book().KnowOnlyRecord()
}

// Learn tells the conference which moves of a run policies and programs made, so that it words them
// with "would". Call it before the first move. Without it, every move counts as said.
func (c *Conference) Learn(timeline []sim.Item) {
	c.timeline = timeline
	c.book.Learn(timeline)
}

// play plays a scenario without machines, and returns the conference at its end.
func play(ctx context.Context, s *scenarios.Scenario) (*Conference, error) {
	r, err := sim.Play(ctx, s, sim.Options{On: sim.Direct})
	if err != nil {
		return nil, err
	}
	return after(s, r), nil
}

// after returns the conference at the end of a run.
func after(s *scenarios.Scenario, r *sim.Report) *Conference {
	c := NewConference(s)
	c.Learn(r.Timeline)
	return c.takeAll(r.Record)
}

// replay returns the conference after all moves of a record.
func replay(s *scenarios.Scenario, record []terms.Entry) *Conference {
	return NewConference(s).takeAll(record)
}

func (c *Conference) takeAll(record []terms.Entry) *Conference {
	for i := range record {
		c.Take(&record[i])
	}
	return c
}

// Take applies the next move of the record, and returns the events that it caused. The result
// isNews says whether people should hear of the move. If no capital made the move, or if the move
// only set the clock and nothing happened, events is nil and isNews is false.
func (c *Conference) Take(e *terms.Entry) (events []terms.Event, isNews bool) {
	events, c.record = c.book.Take(e), append(c.record, *e)
	if e.Move.Verb.HasNoCapital() || e.Move.Verb == terms.VerbClock && len(events) == 0 {
		return nil, false
	}
	c.time = e.Move.Time
	if len(events) > 0 {
		c.time = max(c.time, events[len(events)-1].Time)
	}
	for _, event := range events {
		c.noteChange(event.Plan)
	}
	if !e.Result.Refused {
		c.noteChange(e.Move.Plan)
	}
	return events, true
}

// noteChange stores which plan changed last.
func (c *Conference) noteChange(plan string) {
	if c.State.Version(plan) > 0 {
		c.plan = plan
	}
}

// asked returns the capitals that the stages of a plan have asked so far, in the file's order. If
// the caller gives positions, such as terms.Consent, asked returns only the capitals with one of
// these positions.
func (c *Conference) asked(plan string, only ...terms.Position) []string {
	v, _ := c.State.Plan(plan)
	positions := c.book.Positions(&v)
	ids := capitalsThat(&c.s.Charter, func(id string) bool {
		position, asked := positions[id]
		return asked && (only == nil || slices.Contains(only, position))
	})
	if c.onBoard {
		return feasible.Alphabetical(&c.s.Charter, ids)
	}
	return ids
}

// capitalsThat returns the capitals for which a function is true, in the file's order.
func capitalsThat(c *terms.Charter, is func(id string) bool) (ids []string) {
	for i := range c.Capitals {
		if id := c.Capitals[i].ID; is(id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// Table describes a conference that people play: what they see at the negotiating table.
type Table struct {
	State *terms.State
	Plan  terms.PlanView // the plan that changed last
	Now   Moment         // the same plan, in words
	Story []Event        // what has happened, move by move
}

// Event is an entry of the record, with a description of the plan after this entry. The field Story
// says what has happened.
type Event struct {
	Moment
	Entry *terms.Entry
	Terms []terms.Setting // the text after a proposal or an amendment; nil after other moves
}

// Follow describes a conference that people play, from its record. They play for minutes, not for
// the days of the scenario, so no sentence names a day. The sentences can reveal everything that
// the scenario says about its capitals, so the caller must first remove all secrets from the
// scenario.
func Follow(s *scenarios.Scenario, record []terms.Entry) *Table {
	c := NewConference(s)
	c.undated = true
	return c.follow(record)
}

// follow applies the moves of a record, and describes those that people should hear of: see Take.
// If people play the conference, follow leaves out refused moves, since only the capital that tried
// such a move is told about it.
func (c *Conference) follow(record []terms.Entry) *Table {
	t := &Table{State: c.State}
	for i := range record {
		e := &record[i]
		events, isNews := c.Take(e)
		if !isNews || c.undated && e.Result.Refused {
			continue
		}
		x := Event{Moment: c.Moment(c.plan, false), Entry: e}
		x.Story, x.Symbol = c.story([]string{e.Move.Capital}, e, events)
		if e.Move.Verb == terms.VerbPropose || e.Move.Verb == terms.VerbAmend {
			v, _ := c.State.Plan(e.Move.Plan)
			x.Terms = append([]terms.Setting{}, v.Terms...)
		}
		t.Story = append(t.Story, x)
	}
	t.Now = c.Moment(c.plan, false)
	t.Plan, _ = c.State.Plan(c.plan)
	return t
}
