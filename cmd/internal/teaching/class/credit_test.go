package class

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// TestOwnTapsOnly lets two students of one seat vote in random turns, while their node is sometimes down.
func TestOwnTapsOnly(t *testing.T) {
	t.Parallel()
	for _, seed := range depth.Seeds[uint64](3) {
		random := rand.New(rand.NewPCG(seed, 0))
		c := newTestClass(t, 1)
		names := []string{"Ada", "Ben"}
		phones := []*client{c.joinAs(names[0], 1, "south"), c.joinAs(names[1], 1, "south")}
		c.joinAs("Kofi", 1, "harbour") // who keeps the vote open
		c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
		pen := func(i int) {
			c.desk.mustPost(200, "/desk/seat", object{"room": 1, "seat": "south", "do": "pen", "person": names[i]})
		}
		var want []string
		for round := range 2 {
			loser, voter, answer := random.IntN(2), random.IntN(2), []string{"yes", "abstain"}[round]
			if round == 0 {
				voter = 1 - loser
			}
			vote := object{"version": 1, "answer": answer, "sure": true}
			c.strike("crash", "south")
			pen(loser)
			phones[loser].mustPost(503, "/seat/answer", vote)
			c.strike("restart", "south")
			pen(voter)
			phones[voter].insist(t, "/seat/answer", vote)
			want = append(want, fmt.Sprint(names[loser], " later ", loser == voter), names[voter]+" votes")
		}
		var got []string
		for _, m := range c.discussion(t.Context(), true).Rooms[0].Story {
			if strings.Contains(m.Text, "its node is down") {
				got = append(got, fmt.Sprint(m.Person, " later ", strings.Contains(m.Text, "recorded later")))
			} else if m.Person != "" && m.verb != notRecorded {
				got = append(got, m.Person+" votes")
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("seed %d: the debrief has %q, want %q", seed, got, want)
		}
	}
}

// Whether Raft commits a vote that has timed out depends on timing, so the test submits the copy itself.
func TestALateVoteStaysItsSenders(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	ben, r := c.joinAs("Ben", 1, "south"), c.rooms[0]
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	vote := terms.Move{Verb: terms.VerbAbstain, Plan: r.table("").Plan.ID, Version: 1}
	_ = c.change(func(*state) error {
		c.addIncident(r, unrecordedMove(r, "south", "Ada", vote))
		return nil
	})
	c.strike("crash", "south")
	ben.mustPost(503, "/seat/answer", object{"version": 1, "answer": "yes", "sure": true})
	c.strike("restart", "south")
	for answerOf(r.table(""), "south") == nil {
		if _, err := r.submit(t.Context(), "south", vote, 0); err != nil && !isNotRecorded(err) {
			t.Fatal(err)
		}
	}
	if _, table := c.debrief(); !strings.Contains(table, "south,Ada,abstain,") {
		t.Errorf("the table does not credit Ada with her vote:\n%s", table)
	}
}

func TestTheTableTellsTapsApart(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 2)
	ada, mina, kofi := c.joinAs("Ada", 1, "north"), c.joinAs("Mina", 1, "south"), c.joinAs("Kofi", 1, "harbour")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	un := object{"observers": "un"}
	mina.insist(t, "/seat/answer", object{"version": 1, "answer": "if", "values": un})
	c.joinAs("Zoë", 1, "south")
	c.desk.mustPost(200, "/desk/seat", object{"room": 2, "seat": "north", "do": "move", "person": "Mina"})
	ada.insist(t, "/seat/propose", object{"version": 1, "values": un})
	kofi.insist(t, "/seat/answer", object{"version": 2, "answer": "yes"})
	c.desk.mustPost(200, "/desk/seat", object{"do": "remove", "person": "Kofi"})
	c.restart()
	_, table := c.debrief()
	for _, want := range []string{"1,south,Mina,conditional consent,", "1,south,Mina,automatic consent,South accepts automatically",
		"1,harbour,Kofi,consent,", "1,south,Mina,seat change,Moves to North in room 2.", "1,harbour,Kofi,seat change,Leaves the class."} {
		if strings.Count(table, want) != 1 {
			t.Errorf("want %q once in the table:\n%s", want, table)
		}
	}
	if changes := c.discussion(t.Context(), false).SeatChanges; changes[0].Person != "" {
		t.Errorf("the discussion without names has %+v", changes)
	}
}

func TestEndBeforeTheTalks(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	ada := c.joinAs("Ada", 1, "north")
	c.desk.mustPost(409, "/desk/close", object{"room": 1})
	c.desk.mustPost(200, "/desk/end", object{})
	c.advance(1)
	late := newClient(t, c.address)
	late.subscribe("/seat/events")
	for _, page := range []*client{ada, late, c.desk, c.wall} {
		page.await(true, "ended")
	}
	for _, page := range []*client{c.desk, c.wall} {
		page.await("", "code")
		page.await("", "qr")
	}
	for _, path := range []string{"close", "room", "news", "joining", "clock"} {
		c.desk.mustPost(409, "/desk/"+path, object{"room": 1})
	}
	a, table := c.debrief()
	said := fmt.Sprint(a.Headline, a.Reason, a.Questions, a.Rooms[0].Result, table, *c.wallState().Rooms[0], *c.phoneOf("Ada").Text)
	if blame.MatchString(said) || a.Headline != unplayedWords || c.rooms[0].table("").Plan.Outcome != terms.Open {
		t.Errorf("want no closed vote and no blame, got %s", said)
	}
}
