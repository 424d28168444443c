package class

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

// TestComputerBargains lets a student play Delta, who refuses every text with less than 50 percent
// and makes no offer. The computer's offers for Upland must rise to that, and leave time to read each.
func TestComputerBargains(t *testing.T) {
	t.Parallel()
	_, text, err := scenarios.Open("the-dam")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassWith(t, text, 1)
	sam := c.joinAs("Sam", 1, "delta")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	r := c.rooms[0]
	for answered, seconds := 1, 0; r.table("").Plan.Outcome == terms.Open && seconds < c.state.Total; seconds += 10 {
		c.advance(10)
		if v := r.table("").Plan; v.Version > answered && v.Outcome == terms.Open {
			answer := object{"answer": "no", "version": v.Version}
			if bargain.ValueIn(v.Terms, "water").Quantity >= terms.Int(50) {
				answer["answer"] = "yes"
			}
			sam.mustPost(200, "/seat/answer", answer)
			answered = v.Version
		}
	}
	talks := bargain.Read(r.record())[0]
	if water := bargain.ValueIn(talks.Last().Text, "water"); talks.Outcome != terms.Adopted || len(talks.Versions) < 3 || water.Quantity > terms.Int(60) {
		t.Errorf("version %d, with %s percent, is %s; want several offers, and a deal on 50 or 60", len(talks.Versions), water, talks.Outcome)
	}
	for i, v := range talks.Versions[1:] {
		if after := v.At.Sub(talks.Versions[i].At); v.By != "upland" || int(after) < c.state.Total/computerRounds {
			t.Errorf("%s offers version %d after %s, want the computer, after a twelfth of the talk or more", v.By, v.Number, after)
		}
	}
}

// straitClass returns a class in which students play North and Harbour, and North has proposed the
// best text of the teacher's notes. It is worth 70 points to South, which walks away below 55.
func straitClass(t *testing.T) (c *testClass, harbour *client) {
	t.Helper()
	_, text, err := scenarios.Open("the-strait-exercise")
	if err != nil {
		t.Fatal(err)
	}
	c = newTestClassWith(t, text, 1)
	north, harbour := c.joinAs("Ada", 1, "north"), c.joinAs("Kofi", 1, "harbour")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	north.mustPost(200, "/seat/propose", object{"version": 1, "values": object{"observers": "un", "patrols": "2", "ports": "open", "length": "180d"}})
	return c, harbour
}

// TestComputerGivesIn checks that the computer says "not yet" under its own name, and accepts once
// all students have.
func TestComputerGivesIn(t *testing.T) {
	t.Parallel()
	c, harbour := straitClass(t)
	c.advance(60)
	c.wall.await("South (the computer) says “not yet”.", "rooms", 0, "headline")
	harbour.await(true, "text", "answers", "south", "notYet")
	harbour.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 2})
	c.desk.mustPost(200, "/desk/end", object{})
	a := c.discussion(t.Context(), false)
	if want := "The computer accepted on behalf of South."; a.Rooms[0].Symbol != recap.Yes || !strings.HasSuffix(a.Rooms[0].Result, want) {
		t.Errorf("the room ends with %q, want a signature and %q", a.Rooms[0].Result, want)
	}
	if table := string(c.desk.get("/after/moves.csv?names=no")); !strings.Contains(table, "south,the computer,consent") {
		t.Errorf("the table does not name the computer:\n%s", table)
	}
}

// TestComputerKeepsItsLimit lets all students accept a text that South must refuse.
func TestComputerKeepsItsLimit(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	phones := []*client{c.joinAs("Ada", 1, "north"), c.joinAs("Kofi", 1, "harbour")}
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	for _, p := range phones {
		p.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 1})
	}
	c.advance(60)
	c.wall.await("South (the computer) says no.", "rooms", 0, "headline")
	c.desk.mustPost(200, "/desk/end", object{})
	if a := c.discussion(t.Context(), true); !strings.Contains(a.Reason, "South (the computer) says no") {
		t.Errorf("the discussion begins with %q and %q, want the computer's no", a.Headline, a.Reason)
	}
}

// TestStudentsAreNotBlamed ends a class in which all students have accepted, but the computer could
// not: its machine is down.
func TestStudentsAreNotBlamed(t *testing.T) {
	t.Parallel()
	c, harbour := straitClass(t)
	c.advance(60)
	c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": "crash", "capitals": []string{"south"}})
	harbour.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 2})
	c.advance(30)
	c.desk.mustPost(200, "/desk/end", object{})
	a := c.discussion(t.Context(), true)
	all := strings.Join(a.Questions, "\n")
	if strings.Contains(all, "not sign it?") || !strings.Contains(all, "South (the computer) voted again: its no was recorded, but its later yes was not.") || !strings.Contains(all, "1 move that was not recorded") {
		t.Errorf("the questions are\n%s\nwant the one answer that was not recorded, and no blame", all)
	}
}
