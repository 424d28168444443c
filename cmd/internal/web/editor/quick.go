package editor

import (
	"cmp"
	"context"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Outcome is how a scenario develops and ends without machines.
type Outcome struct {
	Problems []Problem      `json:"problems"`        // the mistakes and warnings in the file; if there is a mistake, all other fields are empty
	Folds    []Fold         `json:"folds"`           // the lines that an editor can hide
	Title    string         `json:"title"`           // the title of the scenario
	Moments  []recap.Moment `json:"moments"`         // each describes the plan that had changed last at that time; the last moment is the end
	Cause    *Place         `json:"cause,omitempty"` // the value in the file because of which the plan was not adopted; nil if it was adopted, or if no such value is known
	Block    string         `json:"block,omitempty"` // the capitals that can each block the plan, such as "North and South" or "4 of 6"; "" if this is not known
	Texts    string         `json:"texts,omitempty"` // how many texts would be accepted by all, such as "20 of 96"; "" if this is not known
}

// quick plays a scenario without machines, and describes its plans after each move.
func quick(ctx context.Context, q *question) (*Outcome, error) {
	o := &Outcome{Folds: []Fold{}, Moments: []recap.Moment{}}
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
	o.Moments, o.Cause = moments(end, s), cause(end, end.Plan, q.file())
	o.addCounts(ctx, s, end, end.Plan)
	return o, ctx.Err()
}

// moments describes the plans after each move of a conference that has ended. The last moment is
// the end, and describes the plan c.plan.
func moments(c *recap.Conference, s *model.Scenario) (all []recap.Moment) {
	again := recap.NewConference(s)
	again.Learn(c.Timeline)
	events := again.Follow(c.Record).Story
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
			x.Story, _ = c.Story(who, x.Entry, nil)
			all = all[:len(all)-1]
		}
		all = append(all, x.Moment)
	}
	v, _ := c.State.Plan(c.Plan)
	if len(events) == 0 || len(events) > most || v.Outcome == terms.Open || all[len(all)-1].Plan != c.Plan {
		c.Time = max(c.Time, s.End())
		m := c.Moment(c.Plan, true)
		if m.Symbol = recap.None; c.Plan != "" {
			m.Story = "The scenario ends."
		}
		all = append(all, m)
	}
	return all
}

func titleOfScenario(s *model.Scenario) string { return cmp.Or(wording.Clean(s.Title), s.ID) }

// cause returns the value in the file because of which a plan was not adopted, or nil.
func cause(c *recap.Conference, plan string, f *sourceFile) *Place {
	if v, _ := c.State.Plan(plan); v.Outcome == terms.Adopted {
		return nil
	}
	for _, p := range recap.Decisive(c.Standing(plan, true).Parties) {
		if p.Term != "" {
			place, _ := f.find(pathOf(c, plan, p.Term)...)
			return place
		}
	}
	return nil
}
