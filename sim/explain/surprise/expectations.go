package surprise

import (
	"cmp"
	"context"
	"slices"
	"sort"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// Event is something with a fixed time in a vote or an agreement.
type Event int

// The events.
const (
	Entry    Event = iota // into force
	Expiry                // of the agreement
	Owed                  // a step becomes due
	Deadline              // of a step
	Exit                  // a capital's notice ends
	Close                 // of a vote
)

// Pending is an event after the end of a run.
type Pending struct {
	Event Event
	Of    string // the id of the plan, the step or the capital
	At    terms.Instant
}

// Horizon returns one with which a run reaches the event.
func (p *Pending) Horizon(s *model.Scenario) terms.Duration {
	return wholeDaysOver(p.At.Sub(s.Start))
}

// AfterTheEnd returns the last event on which an expectation depends, if the run has ended before it.
// An expectation that names its time, or that has found the state which it asks for, depends on none.
// For the latter, see [Overturned].
func AfterTheEnd(r *sim.Report, e *model.Expectation, held bool) (last *Pending) {
	isFinal := held != e.Not && e.Condition != nil && e.Condition.Violated != ""
	if isTimed(r, e) || isFinal || held && !e.Not || r.NoQuorum || r.ProgramFailed() {
		return nil
	}
	end := r.Scenario.Start.Add(r.Horizon())
	for i := range r.Plans {
		v := &r.Plans[i]
		a, plan := v.Agreement, r.Scenario.Plan(v.ID)
		if a == nil || plan == nil || a.Status == terms.Expired || a.Status == terms.Collapsed {
			continue
		}
		for _, p := range eventsFor(e, plan, a) {
			isInLifetime := a.Until == 0 || p.At <= a.Until || len(a.While) > 0
			if p.At > end && isInLifetime && (last == nil || p.At > last.At) {
				last = &p
			}
		}
	}
	return last
}

func isTimed(r *sim.Report, e *model.Expectation) bool {
	return e.At != nil || e.Within != nil && *e.Within <= r.Horizon()
}

// Overturned finds the expectations that pass only because the run has ended. By the index of each, it returns the
// event after which the same run fails it. An expiry counts only if withExpiry is set.
func Overturned(ctx context.Context, r *sim.Report, withExpiry bool) map[int]*Pending {
	s, found := r.Scenario, map[int]*Pending{}
	events := pendingIn(r, withExpiry)
	if len(events) == 0 || r.NoQuorum || len(sim.Programs(s)) > 0 {
		return nil
	}
	played := map[terms.Instant]*sim.Report{}
	failsAt := func(end terms.Instant, i int) bool {
		if _, isPlayed := played[end]; !isPlayed {
			longer := *s
			longer.Horizon = end.Sub(s.Start)
			played[end], _ = playLike(ctx, r, &longer, replay.Options{}) // the run itself stands without this advice
		}
		x := played[end]
		return x != nil && i < len(x.Findings) && !x.Findings[i].Held && !x.Findings[i].Unjudged
	}
	for i := range min(len(s.Expect), len(r.Findings)) {
		canChange := func(e model.Expectation) bool { return isPassing(&e) && e.At == nil }
		if !r.Findings[i].Held || r.Findings[i].Unjudged || !slices.ContainsFunc(s.Expect[i].Leaves(), canChange) {
			continue
		}
		failsAfter := func(k int) bool { return failsAt(events[k].At.Add(terms.Minute), i) }
		isModelled := func() bool { return !failsAt(s.Start.Add(r.Horizon()), i) }
		if failsAfter(len(events)-1) && isModelled() {
			found[i] = &events[sort.Search(len(events), failsAfter)]
		}
	}
	return found
}

// isPassing reports whether a claim can be about a state that time ends.
func isPassing(e *model.Expectation) bool {
	if e.Plan == "" || e.Recorded+e.Refused != "" {
		return e.Condition != nil
	}
	isFinal := e.Agreement == terms.Expired || e.Agreement == terms.Collapsed
	return e.Not || e.Agreement != "" && !isFinal || e.Outcome == terms.Open || e.Stage != ""
}

// pendingIn lists the events after the end of a run whose times are known, the earliest first.
func pendingIn(r *sim.Report, withExpiry bool) (all []Pending) {
	for i := range r.Plans {
		v := &r.Plans[i]
		if v.Outcome == terms.Open {
			all = append(all, Pending{Close, v.ID, v.Closes})
		}
		if a := v.Agreement; a != nil && (a.Status == terms.Awaiting || a.Status == terms.InForce) {
			all = append(all, eventsOf(v.ID, a, withExpiry)...)
		}
	}
	end := r.Scenario.Start.Add(r.Horizon())
	all = slices.DeleteFunc(all, func(p Pending) bool { return p.At == 0 || p.At <= end })
	slices.SortStableFunc(all, func(a, b Pending) int { return cmp.Compare(a.At, b.At) })
	return all
}

// eventsOf lists the events of an agreement up to its end. Those that have no time have 0.
func eventsOf(plan string, a *terms.Agreement, withExpiry bool) []Pending {
	all := []Pending{{Entry, plan, a.Starts}}
	for _, x := range a.Leaving {
		all = append(all, Pending{Exit, x.Capital, x.At})
	}
	for _, s := range a.Steps {
		if s.Is != terms.StepDone {
			all = append(all, Pending{Owed, s.ID, s.From}, Pending{Deadline, s.ID, s.Due})
		}
	}
	if a.Until != 0 && len(a.While) == 0 {
		all = slices.DeleteFunc(all, func(p Pending) bool { return p.At >= a.Until })
	}
	if withExpiry {
		all = append(all, Pending{Expiry, plan, a.Until})
	}
	return all
}

// eventsFor lists the events of an agreement that can change what an expectation finds.
func eventsFor(e *model.Expectation, plan *model.Plan, a *terms.Agreement) (all []Pending) {
	var c terms.Condition
	if e.Condition != nil {
		c = *e.Condition
	}
	asks := func(s terms.Status) bool { return e.Plan == plan.ID && e.Agreement == s && !e.Replaced }
	entry := Pending{Entry, plan.ID, a.Starts}
	endsOther := e.Agreement == terms.Expired && slices.Contains(plan.Draft.Replaces, e.Plan)
	if asks(terms.Awaiting) || asks(terms.InForce) || asks(terms.Expired) || endsOther {
		all = append(all, entry)
	}
	if asks(terms.Expired) || asks(terms.InForce) && a.Status == terms.InForce {
		all = append(all, Pending{Expiry, plan.ID, a.Until})
	}
	for _, x := range a.Leaving {
		if asks(terms.Collapsed) || c.To == plan.ID && slices.Contains(c.Bound, x.Capital) {
			all = append(all, Pending{Exit, x.Capital, x.At})
		}
	}
	for _, s := range a.Steps {
		canViolate := c.Violated == plan.ID && (len(c.By) == 0 || slices.Contains(c.By, s.By))
		isAsked := c.Step == s.ID && c.Is != string(terms.StepDone)
		matters := canViolate || isAsked || asks(terms.Collapsed) && plan.Draft.CollapsesAfter > 0
		hasRecurred := s.Kept+s.Missed+s.Unanswered > 0 // no horizon reaches its last period
		if matters && s.Is != terms.StepDone && !hasRecurred {
			all = append(all, entry, Pending{Owed, s.ID, s.From}, Pending{Deadline, s.ID, s.Due})
		}
	}
	return all
}
