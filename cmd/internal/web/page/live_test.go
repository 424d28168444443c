package page

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node/terms"
)

// addRun adds the moves of a run to a live page. All machines except the first have applied them.
func addRun(l *Live, run *Run) {
	for i := range run.Report.Record {
		l.Move(&run.Report.Record[i])
	}
	last := run.Report.Record[len(run.Report.Record)-1].Index
	for i, c := range run.Scenario.Charter.Capitals {
		m := Machine{Answers: true, Role: "Follower", RaftTerm: 2, Leader: "london", LastIndex: last, Applied: uint64(len(run.Report.Record))}
		if c.ID == "london" {
			m.Role = "Leader"
		}
		if i == 0 {
			m = Machine{}
		}
		l.SetStatus(c.ID, m, run.Scenario.Start.Add(terms.Day).Time())
	}
}

// TestLivePage checks that a page shows the same if it is opened before or after the moves.
func TestLivePage(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	l := NewLive(&run.Scenario.Charter)
	server := httptest.NewServer(l.Handler())
	t.Cleanup(server.Close)
	p := browser.Open(t, server.URL+"/", wide, 900, false)
	if got, want := browser.Eval[string](p, textsOf("h1")), "Nobody has proposed anything."; got != want {
		t.Errorf("before the first move, the headline is %q, want %q", got, want)
	}
	addRun(l, run)
	p.Await(fmt.Sprintf(`document.querySelectorAll(".record tbody tr").length === %d`, len(run.Report.Record)))
	p.Await(`document.querySelector(".party.no") !== null`)
	p.Await(`document.querySelector(".machine-state").innerText.startsWith("London's node is the Raft leader (Raft term 2).")`)
	if got := browser.Eval[string](p, `typeof hacked`); got != "undefined" {
		t.Error("the page has run JavaScript from a text of the scenario")
	}
	q := browser.Open(t, server.URL+"/", wide, 900, false)
	q.Await(`document.querySelector(".party.no") !== null`) // the moves arrive after the page has loaded
	q.Await(`document.querySelector(".machine-state").innerText.includes("Raft term 2")`)
	for _, part := range []string{".outcome", ".reasons .articles", ".machine-state"} {
		if a, b := browser.Eval[string](p, textOf(part)), browser.Eval[string](q, textOf(part)); a != b {
			t.Errorf("%s: the first page shows %q, and the page that was opened later shows %q", part, a, b)
		}
	}
	q.Await(`document.querySelector(".record tr.now") !== null`) // out of sight, the record is drawn later
	p.Await(fmt.Sprintf("%s === %q", textsOf(".record"), browser.Eval[string](q, textsOf(".record"))))
	p.MustBeClean(server.URL + "/events")
}

// TestLiveRecord checks the record of a live page while the page shows an earlier moment: new moves
// raise the total of the moves, and each of two moves with the same log index has its own step.
func TestLiveRecord(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile+"  - {at: 5h, say: more, by: kyiv}\n"))
	record := run.Report.Record[:5]
	record[4].Index = record[3].Index // as if Kyiv's machine had submitted both statements together
	l := NewLive(&run.Scenario.Charter)
	server := httptest.NewServer(l.Handler())
	t.Cleanup(server.Close)
	for i := range record[:3] {
		l.Move(&record[i])
	}
	p := browser.Open(t, server.URL+"/", wide, 900, false)
	p.Await(`document.querySelectorAll(".record tbody tr").length === 3`)
	press(p, "Home")
	for i := range record[3:] {
		l.Move(&record[3+i])
	}
	p.Await(`document.querySelectorAll(".record tbody tr").length === 5`)
	p.Await(textsOf(".record-card header .sub") + ` === "2 of 5 entries"`)
	for row, want := range map[int]string{4: "<img", 5: "“more”"} {
		browser.Eval[int](p, fmt.Sprintf(`(document.querySelector(".record tbody tr:nth-child(%d) button").click(), 0)`, row))
		if got := browser.Eval[string](p, textOf(".story [aria-current]")); !strings.Contains(got, want) {
			t.Errorf("after a click on move %d, the current step is %q, want %q in it", row, got, want)
		}
	}
	p.MustBeClean(server.URL + "/events")
}

// TestStreamResumes checks that a browser that connects again receives only the missing parts.
func TestStreamResumes(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	l := NewLive(&run.Scenario.Charter)
	addRun(l, run)
	parts := func(after int) (all []json.RawMessage) {
		t.Helper()
		event, _, _ := l.news(l.generation, after, false)
		_, data, _ := strings.Cut(event, "data: ")
		if err := json.Unmarshal([]byte(data), &all); err != nil {
			t.Fatal(err)
		}
		return all
	}
	all, rest := parts(0), parts(3)
	if len(all) < 6 || len(rest) != len(all)-3 || string(rest[0]) != string(all[3]) {
		t.Errorf("a new browser receives %d parts, want at least 6; a browser that has 3 parts receives %d parts, want all except the first 3", len(all), len(rest))
	}
	for name, c := range map[string]struct{ query, id, want string }{
		"other generation": {"film=9", "", "event: reload"},
		"id too large":     {"film=1", "99", "event: reload"},
		"some parts":       {"film=1", "3", fmt.Sprintf("id: %d\n", len(all))},
		"all parts":        {"film=1", fmt.Sprint(len(all)), ": still here"},
		"no generation":    {"", "", "non-negative integers"},
		"negative id":      {"film=1", "-1", "non-negative integers"},
	} {
		ctx, cancel := context.WithCancel(context.Background())
		cancel() // the handler sends one event before it checks the context
		r := httptest.NewRequestWithContext(ctx, http.MethodGet, "/events?"+c.query, nil)
		if c.id != "" {
			r.Header.Set("Last-Event-ID", c.id)
		}
		w := httptest.NewRecorder()
		l.Handler().ServeHTTP(w, r)
		if !strings.Contains(w.Body.String(), c.want) {
			t.Errorf("%s: got status %d and the body %q, want %q in it", name, w.Code, w.Body, c.want)
		}
	}
}

// TestSetStatus checks that only a changed status adds a part to the page.
func TestSetStatus(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	l := NewLive(&run.Scenario.Charter)
	addRun(l, run)
	if text := fmt.Sprintf("%+v", l.parts); strings.Contains(text, "elected") {
		t.Errorf("the page says that a node was elected, although it led already when the page began: %s", text)
	}
	before := len(l.parts)
	at := run.Scenario.Start.Add(terms.Day).Time()
	m := l.machines[1]
	for range 3 {
		at = at.Add(time.Second)
		l.SetStatus("moscow", m, at)
	}
	l.SetStatus("nobody", m, at)
	if len(l.parts) != before {
		t.Errorf("the same status again, and an unknown capital, added %d parts, want 0", len(l.parts)-before)
	}
	l.SetStatus("moscow", Machine{}, at)
	l.SetStatus("moscow", m, at.Add(-time.Hour)) // the clock was set back
	if len(l.parts) != before+2 || l.parts[before+1].Roles[0][0] < l.parts[before].Roles[0][0] {
		t.Errorf("two changes added %d parts, want 2 in order of time: %+v", len(l.parts)-before, l.parts[before:])
	}
}

// TestLatestTime checks that a move after 300 years gets a Raft time of 100 years.
func TestLatestTime(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	l := NewLive(&run.Scenario.Charter)
	addRun(l, run)
	l.Move(&terms.Entry{Index: 100, RaftTerm: 1002, Move: terms.Move{Verb: terms.VerbHistory, Conference: "hostile", History: "00000000000000b2",
		Time: run.Scenario.Start.Add(300 * 365 * terms.Day)}})
	if want := 100 * 365 * 24 * time.Hour; l.raftEnd != want {
		t.Errorf("the Raft time of a move 300 years after the start is %s, want %s (100 years)", l.raftEnd, want)
	}
}

// TestAdmission checks that a browser must load the page again after the admission of a capital.
func TestAdmission(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	l := NewLive(&run.Scenario.Charter)
	addRun(l, run)
	at := run.Report.Record[len(run.Report.Record)-1].Move.Time
	numbers := map[string]uint64{}
	for i := range run.Report.Record {
		numbers[run.Report.Record[i].Move.Capital]++
	}
	for _, id := range []string{"kyiv", "moscow", "london"} {
		m := terms.Move{Conference: "hostile", Capital: id, Number: numbers[id] + 1, Time: at, Verb: terms.VerbAdmit,
			Admit: &terms.Capital{ID: "oslo", Name: "Oslo", Role: terms.Mediator}}
		e := terms.Entry{Index: uint64(100 + len(l.entries)), RaftTerm: 2, Move: m}
		if id == "london" {
			e.Result.Events = []terms.Event{{Kind: terms.EventAdmitted, Capitals: []string{"oslo"}}}
		}
		l.Move(&e)
	}
	if l.generation != 2 || len(l.capitals) != 4 || l.capitals[3].Name != "Oslo" || len(l.parts) != len(l.entries) {
		t.Errorf("after the admission of Oslo: got generation %d, capitals %v and %d parts, want generation 2, Oslo as the fourth capital and %d parts", l.generation, l.capitals, len(l.parts), len(l.entries))
	}
}

// TestRemoveAfter checks that after a restore, the page has the remaining moves and the new ones.
func TestRemoveAfter(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	l := NewLive(&run.Scenario.Charter)
	addRun(l, run)
	all := len(l.entries)
	l.RemoveAfter(3)
	if l.generation != 2 || len(l.entries) != 3 || len(l.parts) != 3 {
		t.Errorf("after RemoveAfter(3): got generation %d, %d of %d moves and %d parts, want generation 2, 3 moves and 3 parts", l.generation, len(l.entries), all, len(l.parts))
	}
	l.Move(&terms.Entry{Index: 100, RaftTerm: 1002, Result: terms.Result{Sequence: 4},
		Move: terms.Move{Verb: terms.VerbHistory, Conference: "hostile", History: "00000000000000b2", Text: "It was restored.", Time: l.entries[2].Move.Time}})
	if got, want := l.parts[3].Record[0].Text, "It was restored. The restored record continues here (new history id 00000000000000b2)."; got != want {
		t.Errorf("the text of the new move is %q, want %q", got, want)
	}
}
