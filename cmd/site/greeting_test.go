package main

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

const greets = `document.querySelector(".greeting")?.checkVisibility() === true`

// chooseWay clicks on one of the greeting's ways in.
func chooseWay(p *browser.Tab, title string) {
	browser.Eval[int](p, `([...document.querySelectorAll(".greeting b")].find((b) => b.textContent === "`+title+`").click(), 0)`)
}

// openText opens the page as a visitor who wants to try a text.
func openText(t testing.TB, address string, width, height int64, dark bool) *browser.Tab {
	p := browser.Open(t, address, width, height, dark)
	chooseWay(p, "Edit a draft agreement")
	return p
}

// testGreeting takes each way in. Saved work and links must open without the greeting.
func testGreeting(t *testing.T, address string) {
	p := browser.Open(t, address, 390, 800, false)
	visit := func(end string) {
		browser.Do(p, chromedp.Navigate("about:blank"))
		browser.Do(p, chromedp.Navigate(address+end))
		p.Await(`document.documentElement.dataset.ready === "yes"`)
	}
	for _, width := range []int64{390, 1280} {
		p.Resize(width, 800)
		p.MustBeLegible("the greeting", ".greeting")
		p.MustBeAccessible("the greeting")
	}
	if browser.Eval[bool](p, `document.querySelector(".board").checkVisibility()`) {
		t.Error("a first visit shows the board")
	}
	link := browser.Eval[string](p, `parley.linkTo(parley.workbench.editor.text + "# from a link").then((link) => new URL(link).hash)`)

	visit("") // nothing was chosen, so this is a first visit, too
	chooseWay(p, "Do an exercise")
	p.Await(`document.querySelector("dialog")?.textContent.includes("1. A commit")`)
	browser.Eval[int](p, `(document.querySelector("dialog").close(), 0)`)
	chooseWay(p, "Break Raft in the visualizer")
	p.Await(`document.querySelector(".stage .box")?.checkVisibility()`)
	browser.Eval[int](p, `(parley.stage.close(), 0)`)
	p.Await(greets)
	chooseWay(p, "Watch a negotiation")
	p.Await(`/All five consented.*A simulation.*Drag a move or a fault/is.test(document.querySelector(".run-tab").innerText)`)
	p.Await(`localStorage.getItem("parley.workbench")?.includes("peacekeepers: European")`)
	const leavesUnstored = `((w) => {
		Storage.prototype.setItem = () => { throw new Error("full"); };
		w.editor.replace(w.editor.text + "# more");
		const leaves = w.leave();
		w.editor.undo();
		return leaves;
	})(parley.workbench)`
	if browser.Eval[bool](p, leavesUnstored) {
		t.Error("a tab whose work cannot be stored closes without asking")
	}

	visit("")
	if browser.Eval[bool](p, greets) {
		t.Error("the second visit greets again")
	}
	p = browser.Open(t, address+link, 1280, 800, false)
	p.Await(`parley.workbench.editor.text.endsWith("# from a link") && document.querySelector(".greeting") === null`)
}

// testBrokenLink opens a link that was cut short. The page shows the earlier work, so the error must stay.
func testBrokenLink(t *testing.T, address string) {
	p := openText(t, address, 1280, 800, false)
	const edit = `(parley.workbench.editor.replace(parley.workbench.editor.text + "# earlier work\n"), 0)`
	browser.Eval[int](p, edit)
	p.Await(`localStorage.getItem("parley.workbench")?.includes("# earlier work")`)
	link := browser.Eval[string](p, `parley.linkTo(parley.workbench.editor.text)`)
	browser.Do(p, chromedp.Navigate("about:blank"))
	browser.Do(p, chromedp.Navigate(link[:len(link)-30]))
	p.Await(`document.querySelector("body.ready .opt.pass") !== null`) // the marks come after the outcome
	if !browser.Eval[bool](p, `document.body.innerText.includes("This link is incomplete")`) {
		t.Error("the page shows the earlier work, and does not say that the link failed")
	}
	browser.Eval[int](p, edit)
	p.Await(`document.querySelector(".notice").hidden`)
}
