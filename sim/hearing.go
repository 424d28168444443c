package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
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
// move, so nothing else tells its silence from a decision. It only writes Report.Unheard and
// Report.Unable, and changes nothing in the run.
type hearing struct {
	*env
	machines *machines

	read    int       // how many entries of the record were looked at
	waiting []unaware // for the votes that are open
	down    []downtime

	closings
}

// downtime is a stretch between two events in which the node of a capital could not record a move.
type downtime struct {
	capital     *capital
	why         Inability
	from, until terms.Instant
}

// unaware is a capital that has not applied the entry that opened a vote.
type unaware struct {
	capital *capital
	index   uint64
	Unheard
}

// noteUnheard notes who knows nothing of an open vote from now until the given instant.
func (h *hearing) noteUnheard(until terms.Instant) {
	if !h.machines.faulted || h.brief {
		return
	}
	for _, c := range h.capitals {
		if why := h.inability(c); why != "" {
			h.down = append(h.down, downtime{c, why, h.now, until})
		}
	}
	for ; h.read < len(h.report.Record); h.read++ {
		entry := &h.report.Record[h.read]
		for _, e := range entry.Result.Events {
			opens := e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion
			if opens || e.Kind == terms.EventDecided {
				h.stopWaiting(func(x *unaware) bool { return x.Plan == e.Plan })
			}
			for _, c := range h.capitals {
				if opens && h.isMember(c.id) && h.machines.journal.appliedBy(c) < entry.Index {
					h.waiting = append(h.waiting, unaware{c, entry.Index, Unheard{Capital: c.id, Plan: e.Plan, Opened: e.Time}})
				}
			}
		}
	}
	h.stopWaiting(func(x *unaware) bool {
		x.Heard = h.machines.journal.appliedBy(x.capital) >= x.index
		return x.Heard
	})
	for i := range h.waiting {
		h.waiting[i].Until = model.NonZero(until)
	}
}

// stopWaiting moves some of the capitals that wait to the report, if they have waited at all.
func (h *hearing) stopWaiting(done func(*unaware) bool) {
	h.waiting = slices.DeleteFunc(h.waiting, func(x unaware) bool {
		if !done(&x) {
			return false
		}
		if x.Until != 0 {
			h.report.Unheard = append(h.report.Unheard, x.Unheard)
		}
		return true
	})
}

// isUnaware reports whether a capital knew nothing of a vote at an instant, and whether it has heard of that vote late.
func (h *hearing) isUnaware(c *capital, plan string, opened, at terms.Instant) (is, heardLate bool) {
	isOfVote := func(x Unheard) bool { return x.Capital == c.id && x.Plan == plan && x.Opened == opened }
	if i := slices.IndexFunc(h.report.Unheard, isOfVote); i >= 0 {
		x := h.report.Unheard[i]
		return !x.Heard || x.Until > at, true
	}
	return slices.ContainsFunc(h.waiting, func(x unaware) bool { return isOfVote(x.Unheard) }), false
}

// finish adds the capitals that still know nothing at the end of the run.
func (h *hearing) finish() {
	h.noteClosings()
	h.noteOpenVotes()
	h.noteUnheard(h.now)
	h.stopWaiting(func(*unaware) bool { return true })
}
