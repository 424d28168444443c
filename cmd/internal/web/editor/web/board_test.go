package web_test

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
)

func points28(string) string {
	_, src, _ := scenarios.Open("points-28")
	return string(src)
}

// press waits for a button whose words begin with a text, and presses it.
func press(p *browser.Tab, words string) {
	button := `[...document.querySelectorAll("button, summary")].findLast((b) => b.checkVisibility() && b.textContent.startsWith("` + words + `"))`
	p.Await(button + ` !== undefined`)
	browser.Eval[int](p, `(`+button+`.click(), 0)`)
}

// TestLongTextByKeys changes a draft, undoes that, and compares the drafts.
func TestLongTextByKeys(t *testing.T) {
	p, _ := openEditor(t, points28, 1440, 900, false)
	const order = `[...document.querySelectorAll(".article")].map((row) => row.dataset.term).join()`
	before := browser.Eval[string](p, order)
	browser.Eval[int](p, `(parley.workbench.board.reveal("land"), 0)`) // article 21
	browser.Do(p, chromedp.KeyEvent(kb.ArrowDown))
	browser.Do(p, chromedp.KeyEvent(kb.ArrowRight))
	p.Await(`document.querySelector(".who").textContent.includes("would refuse 1 term")`)
	if got := browser.Eval[string](p, `document.activeElement.closest("tr").dataset.term + " " + document.activeElement.ariaChecked + " " + `+order); got != "enlargement true "+before {
		t.Errorf("after a click, the focus and the rows are %s, want them where they were: %s", got, before)
	}
	press(p, "undo")
	p.Await(`document.querySelector(".who").textContent.includes("would refuse 2 terms") && !document.querySelector(".undo")`)
	browser.Do(p, chromedp.KeyEvent("]"))
	awaitHeadline(p, "Moscow would refuse.")
	browser.Do(p, chromedp.KeyEvent("d"))
	p.Await(`document.querySelectorAll(".article").length === 28 && !document.querySelector(".group")`)
	browser.Do(p, chromedp.KeyEvent("c"))
	p.Await(`document.querySelector(".compare")?.textContent.includes("15 of 28 terms differ")`)
}

// TestSheetToBriefing pastes positions, finds a text that all accept, and opens the briefing for
// one party.
func TestSheetToBriefing(t *testing.T) {
	sheet, err := os.ReadFile("../../../../../sim/mediation/positions/testdata/positions.csv")
	if err != nil {
		t.Fatal(err)
	}
	cells, _ := json.Marshal(string(sheet))
	p := openWithoutFile(t, 1440, 900)
	browser.Eval[int](p, `(() => {
		const clipboardData = new DataTransfer();
		clipboardData.setData("text/plain", `+string(cells)+`);
		document.body.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true}));
		return 0;
	})()`)
	press(p, "Open as a new scenario")
	press(p, "Show this deal")
	p.Await(`/^No known limit rules out|would be adopted/.test(document.querySelector(".board h1").textContent)`)
	press(p, "Export")
	press(p, "Briefing for one party")
	press(p, "Cestra")
	const briefing = `document.querySelector("iframe")?.contentDocument.body?.innerText`
	p.Await(briefing + `?.includes("Briefing for Cestra")`)
	if got := browser.Eval[string](p, briefing); !strings.Contains(got, "Needs “Arbitration or Withheld value 1”") || strings.Contains(got, "walks away") || strings.Contains(got, "9 km") {
		t.Errorf("want Cestra's limits, and none of the others, in\n%s", got)
	}
	row, _ := json.Marshal(browser.Eval[string](p, `document.querySelector(".outgoing label:last-child input").value.replace(/^\d+\. /, "")`))
	p.Await(briefing + `.includes(` + string(row) + `)`)
	p.Await(`document.querySelector(".list.texts").textContent.includes("Plan: ")`)
	const listed = `document.querySelector(".list.others").textContent`
	p.Await(listed + `.includes(` + string(row) + `)`)
	click(p, ".outgoing label:last-child input")
	p.Await(briefing + `?.includes("Briefing for Cestra") && !` + briefing + `.includes(` + string(row) + `)`)
	p.Await(briefing + `.includes("Withheld article 1") && !` + listed + `.includes(` + string(row) + `)`)
}

// TestManyTabs opens more tabs than a browser has connections to one server. None writes the file,
// and each sees the change of another.
func TestManyTabs(t *testing.T) {
	first, file := openEditor(t, func(text string) string { return strings.ReplaceAll(text, "\n", "\r\n") }, 1440, 900, false)
	before, _ := os.Stat(file)
	var last *browser.Tab
	for range 6 {
		last = browser.Open(t, browser.Eval[string](first, `location.href`), 800, 600, false)
		last.Await(`document.body.classList.contains("ready")`)
	}
	browser.Eval[int](last, `parley.workbench.keep().then(() => 0)`)
	if now, err := os.Stat(file); err != nil || !os.SameFile(before, now) {
		t.Errorf("opening the page has written the file (%v)", err)
	}
	click(last, ".opt.pass")
	first.Await(`document.querySelector(".tab.working") !== null`)
}

// TestNewerWork checks that the page leaves alone what a newer Parley has stored in the browser.
func TestNewerWork(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	got := browser.Eval[string](p, `[{text: "old"}, {version: 4, text: "new"}].map((stored) => {
		localStorage.setItem("parley.workbench", JSON.stringify(stored));
		const kept = new parley.workbench.kept.constructor();
		return [kept.text, kept.keep({text: "mine"}), JSON.parse(localStorage.getItem("parley.workbench")).text].join();
	}).join(" ")`)
	if want := "old,true,mine ,false,new"; got != want {
		t.Errorf("what is read, whether the page stores, and what is stored then: got %q, want %q", got, want)
	}
}
