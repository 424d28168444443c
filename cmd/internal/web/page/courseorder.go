package page

import (
	"slices"
	"sort"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// orderOfStep returns the order of the step with an index in filmRun.Steps. The timeline sorts all events by their
// time, and then by their order. The number below a step's is for what led to it, and the one above for its effects.
func orderOfStep(i int) int { return 3*i + 2 }

// orderAt returns the order of a change of the nodes at a Raft time. A step of that time shows the change already.
func (p *plotter) orderAt(t float64) int {
	steps := p.run.Steps
	return orderOfStep(sort.Search(len(steps), func(i int) bool { return steps[i].T >= t })) - 1
}

// ordersOfEntries returns the order of what each entry of a record has changed.
func ordersOfEntries(record []terms.Entry, steps []filmStep) []int {
	moves, deadlines := map[moveID]int{}, deadlineStepsOf(steps)
	for i := range steps {
		if s := &steps[i]; s.item.Kind == sim.ItemMove && len(s.Who) > 0 {
			moves[moveID{s.item.Move.Capital, s.item.Move.Number}] = i
		}
	}
	orders := make([]int, len(record))
	order := 1 // an entry that no step tells keeps that of the entry before it
	for i := range record {
		e := &record[i]
		step, isMove := moves[moveID{e.Move.Capital, e.Move.Number}]
		switch told := deadlines.of(e); {
		case len(told) > 0:
			order = orderOfStep(told[0])
		case isMove && e.Result.Refused: // a late move can be the entry that closes the vote
			order = orderOfStep(step) - 1
		case isMove:
			order = orderOfStep(step) + 1
		}
		orders[i] = order
	}
	return orders
}

// timesOfEntries returns the time of each move of a record, with the fraction of a second that only its step has.
func timesOfEntries(record []terms.Entry, steps []filmStep) []float64 {
	fractions := map[moveID]model.Millis{}
	for i := range steps {
		if it := steps[i].item; it.Kind == sim.ItemMove && it.Move != nil && it.Move.Index > 0 {
			fractions[moveID{it.Move.Capital, it.Move.Number}] = it.Fraction
		}
	}
	times := make([]float64, len(record))
	for i := range record {
		m := &record[i].Move
		times[i] = seconds(m.Time, fractions[moveID{m.Capital, m.Number}])
	}
	return times
}

// eventID ties an event of the record to its copy in the timeline.
type eventID struct {
	kind terms.EventKind
	plan string
	at   terms.Instant
}

// deadlineSteps has the indexes of the steps that tell each event which no capital's move has caused.
type deadlineSteps map[eventID][]int

func deadlineStepsOf(steps []filmStep) deadlineSteps {
	all := deadlineSteps{}
	for i := range steps {
		if item := steps[i].item; item.Kind == sim.ItemEvents {
			for _, e := range item.Events {
				id := eventID{e.Kind, e.Plan, e.Time}
				all[id] = append(all[id], i)
			}
		}
	}
	return all
}

// of returns the steps that tell a deadline's entry, in order. It returns none for any other entry.
func (d deadlineSteps) of(entry *terms.Entry) (steps []int) {
	if entry.Move.Verb != terms.VerbClock {
		return nil
	}
	for _, e := range entry.Result.Events {
		steps = append(steps, d[eventID{e.Kind, e.Plan, e.Time}]...)
	}
	slices.Sort(steps)
	return slices.Compact(steps)
}
