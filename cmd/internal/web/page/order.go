package page

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// The page's JavaScript finds the state of the machines by Raft time. But much can happen in one
// instant: a move is recorded, the next day begins, a machine crashes, another restarts. So each
// step gets a stop in the list of events, and what comes before a stop is made a microsecond
// earlier than what follows it.

// stop is the place of a step among the events.
type stop struct {
	after int           // how many events have happened
	at    time.Duration // Raft time
}

// stopsOf returns the stop of each item of a timeline.
func stopsOf(timeline []sim.Item, events []sim.Event) []stop {
	var reaches []int // the first is that of the start; each other one ends a fault
	elected := map[uint64]int{}
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == sim.EventReach:
			reaches = append(reaches, i)
		case e.Kind == sim.EventRole && e.Role == "Leader":
			elected[e.RaftTerm] = i
		}
	}
	stops := make([]stop, len(timeline))
	faults, done := 0, 0 // the faults so far, and the events up to the end of the last one
	if len(reaches) > 0 {
		done = reaches[0] + 1
	}
	for i := range timeline {
		item := &timeline[i]
		stops[i] = stop{eventsBefore(item, events, done), max(item.RaftAt, 0)}
		if won, known := elected[item.RaftTerm]; known && item.Kind == sim.ItemElection {
			stops[i] = stopAfter(events, won)
		}
		if item.Kind != sim.ItemFault || faults+1 >= len(reaches) {
			continue
		}
		faults++
		done = reaches[faults] + 1
		if item.Fault != nil && item.Fault.Kind != model.FaultChair { // that one ends with an election, which is a later step
			stops[i] = stop{done, events[done-1].At}
		}
	}
	return stops
}

// eventsBefore counts the events up to an item. Those of its own instant count until the next
// fault or the next moment of the scenario begins. The first "done" events are of no later fault.
func eventsBefore(item *sim.Item, events []sim.Event, done int) int {
	n := sort.Search(len(events), func(i int) bool { return events[i].At >= item.RaftAt })
	for ; n < len(events) && events[n].At == item.RaftAt; n++ {
		e := &events[n]
		if e.Kind == sim.EventTime && sinceEpoch(e.Time, e.Fraction) > sinceEpoch(item.At, item.Fraction) || n >= done && isFault(e) {
			break
		}
	}
	return n
}

// isFault reports whether only a fault of the script causes an event, once the run has begun.
func isFault(e *sim.Event) bool {
	switch e.Kind {
	case sim.EventLine, sim.EventUp, sim.EventDown, sim.EventPaused, sim.EventResumed, sim.EventReach:
		return true
	}
	return e.Kind == sim.EventRole && e.Role == "Shutdown"
}

// stopAfter returns the stop after an event of a machine. A node reports its new role from another
// goroutine, so that report can follow the event that it belongs to.
func stopAfter(events []sim.Event, i int) stop {
	first, n := &events[i], i+1
	for n < len(events) && events[n].At == first.At && events[n].Capital == first.Capital && !isFault(&events[n]) &&
		(events[n].Kind == sim.EventRole || events[n].Kind == sim.EventLeader) {
		n++
	}
	return stop{n, first.At}
}

// separate returns the events with such Raft times that none after a stop has the time of that
// stop, and that no two moments of the scenario share a time. It changes the stops likewise.
func separate(events []sim.Event, stops []*stop) []sim.Event {
	events, stops = slices.Clone(events), slices.Clone(stops)
	slices.SortStableFunc(stops, func(a, b *stop) int { return cmp.Or(cmp.Compare(a.after, b.after), cmp.Compare(a.at, b.at)) })
	latest := time.Duration(1<<63 - 1)
	for n := len(events); n >= 0; n-- {
		if n < len(events) {
			events[n].At = min(events[n].At, latest)
			latest = events[n].At
			if events[n].Kind == sim.EventTime || len(stops) > 0 && stops[len(stops)-1].after == n {
				latest -= time.Microsecond
			}
		}
		for ; len(stops) > 0 && stops[len(stops)-1].after == n; stops = stops[:len(stops)-1] {
			s := stops[len(stops)-1]
			s.at = min(s.at, latest)
			latest = s.at
		}
	}
	return events
}
