package notes

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestAQueuedMoveIsLostOnlyUntilItIsRecorded(t *testing.T) {
	vote := terms.Move{Capital: "a", Verb: terms.VerbConsent, Plan: "dam"}
	record := []terms.Entry{{Move: terms.Move{Verb: terms.VerbCharter}}, {Move: vote}}
	for _, isQueued := range []bool{false, true} {
		folder := t.TempDir()
		if err := Add(folder, &Note{Length: 1, Move: &vote, Queued: isQueued}); err != nil {
			t.Fatal(err)
		}
		for length, wantsWait := range map[int]bool{1: false, 2: isQueued} {
			shown := ForPage(folder)(record[:length])
			if len(shown) != 1 || shown[0].Waits != wantsWait {
				t.Errorf("queued %t, %d entries: got %+v, want one note with Waits %t", isQueued, length, shown, wantsWait)
			}
		}
	}
}

func TestOnlyTheSameMoveEndsTheWaitOfOneQueuedMove(t *testing.T) {
	say := func(text string) terms.Move { return terms.Move{Capital: "a", Verb: terms.VerbSay, Text: text} }
	vote := func(version int) terms.Move {
		return terms.Move{Capital: "a", Verb: terms.VerbConsent, Plan: "dam", Version: version}
	}
	drop := func(term string) terms.Move {
		return terms.Move{Capital: "a", Verb: terms.VerbAmend, Plan: "dam", Drop: []string{term}}
	}
	queued := []terms.Move{say("no"), say("yes"), say("yes"), vote(1), drop("buffer")}
	folder := t.TempDir()
	for _, m := range queued {
		if err := Add(folder, &Note{Length: 1, Move: &m, Queued: true}); err != nil {
			t.Fatal(err)
		}
	}
	record := []terms.Entry{
		{Move: terms.Move{Verb: terms.VerbCharter}}, {Move: say("yes")}, {Move: vote(2)}, {Move: drop("trucks")},
	}
	var waits []bool
	for _, n := range ForPage(folder)(record) {
		waits = append(waits, n.Waits)
	}
	if want := []bool{false, true, false, false, false}; !slices.Equal(waits, want) {
		t.Errorf("got waits %v, want %v", waits, want)
	}
}
