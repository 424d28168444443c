package account

import (
	"cmp"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/deadline"
)

// Up to 0.10.0, a report has no fates. Its other fields give most of one: all but the line that a step
// waited for, and whether the last try of a lost move could still be committed.

// addingFates lets several readers share such a report.
var addingFates sync.Mutex

// AddFates gives a fate to each move of a stored report that has none.
func AddFates(r *sim.Report) {
	addingFates.Lock()
	defer addingFates.Unlock()
	adopted := map[string]bool{}
	for i := range r.Timeline {
		it := &r.Timeline[i]
		if m := it.Move; m != nil && m.Fate.Is == "" {
			m.Fate = storedFate(r, it)
			m.Fate.AfterVote = it.Kind == sim.ItemMove && m.IsAnswer() && adopted[m.Plan]
			if m.Fate.AfterVote && len(m.Fate.Missed) > 0 && m.Verb != terms.VerbConsent {
				m.Fate.Is = sim.FateVoid
			}
			it.Held = it.Kind == sim.ItemWaiting && m.Fate.Awaited != nil
		}
		for _, e := range it.Events {
			if e.Kind == terms.EventDecided && e.Detail == string(terms.Adopted) {
				adopted[e.Plan] = true
			}
		}
	}
	for i := range r.Waits {
		if x := &r.Waits[i]; x.Fate == nil {
			x.Fate = fateOfWait(r, x)
		}
	}
}

func fateOfWait(r *sim.Report, x *sim.Wait) *sim.Fate {
	m := &sim.Played{Move: moveOf(x), Outcome: "unknown", First: x.Since}
	for _, it := range slices.Backward(r.Timeline) {
		if it.Move != nil && it.Move.First == x.Since && isAlike(&it.Move.Move, &m.Move) {
			return &it.Move.Fate
		}
	}
	if x.Ended {
		m.Outcome = "recorded"
	}
	return new(storedFate(r, &sim.Item{At: x.Until, Move: m}))
}

func storedFate(r *sim.Report, it *sim.Item) sim.Fate {
	m := it.Move
	f := sim.Fate{Is: sim.FateCounted, Index: m.Index, Code: m.Code, Due: m.First}
	if m.Unreleased || m.Released != 0 {
		f.Awaited = &sim.Awaited{InVain: m.Unreleased || m.Code == terms.RefusedState}
	}
	if m.Unreleased {
		f.Is = sim.FateNotMade
		return f
	}
	f.Made, f.Ended = cmp.Or(m.Released, m.First), cmp.Or(m.Time, it.At)
	switch {
	case m.Outcome == "unknown":
		f.Is, f.Ended = sim.FateLost, 0
	case m.Code != "":
		f.Is = sim.FateVoid
	}
	if f.Stalled = f.Made != 0 && f.Ended != f.Made; f.Stalled {
		f.Missed = deadline.Missed(&m.Move, f.Made, eventsBefore(r, &f))
		f.Missed = slices.DeleteFunc(f.Missed, func(e terms.Event) bool { return e.Time == m.Released }) // that ended its wait
	}
	if f.Is == sim.FateCounted {
		f.Missed = deadline.OfCounted(f.Missed)
	}
	return f
}

// eventsBefore returns what the record has before a move ends.
func eventsBefore(r *sim.Report, f *sim.Fate) (all []terms.Event) {
	for i := range r.Record {
		e := &r.Record[i]
		if e.Index == f.Index {
			before, _ := e.SplitEvents()
			return append(all, before...)
		}
		if f.Ended == 0 || e.Move.Time <= f.Ended {
			all = append(all, e.Result.Events...)
		}
	}
	return all
}
