package web_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
)

const endGrip = `document.querySelector('[role=slider][aria-label="End of the network partition"]')`

func openLostVeto(t *testing.T, width int64) (*browser.Tab, string) {
	t.Helper()
	_, text, err := scenarios.Open("lost-veto")
	if err != nil {
		t.Fatal(err)
	}
	p, _ := openEditor(t, func(string) string { return string(text) }, width, 800, false)
	awaitRun(p, "Adopted")
	return p, string(text)
}

// awaitRun waits until Run shows an outcome, and awaits no other.
func awaitRun(p *browser.Tab, outcome string) {
	p.Await(`document.querySelector(".run-tab:not(.behind) .outcome h1")?.textContent.startsWith("` + outcome + `")`)
}

func awaitText(p *browser.Tab, text string) {
	p.Await(fmt.Sprintf(`parley.workbench.editor.text === %q && !parley.workbench.whatIf.isWorking`, text))
}

// pointOf returns where a time is on the lane of a capital.
func pointOf(p *browser.Tab, capital int, days float64) [2]float64 {
	return browser.Eval[[2]float64](p, fmt.Sprintf(`(() => {
		const {geometry, timeline, run} = parley.workbench.whatIf.parts.view, corner = timeline.svg.getBoundingClientRect();
		return [corner.left + geometry.xOf(run.start + %v * 86400), corner.top + geometry.lanes[%d].y];
	})()`, days, capital))
}

func gripOf(p *browser.Tab) [2]float64 {
	return browser.Eval[[2]float64](p, `(({x, y, width, height}) => [x + width / 2, y + height - 3])(`+endGrip+`.getBoundingClientRect())`)
}

func TestDragEndOfPartition(t *testing.T) {
	for _, width := range []int64{1280, 390} {
		p, text := openLostVeto(t, width)
		p.MustBeAccessible("Run")
		browser.Eval[int](p, `(`+endGrip+`.scrollIntoView({block: "nearest"}), 0)`)
		from, day5 := gripOf(p), pointOf(p, 2, 4)
		to := [2]float64{day5[0], from[1]}
		for _, isCancelled := range []bool{true, false} {
			p.Mouse(input.DispatchMouseEventTypeMousePressed, from)
			p.Mouse(input.DispatchMouseEventTypeMouseMoved, to)
			awaitRun(p, "Rejected") // while the button is down
			if now := pointOf(p, 2, 4); now != day5 {
				t.Errorf("at %d pixels, day 5 has moved under the hand from %v to %v", width, day5, now)
			}
			if isCancelled {
				browser.Do(p, chromedp.KeyEvent(kb.Escape))
				awaitRun(p, "Adopted")
				awaitText(p, text)
			}
			p.Mouse(input.DispatchMouseEventTypeMouseReleased, to)
		}
		awaitText(p, strings.Replace(text, "for: 4d", "for: 2d", 1))
		p.Await(`/Expectation not met.*before your change: adopted/is.test(document.querySelector(".run-tab .verdict").innerText)`)
		p.Await(`document.querySelector(".change del").textContent + document.querySelector(".change ins").textContent === "4d2d"`)
		click(p, ".change .btn")
		awaitRun(p, "Adopted")
		awaitText(p, text)
	}
}

func TestGripTakesKeys(t *testing.T) {
	p, text := openLostVeto(t, 1280)
	const arrival = `document.querySelector(".grip.of-mark.locked")` // of the veto; it is no step
	browser.Eval[int](p, `(`+arrival+`.dispatchEvent(new KeyboardEvent("keydown", {key: "Delete"})), 0)`)
	p.Await(`document.querySelector(".change .why-not") !== null`)
	browser.Eval[int](p, `(`+endGrip+`.focus(), 0)`)
	browser.Do(p, chromedp.KeyEvent(kb.ArrowLeft+kb.ArrowLeft))
	awaitText(p, strings.Replace(text, "for: 4d", "for: 2d", 1))
	browser.Do(p, chromedp.KeyEvent(kb.Home))
	awaitText(p, strings.Replace(text, "for: 4d", "for: 1min", 1))
	browser.Do(p, chromedp.KeyEvent(kb.Delete))
	p.Await(`!parley.workbench.editor.text.includes("partition: ")`)
	awaitRun(p, "Rejected")
	p.Await(`document.activeElement.closest(".timeline") !== null`)
}

func TestGripsTakeSecondsIfTheScenarioUsesThem(t *testing.T) {
	const text = `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 4s}
script:
  - {at: 15s, propose: w, by: a}
  - {at: 17s, consent: w, by: b}
  - {at: 16s, isolate: b, for: 6s}
`
	p, _ := openEditor(t, func(string) string { return text }, 1280, 800, false)
	awaitRun(p, "Lapsed")
	const second = 1.0 / 86400 // in days
	p.Mouse(input.DispatchMouseEventTypeMousePressed, pointOf(p, 0, 15*second))
	to := pointOf(p, 0, 20*second)
	p.Mouse(input.DispatchMouseEventTypeMouseMoved, to)
	p.Mouse(input.DispatchMouseEventTypeMouseReleased, to)
	moved := strings.Replace(text, "at: 15s", "at: 20s", 1)
	awaitText(p, moved)
	awaitRun(p, "Adopted")

	browser.Eval[int](p, `(document.querySelector('[role=slider][aria-label^="End of"]').focus(), 0)`)
	browser.Do(p, chromedp.KeyEvent(kb.ArrowLeft))
	awaitText(p, strings.Replace(moved, "for: 6s", "for: 5s", 1))
	browser.Do(p, chromedp.KeyEvent(kb.Home))
	awaitText(p, strings.Replace(moved, "for: 6s", "for: 1s", 1))
}

func TestAddOnLane(t *testing.T) {
	p, text := openLostVeto(t, 1280)
	p.Mouse(input.DispatchMouseEventTypeMousePressed, pointOf(p, 1, 2))
	p.Mouse(input.DispatchMouseEventTypeMouseMoved, pointOf(p, 1, 3))
	p.Mouse(input.DispatchMouseEventTypeMouseReleased, pointOf(p, 1, 3))
	p.Await(`document.querySelector(".step-form")?.checkVisibility()`)
	p.MustBeAccessible("the form of a fault")
	awaitText(p, text) // nothing is written before a kind is chosen
	choose(p, "verb crash", "{at: 2d, crash: kyiv, for: 1d}")
	choose(p, "verb isolate", "isolate: kyiv")
	p.Await(`parley.workbench.editor.text.includes("{at: 2d, isolate: kyiv, for: 1d}")`)

	p.Mouse(input.DispatchMouseEventTypeMousePressed, pointOf(p, 2, 1))
	p.Mouse(input.DispatchMouseEventTypeMouseReleased, pointOf(p, 2, 1))
	click(p, ".plus")
	choose(p, "verb consent", "{at: 1d, consent: truce, by: moscow}")
	browser.Eval[int](p, `(document.querySelector(".step-form").focus(), 0)`)
	browser.Do(p, chromedp.KeyEvent(kb.Delete))
	p.Await(`!parley.workbench.editor.text.includes("consent: truce, by: moscow")`)
}

func TestFingerDragsAndScrolls(t *testing.T) {
	p, text := openLostVeto(t, 390)
	browser.Eval[int](p, `(`+endGrip+`.scrollIntoView({block: "center"}), 0)`)
	from := gripOf(p)
	p.Swipe(from, [2]float64{pointOf(p, 2, 4)[0], from[1]})
	changed := strings.Replace(text, "for: 4d", "for: 2d", 1)
	awaitText(p, changed)
	awaitRun(p, "Rejected")

	lane := pointOf(p, 0, 3)
	p.Swipe(lane, [2]float64{lane[0], lane[1] - 120})
	p.Await(fmt.Sprintf(`%s.getBoundingClientRect().bottom < %v`, endGrip, from[1]-50))
	awaitText(p, changed)
}

// A longer run gets its room when the button is up, although the mouse is still on the timeline.
func TestRunGetsRoomAfterDrag(t *testing.T) {
	p, _ := openLostVeto(t, 1280)
	const closes = `[...document.querySelectorAll(".timeline text")].some((t) => t.textContent === "the vote closes")`
	day3 := pointOf(p, 0, 2)
	p.Mouse(input.DispatchMouseEventTypeMousePressed, pointOf(p, 0, 0))
	p.Mouse(input.DispatchMouseEventTypeMouseMoved, day3)
	awaitRun(p, "Rejected")
	if browser.Eval[bool](p, closes) {
		t.Error("the vote closes on day 8, but is drawn on an axis that ends on day 7")
	}
	p.Mouse(input.DispatchMouseEventTypeMouseReleased, day3)
	p.Await(closes + ` && parley.workbench.whatIf.parts.view.fits`)
}

func TestBoardBreaksNoWord(t *testing.T) {
	_, text, _ := scenarios.Open("one-month-truce")
	p, _ := openEditor(t, func(string) string { return string(text) }, 1280, 800, false)
	click(p, ".views :last-child")
	for range 2 { // with the editor closed and open
		p.Await(`document.querySelector(".matrix")?.checkVisibility()`)
		p.MustBeLegible("the board", ".matrix")
		press(p, "YAML")
	}
}

func TestALongerAnswerStaysInsideTheTimeline(t *testing.T) {
	p, _ := openRun(t, scenarios.Starter)
	const isInside = `[...document.querySelectorAll(".party .says")].every((el) => {
		const words = document.createRange();
		words.selectNodeContents(el);
		return words.getBoundingClientRect().right <= el.closest(".party").getBoundingClientRect().right;
	})`
	from := centreOf(p, `[role=slider][aria-label="End of the network partition"]`)
	to := [2]float64{pointOf(p, 1, 7.5)[0], from[1]}
	p.Mouse(input.DispatchMouseEventTypeMousePressed, from)
	p.Mouse(input.DispatchMouseEventTypeMouseMoved, to)
	p.Await(`document.querySelector(".party.fault .says") !== null`)
	if !browser.Eval[bool](p, isInside) {
		t.Error("during the drag, an answer reaches beyond its column")
	}
	p.Mouse(input.DispatchMouseEventTypeMouseReleased, to)
	p.Await(isSettled + " && " + isInside)
}
