// Package strip finds where an outcome flips along one axis of time. It tries the moments at which something
// happens, and bisects between neighbours that differ. It does not know what is moved, or how a run is played.
//
// The editor uses it for the outcome bar under the timeline. The bisection goes down to one unit of time. Two
// neighbours with the same outcome are not bisected, so an outcome that lies wholly between them is missed.
//
// The editor tries each position on the model without messages. If the model cannot play the file, as with a
// one-way cut, the editor uses real Raft, and the bar fills as those runs finish. A position without a known outcome
// stays blank. The run that the page shows after a drop is always played on real Raft.
package strip

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Stretch is a time in which each position that was tried has one outcome. It includes both ends.
type Stretch[T comparable] struct {
	From, To terms.Duration
	Outcome  T
}

// Search has the positions that were tried, and those that are still to be tried.
// The zero T says that a position has no known outcome.
type Search[T comparable] struct {
	unit      terms.Duration   // the least distance between two positions
	positions []terms.Duration // in rising order
	outcomes  map[terms.Duration]T
}

// New begins a search from one time to another, at the given moments and one unit after each.
// Of very many moments it takes an even sample.
func New[T comparable](from, to, unit terms.Duration, moments []terms.Duration) *Search[T] {
	const mostMoments = 60
	all := []terms.Duration{from, to}
	moments = slices.DeleteFunc(slices.Clone(moments), func(at terms.Duration) bool { return at < from || at > to })
	slices.Sort(moments)
	moments = slices.Compact(moments)
	for i := 0; i < len(moments); i += 1 + len(moments)/mostMoments {
		at := moments[i] - moments[i]%unit
		all = append(all, max(at, from), min(at+unit, to))
	}
	slices.Sort(all)
	return &Search[T]{unit: unit, positions: slices.Compact(all), outcomes: map[terms.Duration]T{}}
}

// Next returns a position to try, from the left. It returns false once each edge is known to the unit.
func (s *Search[T]) Next() (terms.Duration, bool) {
	for i, at := range s.positions {
		outcome, isTried := s.outcomes[at]
		if !isTried {
			return at, true
		}
		if i == 0 {
			continue
		}
		before := s.positions[i-1]
		if units := (at - before) / s.unit; units > 1 && s.outcomes[before] != outcome {
			middle := before + units/2*s.unit
			s.positions = slices.Insert(s.positions, i, middle)
			return middle, true
		}
	}
	return 0, false
}

// Note gives the position that Next has returned its outcome.
func (s *Search[T]) Note(at terms.Duration, outcome T) { s.outcomes[at] = outcome }

// Stretches returns what is known so far.
func (s *Search[T]) Stretches() (all []Stretch[T]) {
	var unknown, before T
	for _, at := range s.positions {
		switch outcome := s.outcomes[at]; outcome {
		case unknown:
		case before:
			all[len(all)-1].To = at
		default:
			all = append(all, Stretch[T]{at, at, outcome})
		}
		before = s.outcomes[at]
	}
	return all
}
