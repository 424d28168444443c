package web_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/sim/report/page/browser"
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
