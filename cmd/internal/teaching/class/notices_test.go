//go:build !short

package class

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// typeCode replaces the digits in the field for the code.
func typeCode(p *browser.Tab, digits string) {
	browser.Eval[bool](p, fmt.Sprintf(`((el) => (el.value = %q, el.dispatchEvent(new Event("input"))))(document.querySelector("#code"))`, digits))
}

func TestCodePageLearnsOfTheEnd(t *testing.T) {
	c := newTestClass(t, 1)
	p := browser.Open(t, c.address, 390, 844, false)
	typeCode(p, "12")
	c.stopUntil(func() { p.Await(hasText("No connection")) })
	p.Await(`document.querySelector("#code").value === "12" && !` + hasText("No connection"))
	if err := c.end(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	p.Await(hasText("The class has ended."))
}

// TestCodeWaitsForTheServer types the code while the class is stopped. Nobody has to type it again.
func TestCodeWaitsForTheServer(t *testing.T) {
	c := newTestClass(t, 1)
	p := browser.Open(t, c.address, 390, 844, false)
	c.stopUntil(func() {
		typeCode(p, c.code)
		p.Await(`document.querySelector(".notice:not([hidden])") !== null`)
	})
	p.Await(hasText("Who are you?") + ` && document.querySelector(".notice:not([hidden])") === null`)
}

// TestPhoneTellsOfRepair follows the advice of the phone after a crash and after a lost quorum.
func TestPhoneTellsOfRepair(t *testing.T) {
	c := newTestClass(t, 1)
	p := browser.Open(t, c.address+"/"+c.code, 390, 844, false)
	tap := func(selector string) {
		p.Await(fmt.Sprintf(`document.querySelector(%q) !== null`, selector))
		browser.Eval[int](p, fmt.Sprintf(`(document.querySelector(%q).click(), 0)`, selector))
	}
	fault := func(do string, capitals ...string) {
		c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": do, "capitals": capitals})
	}
	back, works := hasText("Your node is back."), hasText("Voting works again.")
	browser.Eval[string](p, `document.querySelector("#name").value = "Mina"`)
	tap("[value=south]")
	tap(".wide")
	tap("button[data-tab=text]")

	fault("crash", "south")
	p.Await(hasText("South's node is down."))
	fault("restart", "south")
	p.Await(back + " && !" + works) // the talks have not started
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})

	fault("crash", "south")
	p.Await(hasText("South's node is down.") + " && !" + back)
	tap(".acts .yes")
	tap("dialog[open] .main") // the plan is below South's walk-away
	p.Await(hasText("The move was not recorded"))
	fault("restart", "south")
	p.Await(works + " && " + hasText("The move was not recorded")) // Mina must still learn that her vote is missing

	fault("cut", "south", "north")
	fault("cut", "south", "harbour")
	p.Await(hasText("cannot reach a quorum") + " && !" + works)
	fault("heal", "south", "north")
	fault("heal", "south", "harbour")
	p.Await(works)
	tap(".acts .yes")
	tap("dialog[open] .main")
	c.desk.await("yes", "rooms", 0, "seats", 1, "sign")
	p.Await("!" + back)
}
