package page

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

func TestLivePageCountsMembersAndShowsLogs(t *testing.T) {
	run := play(t, "four.yaml", []byte(strings.Replace(string(southIsSilent("")), "south, isle]", "south, isle, cape]", 1)))
	l, at := NewLive(&run.Scenario.Charter), run.Scenario.Start.Add(terms.Day).Time()
	server := httptest.NewServer(l.Handler())
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	p := browser.Open(t, server.URL, 1280, 800, false)
	l.SetStatus("north", Machine{Answers: true, Role: "Leader", RaftTerm: 2, Leader: "north"}, at)
	l.SetStatus("south", Machine{Answers: true, Role: "Follower", RaftTerm: 2, Leader: "north"}, at)
	l.SetStatus("isle", Machine{}, at)
	l.SetStatus("cape", Machine{}, at)
	const trouble = `document.querySelector(".notice.trouble").textContent`
	p.Await(trouble + `.includes("These nodes are down: Isle and Cape. Moves cannot be committed")`)

	l.SetMembers([]string{"north", "south", "isle"}, []string{"cape"}, at)
	l.SetStatus("cape", Machine{}, at.Add(5e9))
	p.Await(trouble + `.endsWith("Isle's node is down.")`)
	for _, s := range l.course().Spans {
		if s.Open && s.Kind != spanLeader && (s.Lanes[0] != 2 || s.Words[0] != "not responding") {
			t.Errorf("the timeline says %q of the lanes %v, but only Isle is in trouble, and it has never answered", s.Words, s.Lanes)
		}
	}

	veto := node.LogEntry{Index: 7, RaftTerm: 1, Kind: node.EntryMoves, Moves: []node.LogMove{{Capital: "south", Verb: terms.VerbVeto}}}
	l.SetLog(&node.Log{Capital: "south", CommitIndex: 6, Entries: []node.LogEntry{veto}}, at)
	p.Await(`document.querySelector(".logs button.box:not(.sure)")?.textContent.includes("veto")`)
	next := &node.Log{Capital: "south", CommitIndex: 7, Entries: []node.LogEntry{{Index: 7, RaftTerm: 2, Kind: node.EntryNoOp}}}
	l.SetLog(next, at.Add(6e9))
	p.Await(`document.querySelector(".logs button.box.sure.replaced")?.textContent.includes("no-op")`)
	parts := len(l.parts)
	if l.SetLog(next, at.Add(7e9)); len(l.parts) != parts {
		t.Error("the page has grown, although the log is the same")
	}

	// A node's note of the time is a deadline only once a node says that something fell due.
	clock := node.LogEntry{Index: 8, RaftTerm: 2, Kind: node.EntryMoves, Moves: []node.LogMove{{Capital: "north", Verb: terms.VerbClock}}}
	l.SetLog(&node.Log{Capital: "north", CommitIndex: 7, Entries: []node.LogEntry{clock}}, at.Add(8e9))
	p.Await(`document.querySelector(".logs button.box:not(.sure)")?.textContent.includes("clock")`)
	clock.Deadline = true
	l.SetLog(&node.Log{Capital: "north", CommitIndex: 8, Entries: []node.LogEntry{clock}}, at.Add(9e9))
	p.Await(`document.querySelector(".logs button.box.sure")?.textContent.includes("deadline")`)
}

func TestLivePageShowsAChangeOfTheVoters(t *testing.T) {
	const file = "capitals: [north, south, isle]\nscript: [{propose: truce, by: north}]"
	charter := &play(t, "three.yaml", []byte(file)).Scenario.Charter
	l, state := NewLive(charter), terms.New(terms.Options{})
	moves := []terms.Move{{Verb: terms.VerbCharter, Charter: charter}}
	for _, id := range []string{"north", "south"} {
		moves = append(moves, terms.Move{Verb: terms.VerbExpel, Against: "isle", Seating: &terms.Seating{},
			Capital: id, Number: 1, Time: charter.Start})
	}
	for i := range moves {
		l.Move(&terms.Entry{Index: uint64(i + 1), Move: moves[i], Result: state.Apply(&moves[i])})
	}
	first, later := l.needs()
	if !strings.Contains(first[0], " of 3") || len(later) != 1 || later[0].Moves != 3 {
		t.Fatalf("the rule is %q, and later %v; want three voters until move 3", first, later)
	}
	server := httptest.NewServer(l.Handler())
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	p := browser.Open(t, server.URL, 1280, 800, false)
	p.Await(`document.querySelector("p.needs")?.textContent.includes(" of 2")`)
	p.Await(`document.querySelector("rect.expelled")?.textContent.includes("Isle is expelled")`)
}

func TestLivePageKnowsAVoteThatAnExpulsionCancelled(t *testing.T) {
	const file = "capitals: [north, south]\nscript: [{propose: truce, by: north}]"
	run := play(t, "two.yaml", []byte(file))
	charter := &run.Scenario.Charter
	l, state := NewLive(charter), terms.New(terms.Options{})
	for i, m := range []terms.Move{
		{Verb: terms.VerbCharter, Charter: charter},
		{Verb: terms.VerbPropose, Plan: "truce", Draft: &run.Scenario.Plans[0].Draft, Capital: "north", Number: 1},
		{Verb: terms.VerbExpel, Against: "north", Capital: "south", Number: 1},
		{Verb: terms.VerbAdmit, Admit: charter.Capital("north"), Capital: "south", Number: 2},
	} {
		m.Time = charter.Start
		l.Move(&terms.Entry{Index: uint64(i + 1), Move: m, Result: state.Apply(&m)})
	}
	told := fmt.Sprintf("%+v", l.parts[len(l.parts)-1])
	if !strings.Contains(told, "vote cancelled by its expulsion") || strings.Contains(told, "No votes have been") {
		t.Errorf("want that North's consent was cancelled: %s", told)
	}
}

// afterExpulsion returns a page on which Isle's expulsion has adopted three vetoed plans, and Rome is admitted.
func afterExpulsion(t *testing.T) (*Live, time.Time) {
	const file = "format: 2\ncapitals: [north, south, isle]\nprocedure: {rule: majority, veto: [isle], window: 5d}\nscript: [{propose: truce, by: north}]"
	run := play(t, "three.yaml", []byte(file))
	charter := &run.Scenario.Charter
	l, state := NewLive(charter), terms.New(terms.Options{})
	move := func(m terms.Move, by ...string) {
		for _, id := range by {
			m.Capital, m.Time = id, charter.Start
			if id != "" {
				m.Number = state.LastNumber(id) + 1
			}
			result := state.Apply(&m)
			if result.Refused {
				t.Fatal(result.Reason)
			}
			l.Move(&terms.Entry{Index: result.Sequence, Move: m, Result: result})
		}
	}
	charter.Edition = 4 // under later rules, an expulsion adopts nothing
	move(terms.Move{Verb: terms.VerbCharter, Charter: charter}, "")
	for _, plan := range []string{"aid", "road", "truce"} {
		move(terms.Move{Verb: terms.VerbPropose, Plan: plan, Draft: &terms.Draft{Procedure: charter.Procedures[0].Name}}, "north")
		move(terms.Move{Verb: terms.VerbVeto, Plan: plan}, "isle")
		move(terms.Move{Verb: terms.VerbConsent, Plan: plan}, "south")
	}
	move(terms.Move{Verb: terms.VerbExpel, Against: "isle"}, "north", "south")
	move(terms.Move{Verb: terms.VerbAdmit, Admit: &terms.Capital{ID: "rome", Name: "Rome", Role: terms.Mediator}}, "north", "south")
	return l, charter.Start.Time()
}

func TestAnExpulsionNamesThePlansThatItAdopts(t *testing.T) {
	l, _ := afterExpulsion(t)
	if told := fmt.Sprint(l.course().Spans); !strings.Contains(told, "expelled; adopted as a result: aid, road and truce") {
		t.Errorf("the spans of the timeline are %s", told)
	}
	if row := l.parts[len(l.parts)-3].Record[0].Text; strings.Count(row, "ADOPTED") != 3 {
		t.Errorf("the row of the expulsion is %q, want three adoptions", row)
	}
}

func TestAnAdmittedNodeIsStartingForAWhile(t *testing.T) {
	isDown := func(l *Live) bool { return strings.Contains(fmt.Sprint(l.course().Spans), "not responding") }
	l, admitted := afterExpulsion(t)
	if l.SetStatus("rome", Machine{}, admitted.Add(time.Second)); isDown(l) {
		t.Error("a node that is starting is shown as not responding")
	}
	if l.SetStatus("rome", Machine{}, admitted.Add(startTime)); !isDown(l) {
		t.Error("a node that never starts is not shown as not responding")
	}
	l, _ = afterExpulsion(t)
	for i, m := range []Machine{{}, {Answers: true, Role: "Follower", RaftTerm: 2}, {}} {
		l.SetStatus("rome", m, admitted.Add(time.Duration(i)*time.Second))
	}
	if !isDown(l) {
		t.Error("a node that has started and crashed is not shown as not responding")
	}
}

func TestThePanelOffersNoAmendmentOfAnAdoptedPlan(t *testing.T) {
	l, admitted := afterExpulsion(t)
	l.SetStatus("north", Machine{Answers: true, Role: "Leader", RaftTerm: 2, Leader: "north"}, admitted.Add(20*time.Second))
	l.SetStatus("rome", Machine{}, admitted.Add(21*time.Second))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		l.Handler().ServeHTTP(w, r.WithContext(WithPanel(r.Context(), struct{}{})))
	}))
	t.Cleanup(server.Close)
	p := browser.Open(t, server.URL, 1400, 900, false)
	p.Await(textOf(".machines") + `.includes("Rome is starting")`)
	p.Await(textOf(".panel .moves") + `.includes("adopted")`)
	if moves := browser.Eval[string](p, textOf(".panel .moves")); strings.Contains(moves, "Amend") {
		t.Errorf("the moves on an adopted plan are: %s", moves)
	}
	const isAboveRows = `(texts => texts.find((x) => x.textContent.includes("not observed")).getBoundingClientRect().bottom
		<= texts.find((x) => x.matches(".name")).getBoundingClientRect().top - 10)([...document.querySelectorAll(".plot text")])`
	if !browser.Eval[bool](p, isAboveRows) {
		t.Error(`"not observed" stands on a capital's row`)
	}
}
