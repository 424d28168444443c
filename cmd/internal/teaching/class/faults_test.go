package class

import (
	"archive/zip"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// blame matches what a page must not say about a capital that a fault has kept from voting.
var blame = regexp.MustCompile(`(?i)not vote|not voted|no vote yet|nobody has voted|only on an earlier|asked again|had followed`)

// strike makes a fault or a repair in room 1.
func (c *testClass) strike(do string, capitals ...string) {
	c.t.Helper()
	c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": do, "capitals": capitals})
}

// isolate cuts or heals all links of a capital in room 1.
func (c *testClass) isolate(do, capital string) {
	c.t.Helper()
	for _, other := range c.seats {
		if other.ID != capital {
			c.strike(do, capital, other.ID)
		}
	}
}

// phoneOf returns what the phone of a student shows now.
func (c *testClass) phoneOf(name string) *SeatState {
	c.Class.mu.Lock()
	key := c.state.person(name).Keys[0]
	c.Class.mu.Unlock()
	return c.seatState(key).(*SeatState)
}

// insist sends a move until the nodes take it. On a busy computer, an election can outlast a move.
func (p *client) insist(t *testing.T, path string, body object) {
	t.Helper()
	body["sure"] = true
	for {
		if status, answer, err := p.post(path, body); status == 200 {
			return
		} else if status != 503 {
			t.Fatalf("POST %s %v: got %d %s %v", path, body, status, answer, err)
		}
	}
}

// debrief returns the discussion and its table of moves.
func (c *testClass) debrief() (*AfterState, string) {
	c.t.Helper()
	a := c.discussion(c.t.Context(), true)
	var table strings.Builder
	if err := a.write(&table, movesFile); err != nil {
		c.t.Fatal(err)
	}
	return a, table.String()
}

// wordOf returns what a text says beside a capital.
func wordOf(x *Text, capital string) string {
	for _, p := range x.Parties {
		if p.ID == capital {
			return p.Word
		}
	}
	return ""
}

// TestFaultIsNoChoice crashes or cuts off a node at a random point among amendments, and lets its
// student vote. The vote must stay private during the talks, be listed afterwards, and never be told
// as a choice not to vote.
func TestFaultIsNoChoice(t *testing.T) {
	t.Parallel()
	for _, seed := range depth.Seeds(20) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			c, phones := playing(t, "the-storm")
			order := random.Perm(len(c.seats))
			victim, amender := c.seats[order[0]], c.seats[order[1]].ID
			version := 1
			amend := func(times int) {
				for range times {
					signal := []string{"light", "horn", "radio"}[version%3]
					phones[amender].insist(t, "/seat/propose", object{"version": version, "values": object{"signal": signal}})
					version++
				}
			}
			if random.IntN(2) == 0 {
				phones[victim.ID].insist(t, "/seat/answer", object{"version": 1, "answer": "yes"})
				amend(1)
			}
			cause, repair := "down", func() { c.strike("restart", victim.ID) }
			if seed%2 == 0 {
				c.strike("crash", victim.ID)
			} else {
				c.isolate("cut", victim.ID)
				cause, repair = "quorum", func() { c.isolate("heal", victim.ID) }
			}
			amend(random.IntN(3))
			phone, before := c.phoneOf(victim.ID), c.wallState().Rooms[0]
			if !strings.Contains(phone.Machine, cause) {
				t.Errorf("the phone says %q, want the cause %q", phone.Machine, cause)
			}
			vote := object{"version": phone.Text.Version, "answer": []string{"yes", "no"}[random.IntN(2)], "sure": true}
			if got := phones[victim.ID].mustPost(503, "/seat/answer", vote); !strings.Contains(got, cause) {
				t.Errorf("the vote fails with %q, want the cause %q", got, cause)
			}
			if after := c.wallState().Rooms[0]; fmt.Sprint(before) != fmt.Sprint(after) {
				t.Errorf("the vote that was not recorded changes the projector view from\n%v to\n%v", before, after)
			}
			if seed%2 == 0 && random.IntN(2) == 0 { // after a cut, a leader's vote could still be recorded
				if repair(); c.phoneOf(victim.ID).Machine != "" {
					t.Errorf("after the repair, the phone says %q", c.phoneOf(victim.ID).Machine)
				}
			}
			for _, i := range order[2:4] {
				phones[c.seats[i].ID].insist(t, "/seat/answer", object{"version": version, "answer": "yes"})
			}
			if random.IntN(2) == 0 {
				c.desk.insist(t, "/desk/close", object{"room": 1})
				x := c.wallState().Rooms[0]
				if said := fmt.Sprint(x); blame.MatchString(wordOf(x, victim.ID)+x.Headline) || strings.Contains(said, "lost") {
					t.Errorf("during the talks, the projector view has %s", said)
				}
			}
			c.desk.mustPost(200, "/desk/end", object{})
			c.desk.insist(t, "/desk/close", object{"room": 1})

			screens := []*Text{c.wallState().Rooms[0], c.phoneOf(victim.ID).Text, c.phoneOf(amender).Text}
			for _, x := range screens {
				if word := wordOf(x, victim.ID); !strings.Contains(word, "lost") || blame.MatchString(word+x.Headline+x.Reason) {
					t.Errorf("a final screen says %q, %q, and of %s %q", x.Headline, x.Reason, victim.ID, word)
				}
			}
			a, table := c.debrief()
			said := strings.Join(slices.Concat([]string{a.Headline, a.Reason, a.Rooms[0].Result}, a.Questions, a.Rooms[0].Why), "\n")
			if blame.MatchString(said) || !strings.Contains(a.Reason, victim.Name) || strings.Contains(said+table, "deadline") {
				t.Errorf("the debrief says\n%s", said)
			}
			if !strings.Contains(table, fmt.Sprintf(",%s,%[1]s,not recorded,", victim.ID)) {
				t.Errorf("the table lacks the vote:\n%s", table)
			}
		})
	}
}

func TestOutages(t *testing.T) {
	for _, x := range []struct{ name, down, leader, cuts, want string }{
		{"a minority is down", "ab", "c", "", "map[a:down b:down]"},
		{"a majority is down", "abc", "d", "", "map[a:down b:down c:down d:no-quorum e:no-quorum]"},
		{"a relay reaches the leader", "", "a", "ab", "map[]"},
		{"the old leader is in the minority", "", "a", "ac ad ae bc bd be", "map[a:no-quorum b:no-quorum]"},
		{"one relay is not enough", "", "a", "ae be ce ad", "map[e:no-quorum]"},
	} {
		var machines []Machine
		for _, id := range strings.Split("abcde", "") {
			machines = append(machines, Machine{Name: Name{ID: id}, Votes: true, Up: !strings.Contains(x.down, id), Leader: id == x.leader})
		}
		var lines []Line
		for ends := range strings.FieldsSeq(x.cuts) {
			lines = append(lines, Line{ends[:1], ends[1:], true})
		}
		if got := fmt.Sprint(outagesOf(machines, lines)); got != x.want {
			t.Errorf("%s: got %s, want %s", x.name, got, x.want)
		}
	}
}

// TestNoChanceToVote checks a student who believes the phone, and does not try to vote. Nobody may
// say that this capital did not vote, even if its node is repaired after the vote has closed.
func TestNoChanceToVote(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-strait-exercise")
	c.strike("crash", "south")
	phones["north"].insist(t, "/seat/propose", object{"version": 1, "values": object{"observers": "un", "patrols": "2", "length": "180d"}})
	phones["harbour"].insist(t, "/seat/answer", object{"version": 2, "answer": "yes"})
	phones["south"].mustPost(503, "/seat/propose", object{"version": 1, "values": object{"patrols": "2"}})
	c.desk.insist(t, "/desk/close", object{"room": 1})
	c.strike("restart", "south")
	c.desk.mustPost(200, "/desk/end", object{})
	if x := c.wallState().Rooms[0]; wordOf(x, "south") != "its node was down" || blame.MatchString(x.Headline+x.Reason) {
		t.Errorf("the projector view has %v, want that South's node was down", x)
	}
	a, table := c.debrief()
	if said := a.Reason + strings.Join(a.Questions, " "); !strings.Contains(a.Reason, "its node was down") || strings.Contains(said, "not sign it?") {
		t.Errorf("the debrief says %q, want the fault and no blame", said)
	}
	if !strings.Contains(table, "South proposes a new version, but the move is not recorded: its node is down.") {
		t.Errorf("the table lacks South's proposal:\n%s", table)
	}
}

// TestPromise lets Forest ask for two changes, which Lake makes one after the other.
func TestPromise(t *testing.T) {
	t.Parallel()
	no := object{"version": 2, "answer": "no", "terms": []string{"watch"}}
	type phones = map[string]*client
	for _, x := range []struct {
		name    string
		between func(c *testClass, p phones) // after the first change
		down    bool                         // Forest's node is down at the second change
		accepts bool
	}{
		{name: "two amendments", accepts: true},
		{name: "after the repair", down: true, accepts: true},
		{name: "a later vote", between: func(c *testClass, p phones) { p["forest"].insist(c.t, "/seat/answer", no) }},
		{name: "a later vote that is lost", down: true, between: func(_ *testClass, p phones) { p["forest"].mustPost(503, "/seat/answer", no) }},
		{name: "a closed vote", between: func(c *testClass, _ phones) { c.desk.insist(c.t, "/desk/close", object{"room": 1}) }},
		{name: "another change", between: func(c *testClass, p phones) {
			p["coast"].insist(c.t, "/seat/propose", object{"version": 2, "values": object{"length": "90d"}})
		}},
	} {
		t.Run(x.name, func(t *testing.T) {
			t.Parallel()
			c, p := playing(t, "the-pass")
			p["forest"].insist(t, "/seat/answer", object{"version": 1, "answer": "if", "values": object{"watch": "drones", "zone": "10"}})
			p["lake"].insist(t, "/seat/propose", object{"version": 1, "values": object{"watch": "drones"}})
			if own, other := c.phoneOf("forest").AcceptIf, c.phoneOf("lake").AcceptIf; !strings.Contains(own, "10") || other != "" {
				t.Errorf("Forest's phone shows %q, and Lake's %q; want the missing change, only for Forest", own, other)
			}
			if x.down {
				c.strike("crash", "forest")
			}
			if x.between != nil {
				x.between(c, p)
			}
			p["lake"].insist(t, "/seat/propose", object{"version": c.phoneOf("lake").Text.Version, "values": object{"zone": "10"}})
			if x.down {
				c.advance(2)
				c.strike("restart", "forest")
				for c.advance(1); x.accepts && c.phoneOf("forest").AcceptIf != ""; { // an election can outlast the first try
					c.advance(1)
				}
			}
			phone := c.phoneOf("forest")
			waits := phone.AcceptIf != "" && phone.AcceptIf != promiseEnded
			if accepts := phone.Text.Answer == "yes"; accepts != x.accepts || waits != (x.name == "another change") {
				t.Errorf("Forest's answer is %q, and its phone shows %q", phone.Text.Answer, phone.AcceptIf)
			}
			if _, table := c.debrief(); x.down && strings.Count(table, "its node is down") != 1 {
				t.Errorf("want one vote that was not recorded:\n%s", table)
			}
		})
	}
}

// TestWhatDecided checks that the debrief names the veto and the teacher, and no deadline.
func TestWhatDecided(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-pass")
	for _, id := range []string{"forest", "ridge"} {
		phones[id].insist(t, "/seat/answer", object{"version": 1, "answer": "no", "terms": []string{"watch"}})
	}
	c.desk.mustPost(200, "/desk/end", object{})
	a, table := c.debrief()
	for _, want := range []string{"The teacher close", "Forest vetoes because of", "Ridge says no because of"} {
		if !strings.Contains(a.Rooms[0].Result, want) || !strings.Contains(table, want) {
			t.Errorf("want %q in the result %q and in the table\n%s", want, a.Rooms[0].Result, table)
		}
	}
	if a.Headline != "In room 1, Forest vetoed the plan." {
		t.Errorf("the headline is %q, want Forest's veto", a.Headline)
	}
}

// TestClassOfEarlierRelease continues a class that 0.19.0 saved. There the teacher closed a vote, Cove
// accepted version 2 on a condition, and Reef's vote was lost.
func TestClassOfEarlierRelease(t *testing.T) {
	t.Parallel()
	saved, err := zip.OpenReader("testdata/bd919b08-class.zip") // written by that release; never rewrite it
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = saved.Close() }()
	_, text, err := scenarios.Open("the-storm")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassWith(t, text, 1)
	c.options.Folder = filepath.Join(c.options.Folder, "earlier")
	if err := os.CopyFS(c.options.Folder, saved); err != nil {
		t.Fatal(err)
	}
	c.restart()
	if got := c.phoneOf("Student cove").AcceptIf; !strings.Contains(got, "Light") || !strings.Contains(got, "Sunset") {
		t.Errorf("Cove's phone shows %q, want its condition", got)
	}
	if err := c.end(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	_, table := c.debrief()
	for _, want := range []string{",clock,The vote closes.", "Student reef,not recorded,", "Student cove,conditional consent,"} {
		if !strings.Contains(table, want) {
			t.Errorf("the table lacks %q:\n%s", want, table)
		}
	}
	if got := wordOf(c.wallState().Rooms[0], "reef"); got != "its vote was lost to a fault" {
		t.Errorf("the projector view says of Reef: %q", got)
	}
}

func TestPhoneShowsOnlyADraftThatDiffers(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-dam")
	draft := func(id, water string) {
		phones[id].mustPost(200, "/seat/draft", object{"values": object{"water": water}})
	}
	check := func(when, id string, want bool) {
		t.Helper()
		if got := c.phoneOf(id).Draft; (got != nil) != want {
			t.Errorf("%s, the phone of %s has the draft %v", when, id, got)
		}
	}
	draft("delta", "50")
	check("at first", "delta", true)
	phones["upland"].insist(t, "/seat/propose", object{"version": 1, "values": object{"water": "50"}})
	check("after the same proposal", "delta", false)
	if word := c.deskState().(*DeskState).Rooms[0].Seats[1].Word; word == "is drafting" {
		t.Errorf("the desk says that Delta %s", word)
	}
	draft("upland", "20")
	c.runOut()
	check("at 0:00", "upland", false)
	c.desk.mustPost(200, "/desk/clock", object{"do": "add", "seconds": 300})
	check("with more time", "upland", true)
	phones["delta"].insist(t, "/seat/answer", object{"version": 2, "answer": "yes"})
	check("after the signing", "upland", false)
}

func TestDebriefHasTheTermsOfProposals(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-dam")
	c.desk.insist(t, "/desk/close", object{"room": 1})
	phones["delta"].insist(t, "/seat/propose", object{"version": 1, "values": object{"water": "50"}})
	_, table := c.debrief()
	if !regexp.MustCompile(`,propose,.*70 percent(?s:.*),propose,.*50 percent`).MatchString(table) {
		t.Errorf("want proposals of 70 and 50 percent in\n%s", table)
	}
}

func TestDebriefHasTheOutagesAtTheEndOfVoting(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string]bool{
		"crash over restart":          true,
		"crash over restart end":      true,
		"crash pause restart end":     true,
		"crash end restart":           true,
		"crash over restart more end": false,
		"over crash end":              false,
	} {
		t.Run(steps, func(t *testing.T) {
			t.Parallel()
			c, _ := playing(t, "the-storm")
			for step := range strings.FieldsSeq(steps) {
				switch step {
				case "over":
					c.runOut()
				case "pause":
					c.desk.mustPost(200, "/desk/clock", object{"do": "pause"})
				case "more":
					c.desk.mustPost(200, "/desk/clock", object{"do": "add", "seconds": 300})
					c.advance(5)
				case "end":
					c.desk.mustPost(200, "/desk/end", object{})
				default:
					c.strike(step, "reef")
				}
			}
			if a, _ := c.debrief(); strings.Contains(a.Rooms[0].Result, "its node was down") != want {
				t.Errorf("the result is %q; want the outage in it: %v", a.Rooms[0].Result, want)
			}
		})
	}
}

func TestDeskCountsDelayFromTheRepair(t *testing.T) {
	t.Parallel()
	c, _ := playing(t, "the-storm")
	c.strike("crash", "reef")
	c.isolate("cut", "cove")
	c.advance(240)
	c.isolate("heal", "cove")
	c.advance(120)
	c.strike("restart", "reef")
	c.advance(60)
	want := map[string]int{"reef": 1, "cove": 3, "cape": 7, "dune": 7, "fjord": 7}
	for _, seat := range c.deskState().(*DeskState).Rooms[0].Seats {
		if seat.Minutes != want[seat.ID] {
			t.Errorf("the desk has waited %d minutes for %s, want %d", seat.Minutes, seat.ID, want[seat.ID])
		}
	}
}

func TestCloseWithoutTheProposer(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, format := range []string{"format: 1", "format: 2"} {
		c := newTestClassWith(t, []byte(strings.NewReplacer("format: 1", format, ", window: 1m", "").Replace(string(text))), 1)
		c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
		c.strike("crash", c.rooms[0].table("").Plan.Proposer)
		if status, answer, _ := c.desk.post("/desk/close", object{"room": 1}); status != 200 {
			t.Errorf("%s: got %d %s", format, status, answer)
		}
	}
}
