package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/core/instant"
)

// Unheard says that scenario time passed in which a capital's machine did not know of a vote.
type Unheard struct {
	Capital string
	Plan    string
	Opened  terms.Instant // when the text was put to the vote
	Until   terms.Instant // when the machine learnt of it; at the latest, when the vote or the run ended
	Heard   bool          // it learnt of it before that end
}

// hearing finds the capitals that a fault keeps from hearing of a vote. Such a capital makes no
// move, so nothing else tells its silence from a decision.
type hearing struct {
	faulted bool      // a fault was played; until then, all capitals hear everything
	read    int       // how many entries of the record were looked at
	waiting []unaware // for the votes that are open
}

// unaware is a capital that has not applied the entry that opened a vote.
type unaware struct {
	capital *capital
	index   uint64
	Unheard
}

// noteUnheard notes who knows nothing of an open vote from now until the given instant.
func (r *runner) noteUnheard(until terms.Instant) {
	h := &r.hearing
	if !h.faulted || r.brief {
		return
	}
	for ; h.read < len(r.report.Record); h.read++ {
		entry := &r.report.Record[h.read]
		for _, e := range entry.Result.Events {
			opens := e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion
			if opens || e.Kind == terms.EventDecided {
				r.stopWaiting(func(x *unaware) bool { return x.Plan == e.Plan })
			}
			for _, c := range r.capitals {
				if opens && r.journal.appliedBy(c) < entry.Index {
					h.waiting = append(h.waiting, unaware{c, entry.Index, Unheard{Capital: c.id, Plan: e.Plan, Opened: e.Time}})
				}
			}
		}
	}
	r.stopWaiting(func(x *unaware) bool {
		x.Heard = r.journal.appliedBy(x.capital) >= x.index
		return x.Heard
	})
	for i := range h.waiting {
		h.waiting[i].Until = instant.Set(until)
	}
}

// stopWaiting moves some of the capitals that wait to the report, if they have waited at all.
func (r *runner) stopWaiting(done func(*unaware) bool) {
	r.hearing.waiting = slices.DeleteFunc(r.hearing.waiting, func(x unaware) bool {
		if !done(&x) {
			return false
		}
		if x.Until != 0 {
			r.report.Unheard = append(r.report.Unheard, x.Unheard)
		}
		return true
	})
}

// noteApplied tells the journal which nodes of the direct world have the whole record, as real nodes do themselves.
func (w *direct) noteApplied() {
	if w.r.brief {
		return
	}
	for _, c := range w.r.capitals {
		if m, isUp := c.machine.(*directMachine); isUp && m.behind == nil {
			w.r.journal.applied[c.index] = w.r.state.Sequence()
		}
	}
}
