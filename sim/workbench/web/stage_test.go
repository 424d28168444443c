package web_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/internal/stage"
	"github.com/parley-sim/parley/sim/live"
	"github.com/parley-sim/parley/sim/report/page/browser"
	"github.com/parley-sim/parley/sim/workbench/web"
)

// lecturer gives the page functions that press, wait for the step, and return its sentence.
const lecturer = `(() => {
	const said = async () => (await parley.stage.turns, document.querySelector(".stage-says").textContent);
	window.button = (words, part = ".stage") => ([...document.querySelectorAll(part + " button")].find((b) => b.textContent === words).click(), said());
	window.key = (key) => (document.body.dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true})), said());
	window.wire = (name) => (document.querySelector('.stage [aria-label^="' + name + '"]').dispatchEvent(new MouseEvent("click")), said());
	window.isOver = () => document.querySelector(".stage-steps").textContent.includes("The end of the scene");
	return said();
})()`

// openStage opens the stage as `parley stage` does.
func openStage(t *testing.T) *browser.Tab {
	t.Helper()
	server, err := live.Stage(t.Context(), web.WriteStage)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	p := browser.Open(t, server.Address, 1280, 720, false)
	t.Cleanup(func() { p.MustBeClean(server.Address) })
	browser.Eval[string](p, lecturer)
	return p
}

// misfits lists what is outside its place, or too small for a lecture.
const misfits = `[...document.querySelectorAll(".stage, .stage :is(.card, .bar, footer, .stage-says, .stage-presses div, .box b)")]
	.filter((el) => el.scrollHeight > el.clientHeight + 2 || el.scrollWidth > el.clientWidth + 1).map((el) => el.className + ": " + el.textContent)
	.concat([...document.querySelectorAll(".stage *")].filter((el) => parseFloat(getComputedStyle(el).fontSize) < 14).map((el) => "small: " + el.textContent)).join("\n")`

// TestScenesInTheBrowser plays each scene 20 times with Next alone, and looks at each step once.
func TestScenesInTheBrowser(t *testing.T) {
	tabs, times := 4, 5 // a test has only so long for one tab
	if testing.Short() {
		tabs, times = 1, 1
	}
	for _, scene := range stage.Scenes() {
		want, err := os.ReadFile("../../internal/stage/testdata/" + scene.ID + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		play := fmt.Sprintf(`(async () => {
			let all = await button(%q, ".scenes") + "\n";
			for (let i = 0; i < 60 && !isOver(); i++) all += await button("Next") + "\n";
			return all;
		})()`, scene.Title)
		for tab := range tabs {
			t.Run(scene.ID, func(t *testing.T) {
				p := openStage(t)
				browser.Eval[string](p, `document.body.style.visibility = "hidden"`) // to paint 2,000 steps takes minutes
				for range times {
					if got := browser.Eval[string](p, play); got != string(want) {
						t.Fatalf("the scene is:\n%s\nwant:\n%s", got, want)
					}
				}
				if tab == 0 {
					lookBack(t, p, strings.Count(string(want), "\n"))
				}
			})
		}
	}
}

// lookBack goes back through the steps of a scene, each of which must fit the window.
func lookBack(t *testing.T, p *browser.Tab, steps int) {
	browser.Eval[string](p, `document.body.style.visibility = ""`)
	for range steps {
		step := browser.Eval[string](p, `key("ArrowLeft")`)
		if wrong := browser.Eval[string](p, misfits); wrong != "" {
			t.Fatalf("at the step %q, this does not fit:\n%s", step, wrong)
		}
	}
	p.MustBeLegible(t.Name(), ".stage")
}

func TestPressesOnTheStage(t *testing.T) {
	p := openStage(t)
	const onCapital, plan = `, ".stage-presses")`, `document.querySelector(".stage-plan").textContent`
	for _, step := range []struct{ do, want string }{
		{`wire("Line between London and Kyiv")`, "The line between London and Kyiv is cut."},
		{`wire("Line between London and Kyiv")`, "The line between London and Kyiv works again."},
		{`(wire("Machine of Paris"), button("Veto"` + onCapital + `)`, "Paris's veto is on its way to London"},
		{`button("Lose the next message")`, "Paris's veto does not reach London"},
		{`button("Veto"` + onCapital, "Paris's veto is on its way to London"},
		{`key("PageDown")`, "London stores Paris's veto as entry 4"},
		{plan, "open"},
		{`button("Run on")`, "Paris's veto counts now, and stops the plan."},
		{plan, "stopped"},
		{`key("PageUp")`, "London learns that Paris has entry 4"},
		{plan, "open"},
		{`key("ArrowRight")`, "stops the plan"},
		{`button("Back")`, "London learns that Paris has entry 4"},
		{`button("Lift veto"` + onCapital, "Paris's lifting of a veto is on its way"}, // a press acts on the present
		{`button("Back")`, "stops the plan"},
		{`(button("Next"), button("Run on"))`, "and the plan is open."},
		{`button("Time out"` + onCapital, "Paris begins term 3"},
		{`button("Cut off"` + onCapital, "Paris is cut off"},
		{`button("Reconnect"` + onCapital, "All lines of Paris work again."},
		{`button("Crash"` + onCapital, "Paris crashes."},
		{`button("Restart"` + onCapital, "Paris starts again, as a follower in term 3."},
		{`button("Start again")`, "London leads in term 2"},
	} {
		if got := browser.Eval[string](p, step.do); !strings.Contains(got, step.want) {
			t.Fatalf("%s gives %q, want %q in it", step.do, got, step.want)
		}
	}
}
