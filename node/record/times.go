package record

import (
	"fmt"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// CheckUnsigned returns a [*ChangedError] if a move that nobody signs advances the time of the
// record, or names a capital. Anybody can add such a move, and silence could then adopt a plan. Every
// release gives the move that begins a history the time of the record.
//
// The rules do not refuse that move, since a node must apply its log as earlier releases did.
func (b *Backup) CheckUnsigned() error {
	var now terms.Instant
	for _, e := range b.Entries() {
		m := &e.Move
		if m.Verb == terms.VerbHistory && m.Time > now {
			return &ChangedError{e.Result.Sequence, fmt.Sprintf("move %d is unsigned, but changes the record's time from %s to "+
				"%s. No version of Parley writes such a move",
				e.Result.Sequence, now, m.Time)}
		}
		if m.Verb == terms.VerbHistory && m.Capital != "" {
			return &ChangedError{e.Result.Sequence, fmt.Sprintf("move %d is unsigned, but names a capital as its author. "+
				"No version of Parley writes such a move", e.Result.Sequence)}
		}
		now = m.Time
		if m.Verb == terms.VerbCharter {
			now = max(now, m.Charter.Start)
		}
	}
	return nil
}

// maxAhead is how far the clocks of two machines can differ without a warning.
const maxAhead = time.Minute

// EndsAfter reports whether the record has reached a later time than a clock shows.
func (b *Backup) EndsAfter(now time.Time) bool { return b.Info.Now.Time().After(now.Add(maxAhead)) }
