package page

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/trace"
)

// alone is a network in which some capitals are cut off.
type alone []string

func (n alone) CutOff(id string) bool        { return slices.Contains(n, id) }
func (n alone) Broken(a, b string) bool      { return a != b && (n.CutOff(a) || n.CutOff(b)) }
func (n alone) CanLead(id string) bool       { return !n.CutOff(id) }
func (n alone) ReachesQuorum(id string) bool { return !n.CutOff(id) }
func (n alone) CanRecord(id string) bool     { return !n.CutOff(id) }

// silentTalks returns a run whose record has the charter, a proposal, and its adoption by silence on day 6.
func silentTalks(t *testing.T) *sim.Report {
	s, _ := scenarios.Parse("dam.yaml", []byte(`capitals: [isle, lake, south]
procedure: {members: [south], rule: unanimous, window: 5d, silence: consent}
plans: {dam: {}}
script: [{at: 0h, propose: dam, by: isle}]`))
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestTheLivePageDatesAFaultByItsNote(t *testing.T) {
	r := silentTalks(t)
	at := r.Scenario.Start + 30
	notes := []Note{
		{After: 2, At: at, Ended: at, Fault: &model.Fault{Kind: model.FaultIsolate, Capitals: []string{"south"}}, NoQuorum: []string{"south"}},
		{After: 2, At: at, Ended: at, Move: &terms.Move{Capital: "south", Verb: terms.VerbVeto, Plan: "dam"}},
	}
	for _, readAt := range []int{2, 3} { // before the skip, or only after it
		l := NewLive(&r.Scenario.Charter)
		l.SetTyped(Typed{Notes: func(record []terms.Entry) []Note { return notes[:2*(len(record)/readAt)] }})
		for i := range r.Record {
			l.Move(&r.Record[i])
		}
		l.ReadNotes()
		l.SetStatus("south", Machine{Answers: true, Role: "Follower"}, r.EndedAt.Time())
		l.SetNetwork(alone{"south"}, r.EndedAt.Time())
		c := l.course()
		faults := slices.DeleteFunc(c.Spans, func(s span) bool { return s.Plan != "" })
		if len(faults) != 1 || faults[0].From != float64(at) || faults[0].Told != nil || !c.Marks[1].GivenUp {
			t.Errorf("want one fault from %d that refers to no step, and a lost veto: %+v, %+v", at, faults, c.Marks)
		}
		if told, _, _ := l.news(l.generation, 0, false); strings.Contains(told, "due to a fault") || strings.Contains(told, "from counting") || strings.Contains(told, "is running but cannot") {
			t.Errorf("the page tells: %s", told)
		}
	}
}

func TestTheLivePageClosesAVoteByTheClocks(t *testing.T) {
	r := silentTalks(t)
	l := NewLive(&r.Scenario.Charter)
	l.Move(&r.Record[0])
	l.Move(&r.Record[1])
	for _, days := range []terms.Duration{1, 6} {
		l.SetNetwork(alone{"isle", "lake", "south"}, r.Scenario.Start.Add(days*terms.Day).Time())
		if got := l.politics.told["dam"].Overdue; got != (days == 6) {
			t.Errorf("after %d days, overdue is %t", days, got)
		}
	}
}

func TestAFaultWithoutADateHasTheClockOfTheCopies(t *testing.T) {
	r := silentTalks(t)
	start, l := r.Scenario.Start, NewLive(&r.Scenario.Charter)
	l.Move(&r.Record[0])
	l.SetTyped(Typed{Notes: func([]terms.Entry) []Note {
		return []Note{{After: 1, At: start, Fault: &model.Fault{Kind: model.FaultIsolate, Capitals: []string{"south"}}}}
	}})
	l.SetStatus("south", Machine{Answers: true, Role: "Follower", Leader: "isle"}, start.Time())
	l.SetNetwork(alone{"south"}, (start + 5).Time())
	l.SetNetwork(alone{}, (start + 20).Time())
	if all := l.course().Spans; len(all) != 1 || all[0].From != float64(start+5) || all[0].To != float64(start+20) {
		t.Errorf("want one fault from 5 s to 20 s: %+v", all)
	}
}

// The page polls the nodes, so it still has their earlier state at the time when a fault was typed.
func TestATypedFaultKnowsWhenItWasObserved(t *testing.T) {
	r := silentTalks(t)
	start, l := r.Scenario.Start, NewLive(&r.Scenario.Charter)
	var notes []Note
	l.Move(&r.Record[0])
	l.SetTyped(Typed{Notes: func([]terms.Entry) []Note { return notes }})
	l.SetStatus("south", Machine{Answers: true, Role: "Leader", Leader: "south"}, start.Time())
	crash := &model.Fault{Kind: model.FaultCrash, Capitals: []string{"south"}}
	notes = []Note{{After: 1, At: start + 5, Ended: start + 6, Fault: crash, Down: crash.Capitals}}
	l.ReadNotes()
	l.SetStatus("south", Machine{}, (start + 7).Time())
	faults := slices.DeleteFunc(l.course().Spans, func(s span) bool { return s.Kind != string(crash.Kind) })
	if len(faults) != 1 || faults[0].From != float64(start+5) || faults[0].SeenBy != float64(start+8) {
		t.Errorf("want one crash from 5 s that was observed before 8 s: %+v", faults)
	}
}

func TestTypedFaultsAndMovesOfOneSecondKeepTheirOrder(t *testing.T) {
	r := silentTalks(t)
	at, l := r.Scenario.Start, NewLive(&r.Scenario.Charter)
	note := func(after int, kind model.FaultKind) Note {
		return Note{After: after, At: at, Ended: at, Fault: &model.Fault{Kind: kind, Capitals: []string{"south"}}}
	}
	l.Move(&r.Record[0])
	l.Move(&r.Record[1])
	l.SetTyped(Typed{Notes: func([]terms.Entry) []Note {
		crash, restart := model.FaultCrash, model.FaultRestart
		return []Note{note(1, crash), note(1, restart), note(2, crash), note(2, restart)}
	}})
	c := l.course()
	first, second := c.Spans[1], c.Spans[2]
	orders := []int{1, first.FromOrder, first.ToOrder, c.Marks[0].Order, second.FromOrder, second.ToOrder}
	if !slices.IsSorted(orders) {
		t.Errorf("a crash, a proposal and another crash have the orders %v", orders[1:])
	}
}

func TestADeadlinesRowNamesNoCapitalAndSaysWhatItDecided(t *testing.T) {
	r := silentTalks(t)
	l := NewLive(&r.Scenario.Charter)
	for i := range r.Record {
		l.Move(&r.Record[i])
	}
	run := &Run{Run: &trace.Run{Scenario: r.Scenario, Report: r}}
	ofRun := filmOf(run).Record[2]
	for _, row := range []filmEntry{l.parts[2].Record[0], ofRun} {
		if row.Who != -1 || row.Told == 0 || !strings.Contains(strings.ToLower(row.Text), "adopted") {
			t.Errorf("the deadline's row is %+v", row)
		}
	}
}

func TestANodeIsNotStalledBeforeItsAdmissionOrItsStart(t *testing.T) {
	r := silentTalks(t)
	start, l := r.Scenario.Start, NewLive(&r.Scenario.Charter)
	admission := r.Record[2]
	admission.Result.Events = []terms.Event{{Kind: terms.EventAdmitted, Time: start + 60, Capitals: []string{"south"}}}
	l.Move(&r.Record[0])
	l.Move(&admission)
	l.SetTyped(Typed{Notes: func([]terms.Entry) []Note {
		heal := &model.Fault{Kind: model.FaultHeal}
		return []Note{{After: 1, At: start, Ended: start + 61, Fault: heal,
			NoQuorum: []string{"south"}, Down: []string{"lake"}}}
	}})
	if all := l.course().Spans; len(all) != 1 || all[0].From != float64(start+60) {
		t.Errorf("want one stall from 60 s: %+v", all)
	}
}

// A record does not show when a capital tried to vote, so the page must not make the capital the cause.
func TestTheLivePageBlamesNoCapitalForAMissingVote(t *testing.T) {
	const talks = `capitals: [isle, south]
procedure: {rule: unanimous, window: 5d}
plans: {dam: {terms: {height: low}}}
script:
  - {at: 0h, propose: dam, by: isle}
`
	for _, c := range []struct{ script, want, not string }{
		{"  - {at: 9d, consent: dam, by: south}", "South had a vote recorded too late.", "voted too late"},
		{"  - {at: 1d, veto: dam, citing: height, by: south}\n  - {at: 2d, amend: dam, set: {height: high}, by: isle}",
			"South had no vote recorded on version 2.", "South vetoed version 1."},
	} {
		s, _ := scenarios.Parse("dam.yaml", []byte(talks+c.script))
		r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
		if err != nil {
			t.Fatal(err)
		}
		l := NewLive(&r.Scenario.Charter)
		for i := range r.Record {
			l.Move(&r.Record[i])
		}
		told, _, _ := l.news(l.generation, 0, false)
		if !strings.Contains(told, c.want) || strings.Contains(told, c.not) {
			t.Errorf("want %q, and not %q: %s", c.want, c.not, told)
		}
	}
}
