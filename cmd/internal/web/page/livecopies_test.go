package page

import (
	"slices"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

func TestTheLivePageHasABandOnlyWhileANodeSaysThatItIsBehind(t *testing.T) {
	run := play(t, "silent.yaml", southIsSilent(""))
	l, at := NewLive(&run.Scenario.Charter), run.Report.EndedAt.Time()
	for i := range run.Report.Record {
		l.Move(&run.Report.Record[i])
	}
	l.SetStatus("north", Machine{Answers: true, Role: "Leader", Leader: "north", Applied: uint64(len(run.Report.Record))}, at)
	l.SetStatus("south", Machine{Answers: true, Role: "Candidate", Applied: 2}, at)
	if bands := l.course().Bands; len(bands) != 1 || bands[0].Lane != 1 || bands[0].Words[0] != "behind: v1 still open" || !bands[0].Open {
		t.Fatalf("got %+v, want that South's copy is still open", bands)
	}
	l.SetStatus("south", Machine{}, at.Add(time.Minute))
	if bands := l.course().Bands; len(bands) != 1 || bands[0].Open {
		t.Errorf("got %+v, want that the band ends where South stops answering", bands)
	}
}

func TestTheLivePageHasTheWholeDraft(t *testing.T) {
	run := play(t, "silent.yaml", southIsSilent(""))
	l, proposal := NewLive(&run.Scenario.Charter), run.Report.Record[1]
	proposal.Move.Draft = new(*proposal.Move.Draft)
	proposal.Move.Draft.Lasts = 77 * terms.Day
	l.Move(&run.Report.Record[0])
	l.Move(&proposal)
	if texts := l.course().Texts; len(texts) != 1 || !slices.Contains(texts[0].Provisions, "Lasts for 77\u00a0days.") {
		t.Errorf("got %+v, want the length", texts)
	}
}

func TestASkipLeavesNoHealthyNodeBehind(t *testing.T) {
	run := play(t, "silent.yaml", southIsSilent(""))
	l, record := NewLive(&run.Scenario.Charter), run.Report.Record
	last := len(record) - 1
	tell := func(capital string, applied int, at terms.Instant) {
		l.SetStatus(capital, Machine{Answers: true, Role: "Follower", Leader: "north", Applied: uint64(applied)}, at.Time())
	}
	tell("south", 0, run.Scenario.Start)
	tell("north", 0, run.Scenario.Start)
	l.SetTime(run.Scenario.Start.Time().Add(time.Second))
	for i := range record[:last] {
		record[i].Move.Time = max(record[i].Move.Time, run.Scenario.Start+1)
		l.Move(&record[i])
		tell("south", i+1, record[i].Move.Time)
		tell("north", i+1, record[i].Move.Time)
	}
	tell("north", last+1, record[last-1].Move.Time) // before the page knows of the skip
	record[last].Move.Time = record[last].Move.Time.Add(terms.Day)
	l.Move(&record[last])
	tell("south", last+1, record[last].Move.Time+1)
	if bands := l.course().Bands; len(bands) > 0 {
		t.Errorf("got %+v, want no band", bands)
	}
}
