package web_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

const disputedZone = `format: 2
capitals: [oslo, lima, cairo]
procedure: {members: [oslo, lima], rule: unanimous, window: 5d}
plans:
  truce: {title: The truce, terms: {watchers: UN, zone: 20 km}}
script:
  - {at: 0h, propose: truce, by: cairo}
  - {at: 1d, veto: truce, citing: zone, by: lima}
  - {at: 2d, amend: truce, set: {zone: 10 km}, by: cairo}
  - {at: 3d, partition: [[oslo, cairo], [lima]], for: 2d}
  - {at: 4d, consent: truce, by: [oslo, lima]}
`

func TestWordsStayApartDuringADrag(t *testing.T) {
	const rows = `[...document.querySelectorAll(".timeline :is(.lane, .tick)")]
		.map((el) => el.getBoundingClientRect().top + el.getAttribute("d").split("M").sort()).join()`
	p, _ := openRun(t, disputedZone)
	for _, name := range []string{"Start of the network partition", "veto", "amendment"} {
		from, before := centreOf(p, ".grip[aria-label*='"+name+"']"), browser.Eval[string](p, rows)
		p.Mouse(input.DispatchMouseEventTypeMousePressed, from)
		for _, days := range []float64{0.2, 0.9, 1.5, 2.2, 4.5} {
			p.Mouse(input.DispatchMouseEventTypeMouseMoved, [2]float64{pointOf(p, 0, days)[0], from[1]})
			p.Await(isSettled + ` && document.querySelector(".plot.dragged") !== null`)
			p.MustBeLegible(fmt.Sprint(name, " at day ", days), ".run-head, .plot > svg, .plan-list, .parties")
			if browser.Eval[string](p, rows) != before {
				t.Errorf("%s at day %v: the axis or a row has moved", name, days)
			}
		}
		p.Mouse(input.DispatchMouseEventTypeMouseMoved, from)
		p.Mouse(input.DispatchMouseEventTypeMouseReleased, from)
		awaitText(p, disputedZone)
	}
}

func TestBeforeYourChangeIsWhatUndoRestores(t *testing.T) {
	p, _ := openRun(t, disputedZone)
	openGrip(p, "The network partition")
	for _, c := range [][2]string{{"6d", "adopted"}, {"3d", "lapsed"}} {
		enter(p, "for", c[0]+kb.Enter, "for: "+c[0])
		p.Await(`document.querySelector(".run-tab .before").textContent === "before your change: ` + c[1] + `"`)
	}
}

func TestBeforeYourChangeNamesAPlanThatIsGone(t *testing.T) {
	two := strings.Replace(disputedZone, "script:", "  other: {}\nscript:", 1) + "  - {at: 20d, propose: other, by: lima}\n"
	p, _ := openRun(t, two)
	openGrip(p, "proposal")
	browser.Do(p, chromedp.KeyEvent(kb.Delete))
	p.Await(`/^before your change: (truce adopted|other lapsed)$/.test(document.querySelector(".run-tab .before").textContent)`)
}

func TestTheSheetOpensAtTheChangeAndStaysStill(t *testing.T) {
	const fields = `[...document.querySelectorAll(".term-sheet input")].map((el) => el.name + el.getBoundingClientRect().top).join()`
	p, _ := openRun(t, disputedZone)
	p.Await(`!document.title.includes("untitled")`)
	click(p, ".opens-text[title$='10 km']")
	p.Await(`/version 2.*zone: 10 km/.test(document.querySelector(".text-card").textContent)`)
	openGrip(p, "amendment")
	p.Await(fields + `.startsWith("term zone")`)
	before := browser.Eval[string](p, fields)
	choose(p, "drop watchers", "drop:")
	if after := browser.Eval[string](p, fields); after != before {
		t.Errorf("the rows have moved from %s to %s", before, after)
	}
}
