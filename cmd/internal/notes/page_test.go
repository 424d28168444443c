package notes

import (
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
