package web_test

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
)

func openGrip(p *browser.Tab, name string) {
	focus(p, ".grip[aria-label*='"+name+"']")
	browser.Do(p, chromedp.KeyEvent(kb.Enter))
}

func TestTermsAreEditedAndCopiesDrawn(t *testing.T) {
	p, _ := openEditor(t, func(string) string { return scenarios.Starter }, 1640, 800, false) // with room for the band's label
	p.Await(isSettled + ` && !parley.workbench.views.editing`)
	openGrip(p, "proposal")
	enter(p, "New term", "Safe road"+kb.Tab, "")
	enter(p, "with the value", "open, by day"+kb.Enter, `Safe road: "open, by day"`)
	choose(p, "drop monitors", "{buffer: 20 km, Safe road")
	p.MustBeAccessible("the sheet of terms")
	openGrip(p, "veto")
	choose(p, "citing buffer", "veto: truce, by: south")
	openGrip(p, "amendment")
	enter(p, "at", "day 4 06:00"+kb.Enter, "day 4 06:00")
	openGrip(p, "remove South")
	enter(p, "Name", "Lima"+kb.Enter, "name: Lima")
	browser.Do(p, chromedp.KeyEvent(kb.Escape))
	p.Await(`/(?=.*buffer: 10 km)(?=.*behind)/s.test(document.querySelector(".plot svg").textContent)`)
	click(p, ".opens-text")
	p.Await(`/Lima's node has version 1.*20 km.*by day/.test(document.querySelector(".text-card").textContent)`)
	p.MustBeAccessible("the text of a band")
	click(p, ".logs [title^='Entry 6']")
	p.Await(`document.querySelector(".told-rows").textContent.includes("20 km → 10 km")`)
}

func TestALongerHeadlineMovesNoRowAndIsNotCut(t *testing.T) {
	p, _ := openRun(t, strings.ReplaceAll(scenarios.Starter, "south", "the-southern-provinces-and-the-isles-of-the-delta"))
	const top = `document.querySelector(".plot").getBoundingClientRect().top`
	before, from := browser.Eval[float64](p, top), centreOf(p, ".grip.of-end")
	p.Mouse(input.DispatchMouseEventTypeMousePressed, from)
	p.Mouse(input.DispatchMouseEventTypeMouseMoved, [2]float64{centreOf(p, ".grip.of-deadline")[0] + 40, from[1]})
	awaitRun(p, "Lapsed")
	p.Await(`((head) => head && head.firstChild.offsetHeight <= head.offsetHeight + 1)(document.querySelector(".run-head.smaller"))`)
	p.Await(`document.querySelector(".logs .refused") !== null`)
	if after := browser.Eval[float64](p, top); after != before {
		t.Errorf("the rows have moved from %v to %v", before, after)
	}
}

const longVote = `capitals: {oslo: {}, lima: {}, cairo: {}, ankara: {}, geneva: {policy: silence}}
procedure: {rule: unanimous, window: 6w}
plans: {truce: {terms: {zone: 20 km}}}
script:
  - {at: 0h, propose: truce, by: oslo}
  - {at: 1d, amend: truce, set: {zone: 10 km}, by: oslo}
  - {at: 3d, consent: truce, by: lima}
format: 1
`

func TestAVoteBeyondTheHorizon(t *testing.T) {
	p, _ := openRun(t, longVote)
	deadline, from := centreOf(p, ".grip.of-deadline")[0], centreOf(p, ".grip[aria-label*=consent]")
	if end := browser.Eval[float64](p, `[...document.querySelectorAll(".phase.open")].at(-1).getBoundingClientRect().right`); end > deadline+3 {
		t.Errorf("the vote is drawn open until %v, and its deadline is at %v", end, deadline)
	}
	drag(p, from, [2]float64{deadline + 30, from[1]})
	awaitPart(p, "horizon: 4")
}

func TestASliderStaysUnderThePointer(t *testing.T) {
	p, _ := openRun(t, longVote)
	press(p, "Terms")
	p.Await(`document.querySelector(".groove input")?.checkVisibility() === true`)
	middle := centreOf(p, ".groove input")
	drag(p, [2]float64{middle[0] - 40, middle[1]}, middle)
	p.Await(`parley.workbench.editor.text.includes("zone: 15 km")`)
}
