package page

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
)

// A script skips days between two polls of a live page. What a node said in the first poll would then seem to hold for
// all those days. So the page measures its observations in real time, and relies on the notes for the time in between.

// In seconds of real time.
const (
	pollTime   = 3  // how far the date of an observation can be off
	settleTime = 10 // how long the nodes can take to elect a leader and to reconnect after a fault or a repair
)

// skip says that the clocks were some seconds ahead by the time at, which they showed then.
type skip struct{ at, seconds float64 }

// realTime returns a time of the page without the skips before it. A skipped time counts as the poll that saw the skip.
func (l *Live) realTime(at float64) float64 {
	var ahead float64
	for _, s := range l.skips {
		if at <= s.at {
			return min(at-ahead, s.at-s.seconds)
		}
		ahead = s.seconds
	}
	return at - ahead
}

func (l *Live) realSeconds(from, to float64) float64 { return l.realTime(to) - l.realTime(from) }

// isSettling reports whether an observation is only the short unrest around a noted fault or repair.
func (l *Live) isSettling(seen span) bool {
	isNear := func(n Note) bool {
		beginsEarlier := l.realSeconds(seen.From, float64(n.At)) > pollTime
		endsLater := l.realSeconds(float64(n.Ended), seen.To) > settleTime
		return n.Fault != nil && !beginsEarlier && !endsLater
	}
	return l.skipped > 0 && !seen.Open && slices.ContainsFunc(l.notes, isNear)
}

// isSeenEarly reports whether the page saw a noted fault before it knew of the skip to that fault.
func (l *Live) isSeenEarly(seen, noted span) bool {
	reachesFault := seen.From < noted.From && (seen.Open || noted.From <= seen.To)
	return l.skipped > 0 && reachesFault && seen.sharesLane(noted) && l.realSeconds(seen.From, noted.From) <= pollTime
}

// faultsAmongSkips returns the notes of faults that can have come and gone between two polls.
func (l *Live) faultsAmongSkips() []Note {
	if l.skipped == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(l.notes), func(n Note) bool { return n.Fault == nil })
}

// holdAtFault updates the last poll of the nodes that a fault takes out. They had kept up with the record until then.
func (l *Live) holdAtFault(nodes []progress, before, n *Note) {
	for c, capital := range l.capitals {
		switch {
		case slices.Contains(n.Down, capital.ID):
			nodes[c].applied = -1
		case n.isOut(capital.ID) && !before.isOut(capital.ID) && nodes[c].applied >= 0:
			nodes[c].applied = max(nodes[c].applied, n.After)
		}
	}
}

// withoutStaleParts cuts from each band the time before and after its node's faults, unless the node was really late.
func (l *Live) withoutStaleParts(p *plotter) (bands []band) {
	for _, b := range p.Bands {
		faults := slices.DeleteFunc(slices.Clone(p.Spans), func(s span) bool { return !s.canDelay(&b) })
		isLate := func(from, to float64) bool {
			return l.realSeconds(from, to) >= shortestBand && to-max(from, p.lastMoveBy(to)) >= shortestBand
		}
		if len(faults) == 0 {
			if isLate(b.From, b.To) {
				bands = append(bands, b)
			}
			continue
		}
		first, last := faults[0], faults[0]
		for _, s := range faults {
			if s.From < first.From {
				first = s
			}
			if s.To > last.To || s.Open {
				last = s
			}
		}
		if b.From < first.From && !isLate(b.From, first.From) {
			b.From, b.FromOrder = first.From, first.FromOrder
		}
		if !last.Open && last.To <= b.To && !isLate(last.To, b.To) {
			b.endAt(last.To, last.ToOrder)
		}
		bands = append(bands, b)
	}
	return bands
}

// canDelay reports whether a span is a fault of a band's node, during that band. A node that is down shows no copy.
func (s *span) canDelay(b *band) bool {
	isFault := s.Plan == "" && s.Kind != spanLeader && s.Kind != string(model.FaultCrash)
	overlaps := (s.From < b.To || b.Open) && (b.From < s.To || s.Open)
	return isFault && overlaps && slices.Contains(s.Lanes, b.Lane)
}
