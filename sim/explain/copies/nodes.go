package copies

import (
	"iter"

	"github.com/parley-sim/parley/node/terms"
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
