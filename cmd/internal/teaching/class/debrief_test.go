//go:build !short

package class

import (
	"strings"
	"testing"
)

// TestPromiseKeptAfterRestart checks that an automatic acceptance that waited for its node does not
// count as a move that was not recorded.
func TestPromiseKeptAfterRestart(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	sunset := object{"begins": "sunset"}
	for _, id := range []string{"cove", "dune"} {
		phones[id].insist(t, "/seat/answer", object{"version": 1, "answer": "if", "values": sunset})
	}
	c.strike("crash", "cove")
	c.strike("crash", "dune")
	phones["cape"].insist(t, "/seat/propose", object{"version": 1, "values": sunset})
	c.strike("restart", "dune")
	for c.wallState().Rooms[0].Answers["dune"].Kind != "yes" {
		c.advance(retryPause)
		c.tick(t.Context())
	}
	c.finish()
	a, table := c.debrief()
	for _, want := range []string{
		"Dune accepts automatically under its “Accept if”, but its node is down. The move is recorded later.",
		"Cove accepts automatically under its “Accept if”, but the move is not recorded: its node is down.",
	} {
		if !strings.Contains(table, want) {
			t.Errorf("the table lacks %q:\n%s", want, table)
		}
	}
	if got := strings.Join(a.Questions, " "); !strings.Contains(got, "1 move that was not recorded") {
		t.Errorf("the questions are %q, want only Cove's move counted", got)
	}
}

// TestTimeline checks that the debrief rounds all times alike, and that only a new version is marked
// as one in a scenario without score sheets.
func TestTimeline(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	c.advance(65)
	phones["cape"].insist(t, "/seat/propose", object{"version": 1, "values": object{"begins": "sunset"}})
	c.advance(60)
	c.finish()
	a, _ := c.debrief()
	if !strings.HasSuffix(a.About, " 2 minutes") || !strings.Contains(a.Rooms[0].Result, "after 2 minutes") {
		t.Errorf("the debrief says %q and %q", a.About, a.Rooms[0].Result)
	}
	var minutes []int
	for _, m := range a.Rooms[0].Story {
		if m.IsVersion {
			minutes = append(minutes, m.Minute)
		}
	}
	if len(minutes) != 2 || minutes[0] != 0 || minutes[1] != 1 {
		t.Errorf("new versions are at the minutes %v, want 0 and 1", minutes)
	}
}

func TestCancelledPromiseAfterEnd(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	for _, id := range []string{"cove", "fjord"} {
		phones[id].insist(t, "/seat/answer", object{"version": 1, "answer": "if", "values": object{"begins": "sunset"}})
	}
	c.strike("crash", "fjord")
	phones["fjord"].mustPost(503, "/seat/answer", object{"version": 1, "answer": "yes", "sure": true})
	c.finish()
	phone := c.phoneOf("fjord")
	if phone.AcceptIf != promiseWasEnded || phone.Text.Answers["fjord"].Kind != "" || strings.Contains(wordOf(phone.Text, "fjord"), "accept") {
		t.Errorf("the phone shows %q and %+v", phone.AcceptIf, phone.Text)
	}
	if other := c.phoneOf("cove"); other.AcceptIf != "" || other.Text.Answers["cove"].Kind != "if" {
		t.Errorf("a phone with a condition that lasted shows %q and %+v", other.AcceptIf, other.Text)
	}
}
