package page

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// A script proposes, takes South's node out on day 1, and repairs it on day 2. The page polls after some of
// these events, and learns of a skip only after the poll.
func TestThePageOfAScriptDoesNotDependOnItsPolls(t *testing.T) {
	r := silentTalks(t)
	start, south := r.Scenario.Start, []string{"south"}
	for seed := range uint64(200) {
		random, l := rand.New(rand.NewPCG(seed, 3)), NewLive(&r.Scenario.Charter)
		var notes []Note
		l.Move(&r.Record[0])
		l.SetTyped(Typed{Notes: func([]terms.Entry) []Note { return notes }})
		var passed, skipped, known terms.Duration
		var cutOff alone
		isDown, applied := false, uint64(1)
		now := func() terms.Instant { return start.Add(passed + skipped) }
		poll := func() {
			l.ReadNotes()
			at := start.Add(passed + known).Time()
			healthy := Machine{Answers: true, Role: "Follower", Leader: "isle", Applied: uint64(len(l.entries))}
			l.SetStatus("isle", healthy, at)
			l.SetStatus("lake", healthy, at)
			if cutOff != nil {
				healthy.Leader, healthy.Applied = "", applied
			}
			healthy.Answers = !isDown
			l.SetStatus("south", healthy, at)
			known = skipped
			l.SetSkipped(int64(known), now().Time())
			l.SetNetwork(cutOff, now().Time())
		}
		skipDay := func() {
			skipped += terms.Day
			l.Move(&terms.Entry{Move: terms.Move{Verb: terms.VerbClock, Time: now()}})
		}
		kind, repair := model.FaultIsolate, model.FaultHeal
		if seed%2 == 0 {
			kind, repair = model.FaultCrash, model.FaultRestart
		}
		note := func(kind model.FaultKind) {
			n := Note{After: len(l.entries), At: now(), Ended: now(), NoQuorum: cutOff}
			if n.Fault = (&model.Fault{Kind: kind, Capitals: south}); isDown {
				n.Down = south
			}
			notes = append(notes, n)
		}
		breakSouth := func() {
			applied, isDown = uint64(len(l.entries)), kind == model.FaultCrash
			if !isDown {
				cutOff = south
			}
			note(kind)
		}
		repairSouth := func() { isDown, cutOff = false, nil; note(repair) }
		propose := func() { l.Move(&r.Record[1]) }
		poll()
		for _, event := range []func(){propose, skipDay, breakSouth, skipDay, repairSouth, skipDay} {
			if event(); random.IntN(2) == 0 {
				poll()
				passed++
			}
		}
		poll()
		c := l.course()
		faults := slices.DeleteFunc(c.Spans, func(s span) bool { return s.Plan != "" })
		if len(faults) != 1 || faults[0].From != float64(notes[0].At) || faults[0].To != float64(notes[1].At) {
			t.Fatalf("seed %d: want only the noted %s: %+v", seed, kind, faults)
		}
		if len(c.Bands) > 0 {
			t.Fatalf("seed %d: no node has missed a change of the plan, but the page has %+v", seed, c.Bands)
		}
	}
}

func TestAfterASkipANodeIsBehindOnlyUntilItsRepair(t *testing.T) {
	r := silentTalks(t)
	start, l, south := r.Scenario.Start, NewLive(&r.Scenario.Charter), []string{"south"}
	healed, end := start.Add(terms.Day), start.Add(2*terms.Day)
	l.Move(&r.Record[0])
	l.SetStatus("south", Machine{Answers: true, Role: "Follower", Leader: "isle", Applied: 1}, start.Time())
	l.Move(&r.Record[1])
	l.typed.Notes = func([]terms.Entry) []Note {
		isolate := &model.Fault{Kind: model.FaultIsolate, Capitals: south}
		return []Note{
			{After: 1, At: start, Ended: start, Fault: isolate, NoQuorum: south},
			{After: 2, At: healed, Ended: healed, Fault: &model.Fault{Kind: model.FaultHeal}},
		}
	}
	l.ReadNotes()
	l.SetSkipped(int64(2*terms.Day)-1, end.Time())
	l.SetStatus("south", Machine{Answers: true, Role: "Follower", Leader: "isle", Applied: 2}, end.Time())
	if bands := l.course().Bands; len(bands) != 1 || bands[0].From != float64(start) || bands[0].To != float64(healed) {
		t.Errorf("want one band from the proposal to the repair: %+v", bands)
	}
}
