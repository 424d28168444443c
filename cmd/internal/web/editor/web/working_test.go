package web_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestWorkingText presses two values at once, which go into one working text, and tables that.
func TestWorkingText(t *testing.T) {
	p, _ := openEditor(t, points28, 1440, 900, false)
	click(p, "[data-term=enlargement] .opt:not(.now)")
	click(p, "[data-term=amnesty] .opt:not(.now)")
	p.Await(`document.querySelectorAll(".article.changed").length === 2 && document.querySelectorAll(".tab.working").length === 1`)
	press(p, "Propose")
	p.Await(`!document.querySelector(".tab.working") && document.querySelector(".tab[data-current] b").textContent === "Draft 3"`)
	press(p, "The American draft")
	p.Await(`document.querySelector("[data-term=amnesty] .now bdi").textContent === "Full amnesty"`)
}

// TestPositionByKeys opens the menu of a party's cell, and records a red line.
func TestPositionByKeys(t *testing.T) {
	p, _ := openEditor(t, points28, 1440, 900, false)
	const cell = `document.querySelector("[data-term=amnesty] .cell")`
	p.Await(cell + `.textContent === "unknown"`)
	browser.Eval[int](p, `(parley.workbench.board.reveal("amnesty"), 0)`)
	for _, key := range []string{"p", kb.Enter, kb.ArrowDown, kb.ArrowDown, kb.Enter} {
		browser.Do(p, chromedp.KeyEvent(key))
	}
	p.Await(cell + `.textContent.endsWith("refuses") && document.activeElement === ` + cell + ` && !document.querySelector(".positions")`)
}

// TestHeadLeavesRoom checks that what must give way takes at most a third of a screen, and that a
// phone shows the first article at once.
func TestHeadLeavesRoom(t *testing.T) {
	p, _ := openEditor(t, points28, 1440, 900, false)
	click(p, ".edit")
	p.Await(`document.querySelector(".ways table")?.checkVisibility()`)
	if bottom := browser.Eval[float64](p, `document.querySelector(".answer").getBoundingClientRect().bottom`); bottom > 300 {
		t.Errorf("the head ends at %v of 900 pixels", bottom)
	}
	p, _ = openEditor(t, points28, 390, 844, false)
	if bottom := browser.Eval[float64](p, `document.querySelector(".article").getBoundingClientRect().bottom`); bottom > 844 {
		t.Errorf("on a phone, the first article ends at %v of 844 pixels", bottom)
	}
}

// TestBriefIsMarkdown checks the elements of a teacher's brief. Markup stays text, and nothing is loaded.
func TestBriefIsMarkdown(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	got := browser.Eval[string](p, `(() => {
		const {exercise, opening} = parley.workbench;
		const brief = "# Task\n\n**You** &amp; <b>they</b> [read](https://example.org/) [not](javascript:x) ![map](https://example.org/m.png)\n\n| a |\n|---|\n| walk_away |\n\n  one   1\n  two   2\n";
		exercise.show({...opening.list.exercises[0], brief: [brief, ""]});
		return document.querySelector(".markdown").innerHTML.replace(/ target=.*?>/g, ">").replace(/>\s+</g, "><").trim();
	})()`)
	if want := `<h3>Task</h3><p><strong>You</strong> &amp; &lt;b&gt;they&lt;/b&gt; <a href="https://example.org/">read</a> not <a href="https://example.org/m.png">map</a></p>` +
		"<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>walk_away</td></tr></tbody></table><pre>  one   1\n  two   2</pre>"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
