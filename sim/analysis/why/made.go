package why

import (
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// This file keeps a change from supposing a move that was made. A move that a fault held back, or that
// the rules refused, is in no tally, so a change can add it a second time. Its words must say so.

// period is the time from one instant until before another.
type period struct{ from, until terms.Instant }

var always = period{0, math.MaxInt64}

// timeOf returns when an answer was meant for a round: until the next one opens, and also before the first.
func (f *changeFinder) timeOf(r *round) period {
	rounds, p := f.roundsOf(r.plan), always
	i := slices.Index(rounds, r)
	if i > 0 {
		p.from = r.opened
	}
	if i+1 < len(rounds) {
		p.until = rounds[i+1].opened
	}
	return p
}

// uncounted returns when a capital made a move in a period, and a fault held it back or the rules refused it.
// It also reports whether such a move was given up after its only try.
func (f *changeFinder) uncounted(capital string, m terms.Move, in period) (times []terms.Instant, givenUp bool) {
	add := func(made terms.Move, at terms.Instant, isGivenUp bool) {
		sameSubject := made.Plan == m.Plan && made.Term == m.Term && made.Step == m.Step && made.Incident == ""
		if made.Capital == capital && made.Verb == m.Verb && sameSubject && in.from <= at && at < in.until {
			times = append(times, at)
			givenUp = givenUp || isGivenUp
		}
	}
	asRead := func(verb terms.Verb) terms.Verb {
		if verb == terms.VerbVeto && m.Verb == terms.VerbObject { // to a reader, both are the party's no
			return m.Verb
		}
		return verb
	}
	for _, it := range f.base.Timeline {
		if x := it.Move; x != nil && (x.Code != "" || x.Fate.Stalled || x.GivenUp) {
			made := x.Move
			if x.GivenUp {
				made.Verb = asRead(made.Verb)
			}
			add(made, x.First, x.GivenUp)
		}
	}
	for _, x := range f.base.Waits {
		made := terms.Move{Capital: x.Capital, Verb: asRead(x.Verb), Plan: x.Plan, Term: x.Term, Step: x.Step, Incident: x.Incident}
		add(made, x.Since, false)
	}
	return times, givenUp
}

// anew returns the words that set a move at an instant apart from the same move in the run, or "".
func (f *changeFinder) anew(capital string, m terms.Move, at terms.Instant, in period) string {
	switch made, givenUp := f.uncounted(capital, m, in); {
	case made == nil:
		return ""
	case givenUp: // the added step is retried, so its time need not be what helps
		return " in another attempt, with retries"
	case at < slices.Min(made):
		return " earlier"
	}
	return " again"
}
