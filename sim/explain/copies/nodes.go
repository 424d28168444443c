package copies

import (
	"iter"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
)

// Moments follows the events of a run. Each moment overwrites the one before.
func Moments(charter *terms.Charter, record []terms.Entry, events []sim.Event) iter.Seq[*raftlogs.Moment] {
	return func(yield func(*raftlogs.Moment) bool) {
		m := raftlogs.Start(charter, record)
		for i := range events {
			e := &events[i]
			if e.Kind == sim.EventTime && e.Time > m.At {
				if m.Next = e.Time; !yield(m) {
					return
				}
				m.At, m.Next = e.Time, 0
			}
			e.AddTo(m)
		}
		yield(m)
	}
}

// EventsUntil returns the events that an expectation with a scenario time has seen.
func EventsUntil(events []sim.Event, at terms.Instant, fraction model.Millis) []sim.Event {
	ahead, began := model.Millis(0), 0 // of the last time of the run that is not later
	for i := range events {
		if e := &events[i]; e.Kind == sim.EventTime {
			later := model.MillisOf(at.Sub(e.Time)) + fraction - e.Fraction
			if later < 0 {
				events = events[:i]
				break
			}
			ahead, began = later, i
		}
	}
	gap := slices.IndexFunc(events[began:], func(e sim.Event) bool { return e.Kind == sim.EventGap })
	switch {
	case gap < 0 || ahead.Whole() >= terms.Minute:
		return events
	case ahead == 0:
		return events[:began+gap]
	}
	end := events[began+gap].Since + (ahead + 1).Duration() - time.Nanosecond
	if i := slices.IndexFunc(events[began:], func(e sim.Event) bool { return e.At > end }); i >= 0 {
		return events[:began+i]
	}
	return events
}
