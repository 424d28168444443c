package class

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/scenarios"
)

// playing starts a scenario of the library with a student at each seat of one room. The phones are
// by seat.
func playing(t *testing.T, id string) (*testClass, map[string]*client) {
	t.Helper()
	_, text, err := scenarios.Open(id)
	if err != nil {
		t.Fatal(err)
	}
	c, phones := newTestClassWith(t, text, 1), map[string]*client{}
	for _, seat := range c.seats {
		phones[seat.ID] = c.joinAs(seat.ID, 1, seat.ID)
	}
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	return c, phones
}

// runOut lets the time of the talk end.
func (c *testClass) runOut() {
	c.t.Helper()
	c.desk.mustPost(200, "/desk/clock", object{"do": "add", "seconds": -mostSeconds})
	c.advance(2)
	c.wall.await("over", "clock", "phase")
}

// TestPass checks that the discussion is about the capital that the others have left out.
func TestPass(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-pass")
	phones["ridge"].await([]any{"coast", "forest", "lake"}, "text", "vetoes")
	phones["lake"].mustPost(200, "/seat/propose", object{"version": 1, "values": object{"watch": "drones", "zone": "10", "length": "90d"}})
	phones["ridge"].await("Lake", "text", "changed", "watch")
	if changed := phones["ridge"].stateAt("text", "changed").(object); len(changed) != 3 || changed["tolls"] != nil {
		t.Errorf("the new text marks %v as changed, want the watch, the zone and the length", changed)
	}
	phones["ridge"].mustPost(200, "/seat/answer", object{"version": 2, "answer": "no", "terms": []string{"tolls"}})
	c.wall.await("Ridge says no.", "rooms", 0, "headline")
	for _, id := range []string{"coast", "forest"} {
		phones[id].mustPost(200, "/seat/answer", object{"version": 2, "answer": "yes"})
	}
	c.desk.mustPost(200, "/desk/end", object{})
	a := c.discussion(t.Context(), true)
	if a.Headline != "Room 1 signed without Ridge." || !strings.Contains(a.Reason, "worth 35 points to Ridge, whose walk-away value is 50") || a.Axis != "ridge" {
		t.Errorf("the discussion says %q %q, with the axis %q; want that room 1 signed without Ridge, why, and Ridge on an axis", a.Headline, a.Reason, a.Axis)
	}
}

// TestCouncil checks that the wall and the discussion say veto where the rule gives one, and that a
// vote which is won when the time is up is signed.
func TestCouncil(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-council")
	no, yes := object{"version": 1, "answer": "no", "terms": []string{"mission"}}, object{"version": 1, "answer": "yes", "sure": true}
	phones["swan"].mustPost(200, "/seat/answer", no)
	c.wall.await("Swan says no.", "rooms", 0, "headline")
	phones["birch"].mustPost(200, "/seat/answer", no)
	c.wall.await("Birch vetoes.", "rooms", 0, "headline")
	for id, p := range phones {
		if id != "birch" && id != "swan" && id != "cedar" {
			p.mustPost(200, "/seat/answer", yes)
		}
	}
	c.desk.mustPost(200, "/desk/close", object{"room": 1})
	c.wall.await("Vetoed", "rooms", 0, "state")
	c.wall.await("Birch vetoes.", "rooms", 0, "headline")
	if a := c.discussion(t.Context(), true); a.Headline != "In room 1, Birch vetoed the plan." || !strings.Contains(a.Rooms[0].Result, "Birch vetoes because of") || !strings.Contains(a.Rooms[0].Result, "Swan says no") {
		t.Errorf("the discussion says %q and %q, want Birch's veto and Swan's no", a.Headline, a.Rooms[0].Result)
	}

	phones["swan"].mustPost(200, "/seat/propose", object{"version": 1, "values": object{"mission": "police"}, "sure": true})
	yes["version"] = 2
	for id, p := range phones {
		if id != "cedar" {
			p.mustPost(200, "/seat/answer", yes)
		}
	}
	c.runOut()
	c.wall.await("Signed", "rooms", 0, "state")
}

// TestMoreTime checks that more time after 0:00 continues a vote with the answers that it has.
func TestMoreTime(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-strait-exercise")
	phones["harbour"].mustPost(200, "/seat/answer", object{"version": 1, "answer": "if", "values": object{"ports": "grain", "length": "360d"}, "sure": true})
	c.wall.awaitState("the wall has the condition in words", func(state any) bool {
		return strings.Contains(fmt.Sprint(valueAt(state, "rooms", 0, "parties", 2, "word")), "360 days")
	}, "rooms", 0, "parties", 2, "word")
	phones["north"].mustPost(200, "/seat/propose", object{"version": 1, "values": object{"observers": "un", "patrols": "2", "length": "180d"}})
	yes := object{"version": 2, "answer": "yes"}
	phones["south"].mustPost(200, "/seat/answer", yes)
	c.runOut()
	c.wall.await("No agreement", "rooms", 0, "state")
	phones["harbour"].mustPost(409, "/seat/answer", yes)
	c.desk.mustPost(200, "/desk/clock", object{"do": "add", "seconds": 300})
	c.wall.await("Version 2", "rooms", 0, "state")
	phones["harbour"].mustPost(200, "/seat/answer", yes)
	c.wall.await("Signed", "rooms", 0, "state")
}

// TestNothingLost checks that the saved files have every student, note and piece of news, also if
// another room has sent as many notes as it can.
func TestNothingLost(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 2)
	c.joinAs("Bo", 1, "south").mustPost(200, "/seat/note", object{"to": "north", "text": "Grain for boats?"})
	c.joinAs("Dalia", 1, "south")
	c.joinAs("Gone", 1, "north")
	newClient(t, c.address).mustPost(200, "/sit", object{"code": c.code, "person": "Zoë"})
	c.desk.mustPost(200, "/desk/seat", object{"do": "remove", "person": "Gone"})
	c.desk.mustPost(200, "/desk/news", object{"to": "1/south", "text": "Fog at sea."})
	chatty := c.joinAs("Chatty", 2, "south")
	_ = c.change(func(s *state) error {
		for range mostNotes - 1 {
			s.Notes = append(s.Notes, Message{Room: 2, From: "south", To: "all", Text: "Hello"})
		}
		return nil
	})
	chatty.mustPost(200, "/seat/note", object{"to": "all", "text": "The last one."})
	chatty.mustPost(409, "/seat/note", object{"to": "all", "text": "One too many."})
	for _, file := range []string{pageFile, movesFile} {
		with, without := string(c.desk.get("/after/"+file)), string(c.desk.get("/after/"+file+"?names=no"))
		for word, isName := range map[string]bool{"Dalia": true, "Gone": true, "Zoë": true, "Chatty": true, "Grain for boats?": false, "The last one.": false, "Fog at sea.": false, "South in room 1": false} {
			if !strings.Contains(with, word) || strings.Contains(without, word) == isName {
				t.Errorf("%s has %q: %t, and without names: %t", file, word, strings.Contains(with, word), strings.Contains(without, word))
			}
		}
		if file == movesFile && !strings.HasPrefix(with, "\ufeffminute,") {
			t.Errorf("the table begins with %.10q, want a byte order mark", with)
		}
	}
}

// TestStoredState checks that the state which release e3f340bc wrote opens whole, and that the
// state of a newer program is refused and stays as it is.
func TestStoredState(t *testing.T) {
	t.Parallel()
	old, err := os.ReadFile("testdata/e3f340bc-state.json") // written by that release; never rewrite it
	if err != nil {
		t.Fatal(err)
	}
	var before map[string]any
	if err := json.Unmarshal(old, &before); err != nil {
		t.Fatal(err)
	}
	// open stores a state, opens and closes the class, and returns the state that is stored then.
	open := func(state []byte) (after []byte, opened error) {
		o := Options{Scenario: before["Scenario"].(string), Folder: t.TempDir(), anyPort: true}
		store, err := disk.Open(filepath.Join(o.Folder, "class"), nil)
		if err != nil || errors.Join(store.Stable.Set([]byte(stateKey), state), store.Close()) != nil {
			t.Fatal("the state cannot be stored", err)
		}
		c, opened := Open(t.Context(), o)
		if opened == nil {
			opened = c.Close()
		}
		if store, err = disk.Open(filepath.Join(o.Folder, "class"), nil); err != nil {
			t.Fatal(err)
		}
		after, err = store.Stable.Get([]byte(stateKey))
		if err := errors.Join(err, store.Close()); err != nil {
			t.Fatal(err)
		}
		return after, opened
	}
	stored, err := open(old)
	var after map[string]any
	if err := errors.Join(err, json.Unmarshal(stored, &after)); err != nil || after["Version"] != 1.0 {
		t.Fatalf("got the version %v and the error %v, want version 1, which keeps the reading of the scenario", after["Version"], err)
	}
	for _, key := range []string{"Scenario", "Code", "Rooms", "Phase", "Total", "Elapsed", "People", "Seats", "Notes", "NotesOn", "News", "Requests"} {
		if fmt.Sprint(before[key]) != fmt.Sprint(after[key]) || before[key] == nil {
			t.Errorf("%s was %v, and is %v", key, before[key], after[key])
		}
	}
	for _, newer := range []string{`{"Version": 3, "People": "of another type"}`, `{"Version": 1, "Edition": 99}`} {
		stored, err := open([]byte(newer))
		if !errors.As(err, new(*InputError)) || !strings.Contains(err.Error(), "newer version of Parley") || !bytes.Equal(stored, []byte(newer)) {
			t.Errorf("the state %s: got the error %v and the state %s; want a refusal, and no change", newer, err, stored)
		}
	}
}
