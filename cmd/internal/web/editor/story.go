package editor

import (
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// moveKey identifies a move in the record and in the timeline.
type moveKey struct {
	capital string
	number  uint64
}

// delayedMoves returns when those moves were made that were recorded only on a later day.
func delayedMoves(c *recap.Conference) map[moveKey]terms.Instant {
	made := map[moveKey]terms.Instant{}
	for _, it := range c.Timeline {
		m := it.Move
		if it.Kind != sim.ItemMove || m.Unseen { // that one is made when its text arrives
			continue
		}
		if at := m.Fate.Made; at != 0 && c.Wording.Day(at) < c.Wording.Day(it.At) {
			made[moveKey{m.Capital, m.Number}] = at
		}
	}
	return made
}

// sameAnswer reports whether two capitals give the same answer at the same time, so that one
// sentence can describe both: "Kyiv and Paris accept."
func sameAnswer(a, b *terms.Entry) bool {
	x, y := &a.Move, &b.Move
	return slices.Contains([]terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbAbstain}, x.Verb) && x.Verb == y.Verb && x.Plan == y.Plan && x.Plan != "" &&
		x.Capital != y.Capital && slices.Equal(x.Citing, y.Citing) && x.Time == y.Time && x.If == nil && y.If == nil && !a.Result.Refused && !b.Result.Refused && len(a.Result.Events) == 0
}
