package web_test

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// enterLate gives the page a function that enters an address. Before the event arrives, the function
// writes the old address back, as the player and the stage can do from a timer.
const enterLate = `(window.enterLate = (address) => new Promise((done) => {
	const before = location.href;
	addEventListener("hashchange", () => done(), {once: true});
	location.href = address;
	history.replaceState(null, "", before);
}), 0)`

func TestALateWriteToTheAddressLosesNoLink(t *testing.T) {
	t.Run("a moment", func(t *testing.T) {
		p, _ := openRun(t, pact(t))
		browser.Eval[int](p, enterLate)
		const clock = `document.querySelector(".run-tab .clock").textContent`
		mustGive(t, p, []trial{{`enterLate("#at=2").then(() => ` + clock + `)`, "Day 2"}})
	})
	t.Run("a file", func(t *testing.T) {
		p, _ := openRun(t, pact(t))
		browser.Eval[int](p, enterLate)
		browser.Eval[int](p, `parley.linkTo("# another file").then(enterLate).then(() => 0)`)
		p.Await(`document.querySelector("dialog")?.textContent.includes("This page edits only strait.yaml")`)
	})
	t.Run("the stage", func(t *testing.T) {
		p := openStage(t, 1280, 720)
		browser.Eval[int](p, enterLate)
		mustGive(t, p, []trial{
			{`visit(() => enterLate("#stage=parted.20.n20"))`, "London steps down"},
			{`location.hash`, "#stage=parted.20.n20"},
		})
	})
}
