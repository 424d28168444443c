package editor

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// play plays a scenario without machines, and returns the conference at its end.
func play(ctx context.Context, s *model.Scenario) (*recap.Conference, error) {
	r, err := sim.PlayVariant(ctx, s, sim.Options{On: sim.Direct})
	if err != nil {
		return nil, err
	}
	return after(s, r), nil
}

// after returns the conference at the end of a run.
func after(s *model.Scenario, r *sim.Report) *recap.Conference {
	c := recap.NewConference(s)
	c.Learn(r.Timeline)
	return takeAll(c, r.Record)
}

// replay returns the conference after all moves of a record.
func replay(s *model.Scenario, record []terms.Entry) *recap.Conference {
	return takeAll(recap.NewConference(s), record)
}

func takeAll(c *recap.Conference, record []terms.Entry) *recap.Conference {
	for i := range record {
		c.Take(&record[i])
	}
	return c
}

// asked returns the capitals that the stages of a plan have asked so far, in the file's order. If
// the caller gives positions, such as terms.Consent, asked returns only the capitals with one of
// these positions.
func asked(c *recap.Conference, plan string, only ...terms.Position) []string {
	v, _ := c.State.Plan(plan)
	positions := c.Book.Positions(&v)
	ids := capitalsThat(&c.Scenario.Charter, func(id string) bool {
		position, asked := positions[id]
		return asked && (only == nil || slices.Contains(only, position))
	})
	if c.OnBoard {
		return feasible.Alphabetical(&c.Scenario.Charter, ids)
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
