// Package recap replays a record move by move, and says how the plans and the parties stand. The page of a run,
// the editor and a class all show that. It knows nothing about edits or exercises.
package recap

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Conference replays the record of a conference move by move, and describes its plans in words.
type Conference struct {
	State *terms.State // the state after the moves so far

	Book     *standing.Book  // where the parties stand
	Scenario *model.Scenario // a copy, whose charter changes when a capital is admitted
	Wording  wording.Words   // writes names, terms and values for people
	undated  bool            // people play the conference, so no sentence names a day of the scenario: see Follow
	OnBoard  bool            // the page shows one plan at a time, and the parties in alphabetical order

	Record []terms.Entry // all moves so far
	Time   terms.Instant // when something last happened
	Plan   string        // the id of the plan that changed last; "" if nobody has proposed one

	Timeline []sim.Item   // the moves with their places in the file: see Learn
	Run      *account.Run // what the nodes did; nil if that is not known
}

// NewConference returns a conference before its first move. It needs the scenario's charter, and
// also uses the scores and policies of the capitals, if the scenario has them.
func NewConference(s *model.Scenario) *Conference {
	b := standing.New(s)
	return &Conference{State: b.State, Book: b, Scenario: b.Scenario, Wording: b.Words}
}

// KnowOnlyRecord tells the conference that a party may have given an answer that was never recorded,
// so that [Conference.Moment] does not say "did not answer".
func (c *Conference) KnowOnlyRecord() {
	c.Book.RecordOnly = true
	c.Wording.Book.KnowOnlyRecord()
}

// Learn tells the conference which moves of a run policies and programs made, so that it words them
// with "would". Call it before the first move. Without it, every move counts as said.
func (c *Conference) Learn(timeline []sim.Item) {
	c.Timeline = timeline
	c.Book.Learn(timeline)
}

// Take applies the next move of the record, and returns the events that it caused. The result
// isNews says whether people should hear of the move. If no capital made the move, or if the move
// only set the clock and nothing happened, events is nil and isNews is false.
func (c *Conference) Take(e *terms.Entry) (events []terms.Event, isNews bool) {
	events, c.Record = c.Book.Take(e), append(c.Record, *e)
	if e.Move.Verb.HasNoCapital() || e.Move.Verb == terms.VerbClock && len(events) == 0 {
		return nil, false
	}
	c.Time = e.Move.Time
	if len(events) > 0 {
		c.Time = max(c.Time, events[len(events)-1].Time)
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
		c.Plan = plan
	}
}

// Table describes a conference that people play: what they see at the negotiating table.
type Table struct {
	State *terms.State
	Plan  terms.PlanView // the plan that changed last
	Now   Moment         // the same plan, in words
	Story []Event        // what has happened, move by move

	VetoedBy []string // whose vetoes have stopped that plan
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
func Follow(s *model.Scenario, record []terms.Entry) *Table {
	c := NewConference(s)
	c.undated = true
	return c.Follow(record)
}

// Follow applies the moves of a record, and describes those that people should hear of: see Take.
// If people play the conference, follow leaves out refused moves, since only the capital that tried
// such a move is told about it.
func (c *Conference) Follow(record []terms.Entry) *Table {
	t := &Table{State: c.State}
	for i := range record {
		e := &record[i]
		events, isNews := c.Take(e)
		if !isNews || c.undated && e.Result.Refused {
			continue
		}
		x := Event{Moment: c.Moment(c.Plan, false), Entry: e}
		x.Story, x.Symbol = c.Story([]string{e.Move.Capital}, e, events)
		if e.Move.Verb == terms.VerbPropose || e.Move.Verb == terms.VerbAmend {
			v, _ := c.State.Plan(e.Move.Plan)
			x.Terms = append([]terms.Setting{}, v.Terms...)
		}
		t.Story = append(t.Story, x)
	}
	t.Now = c.Moment(c.Plan, false)
	t.Plan, _ = c.State.Plan(c.Plan)
	t.VetoedBy = c.Book.Account(&t.Plan).VetoedBy
	return t
}
