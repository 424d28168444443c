package workbench

import (
	"cmp"
	"context"
	"encoding/json"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report"
)

// Symbol is what the page draws beside some words, such as ✓ for Yes. The words must also say what
// the symbol shows.
type Symbol string

// The symbols.
const (
	Yes    Symbol = "yes"    // drawn as ✓
	No     Symbol = "no"     // drawn as ✕
	Unsure Symbol = "unsure" // drawn as …, for an answer that is neither yes nor no
	Fault  Symbol = "fault"  // drawn as !, for an answer that a fault has kept out
	None   Symbol = "none"   // nothing is drawn
	Open   Symbol = "open"   // drawn as …, for the badge of a plan that is not decided, or of an agreement that has expired
)

// Outcome is how a scenario develops and ends without machines.
type Outcome struct {
	Problems []Problem `json:"problems"`        // the mistakes and warnings in the file; if there is a mistake, all other fields are empty
	Folds    []Fold    `json:"folds"`           // the lines that an editor can hide
	Title    string    `json:"title"`           // the title of the scenario
	Moments  []Moment  `json:"moments"`         // each describes the plan that had changed last at that time; the last moment is the end
	Cause    *Place    `json:"cause,omitempty"` // the value in the file because of which the plan was not adopted; nil if it was adopted, or if no such value is known
	Block    string    `json:"block,omitempty"` // the capitals that can each block the plan, such as "North and South" or "4 of 6"; "" if this is not known
	Texts    string    `json:"texts,omitempty"` // how many texts would be accepted by all, such as "20 of 96"; "" if this is not known
}

// Moment describes a plan after something has happened.
type Moment struct {
	Time        string  `json:"time"`            // the day, such as "9 March 2025" or "day 8"
	At          int64   `json:"at"`              // the same time, in seconds since the start of the scenario
	Story       string  `json:"story,omitempty"` // what has happened, in a sentence
	Symbol      Symbol  `json:"sign"`            // the symbol of the story
	Badge       string  `json:"badge"`           // the state of the plan in one word, such as ADOPTED
	BadgeSymbol Symbol  `json:"badgeSign"`       // drawn beside the badge
	Plan        string  `json:"plan"`            // its id; "" if nobody has proposed a plan
	Title       string  `json:"title,omitempty"` // of the plan
	Headline    string  `json:"headline"`        // how the vote stands, in a few words
	Reason      string  `json:"reason"`          // the details, such as why a capital says no; "" if there are none
	Parties     []Party `json:"parties"`         // the answers of the capitals
	Text        []Row   `json:"text"`            // the terms of the plan with their values

	// Only [Conference.Recorded] sets these parts, for a page that shows the badge beside the headline.
	Opening  string `json:"opening,omitempty"`  // the outcome as a sentence, if the badge says the same
	Why      string `json:"why,omitempty"`      // what the headline says apart from Opening
	Harmless string `json:"harmless,omitempty"` // the sentence of Reason which says that the faults changed no outcome

	Tells []report.LineKind `json:"-"` // the lines of the plan's ending that Reason has already
}

// Party describes the answer of a capital to the text.
type Party struct {
	ID       string      `json:"id"`
	Name     string      `json:"name"`
	Symbol   Symbol      `json:"sign"`
	Word     string      `json:"word"`               // its answer, such as "accepts"
	Points   json.Number `json:"points,omitempty"`   // what the text is worth to the capital; "" if WalkAway is ""
	WalkAway json.Number `json:"walkAway,omitempty"` // the lowest number of points with which it accepts a text; "" if the file does not say this
	Best     json.Number `json:"best,omitempty"`     // an upper limit for the points of any text; "" if WalkAway is ""
	Why      string      `json:"why,omitempty"`      // why it does not accept, in a sentence; "" if the points show it

	Detail    string `json:"detail,omitempty"`    // what follows the word, such as the articles or the condition
	Simulated bool   `json:"simulated,omitempty"` // nobody has said this answer: Parley computed it
	Fault     string `json:"fault,omitempty"`     // what a technical fault did to the capital

	reason string // like Why, but also set if the points show the reason
	term   string // the term that is the reason; "" if this is not known

	refuses  bool // it says no, or holds back
	saysNo   bool // also if that is unsure
	articles int  // on how many articles the text is then outside its limits
}

// quick plays a scenario without machines, and describes its plans after each move.
func quick(ctx context.Context, q *question) (*Outcome, error) {
	o := &Outcome{Folds: []Fold{}, Moments: []Moment{}}
	s := q.s
	if s == nil {
		o.Problems = problemsOf(q.mistakes, false)
		return o, nil
	}
	end, err := q.end(ctx)
	if err != nil {
		return nil, err
	}
	o.Title, o.Problems = titleOfScenario(s), q.warnings()
	o.addNotes(s, q.file())
	o.Moments, o.Cause = end.moments(s), end.cause(end.plan, q.file())
	o.addCounts(ctx, s, end, end.plan)
	return o, ctx.Err()
}

// moments describes the plans after each move of a conference that has ended. The last moment is
// the end, and describes the plan c.plan.
func (c *Conference) moments(s *scenarios.Scenario) (all []Moment) {
	again := NewConference(s)
	again.Learn(c.timeline)
	events := again.follow(c.record).Story
	// Each moment can list all capitals and terms. Without a limit on the number of moments, the
	// answer could be much larger than the file.
	most := 100_000 / (len(s.Charter.Capitals) + len(s.Charter.Terms))
	var who []string // the capitals that gave the last answer
	for i, x := range events[:min(len(events), most)] {
		together := i > 0 && sameAnswer(events[i-1].Entry, x.Entry)
		if !together {
			who = nil
		}
		if who = append(who, x.Entry.Move.Capital); together {
			x.Story, _ = c.story(who, x.Entry, nil)
			all = all[:len(all)-1]
		}
		all = append(all, x.Moment)
	}
	v, _ := c.State.Plan(c.plan)
	if len(events) == 0 || len(events) > most || v.Outcome == terms.Open || all[len(all)-1].Plan != c.plan {
		c.time = max(c.time, s.End())
		m := c.Moment(c.plan, true)
		if m.Symbol = None; c.plan != "" {
			m.Story = "The scenario ends."
		}
		all = append(all, m)
	}
	return all
}

func titleOfScenario(s *scenarios.Scenario) string { return cmp.Or(report.Clean(s.Title), s.ID) }

// cause returns the value in the file because of which a plan was not adopted, or nil.
func (c *Conference) cause(plan string, f *sourceFile) *Place {
	if v, _ := c.State.Plan(plan); v.Outcome == terms.Adopted {
		return nil
	}
	for _, p := range decisive(c.standing(plan, true).Parties) {
		if p.term != "" {
			place, _ := f.find(c.pathOf(plan, p.term)...)
			return place
		}
	}
	return nil
}
