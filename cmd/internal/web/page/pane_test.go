package page

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// clickOn presses the mouse in the middle of the first element with a text, whatever covers it.
func clickOn(p *browser.Tab, selector, text string) {
	point := browser.Eval[[2]float64](p, fmt.Sprintf(`(({x, y, width, height}) => [x + width / 2, y + height / 2])(
		[...document.querySelectorAll(%q)].find((el) => el.textContent.includes(%q)).getBoundingClientRect())`, selector, text))
	p.Mouse(input.DispatchMouseEventTypeMousePressed, point)
	p.Mouse(input.DispatchMouseEventTypeMouseReleased, point)
}

func mustShow(t *testing.T, p *browser.Tab, selector string, wants ...string) {
	t.Helper()
	got := browser.Eval[string](p, textsOf(selector))
	for _, want := range wants {
		if !strings.Contains(got, want) {
			t.Errorf("%s lacks %q: %s", selector, want, got)
		}
	}
}

func TestTheDetailsPane(t *testing.T) {
	const pane, hasNetwork = ".details-pane:not([hidden])", `document.querySelector(".network").checkVisibility()`
	address := savePage(t, "", playLibrary(t, "oval-office-rift"))
	for _, dark := range []bool{false, true} {
		p := browser.Open(t, address, 1366, 768, dark)
		clickOn(p, ".move", "REFUSED") // it is inside a band
		mustShow(t, p, pane, "index 10", "the current version is 2")
		p.Await("!" + hasNetwork)
		clickOn(p, "rect.trouble", "cut link")
		mustShow(t, p, pane, "fault: cut links Kyiv - Washington", "repair: healed links")
		clickOn(p, ".move", "withdraws")
		mustShow(t, p, "h1", "Stage 2 of 2: 0 of 1")
		clickOn(p, `.box[data-key="0 11 3"]`, "")
		mustShow(t, p, pane, "Kyiv consents to v2", "2/3", "London knows that it is committed")
		p.MustBeAccessible("the details of an entry")
		browser.Do(p, chromedp.KeyEvent("\x1b"))
		p.Await(hasNetwork + ` && document.activeElement.dataset.key === "0 11 3"`)

		const amendment = `document.querySelector('.selects[aria-label*="Paris amends"]')`
		browser.Eval[int](p, amendment+".focus(), 0")
		browser.Do(p, chromedp.KeyEvent("\r"))
		mustShow(t, p, pane+":focus", "A US backstop", "1/3")
		browser.Do(p, chromedp.KeyEvent("\x1b"))
		p.Await(hasNetwork + " && document.activeElement === " + amendment)

		clickOn(p, "button", "Help")
		mustShow(t, p, "dialog[open]", "Escape", "The node is behind", "barrier")
		p.MustBeAccessible("the Help dialog")
		p.MustBeClean()
	}
}

func TestDetailsHaveTheBeginningAndTheEnd(t *testing.T) {
	p := browser.Open(t, savePage(t, "", play(t, "lost-veto.yaml", []byte(lostVeto))), 1366, 768, false)
	clickOn(p, ".move.object", "waits")
	mustShow(t, p, ".details-pane", "waits", "REFUSED")
	clickOn(p, "rect.copy", "") // the band covers the partition
	mustShow(t, p, ".details-pane", "fault: ", "repair: the partition heals")
}

func TestTheHeadSaysThatAVetoedValueWasAdopted(t *testing.T) {
	run := playUntraced(t, `format: 1
capitals: [north, south, isle]
procedure:
  on_amendment: stay
  stages:
    - {name: parties, members: [north, south], rule: unanimous}
    - {name: backers, members: [north, isle], rule: unanimous}
script:
  - {at: day 1, propose: truce, terms: {guards: foreign}, by: north}
  - {at: day 2, veto: truce, citing: guards, by: south}
  - {at: day 3, amend: truce, set: {guards: none}, by: north}
  - {at: day 3, consent: truce, by: south}
  - {at: day 4, amend: truce, set: {guards: foreign}, by: north}
  - {at: day 4, consent: truce, by: isle}`)
	p := browser.Open(t, savePage(t, "", run), 1366, 768, false)
	mustShow(t, p, ".run-head .outcome", "South vetoed truce v1, which had the same guards, but v3 was adopted without its consent.")
}

func TestTheHeadMentionsEveryVeto(t *testing.T) {
	const talks = `format: 2
capitals: [north, south, isle, hill, dune]
procedure: {rule: majority, veto: [isle, hill], window: 5d}
plans: {truce: {terms: {zone: wide, guards: foreign}}, pause: {terms: {zone: narrow}}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, veto: truce, citing: guards, by: hill}
`
	for want, steps := range map[string]string{
		"Earlier vetoes by Isle and Hill no longer stand.": `  - {at: day 3, amend: truce, set: {guards: none}, by: south}
  - {at: day 4, veto: truce, by: isle}
  - {at: day 5, consent: truce, by: [north, dune, isle, hill]}`,
		"Hill's earlier veto no longer stands.": "  - {at: day 3, lift: truce, by: hill}",
		"Hill's earlier veto no longer": `  - {at: day 3, consent: truce, if: {consented: south}, by: hill}
  - {at: day 4, consent: truce, by: [south, dune, isle]}`,
		"Hill vetoed.":                    "  - {at: day 3, withdraw: truce, by: north}",
		"truce: rejected. Vetoed by Hill": "  - {at: day 9, propose: pause, by: south}",
	} {
		p := browser.Open(t, savePage(t, "", playUntraced(t, talks+steps)), 1366, 768, false)
		mustShow(t, p, ".run-head .outcome", want)
	}
}

// nodesOnScreen counts the nodes whose logs the first screen shows. A row is named "A", "A and B" or "A and 7 others".
const nodesOnScreen = `[...document.querySelectorAll(".logs li")]
	.filter((row) => row.getBoundingClientRect().bottom <= document.querySelector(".play").getBoundingClientRect().top)
	.map((row) => row.querySelector("b").textContent.split(" and ")[1])
	.reduce((sum, others) => sum + 1 + (others ? parseInt(others) || 1 : 0), 0)`

func TestTheFirstScreenHasTheRuleAndEveryLog(t *testing.T) {
	if !browser.Installed() {
		t.Skip("NOT RUN: the first screens need Chromium")
	}
	for _, id := range []string{"lancaster-house", "one-month-truce", "coalition-of-the-willing", "moscow-red-line",
		"minerals-and-backstop", "oval-office-rift", "washington-august", "temporary-pause"} {
		t.Run(id, func(t *testing.T) {
			run := playLibrary(t, id)
			p := browser.Open(t, savePage(t, "", run), 1366, 768, false)
			if got, want := browser.Eval[int](p, nodesOnScreen), len(run.Scenario.Charter.Capitals); got != want {
				t.Errorf("the first screen has the logs of %d nodes, want %d", got, want)
			}
			printed := oneSpaced(reportOf(t, run.forReport()))
			for stage := range strings.SplitSeq(browser.Eval[string](p, textsOf(".needs > :not(:first-child)")), " | ") {
				if stage = strings.Trim(oneSpaced(stage), " ·"); stage == "" || !strings.Contains(printed, stage) {
					t.Errorf("parley run does not print the rule %q", stage)
				}
			}
		})
	}
}
