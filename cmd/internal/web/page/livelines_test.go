package page

import (
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node/terms"
)

// isolated is a network in which the capital with this id has lost all its lines.
type isolated string

func (n isolated) Broken(a, b string) bool      { return a != b && (a == string(n) || b == string(n)) }
func (n isolated) CanLead(id string) bool       { return id != string(n) }
func (n isolated) CanRecord(id string) bool     { return id != string(n) }
func (n isolated) ReachesQuorum(id string) bool { return id != string(n) }
func (n isolated) CutOff(id string) bool        { return id == string(n) }

// TestLivePageSaysWhoIsCutOff looks at what stands above the nodes.
func TestLivePageSaysWhoIsCutOff(t *testing.T) {
	run := playLibrary(t, "one-month-truce")
	l := NewLive(&run.Scenario.Charter)
	addRun(l, run)
	server := httptest.NewServer(l.Handler())
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	p := browser.Open(t, server.URL, 1280, 800, false)
	at := run.Scenario.Start.Add(60 * terms.Day).Time()
	l.SetNetwork(isolated("moscow"), at)
	p.Await(`document.querySelector(".notice.trouble").textContent.includes("Separated by a network partition: Moscow.")`)
	p.Await(`[...document.querySelectorAll(".party")].some((card) => /^.?Moscow.*no quorum$/.test(card.textContent))`)
	l.SetStatus("london", Machine{Answers: true, Role: "Candidate", RaftTerm: 2}, at)
	p.Await(`document.querySelector(".notice.trouble").textContent.includes("Broken links are preventing a leader election")`)
	l.SetNetwork(isolated(""), at.Add(1e9))
	p.Await(`!document.body.innerText.includes("Separated by") && ![...document.querySelectorAll(".party")].some((card) => card.textContent.includes("no quorum"))`)

	l.SetBlockedElection("Start kyiv.", at.Add(1e9))
	p.Await(`document.querySelector(".notice.trouble").textContent.includes("No leader can be elected")`)
	p.Await(`document.querySelector(".machine-state").textContent.includes("Start kyiv.")`)
	l.SetBlockedElection("", at.Add(1e9))
	p.Await(`!document.body.innerText.includes("No leader can be elected")`)

	// With full disks, machines lose their leader, although all lines work.
	for _, c := range run.Scenario.Charter.Capitals {
		l.SetStatus(c.ID, Machine{Answers: true, Role: "Follower", RaftTerm: 3, DiskError: c.ID == "moscow"}, at.Add(2e9))
	}
	p.Await(`document.querySelector(".notice.trouble").textContent.includes("Could not write to the disk, which may be full: Moscow.")`)
	if r := l.reach(0); len(r.Record) != len(run.Scenario.Charter.Capitals) {
		t.Errorf("only the capitals %v are shown to reach a majority, but no line is broken", r.Record)
	}
}

// southIsSilent is a scenario in which a vote lasts from day 2 to day 7. Its stage can be added to.
func southIsSilent(more string) []byte {
	return []byte(`scenario: silent
capitals: [north, south, isle]
terms: {zone: {quantity: 0..40, step: 10}}
procedures: {talks: {stages: [{name: parties, members: [north, south], rule: unanimous, window: 5d` + more + `}]}}
plans: {truce: {procedure: talks, terms: {zone: 20}}}
script:
  - {at: 2d, propose: truce, by: isle}
  - {at: 3d, consent: truce, by: north}
  - {at: 20d, say: over, by: north}
`)
}

func TestLivePageGuessesNoCause(t *testing.T) {
	const hedge = "It is not known whether the fault changed the outcome."
	for _, test := range []struct {
		name, stage, cutOff string
		from, until         terms.Duration
	}{
		{"at the deadline", "", "south", 4, 9},
		{"for a while", "", "south", 1, 3},
		{"before the vote", "", "south", 0, 1},
		{"after the vote", "", "south", 8, 9},
		{"one who has answered", "", "north", 4, 9},
		{"silence as consent", ", silence: consent", "south", 4, 9},
	} {
		run := play(t, "silent.yaml", southIsSilent(test.stage))
		l := NewLive(&run.Scenario.Charter)
		l.SetNetwork(isolated(test.cutOff), run.Scenario.Start.Add(test.from*terms.Day).Time())
		l.SetNetwork(isolated(""), run.Scenario.Start.Add(test.until*terms.Day).Time())
		addRun(l, run)
		var plans []filmPlan
		for _, part := range l.parts {
			plans = append(plans, part.Plans...)
		}
		last := plans[len(plans)-1]
		want := "Lapsed. South had no vote recorded."
		if test.stage != "" {
			want = "Adopted. Silence counted as consent."
		}
		if last.Headline != want || strings.Contains(last.Reason, hedge) || last.ByFault != "" {
			t.Errorf("%s: the page begins with %q and %q", test.name, last.Headline, last.Reason)
		}
		for _, l := range last.Lines {
			if strings.Contains(last.Reason, l.Text) {
				t.Errorf("%s: the page repeats %q", test.name, l.Text)
			}
		}
	}
}

func TestLivePageCountsStoredMoves(t *testing.T) {
	run := play(t, "silent.yaml", southIsSilent(""))
	record := run.Report.Record
	l := NewLive(&run.Scenario.Charter)
	stored := func(m Machine) float64 {
		l.SetStatus("south", m, run.Scenario.Start.Time())
		return l.parts[len(l.parts)-1].Stored[0][2]
	}
	if got := stored(Machine{Answers: true, Leader: "north", LastIndex: record[1].Index, Applied: 2}); got != 2 {
		t.Errorf("a node has applied 2 moves before they reach the page, but is shown to store %v", got)
	}
	for i := range record {
		l.Move(&record[i])
	}
	if got := stored(Machine{Answers: true, LastIndex: record[2].Index, Applied: 2}); got != 2 {
		t.Errorf("a node without a leader is shown to store %v moves, want 2: the end of its log may be another", got)
	}
	if got := stored(Machine{Answers: true, Leader: "north", LastIndex: record[2].Index, Applied: 2}); got != 3 {
		t.Errorf("a follower is shown to store %v moves, want 3", got)
	}
}
