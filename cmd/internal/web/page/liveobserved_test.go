package page

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// observedBy returns all that a page knows only from asking the nodes, and fails if its time goes back.
func observedBy(t *testing.T, l *Live) (all happenings) {
	for _, p := range l.parts {
		if p.RaftEnd < all.RaftEnd {
			t.Errorf("the time goes back from %v to %v ms", all.RaftEnd, p.RaftEnd)
		}
		all.RaftEnd = p.RaftEnd
		all.Roles, all.Applied = append(all.Roles, p.Roles...), append(all.Applied, p.Applied...)
		all.Lines, all.Reach = append(all.Lines, p.Lines...), append(all.Reach, p.Reach...)
		all.Logs, all.Held = append(all.Logs, p.Logs...), append(all.Held, p.Held...)
		all.Entries = append(all.Entries, p.Entries...)
	}
	return all
}

// observeAnything tells a page one random thing about the nodes.
func observeAnything(l *Live, random *rand.Rand, at terms.Instant) {
	ids := []string{"isle", "lake", "south"}
	id, n := ids[random.IntN(len(ids))], 1+random.Uint64N(4)
	switch random.IntN(4) {
	case 0:
		l.SetStatus(id, Machine{Answers: n > 1, Role: "Follower", RaftTerm: n, Leader: "isle"}, at.Time())
	case 1:
		l.SetNetwork(alone(ids[:n/2]), at.Time())
	case 2:
		l.SetMembers(ids[n/4:], nil, at.Time())
	default:
		entries := []node.LogEntry{{Index: n, RaftTerm: 2, Kind: node.EntryNoOp}}
		l.SetLog(&node.Log{Capital: id, CommitIndex: n, Entries: entries}, at.Time())
	}
}

// The note of a heal comes when its command ends, which can be after the move that waited for it.
func TestALateNoteKeepsWhatWasObserved(t *testing.T) {
	r := silentTalks(t)
	start := r.Scenario.Start
	for seed := range uint64(30) {
		random := rand.New(rand.NewPCG(seed, 0))
		var notes []Note
		l := NewLive(&r.Scenario.Charter)
		l.SetTyped(Typed{Notes: func([]terms.Entry) []Note { return notes }})
		l.Move(&r.Record[0])
		for second := range terms.Instant(40) {
			if second == 30 {
				l.Move(&r.Record[1])
			}
			observeAnything(l, random, start+second)
		}
		want := observedBy(t, l)
		for _, second := range []int{random.IntN(15), 15 + random.IntN(15)} {
			at, generation := start+terms.Instant(second), l.generation
			heal := &model.Fault{Kind: model.FaultHeal}
			notes = append(slices.Clone(notes), Note{After: 1, At: at, Ended: start + 40, Fault: heal})
			if l.ReadNotes() != len(notes) || l.generation == generation {
				t.Fatalf("seed %d: the page has not put the note into its past", seed)
			}
			if got := observedBy(t, l); !reflect.DeepEqual(got, want) {
				t.Fatalf("seed %d: after a late note, the page has observed\n%+v\nwant\n%+v", seed, got, want)
			}
		}
	}
}

// After a skip, the page's clock can be behind the record. After a restart, it can see the leader before the moves.
func TestNoMoveIsShownUnderALaterLeader(t *testing.T) {
	r := silentTalks(t)
	for _, clock := range []terms.Instant{r.Scenario.Start, r.EndedAt + 60} {
		for seenAfter := range r.Record {
			l := NewLive(&r.Scenario.Charter)
			for i, e := range r.Record {
				e.RaftTerm = 2
				l.Move(&e)
				if i == seenAfter {
					l.SetStatus("isle", Machine{Answers: true, Role: "Leader", RaftTerm: 3, Leader: "isle"}, clock.Time())
				}
			}
			l.ReadNotes()
			elected := observedBy(t, l).Roles[0][0]
			for _, part := range l.parts {
				if part.Record != nil && part.Record[0].T >= elected {
					t.Errorf("a leader that was seen after entry %d leads at %q", seenAfter, part.Record[0].Text)
				}
			}
		}
	}
}
