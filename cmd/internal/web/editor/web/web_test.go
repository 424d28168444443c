package web_test

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/editor/web"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/cmd/internal/web/page"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

// openEditor writes a small scenario to a file, and opens the file in the browser, as
// `parley edit` does. If change is not nil, the file has the text that change returns. openEditor
// returns the page and the path of the file.
func openEditor(t *testing.T, change func(text string) string, width, height int64, dark bool) (*browser.Tab, string) {
	t.Helper()
	engine := editor.New(editor.LocalPlayer(), page.Film)
	first, err := os.ReadFile("../testdata/strait-rejected.yaml")
	if err != nil {
		t.Fatal(err)
	}
	text := string(first)
	if change != nil {
		text = change(text)
	}
	file := filepath.Join(t.TempDir(), "strait.yaml")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	t.Cleanup(stop)
	server, err := live.Edit(ctx, file, engine, func(w io.Writer, text string) error {
		opening, err := engine.Opening(ctx, text, "strait.yaml")
		if err != nil {
			return err
		}
		return (&web.Page{Opening: opening}).Write(w)
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	p := browser.Open(t, server.Address, width, height, dark)
	t.Cleanup(func() { p.MustBeClean(server.Address) })
	p.Await(`document.body.classList.contains("ready")`)
	return p, file
}

// awaitHeadline waits until the page shows a headline, at its top or above the matrix.
func awaitHeadline(p *browser.Tab, headline string) {
	p.Await(`[...document.querySelectorAll(".board :is(h1, h2)")].some((e) => e.textContent === "` + headline + `")`)
}

func click(p *browser.Tab, selector string) {
	browser.Eval[int](p, `(document.querySelector("`+selector+`").click(), 0)`)
}

// TestChooseValue checks that a click on a value changes the file, and that Ctrl-Z undoes this.
func TestChooseValue(t *testing.T) {
	p, file := openEditor(t, nil, 1440, 900, false)
	before, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	awaitHeadline(p, "South would refuse.")
	p.Await(`document.querySelectorAll(".opt.pass").length === 3`)
	click(p, ".opt.pass")
	awaitHeadline(p, "All three would accept.")
	p.Await(`document.querySelector(".bar > .sub").textContent === "saved to strait.yaml"`)
	after, err := os.ReadFile(file)
	if want := "based_on: strait, working: true, terms: {patrols: 0}}"; err != nil || !strings.Contains(string(after), want) || !strings.Contains(string(after), "patrols: 4, ports: open") {
		t.Errorf("after a click on the first value with ✓, the file (read with the error %v) is\n%s\nwant the paper as it was, and a working text with “patrols: 0”", err, after)
	}
	browser.Eval[int](p, `document.activeElement.blur(); document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "z", ctrlKey: true, bubbles: true})); 0`)
	awaitHeadline(p, "South would refuse.")
	if got := browser.Eval[string](p, `parley.workbench.editor.text`); got != string(before) {
		t.Errorf("after Ctrl-Z, the file is\n%s", got)
	}
}

// TestOtherProgramWrites checks what happens if another program changes the file before the page
// has saved its text. The page must ask which text to use. The question must stay until the user
// answers it.
func TestOtherProgramWrites(t *testing.T) {
	p, file := openEditor(t, nil, 1440, 900, false)
	awaitHeadline(p, "South would refuse.")
	// While keep does nothing, the page does not save its text.
	browser.Eval[int](p, `(() => {const w = parley.workbench; w.store.keep = () => {}; w.editor.replace(w.editor.text + "# mine\n"); return 0})()`)
	if err := os.WriteFile(file, []byte("# theirs\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p.Await(`document.querySelector(".notice").textContent.includes("Keep my version")`)
	browser.Eval[int](p, `(() => {const w = parley.workbench, e = w.editor; delete w.store.keep;
		e.replace(e.text.replace("patrols: 4, ports: open", "patrols: 0, ports: open")); return 0})()`)
	awaitHeadline(p, "All three would accept.")
	p.Await(`document.querySelector(".notice").textContent.includes("Keep my version")`)
	click(p, ".notice button:last-child")
	p.Await(`document.querySelector(".bar > .sub").textContent === "saved to strait.yaml"`)
	want := browser.Eval[string](p, `parley.workbench.editor.text`)
	if got, err := os.ReadFile(file); err != nil || string(got) != want || !strings.Contains(want, "# mine") {
		t.Errorf("after “Keep my version”, the file (read with the error %v) is\n%s\nwant the text of the page, with “# mine” in it:\n%s", err, got, want)
	}
}

func TestTheReasonOfAFailedSaveStays(t *testing.T) {
	p, file := openEditor(t, nil, 1440, 900, false)
	const saysWhy = `document.querySelector(".notice").innerText.includes("read-only")`
	if err := os.Chmod(file, 0o444); err != nil {
		t.Fatal(err)
	}
	browser.Eval[int](p, `(parley.workbench.editor.replace(parley.workbench.editor.text + "# mine\n"), 0)`)
	p.Await(saysWhy)
	browser.Eval[int](p, `((w) => {
		w.keep = () => {}; // another save would bring the message back
		w.editor.replace(w.editor.text.replace("patrols: 4, ports: open", "patrols: 0, ports: open"));
		return 0;
	})(parley.workbench)`)
	awaitHeadline(p, "All three would accept.")
	if !browser.Eval[bool](p, saysWhy) {
		t.Fatal("a new outcome has removed the reason why the file is not saved")
	}
	if err := os.Chmod(file, 0o600); err != nil {
		t.Fatal(err)
	}
	browser.Eval[int](p, `(delete parley.workbench.keep, parley.workbench.keep(), 0)`)
	p.Await(`document.querySelector(".notice").hidden && parley.workbench.state.textContent.startsWith("saved")`)
}

func TestStepThroughMoments(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	browser.Do(p, chromedp.KeyEvent(kb.Home))
	awaitHeadline(p, "Nobody has voted yet.")
	browser.Do(p, chromedp.KeyEvent(kb.ArrowRight))
	awaitHeadline(p, "2 of 3 would accept so far.")
	p.Await(`location.hash === "#at=2"`)
	browser.Do(p, chromedp.KeyEvent(kb.End))
	awaitHeadline(p, "South would refuse.")
}

// TestMistake checks the page after a mistake in the file. The page must still show the outcome
// from before the mistake, and suggest a correction.
func TestMistake(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	browser.Eval[int](p, `(() => {const e = parley.workbench.editor; e.replace(e.text.replace("observers: un, patrols", "observers: nu, patrols")); return 0})()`)
	p.Await(`document.querySelector(".notice").textContent.startsWith("Line 63 has an error. Showing the last valid outcome.")`)
	awaitHeadline(p, "South would refuse.")
	p.Await(`document.querySelector(".problem button")?.parentNode.textContent.includes('Did you mean "un"?')`)
	browser.Eval[int](p, `(parley.workbench.editor.show({line: 63, column: 999}, true), 0)`)
	browser.Do(p, chromedp.KeyEvent(" ")) // a real key: the browser changes the text, and the editor reads the change
	browser.Eval[int](p, `(document.querySelector(".cm-content").dispatchEvent(new KeyboardEvent("keydown", {key: "Enter", keyCode: 13, bubbles: true, cancelable: true})), 0)`)
	browser.Do(p, chromedp.KeyEvent("#"))
	if got, want := browser.Eval[string](p, `parley.workbench.editor.text.split("\n").slice(63, 65).join("|")`), "    #|    lasts: length"; got != want {
		t.Errorf("after typing # on a new line below the mistake, lines 64 and 65 are %q, want %q", got, want)
	}
	p.Await(`document.querySelector(".problem button")?.parentNode.textContent.includes('Did you mean "un"?')`)
	click(p, ".problem button")
	p.Await(`document.querySelector(".notice").hidden && document.querySelector(".opt:enabled") !== null`)
}

// TestStoryWithMachines checks that the list of events and the headline describe the same run if a
// stopped machine changes the outcome.
func TestStoryWithMachines(t *testing.T) {
	p, _ := openEditor(t, func(text string) string { return text + "  - {at: 1h, crash: south}\n" }, 1440, 900, false)
	click(p, ".views :last-child")
	awaitHeadline(p, "Lapsed. The plan fails with or without the faults.")
	got := browser.Eval[string](p, `[...document.querySelectorAll(".terms-tab .story .line")].map((line) => line.innerText.replace(/\s+/g, " ")).join("|") + " / " + document.querySelector(".clock").textContent`)
	if want := "Day 1 North proposes the plan.|Day 1 Harbour accepts. (automatic)|Day 16 The vote closes. / Day 16 · the end"; got != want {
		t.Errorf("the page lists the events %q, want %q", got, want)
	}
}

// TestWhoCanBlock checks that the answer says nothing about the texts that all would accept.
func TestWhoCanBlock(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	browser.Eval[int](p, `(parley.workbench.more.open("block"), 0)`)
	p.Await(`document.querySelector(".answers li") !== null`)
	got := browser.Eval[string](p, `[...document.querySelectorAll(".answers :is(p, li)")].map((e) => e.textContent).join("|")`)
	if want := "|Rule: every member consents.|Who can block alone: North, South and Harbour.|All members have equal power."; got != want {
		t.Errorf("the page answers %q, want %q", got, want)
	}
}

// TestSuggestedValues checks which values the editor suggests at the cursor.
func TestSuggestedValues(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	got := browser.Eval[string](p, `(async () => {
		const { editor } = parley.workbench, { state } = editor.view;
		const line = state.doc.line(63);
		const offers = async (pos) => {
			const now = await editor.values({ state, pos });
			return now && state.sliceDoc(now.from, now.to) + ": " + now.options.map((o) => o.label + " " + o.detail).join("; ");
		};
		return [await offers(line.from + line.text.indexOf("360d") + 2), await offers(line.from)].join("|");
	})()`)
	if want := "360d: 90d Harbour would hold back.; 180d ✓ All three would accept.; 360d South would refuse. (now)|"; got != want {
		t.Errorf("the values for “360d” and, after the sign |, for the beginning of the line: got %s, want %s", got, want)
	}
}

func TestMarkupIsText(t *testing.T) {
	const markup = `<img src=x onerror=hacked=1>`
	p, _ := openEditor(t, func(text string) string {
		text = strings.Replace(text, "title: The text of the North", "title: '"+markup+"'", 1)
		text = strings.Replace(text, "title: Who watches the strait", "title: '"+markup+"'", 1)
		return strings.Replace(text, "title: An exercise", "title: "+markup+" An exercise", 1)
	}, 1440, 900, false)
	awaitHeadline(p, "South would refuse.")
	if n := browser.Eval[int](p, `document.querySelectorAll("img:not(.cm-widgetBuffer)").length`); n != 0 {
		t.Errorf("the HTML in the titles has created %d images, want 0", n)
	}
	if got := browser.Eval[string](p, `document.querySelector(".matrix").textContent`); !strings.Contains(got, markup) {
		t.Errorf("the text on the page is %q, want %q in it", got, markup)
	}
}

// TestNoOverflow checks that the board and the editor fit into windows of different sizes.
func TestNoOverflow(t *testing.T) {
	for _, size := range [][2]int64{{1440, 900}, {1280, 720}, {720, 450}, {390, 844}} {
		p, _ := openEditor(t, nil, size[0], size[1], size[0] == 1280)
		for _, tab := range []string{"file", "closed"} {
			got := browser.Eval[string](p, `(() => {
				parley.workbench.tab("`+tab+`");
				const cut = [...document.querySelectorAll("h1, h2, p, b, button, li, section")].filter((e) => e.clientWidth > 1 && !e.closest(".sr, .cm-editor, .bar .name[title]")
					&& getComputedStyle(e).display !== "inline" && e.scrollWidth > e.clientWidth + 1);
				return document.documentElement.scrollWidth > innerWidth ? "the page" : cut.map((e) => e.className + " " + e.textContent).join("; ");
			})()`)
			if got != "" {
				t.Errorf("at a width of %d pixels, in the tab %q, these elements are too wide: %s", size[0], tab, got)
			}
		}
	}
}

// TestForm checks that a user can write a truce in the form, and change the truce until both
// parties accept.
func TestForm(t *testing.T) {
	p, file := openEditor(t, nil, 1440, 900, false)
	browser.Eval[int](p, `(() => {
		const {editor, opening, panes} = parley.workbench;
		editor.replace(opening.list.new.text);
		panes.show("Form");
		return 0;
	})()`)
	awaitHeadline(p, "No known objection. It would be adopted.")
	fill := func(sheet, fields string) {
		t.Helper()
		p.Await(`document.querySelector('[data-sheet="` + sheet + `"]') !== null`)
		browser.Eval[int](p, `(() => {
			document.querySelector('[data-sheet="`+sheet+`"]').click();
			const fields = `+fields+`;
			for (const label of document.querySelectorAll("dialog .field")) {
				const value = fields[label.firstChild.textContent];
				if (value) label.querySelector("input, textarea").value = value;
			}
			for (const label of document.querySelectorAll("dialog .opt")) if (fields[label.textContent]) label.click();
			document.querySelector("dialog [type=submit]").click();
			return 0;
		})()`)
		p.Await(`document.querySelector("dialog") === null`)
	}
	fill("party:first", `{Name: "North"}`)
	fill("party:second", `{Name: "South"}`)
	fill("term", `{Name: "Who watches", "Possible values": "both sides\nthe UN\nnobody"}`)
	p.Await(`document.querySelector(".form").textContent.includes("both sides · the UN · nobody")`)
	fill("party:second", `{"both sides": true}`)
	awaitHeadline(p, "South would refuse.")
	p.Await(`document.querySelector(".form").textContent.includes("South“Who watches: both sides”")`)
	p.Await(`document.querySelector(".opt.pass") !== null`)
	click(p, ".opt.pass")
	awaitHeadline(p, "No known objection. It would be adopted.")
	p.Await(`document.querySelector(".bar > .sub").textContent === "saved to strait.yaml"`)
	fill("term", `{Name: "Distance", "Possible values": "0 to 20 km"}`)
	p.Await(`document.querySelector(".matrix input[type=range]:enabled") !== null`)
	browser.Eval[int](p, `(() => { // as if a user presses an arrow key 12 times, while the page draws the values again
		const slider = document.querySelector(".matrix input[type=range]"), { board } = parley.workbench;
		for (let i = 0; i < 12; i++, board.show()) {
			slider.stepUp();
			slider.dispatchEvent(new Event("change"));
		}
		return 0;
	})()`)
	p.Await(`parley.workbench.editor.text.includes("distance: 12}")`)
	p.Await(`document.querySelector(".bar > .sub").textContent === "saved to strait.yaml"`)
	text, err := os.ReadFile(file)
	if err != nil || !strings.Contains(string(text), "who-watches: the-un, distance: 12}") || !strings.Contains(string(text), "# proposes the plan") {
		t.Errorf("after 12 steps of the slider, the file (read with the error %v) is\n%s\nwant “who-watches: the-un, distance: 12}” and the comment “# proposes the plan” in it", err, text)
	}
}

// TestNotInText checks that a slider shows no value for a term that the text does not set, and that
// a click on the slider sets one.
func TestNotInText(t *testing.T) {
	p, _ := openEditor(t, func(text string) string {
		return strings.NewReplacer("0..6, step: 2", "0..60", "patrols: 4, ", "").Replace(text)
	}, 1440, 900, false)
	p.Await(`document.querySelector(".matrix input[type=range]:enabled") !== null`)
	if got := browser.Eval[string](p, `document.querySelector(".matrix output").textContent`); got != "not in the text" {
		t.Errorf("the page shows the value %q, want “not in the text”", got)
	}
	click(p, ".matrix input[type=range]")
	p.Await(`document.querySelector(".matrix output").textContent === "0 boats"`)
}

// TestLink checks that a link contains the text of a file, and that the page refuses a damaged link
// and a link with a file that is too large.
func TestLink(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	got := browser.Eval[string](p, `(async () => {
		const {linkTo, fileIn} = parley;
		const hash = async (text) => new URL(await linkTo(text)).hash;
		const errorOf = (h) => fileIn(h).then(() => "opened", (err) => err.message);
		const text = "scenario: strait # Zürich – Київ\n";
		return [await fileIn(await hash(text)) === text, await errorOf((await hash(text)).slice(0, -6)), await errorOf(await hash("a".repeat(1e7))), await fileIn("#at=3")].join("|");
	})()`)
	if want := "true|This link is incomplete. Ask the sender for a new link.|The file in this link is too large. Ask the sender for the file itself.|"; got != want {
		t.Errorf("a good link, a damaged link, a link with a file that is too large, and a link without a file: got %s, want %s", got, want)
	}
}

// TestNoLink checks that the page of a web site says why it offers no link to a large file.
func TestNoLink(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	got := browser.Eval[string](p, `(async () => {
		const {workbench} = parley, said = [];
		delete workbench.opening.file; // as on a web site
		const letters = Array.from({length: 200000}, () => String.fromCharCode(97 + Math.random() * 26)).join("");
		for (const text of ["small", "a".repeat(300001), letters]) {
			Object.defineProperty(workbench.editor, "text", {value: text, configurable: true});
			await workbench.share();
			said.push(document.querySelector("dialog p").textContent);
			document.querySelector("dialog").remove();
		}
		return said.join("|");
	})()`)
	const tooLarge = "|This file is too large for a link. Send the file itself."
	if want := "The whole file is in this link. Nothing is sent anywhere until you send the link." + tooLarge + tooLarge; got != want {
		t.Errorf("a small file, one with too many bytes, and one with a code that is too long: got %s, want %s", got, want)
	}
}

// TestEngineDoesNotStart checks that each question gets an error if the engine cannot start.
func TestEngineDoesNotStart(t *testing.T) {
	opening, err := editor.New(nil, nil).Opening(t.Context(), "", "")
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if err := (&web.Page{Opening: opening, Wasm: []byte("damaged")}).Write(&b); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "parley.html")
	if err := os.WriteFile(file, b.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	p := browser.Open(t, "file://"+file, 1440, 900, false)
	for range 2 {
		browser.Eval[int](p, `(parley.workbench.more.open("block"), 0)`)
		p.Await(`document.querySelector(".answers").textContent.includes("The engine failed to start in this browser (")`)
	}
}
