package web_test

import (
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// openWithoutFile opens a page that takes other scenarios, as parley.html does, but needs no WebAssembly.
func openWithoutFile(t *testing.T, width, height int64) *browser.Tab {
	t.Helper()
	p, _ := openEditor(t, nil, width, height, false)
	browser.Eval[int](p, `(delete parley.workbench.opening.file, 0)`)
	return p
}

// pasteOf returns a script that pastes the value of an expression outside any field.
func pasteOf(expression string) string {
	return `const clipboardData = new DataTransfer();
		clipboardData.setData("text/plain", ` + expression + `);
		document.body.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true}));`
}

func TestNoOtherScenarioReplacesTheFile(t *testing.T) {
	p, file := openEditor(t, nil, 1440, 900, false)
	before := browser.Eval[string](p, `parley.workbench.editor.text`)
	const commands = `[...document.querySelectorAll(".bar button")].map((b) => b.firstChild.textContent)`
	if got := browser.Eval[string](p, commands+`.filter((words) => /^(New|Open|Exa|Exe)/.test(words)).join()`); got != "" {
		t.Errorf("the bar offers %s", got)
	}
	const other = `"format: 2\ncapitals: [fal, gorse]\nplans: {lull: {}}\nscript: [{at: day 1, propose: lull, by: fal}]\n"`
	const ctrlO = `document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "o", ctrlKey: true, bubbles: true}));`
	for way, script := range map[string]string{
		"a link":         `location.href = await parley.linkTo(` + other + `)`,
		"a pasted sheet": pasteOf(`"Article\tValue\tDraft\tFal\tGorse\nZone\tWide\tx\trefuses\t\n\tNarrow\t\t\t\n"`),
		"a chosen file": ctrlO + `const chosen = new DataTransfer(), input = document.querySelector("dialog [type=file]");
			chosen.items.add(new File([` + other + `], "other.yaml"));
			input.files = chosen.files;
			input.dispatchEvent(new Event("change"));`,
	} {
		browser.Eval[int](p, `(async () => {`+script+`; return 0})()`)
		p.Await(`document.querySelector("dialog")?.textContent.includes("This page edits only strait.yaml")`)
		if browser.Eval[bool](p, `document.querySelector("dialog .row button") !== null`) {
			t.Errorf("the dialog offers to open %s", way)
		}
		click(p, "dialog header button")
		p.Await(`document.querySelector("dialog") === null`)
		browser.Eval[int](p, `parley.workbench.keep().then(() => 0)`)
		if after, err := os.ReadFile(file); string(after) != before {
			t.Fatalf("%s has changed the file (%v):\n%s", way, err, after)
		}
	}
}

func TestASheetStillGoesIntoTheFile(t *testing.T) {
	p, file := openEditor(t, nil, 1440, 900, false)
	browser.Eval[int](p, `(async () => {
		const {content} = await parley.workbench.askFile("export", {format: "csv"});
		`+pasteOf(`content.replace(",55", ",57")`)+`
		return 0;
	})()`)
	press(p, "Import into this scenario")
	p.Await(`parley.workbench.editor.text.includes("walk_away: 57") && parley.workbench.store.state.startsWith("saved")`)
	after, err := os.ReadFile(file)
	if !strings.Contains(string(after), "walk_away: 57") || !strings.Contains(string(after), "share a strait") {
		t.Errorf("want the same scenario with the new walk-away, got (%v)\n%s", err, after)
	}
}

// The pasted line replaces a comment, so the pane removes the element that got the event.
func TestAPasteIntoTheYAMLIsHandledOnce(t *testing.T) {
	const ctrl, shift = 2, 8
	const rest = "capitals: [a, b, c]\nscript: [{at: day 1, propose: aid, by: a}]\n"
	p, _ := openEditor(t, func(string) string { return "# Talks\nformat: 2\n" + rest }, 1440, 900, false)
	if !browser.Eval[bool](p, `parley.workbench.views.editing`) {
		press(p, "YAML")
	}
	p.Copy("scenario: my-talks\n")
	focus(p, ".cm-content")
	// The page would begin to open the text during the event, so the count is final once the pane has the text.
	browser.Eval[int](p, `(window.opens = 0, Object.defineProperty(parley.workbench, "intake", {get: () => void opens++}), 0)`)
	browser.Do(p, chromedp.KeyEvent(kb.Home, chromedp.KeyModifiers(ctrl)))
	browser.Do(p, chromedp.KeyEvent(kb.ArrowDown, chromedp.KeyModifiers(shift)))
	p.Press("paste")
	p.Await(`parley.workbench.editor.text.includes("my-talks")`)
	if got := browser.Eval[string](p, `parley.workbench.editor.text`); got != "scenario: my-talks\nformat: 2\n"+rest {
		t.Errorf("want only the first line replaced, got\n%s", got)
	}
	if browser.Eval[int](p, `opens`) > 0 {
		t.Error("the page also opens the pasted text as a file")
	}
}

func TestAnOpenedFileKeepsItsName(t *testing.T) {
	p := openWithoutFile(t, 1440, 900)
	scenario := func(capital string) string {
		return `"format: 2\ncapitals: [fal, ` + capital + `]\nscript: [{at: day 1, propose: lull, by: fal}]\n"`
	}
	const ctrlO = `document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "o", ctrlKey: true, bubbles: true}));`
	run := func(script, capital string) {
		browser.Eval[int](p, `(() => {`+script+`; return 0})()`)
		p.Await(`parley.workbench.editor.text.includes("` + capital + `") && document.title.startsWith("untitled")`)
	}
	run(ctrlO+`const chosen = new DataTransfer(), input = document.querySelector("dialog [type=file]");
		chosen.items.add(new File([`+scenario("gorse")+`], "Round 2.yml"));
		input.files = chosen.files;
		input.dispatchEvent(new Event("change"));`, "gorse")
	for _, capital := range []string{"heath", "ivy", "juniper"} {
		run(pasteOf(scenario(capital)), capital)
	}
	if got := browser.Eval[string](p, `parley.workbench.fileName`); got != "scenario.yaml" {
		t.Errorf("a pasted scenario is saved as %s", got)
	}
	browser.Eval[int](p, `(() => {`+ctrlO+`return 0})()`)
	recent := browser.Eval[string](p, `document.querySelector("dialog .choices").textContent`)
	for _, want := range []string{"Round 2.yml", "[fal, heath]", "[fal, ivy]"} {
		if !strings.Contains(recent, want) {
			t.Errorf("Recent lacks %q: %s", want, recent)
		}
	}
	run(`[...document.querySelectorAll("dialog .choice")].find((b) => b.textContent.includes("Round 2")).click()`, "gorse")
	if got := browser.Eval[string](p, `parley.workbench.fileName`); got != "Round 2.yml" {
		t.Errorf("the opened file is saved as %s", got)
	}
}
