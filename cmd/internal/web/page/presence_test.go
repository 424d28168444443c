package page

import (
	"fmt"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node"
)

// openLive returns a page that has observed three running nodes since its cluster began.
func openLive(t *testing.T) (*Live, *httptest.Server, *browser.Tab) {
	r := silentTalks(t)
	l := NewLive(&r.Scenario.Charter)
	server := httptest.NewServer(l.Handler())
	t.Cleanup(server.Close)
	l.Move(&r.Record[0])
	for _, c := range l.capitals {
		l.SetStatus(c.ID, Machine{Answers: true, Role: "Follower", RaftTerm: 2, Leader: "isle"}, r.Scenario.Start.Time())
	}
	l.Move(&r.Record[1])
	p := browser.Open(t, server.URL+"/", 1366, 768, false)
	p.Await(`document.querySelector(".timeline .move") !== null`)
	return l, server, p
}

func TestTheBarSaysWhatALivePageShows(t *testing.T) {
	l, server, p := openLive(t)
	says := func(state string, leadsBack bool) {
		t.Helper()
		p.Await(fmt.Sprintf("%s === %q", textOf(".live-state b"), state))
		if got := browser.Eval[bool](p, `document.querySelector(".bar .back").checkVisibility()`); got != leadsBack {
			t.Errorf("%s: the button Back to now is shown: %t", state, got)
		}
		p.MustBeAccessible(state)
	}
	says("Live", false)
	clickOn(p, ".timeline .move", "")
	says("The past", true)
	press(p, "Escape")
	says("Live", false)

	clickOn(p, ".timeline .move", "")
	for _, c := range l.capitals {
		l.SetStatus(c.ID, Machine{}, l.charter.Start.Time().Add(time.Minute))
	}
	p.Await(textOf(".live-state") + `.includes("3 later events")`)
	says("The past", true)
	clickOn(p, ".bar button", "Back to now")
	says("Stopped", false)
	l.SetStatus("isle", Machine{Answers: true, Role: "Follower"}, l.charter.Start.Time().Add(time.Hour))
	says("Live", false)

	_ = server.Listener.Close()
	server.CloseClientConnections()
	says("Stopped", false)
	if browser.Eval[bool](p, `document.querySelector(".machine-state").checkVisibility({visibilityProperty: true})`) {
		t.Error("a page without its server still tells the state of the nodes")
	}
}

// The logs are polled, so the page reads them after the move, and perhaps with many later entries.
func TestAClickedMoveIsInTheLiveLogs(t *testing.T) {
	l, _, p := openLive(t)
	index := l.entries[1].Index
	var entries []node.LogEntry
	for i := range index + 20 {
		entries = append(entries, node.LogEntry{Index: i + 1, RaftTerm: 2, Kind: node.EntryBarrier})
	}
	for second, commit := range []uint64{index - 1, index + 20} {
		for _, c := range l.capitals {
			at := l.charter.Start.Time().Add(time.Duration(second+1) * time.Second)
			l.SetStatus(c.ID, Machine{Answers: true, Role: "Follower", RaftTerm: 2, Leader: "isle", Applied: uint64(second + 1)}, at)
			l.SetLog(&node.Log{Capital: c.ID, CommitIndex: commit, Entries: entries[:commit]}, at)
		}
	}
	committed := fmt.Sprintf("commit %d", index+20)
	p.Await(fmt.Sprintf("%s.includes(%q)", textOf(".logs"), committed))
	clickOn(p, ".timeline .move", "")
	p.Await(textOf(".live-state b") + ` === "The past"`)
	mustShow(t, p, ".logs", committed)
	p.Await(`document.querySelector("tr.now").textContent.includes("applied by all")`) // as the logs say
	if !browser.Eval[bool](p, fmt.Sprintf(`%s.split(/\s+/).includes("%d")`, textOf(".logs .indexes"), index)) {
		t.Errorf("the logs have no column %d: %s", index, browser.Eval[string](p, textOf(".logs .indexes")))
	}
}
