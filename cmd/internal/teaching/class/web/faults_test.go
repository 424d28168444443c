package web_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestFaultsAmongManyParties checks that the wall does not count a fault as "has not voted".
func TestFaultsAmongManyParties(t *testing.T) {
	s := newFakeServer(t)
	s.states["wall"]["rooms"] = s.states["wall"]["rooms"].([]any)[3:4]
	room, parties, faults := valueAt(s.states["wall"], "rooms", 0).(object), []any{}, object{}
	for i, fault := range []string{"down", "down", "no-quorum", "lost", "unknown", "unknown", "unknown"} {
		parties = append(parties, object{"id": fmt.Sprint(i), "name": fmt.Sprint(i), "sign": "none"})
		faults[fmt.Sprint(i)] = fault
	}
	room["parties"], room["faults"], room["answers"] = parties, faults, object{}
	p := browser.Open(t, s.URL+"/wall", 1280, 720, false)
	const want = "3have no vote recorded,1vote was lost,2with their nodes down,1cut off from a quorum"
	p.Await(fmt.Sprintf(`[...document.querySelectorAll(".seats li > span:last-child")].map((e) => e.textContent).join() === %q`, want))
}

func TestMenuOfEmptySeat(t *testing.T) {
	s := newFakeServer(t)
	seat := valueAt(s.states["desk"], "rooms", 0, "seats", 0).(object)
	seat["people"], seat["policy"] = []any{}, true
	p := browser.Open(t, s.URL+"/desk", 1440, 900, false)
	click(p, ".more .btn")
	p.Await(`document.querySelector("dialog[open]")?.textContent.includes("Nobody sits here") === true`)
}

// TestPhoneDuringOutage checks the phone of a student with a very wide name, whose node is down.
func TestPhoneDuringOutage(t *testing.T) {
	s := newFakeServer(t)
	state, name := s.states["seat"], strings.Repeat("W", 30)
	state["person"], state["pen"], state["others"], state["draft"] = name, name, []any{}, nil
	state["machine"] = "Your node is down."
	text := valueAt(state, "text").(object)
	text["answer"], text["answers"] = "yes", object{}
	text["parties"] = []any{object{"id": valueAt(state, "seat", "id"), "name": "Cape", "sign": "yes", "word": "accepts"}}
	p := openOnPhone(t, s, "/4271")
	p.Await(`document.querySelector(".parties .sr")?.textContent === " (Cape: accepts)"`)
	p.Await(`document.querySelector(".head time").getBoundingClientRect().right <= 390`)
	p.Await(`document.querySelector(".acts .yes") !== null && !document.body.textContent.includes("You can change your vote")`)
}

// TestTimelineMarks checks that the end of a vote is not drawn as a new version.
func TestTimelineMarks(t *testing.T) {
	s := newFakeServer(t)
	state := s.states["after"]
	state["texts"], state["sheets"], state["rooms"] = []any{}, []any{}, state["rooms"].([]any)[:1]
	valueAt(state, "rooms", 0).(object)["story"] = []any{
		object{"minute": 1, "text": "amended", "sign": "none", "isVersion": true},
		object{"minute": 2, "text": "crashed", "sign": "machine"},
		object{"minute": 2, "text": "closed", "sign": "none"},
	}
	p := browser.Open(t, s.URL+"/after", 1440, 900, false)
	p.Await(`[...document.querySelectorAll(".strip button")].map((e) => e.ariaLabel).join() === "Minute 1: amended,Minute 2: crashed"`)
}
