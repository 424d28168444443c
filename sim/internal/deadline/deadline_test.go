package deadline

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestWhatAMoveMisses(t *testing.T) {
	const now = 10
	consent := terms.Move{Capital: "a", Verb: terms.VerbConsent, Plan: "deal"}
	unasked := terms.Move{Capital: "b", Verb: terms.VerbConsent, Plan: "deal"}
	elsewhere := terms.Move{Capital: "a", Verb: terms.VerbConsent, Plan: "other"}
	extend := terms.Move{Capital: "a", Verb: terms.VerbExtend, Plan: "deal"}
	for _, c := range []struct {
		name              string
		move              terms.Move
		made              terms.Instant
		event             terms.EventKind
		missed, ofCounted int
	}{
		{"the decision", consent, now, terms.EventDecided, 1, 1},
		{"an earlier decision", consent, now + 1, terms.EventDecided, 0, 0},
		{"another plan", elsewhere, now, terms.EventDecided, 0, 0},
		{"its own stage", consent, now, terms.EventStagePassed, 1, 1},
		{"a stage of others", unasked, now, terms.EventStagePassed, 0, 0},
		{"an amendment", consent, now, terms.EventVersion, 1, 0},
		{"an extension and the decision", extend, now, terms.EventDecided, 0, 0},
		{"an extension and the expiry", extend, now, terms.EventExpired, 1, 1},
		{"a pledge", terms.Move{Verb: terms.VerbPledge}, now, terms.EventDecided, 1, 1},
		{"a statement", terms.Move{Verb: terms.VerbSay}, now, terms.EventDecided, 0, 0},
	} {
		e := terms.Event{Time: now, Kind: c.event, Plan: "deal", Tally: &terms.Tally{Absent: []string{"a"}}}
		missed := Missed(&c.move, c.made, []terms.Event{e})
		if len(missed) != c.missed {
			t.Errorf("%s: %d missed, want %d", c.name, len(missed), c.missed)
		}
		if got := len(OfCounted(missed)); got != c.ofCounted {
			t.Errorf("%s: %d missed once it counts, want %d", c.name, got, c.ofCounted)
		}
	}
}
