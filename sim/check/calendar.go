package check

import (
	"cmp"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// isCorrected reports whether the conference is held under edition 3 of the rules, or a later one.
// Then silence renews an agreement by its agreed length at most, the accused can deny a report, a
// vote that was held and lost is rejected, and "present" is not the name of a weight.
func (w *world) isCorrected() bool { return w.charter.Rules() >= 3 }

// holdsVetoes reports whether no call, amendment or expulsion gets round a veto.
func (w *world) holdsVetoes() bool { return w.charter.Rules() >= 6 }

// hearsVetoers reports whether a capital that has vetoed a plan must answer its final text, and a vote can be extended.
func (w *world) hearsVetoers() bool { return w.charter.Rules() >= 8 }

// after returns the instant that is a length later than another. Months end on the same day and at
// the same time in the zone of the conference, or on the last day of a shorter month.
func (w *world) after(from terms.Instant, length terms.Duration) terms.Instant {
	return w.afterTimes(from, length, 1)
}

// afterTimes is like after, for n lengths.
func (w *world) afterTimes(from terms.Instant, length terms.Duration, n int) terms.Instant {
	if length.Months() == 0 {
		return from.Add(length * terms.Duration(n))
	}
	zone := time.FixedZone("", int(w.charter.Zone))
	t := time.Unix(int64(from), 0).In(zone)
	month := t.Month() + time.Month(n*length.Months())
	lastDay := time.Date(t.Year(), month+1, 0, 0, 0, 0, 0, zone).Day()
	end := time.Date(t.Year(), month, min(t.Day(), lastDay), t.Hour(), t.Minute(), t.Second(), 0, zone)
	return terms.Instant(end.Unix()).Add(0) // Add stops at the year 9999
}

// deadline is like after. But 0 means no deadline, so the rules move one at the first instant of 1970 by a second.
func (w *world) deadline(from terms.Instant, length terms.Duration) terms.Instant {
	return cmp.Or(w.after(from, length), 1)
}

// endOf returns the date that a moment names or, for a length, the end of this length.
func (w *world) endOf(m terms.Moment, from terms.Instant) terms.Instant {
	if m.At != 0 {
		return m.At
	}
	return w.deadline(from, m.After)
}

// deadlineOf returns when a step's "after" or "within" ends if it begins now. Either can name a
// term instead. The result is 0 if the step has neither, or if the text does not set the term.
func (w *world) deadlineOf(s *step, m terms.Moment, term string) terms.Instant {
	if v := valueOf(s.plan.Terms, term); v != nil {
		return w.deadline(w.now, v.Duration)
	}
	return w.until(m)
}
