package notes

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestARepairComesBeforeTheMoveThatWaitedForIt(t *testing.T) {
	const due, repaired terms.Instant = 1000, 2000
	for name, c := range map[string]struct {
		notedAt, dated, wantRepair terms.Instant
		number                     uint64
		isRetry                    bool
	}{
		"in the same second":          {repaired, repaired, repaired, 0, true},
		"the repair is noted late":    {repaired + 2, repaired, repaired, 0, true},
		"the move waited in a log":    {repaired, due, repaired, 1, true},
		"entered anew on a later day": {repaired, repaired.Add(terms.Day), repaired, 0, false},
	} {
		vote := terms.Move{Capital: "a", Verb: terms.VerbConsent, Plan: "dam", Number: c.number}
		committed := vote
		committed.Time, committed.Number = c.dated, 1
		record := []terms.Entry{{Move: terms.Move{Verb: terms.VerbCharter, History: "h"}}, {Move: committed}}
		placed := Place([]Note{
			{Time: due, History: "h", Length: 1, Fault: &model.Fault{Kind: model.FaultIsolate}},
			{Time: due, History: "h", Length: 1, Move: &vote, Queued: true},
			{Time: c.notedAt, History: "h", Length: 1, Fault: &model.Fault{Kind: model.FaultHeal}},
		}, record)
		if len(placed) != 3 || placed[2].Length != 1 || placed[2].Time != c.wantRepair {
			t.Errorf("%s: want the repair before the entry, at %d: %+v", name, c.wantRepair, placed)
		} else if isRetry := placed[1].Retry != nil; isRetry != c.isRetry {
			t.Errorf("%s: the entry counts as the retry: %t, want %t", name, isRetry, c.isRetry)
		}
	}
}
