package web_test

import (
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
)

func pact(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("../testdata/pact.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestAScriptedFileHasOnlyRun(t *testing.T) {
	p, _ := openRun(t, pact(t))
	const offered = `[...document.querySelectorAll(":is(.views, .panes) button")].filter((b) => b.checkVisibility()).map((b) => b.textContent).join()`
	const onRun = `document.querySelector(".run-tab").checkVisibility()`
	press(p, "YAML")
	p.Await(offered + ` === "File"`)
	p.Await(`document.querySelector(".run-tab .track input").offsetWidth >= 200`)
	browser.Eval[int](p, `(location.hash = "#at=2", 0)`)
	p.Await(onRun + ` && document.querySelector(".run-tab .clock").textContent.startsWith("Day 2")`)

	browser.Eval[int](p, `((e) => (e.replace(e.text.replace("cedar: {}", "cedar: {policy: consent}")), 0))(parley.workbench.editor)`)
	p.Await(offered + ` === "Run,Terms,Form,File"`)
	press(p, "Terms")
	press(p, "Form")
	browser.Eval[int](p, `(parley.workbench.editor.undo(), 0)`)
	p.Await(offered + ` === "File" && parley.workbench.panes.now === "File" && ` + onRun + ` && ` + isSettled)

	press(p, "What would change the outcome")
	p.Await(`document.querySelector(".run-tab .answers li button") !== null`)
	p.MustBeAccessible("the ways to another outcome")
	press(p, "Apply")
	p.Await(`document.querySelector(".run-tab .answers").hidden && ` + isOnScreen(".run-tab h1") + ` && ` + isOnScreen(".change .btn"))
}

func TestTermsBesideAScript(t *testing.T) {
	p, _ := openRun(t, strings.NewReplacer("cedar: {}", "cedar: {policy: consent}", " km", " km wide").Replace(pact(t)))
	browser.Eval[int](p, `(parley.workbench.board.matrix.mark(null), parley.workbench.known = false, 0)`) // so that the marks come only once
	press(p, "Terms")
	p.Await(`document.querySelector(".opt[aria-description*=script]")?.checkVisibility()`)
	const withMenu = `[...new Set([...document.querySelectorAll("button.cell")].map((b) => b.ariaDescription.split(" ")[0]))].join()`
	if got := browser.Eval[string](p, withMenu); got != "Cedar" {
		t.Errorf("the cells of %s have a menu, want only those of Cedar", got)
	}
	p.Mouse(input.DispatchMouseEventTypeMouseMoved, centreOf(p, ".opt[aria-description*=script]"))
	p.Await(`document.querySelector(".matrix .hint").textContent !== ""`)
	const overlap = `[".matrix .hint", ".matrix thead"].map((s) => document.querySelector(s).getBoundingClientRect().bottom).reduce((a, b) => a - b)`
	if got := browser.Eval[float64](p, overlap); got > 0 {
		t.Errorf("the hint reaches %v pixels into the values", got)
	}
	browser.Do(p, chromedp.KeyEvent("w"))
	p.Await(`document.querySelector(".run-tab .answers li")?.checkVisibility()`)
}

func TestReactions(t *testing.T) {
	p, _ := openRun(t, pact(t)+"  - {when: {recorded: veto, by: birch}, crash: birch, for: 1d}\n")
	p.Await(`document.querySelectorAll("path.reaction").length === 2`)
	crash := browser.Eval[float64](p, `document.querySelector(".timeline rect.down").getBoundingClientRect().left`)
	if veto := centreOf(p, `.grip[aria-label^="Birch’s veto"]`)[0]; veto >= crash {
		t.Errorf("the veto is drawn at %v, and the crash that follows it at %v", veto, crash)
	}
	focus(p, `.grip[aria-label^="Cedar’s amend"]`)
	browser.Do(p, chromedp.KeyEvent(kb.Enter))
	p.Await(`((el) => el?.value + el?.parentNode.textContent)(document.querySelector(".step-form [name=after]")) === "1d after a veto"`)
	if browser.Eval[bool](p, `document.querySelector(".step-form [name=at]") !== null`) {
		t.Error("the form of a reaction asks for a time")
	}
	p.MustBeAccessible("the form of a reaction")
	enter(p, "after", "36h"+kb.Enter, "after: 36h, amend")
	p.Await(`/Day 3.*12:00/.test(document.querySelector(".step-form").textContent)`)
	enter(p, "after", kb.Backspace+kb.Enter, "by: birch}, amend")
}

func TestTheCheatSheetIsShownWithTheText(t *testing.T) {
	p, _ := openRun(t, scenarios.Starter)
	click(p, ".bar .edit")
	click(p, ".cheat-sheet summary")
	p.Await(`[".cheat-sheet pre", ".cm-content"].every((part) => document.querySelector(part).checkVisibility())`)
	if got := browser.Eval[string](p, `document.querySelector(".cheat-sheet pre").textContent`); got != scenarios.CheatSheet() {
		t.Errorf("the editor shows another sheet:\n%s", got)
	}
	p.MustBeAccessible("the cheat sheet")
}

func TestAClickStartsFromTheVersionOnTheScreen(t *testing.T) {
	p, _ := openRun(t, strings.NewReplacer("cedar: {}", "cedar: {policy: consent}", "  - {at: day 4", "  - {at: day 4, amend: pact, set: {watchers: none}, by: cedar}\n  - {at: day 4").Replace(pact(t)))
	press(p, "Terms")
	p.Await(`document.querySelector("[data-term=zone] .now")?.checkVisibility()`)
	browser.Eval[int](p, `(parley.workbench.player.go(0), 0)`)
	p.Await(`parley.workbench.board.version === 1`)
	click(p, "[data-term=watchers] .opt:not(.now)")
	p.Await(`document.querySelector(".tab.working[data-current]") !== null`)
	if got := browser.Eval[string](p, `parley.workbench.editor.text`); !strings.Contains(got, "working: true, terms: {watchers: none}}") {
		t.Errorf("want a draft with the zone of version 1, got\n%s", got)
	}
}
