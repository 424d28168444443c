package contrast

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
)

// This file compares what happened to a plan, for runs whose moves do not show the difference.

// milestones are the events that make up the outcome of a plan.
var milestones = []terms.EventKind{
	terms.EventDecided, terms.EventInForce, terms.EventExtended, terms.EventExpired, terms.EventCollapsed,
	terms.EventJoined, terms.EventOut, terms.EventViolation,
}

func eventsOf(r *sim.Report, plan string) (all []*terms.Event) {
	for i := range r.Record {
		events := r.Record[i].Result.Events
		for k := range events {
			if events[k].Plan == plan && slices.Contains(milestones, events[k].Kind) {
				all = append(all, &events[k])
			}
		}
	}
	return all
}

// firstOtherEvent returns the earliest event in which two runs differ, with its like in the other run, if any.
func firstOtherEvent(base, changed []*terms.Event) (first [2]*terms.Event) {
	for len(base) > 0 && len(changed) > 0 && isLike(base[0], changed[0]) && base[0].Time == changed[0].Time {
		base, changed = base[1:], changed[1:]
	}
	switch {
	case len(base) > 0 && (len(changed) == 0 || base[0].Time <= changed[0].Time):
		return [2]*terms.Event{Base: base[0], Changed: likeIn(changed, base[0])}
	case len(changed) > 0:
		return [2]*terms.Event{Base: likeIn(base, changed[0]), Changed: changed[0]}
	}
	return first
}

func likeIn(all []*terms.Event, e *terms.Event) *terms.Event {
	if i := slices.IndexFunc(all, func(other *terms.Event) bool { return isLike(e, other) }); i >= 0 {
		return all[i]
	}
	return nil
}

// isLike reports whether two events are the same, except for their times.
func isLike(a, b *terms.Event) bool {
	switch {
	case a.Kind != b.Kind:
		return false
	case a.Kind == terms.EventExpired:
		return account.SuccessorIn(a) == account.SuccessorIn(b)
	case a.Kind == terms.EventDecided:
		return a.Detail == b.Detail && a.Version == b.Version
	case a.Kind == terms.EventJoined || a.Kind == terms.EventOut || a.Kind == terms.EventViolation:
		return slices.Equal(a.Capitals, b.Capitals)
	}
	return true
}
