package class

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// TestStorm crashes the leader's machine. The wall, the discussion and the saved files must show the
// crash, the election and the answer that was not recorded, also after Parley was started again.
func TestStorm(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	phones := map[string]*client{"north": c.joinAs("Ada", 1, "north"), "south": c.joinAs("Mina", 1, "south"), "harbour": c.joinAs("Kofi", 1, "harbour")}
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	machines, _ := c.rooms[0].machines()
	at := max(0, slices.IndexFunc(machines, func(m Machine) bool { return m.Leader }))
	leader, other := machines[at], machines[(at+1)%3]
	yes := object{"answer": "yes", "version": 1, "sure": true}
	for range 2 { // the second request changes nothing
		c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": "crash", "capitals": []string{leader.ID}})
	}
	phones[leader.ID].mustPost(503, "/seat/answer", yes)
	for status := 0; status != 200; { // on a busy computer, the election can take longer than a move may
		status, _, _ = phones[other.ID].post("/seat/answer", yes)
	}
	c.advance(1)
	c.wall.await("down", "machines", 0, "machines", at, "role")
	c.wall.awaitState("the wall shows the election", func(state any) bool {
		return strings.Contains(fmt.Sprint(valueAt(state, "machines", 0, "story")), "is elected leader")
	}, "machines")
	if strings.Contains(string(c.wall.receivedBytes()), "not recorded") {
		t.Error("the wall has an answer that is not in the record")
	}
	c.restart()
	a := c.discussion(t.Context(), false)
	var table strings.Builder
	if err := a.write(&table, movesFile); err != nil {
		t.Fatal(err)
	}
	rest := table.String()
	for _, want := range []string{",propose,", ",crash," + leader.Name.Name + "'s node crashes.", ",election,", other.ID + ",,consent,", ",continued,"} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("the table does not have %q in its place:\n%s", want, &table)
		}
	}
	if got := table.String(); strings.Count(got, ",crash,") != 1 || !strings.Contains(got, "accepts, but the move is not recorded: its node is down.") || strings.Contains(got, "Ada") {
		t.Errorf("want one crash, the answer that was not recorded, and no names:\n%s", got)
	}
	if want := "In room 1, the nodes did not record every vote."; a.Headline != want {
		t.Errorf("the headline is %q, want %q", a.Headline, want)
	}
}

// TestAnswerWithoutMajority checks what the discussion says of an answer that no majority confirms.
func TestAnswerWithoutMajority(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	ada := c.joinAs("Ada", 1, "north")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	for _, id := range []string{"south", "harbour"} {
		c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": "cut", "capitals": []string{"north", id}})
	}
	ada.mustPost(503, "/seat/answer", object{"answer": "yes", "version": 1})
	story := c.discussion(t.Context(), true).Rooms[0].Story
	if !slices.ContainsFunc(story, func(m Message) bool {
		return m.Person == "Ada" && m.Text == "North accepts, but the move is not recorded: its node times out waiting for a quorum."
	}) {
		t.Errorf("the story is %+v, want Ada's answer", story)
	}
}

func TestIncidentsAreLimited(t *testing.T) {
	var s state
	for range 2 * mostIncidents {
		s.add(incident{Room: 1, Kind: "crash"})
		s.add(incident{Room: 2, Kind: notRecorded, Move: terms.Move{Verb: terms.VerbConsent}})
	}
	if one, two := s.incidentsIn(1), s.incidentsIn(2); len(one) != mostIncidents+1 || one[mostIncidents].Kind != notKept || len(two) != 1 {
		t.Errorf("the rooms have %d and %d incidents, want %d with a note, and the computer's move once", len(one), len(two), mostIncidents)
	}
}
