package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// A move that waits gets through as soon as its capital reaches a quorum. So what holds it back is a question
// about its whole wait: a crash within a longer isolation does nothing to it, even if it covers the deadline.

// stretch is a capital from one of the moments of [Run.readChanges] to another.
type stretch struct {
	capital     string
	first, last int
}

// readChanges returns when failures begin or end, in order.
func (r *Run) readChanges() []terms.Instant {
	all := slices.Clone(r.faultTimes)
	for _, f := range r.Failures() {
		all = append(all, f.Until)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// LaterFailures returns the failures that held back a move, besides those that made its wait begin.
func (b *Book) LaterFailures(x *sim.Wait) []*Failure {
	made := x.Fate.Made
	awaitsRepair := func(h *heldMove) bool { return !h.givenUp && h.Plan == x.Plan && h.from == made }
	if run := b.machines.run; run == nil || !slices.ContainsFunc(run.heldBy[x.Capital], awaitsRepair) {
		return nil
	}
	first := b.machines.failuresBehind(x.Capital, made)
	all := b.machines.failuresDuring(x.Capital, made, max(made, x.Until-1))
	return slices.DeleteFunc(slices.Clone(all), func(f *Failure) bool { return slices.Contains(first, f) })
}

// lastWithoutQuorum shortens a wait to the time before the capital could first reach a quorum.
// A move that stayed stuck even then did not need any later failure to hold it back.
func (r *Run) lastWithoutQuorum(capital string, from, last terms.Instant) terms.Instant {
	if !r.stops(capital, r.standing(from), from) {
		return from
	}
	for _, at := range r.changes() {
		if from < at && at <= last && !r.stops(capital, r.standing(at), at) {
			return at - 1
		}
	}
	return last
}

// failuresDuring returns the failures that kept a capital from a quorum from one instant up to another.
func (m *machines) failuresDuring(capital string, from, last terms.Instant) []*Failure {
	if m.run == nil || m.run.report == nil {
		return nil
	}
	changes, key := m.run.changes(), stretch{capital: capital}
	key.first, _ = slices.BinarySearch(changes, from+1)
	key.last, _ = slices.BinarySearch(changes, last+1)
	found, has := m.held[key]
	if !has {
		moments := m.withoutStillStuck(capital, append([]terms.Instant{from}, changes[key.first:key.last]...))
		if found = m.holders(capital, moments); found == nil {
			found = m.failuresBehind(capital, moments[len(moments)-1])
		}
		m.held[key] = found
	}
	return found
}

// withoutStillStuck leaves out the moments of a wait at which slow or lossy links last that have already held the
// move back by themselves. Whatever else fails in that time does nothing to it.
func (m *machines) withoutStillStuck(capital string, moments []terms.Instant) (kept []terms.Instant) {
	r := m.run
	var stuck []*Failure
	for _, at := range moments {
		hasEnded := func(f *Failure) bool { return !f.lastsAt(at) }
		if len(stuck) > 0 && !slices.ContainsFunc(stuck, hasEnded) {
			continue
		}
		kept, stuck = append(kept, at), nil
		if standing := r.standing(at); !r.stops(capital, standing, at) && !r.hasQuorum(capital, standing, at, impairing) {
			stuck = m.failuresBehind(capital, at)
		}
	}
	return kept
}

// holders returns each failure without which a capital would have reached a quorum at one of some moments.
// If there is none, it returns those of the moment with the fewest. It looks back only as far as the capital had no quorum.
func (m *machines) holders(capital string, moments []terms.Instant) []*Failure {
	r := m.run
	var needed, fewest []*Failure
	for _, at := range slices.Backward(moments) {
		standing := r.standing(at)
		if !r.stops(capital, standing, at) {
			break
		}
		stopping := slices.Clone(m.failuresBehind(capital, at))
		for i, f := range standing {
			switch {
			case !slices.Contains(stopping, f):
				if r.stops(capital, standing[i:i+1], at) {
					stopping = append(stopping, f)
				}
			case !r.stops(capital, slices.Delete(slices.Clone(standing), i, i+1), at):
				needed = append(needed, f)
			}
		}
		if fewest == nil || len(stopping) < len(fewest) {
			fewest = stopping
		}
	}
	if needed == nil {
		needed = fewest
	}
	if needed == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.Failures()), func(f *Failure) bool { return !slices.Contains(needed, f) })
}
