package page

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim/trace"
)

const (
	wide   = 1280 // pixels
	narrow = 400
)

// textOf returns a JavaScript expression for the text of an element.
func textOf(selector string) string {
	return fmt.Sprintf("document.querySelector(%q).innerText", selector)
}

// twoFrames is a JavaScript promise that waits until the page has drawn its changes.
const twoFrames = `new Promise(r => requestAnimationFrame(() => requestAnimationFrame(() => r(0))))`

// TestPlansAndMachines checks what a page shows of the plans and of the machines.
func TestPlansAndMachines(t *testing.T) {
	run := playLibrary(t, "security-council-vote")
	p := browser.Open(t, savePage(t, "", run), wide, 900, false)
	listed := browser.Eval[string](p, `document.querySelector(".plan-list").textContent`)
	if got, want := listed, "A survey of the surface✓adoptedA survey of the seabed✕vetoed"; !strings.HasPrefix(got, want) {
		t.Errorf("the list of the plans is %q, want it to begin with %q", got, want)
	}
	browser.Eval[int](p, `(document.querySelectorAll(".plan-list button")[1].click(), 0)`)
	if got := browser.Eval[string](p, textOf(".outcome")) + browser.Eval[string](p, textOf(".reasons")); !strings.Contains(got, "seabed: vetoed. Paris vetoed.") || !strings.Contains(got, "Paris vetoes the plan, citing") {
		t.Errorf("the outcome of the second plan is %q, want vetoed and the reason", got)
	}
	if got := browser.Eval[string](p, textOf(".did")); !strings.Contains(got, "15 nodes, 1 election") || strings.Contains(got, "veto") {
		t.Errorf("the text about the nodes is %q, want 15 voters and 1 election in it, and not the word veto", got)
	}
	browser.Eval[int](p, twoFrames)
	p.MustBeClean()
}

// press sends a key to the page while no element has the focus.
func press(p *browser.Tab, key string) {
	browser.Eval[int](p, fmt.Sprintf(`(document.activeElement.blur(), document.body.dispatchEvent(new KeyboardEvent("keydown", {key: %q, bubbles: true})), 0)`, key))
}

// TestKeyboard checks that keys change the moment that the page and its address show.
func TestKeyboard(t *testing.T) {
	p := browser.Open(t, savePage(t, "at=3", playLibrary(t, "one-month-truce"))+"?no-machines", wide, 900, false)
	for _, c := range []struct{ key, clock, headline string }{
		{"", "Day 1 · 17:20 · 2 of 16", "Stage 1 of 2: Paris vetoed."},
		{"ArrowRight", "Day 1 · 23:00 · 3 of 16", "Stage 1 of 2: 1 of 3 has consented."},
		{"ArrowLeft", "Day 1 · 17:20 · 2 of 16", "Stage 1 of 2: Paris vetoed."},
		{"Home", "Day 1 · 15:00 · 1 of 16", "Stage 1 of 2: 1 of 3 has consented."},
		{"End", "Day 37 · 21:05 · the end", "Adopted. All five consented."},
	} {
		if c.key != "" {
			press(p, c.key)
		}
		if clock, headline := browser.Eval[string](p, textOf(".clock")), browser.Eval[string](p, textsOf("h1")); clock != c.clock || headline != c.headline {
			t.Errorf("after the key %q (empty: no key), the clock is %q and the headline %q, want %q and %q", c.key, clock, headline, c.clock, c.headline)
		}
	}
	// Keys also move the slider while it has the focus. The slider has a text for screen readers.
	browser.Do(p, chromedp.Focus(".track input"))
	browser.Do(p, chromedp.KeyEvent(kb.ArrowLeft))
	p.Await(`document.querySelector(".track input").getAttribute("aria-valuetext").startsWith("Day 37, 21:05, 15 of 16, ")`)
	p.Await(`/^#at=\d+$/.test(location.hash)`)
	// The space key starts the player, and stops it again.
	press(p, "Home")
	press(p, " ")
	p.Await(`document.querySelector(".clock").innerText.includes("2 of 16")`)
	press(p, " ")
	if got := browser.Eval[string](p, `document.querySelector(".play .main").getAttribute("aria-label")`); got != "Play" {
		t.Errorf("after the second space key, the label of the button is %q, want Play", got)
	}
	p.MustBeClean()
}

// TestSlider checks that the page shows the moment of the slider.
func TestSlider(t *testing.T) {
	run := playLibrary(t, "oval-office-rift")
	p := browser.Open(t, savePage(t, "", run), wide, 900, false)
	atEnd := browser.Eval[string](p, textOf(".machine-state"))
	moveSlider := func(place int) {
		browser.Eval[int](p, fmt.Sprintf(`(() => {const s = document.querySelector(".track input"); s.value = %d; s.dispatchEvent(new Event("input", {bubbles: true})); return 0})()`, place))
	}
	moveSlider(6) // the line has just been cut
	if got := browser.Eval[string](p, textOf(".machine-state")); !strings.Contains(got, "The link between Washington and Kyiv is cut.") || got == atEnd {
		t.Errorf("while the line is cut, the text about the nodes is %q, want the cut link in it", got)
	}
	if got := browser.Eval[int](p, `document.querySelectorAll(".network .bad.cut").length`); got != 1 {
		t.Errorf("%d links are drawn as cut, want 1", got)
	}
	if got := browser.Eval[string](p, textOf(".parties")); !strings.Contains(got, "London\nconsented") || !strings.Contains(got, "Kyiv\nno vote recorded yet") {
		t.Errorf("the parties are %q, want London's consent and no answer from Kyiv", got)
	}
	const movesAhead = `document.querySelectorAll(".record tr.ahead").length`
	p.Await(`document.querySelector(".record tr.now + tr.ahead") !== null`) // out of sight, the record is drawn later
	ahead := browser.Eval[int](p, movesAhead)
	moveSlider(0)
	p.Await(fmt.Sprintf("%s > %d", movesAhead, ahead))
	// The lanes are the picture that has a row for each capital. A click on them also changes the
	// moment. A tooltip explains what is below the pointer.
	unfoldLanes(p)
	browser.Do(p, chromedp.ScrollIntoView(".lane-area"))
	browser.Eval[int](p, twoFrames)
	sendToLanes := func(event string) {
		browser.Eval[int](p, fmt.Sprintf(`(() => {const a = document.querySelector(".lane-area"), b = a.getBoundingClientRect();
			a.dispatchEvent(new %s{clientX: b.left + b.width / 2, clientY: b.top + 70, bubbles: true})); return 0})()`,
			event))
	}
	sendToLanes(`MouseEvent("click", `)
	if got := browser.Eval[string](p, textOf(".clock")); strings.Contains(got, "· 1 of") {
		t.Errorf("after a click on the middle of the lanes, the clock is %q, want a later moment than the first", got)
	}
	sendToLanes(`PointerEvent("pointermove", `)
	if got := browser.Eval[string](p, textOf(".tip")); !strings.Contains(got, "London") && !strings.Contains(got, "Raft term") {
		t.Errorf("the tooltip of the lanes is %q, want London or a Raft term in it", got)
	}
	// In the lanes, the key M chooses the next message, and the page explains it.
	pressInLanes := func(keys string) {
		browser.Eval[int](p, fmt.Sprintf(`(() => {for (const key of %q) document.querySelector(".lane-area").dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true})); return 0})()`, keys))
	}
	pressInLanes("m")
	if got := browser.Eval[string](p, `document.querySelector(".run-view > [role=status]").textContent`); !strings.Contains(got, "Sent at") {
		t.Errorf("the explanation of the message is %q, want the time at which it was sent", got)
	}
	// If not all messages can be drawn, zooming in shows the others.
	p.Await(`document.querySelector(".lanes .note").textContent.includes("Zoom in to see")`)
	pressInLanes("z")
	for tries := 0; !strings.HasPrefix(browser.Eval[string](p, textOf(".lanes .note")), "All "); tries++ {
		if tries == 12 {
			t.Fatalf("after 12 steps of zooming in, the note is %q, want it to begin with “All ”", browser.Eval[string](p, textOf(".lanes .note")))
		}
		pressInLanes("+")
		browser.Eval[int](p, twoFrames)
	}
	p.MustBeClean()
}

// TestWithoutMachines checks that a page without machines says nothing about them, and still shows
// the bars of agreements. There are three ways to get such a page: Run.NoMachines, the key H, and
// ?no-machines at the end of the address.
func TestWithoutMachines(t *testing.T) {
	machineWord := `/Raft|node|machine|leader/i.exec(document.body.innerText)?.[0] ?? ""`
	bars := `[...document.querySelectorAll("li.bar-name")].map(e => e.innerText).join()`
	run := playLibrary(t, "korea-1953")
	p := browser.Open(t, savePage(t, "", run), wide, 900, false)
	if browser.Eval[string](p, machineWord) == "" {
		t.Error("the page of a run with nodes has none of the words Raft, node and leader; change machineWord to words that this page has")
	}
	political := *run
	political.NoMachines = true
	if f := filmOf(&political); f.Messages != nil || len(f.Roles)+len(f.Ending.Machines)+len(f.Ending.Checks) > 0 {
		t.Errorf("with NoMachines, the data of the page has messages: %t, %d changes of roles, %d sentences about nodes and %d checks; want false, 0, 0 and 0", f.Messages != nil, len(f.Roles), len(f.Ending.Machines), len(f.Ending.Checks))
	}
	browser.Eval[int](p, `(document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "h", bubbles: true})), 0)`)
	p.Await(`location.search === "?no-machines" && document.documentElement.dataset.ready === "yes"`)
	for name, p := range map[string]*browser.Tab{
		"key H":      p,
		"address":    browser.Open(t, savePage(t, "", run)+"?no-machines", wide, 900, false),
		"NoMachines": browser.Open(t, savePage(t, "", &political), wide, 900, false),
	} {
		first := browser.Eval[string](p, machineWord)
		unfoldLanes(p)
		if word := first + browser.Eval[string](p, machineWord); word != "" {
			t.Errorf("%s: the page has the word %q, want nothing about nodes", name, word)
		}
		if got := browser.Eval[string](p, bars); got != "The armistice" {
			t.Errorf("%s: the agreements with a bar are %q, want only The armistice", name, got)
		}
		p.MustBeClean("file:") // the key H loads the page again
	}
}

func TestMarkupIsText(t *testing.T) {
	p := browser.Open(t, savePage(t, "", play(t, "hostile.yaml", []byte(hostile))), wide, 900, false)
	if got := browser.Eval[string](p, `typeof hacked`); got != "undefined" {
		t.Errorf("the page has run JavaScript from a text of the scenario: the type of the variable hacked is %s, want undefined", got)
	}
	all := browser.Eval[string](p, `document.body.textContent`)
	for _, want := range []string{"<b onmouseover=hacked=4>Kyiv</b>", "<img src=x onerror=hacked=8>", "</script><script>hacked=7</script>"} {
		if !strings.Contains(all, want) {
			t.Errorf("the page does not show %q as text", want)
		}
	}
	if n := browser.Eval[int](p, `document.querySelectorAll("img, svg[onload], b[onmouseover], i i").length`); n != 0 {
		t.Errorf("the page has %d elements from texts of the scenario, want 0", n)
	}
	p.MustBeClean()
}

// unfoldLanes shows the lanes with their messages in the place of the timeline.
func unfoldLanes(p *browser.Tab) {
	browser.Eval[int](p, `(document.querySelector(".timeline > .sub button:not(.unfold)").click(), 0)`)
	browser.Eval[int](p, twoFrames)
}

// clippedNames is a JavaScript expression for the names that do not fit into the picture of the
// network.
const clippedNames = `[...document.querySelectorAll(".network text")].filter((name) => {
	const [a, b] = [name.getBoundingClientRect(), name.ownerSVGElement.getBoundingClientRect()];
	return a.left < b.left - 1 || a.right > b.right + 1 || a.top < b.top - 1 || a.bottom > b.bottom + 1;
}).map((name) => name.textContent).join()`

// TestNetwork checks that long names fit into the picture of the network, and that an observer is
// not drawn as disconnected.
func TestNetwork(t *testing.T) {
	text := strings.NewReplacer("role: mediator}\n", "role: mediator, name: The United Republic}\n  b: {role: observer}\n  c: {role: mediator, name: The Central Federation}\n",
		"say: ", "crash: c}\n  - {at: 5h, say: ").Replace(hostile)
	p := browser.Open(t, savePage(t, "", play(t, "hostile.yaml", []byte(text))), 400, 800, false)
	if got := browser.Eval[string](p, clippedNames); got != "" {
		t.Errorf("the picture of the network cuts off these names: %s", got)
	}
	if apart, down := browser.Eval[int](p, `document.querySelectorAll(".node.apart:not(.down)").length`), browser.Eval[string](p, `document.querySelector(".node.down text").textContent`); apart != 0 || down != "The Central Federation" {
		t.Errorf("%d nodes are drawn as disconnected, and %q as down; want 0 and The Central Federation", apart, down)
	}
	p.MustBeClean()
}

// TestWidths checks that the page fits into windows of several widths, and that dark mode has
// another background.
func TestWidths(t *testing.T) {
	run := playLibrary(t, "coalition-of-the-willing")
	address := savePage(t, "", run)
	backgrounds := map[string]bool{}
	for _, window := range []struct {
		width int64
		dark  bool
	}{{wide, false}, {wide, true}, {1024, false}, {narrow, false}} {
		p := browser.Open(t, address, window.width, 768, window.dark)
		backgrounds[browser.Eval[string](p, `getComputedStyle(document.body).backgroundColor`)] = true
		if got := browser.Eval[int64](p, `document.documentElement.scrollWidth`); got > window.width {
			t.Errorf("in a window of %d pixels, the page is %d pixels wide", window.width, got)
		}
		if got := browser.Eval[string](p, clippedNames); got != "" {
			t.Errorf("in a window of %d pixels, the picture of the network cuts off these names: %s", window.width, got)
		}
		p.MustBeClean()
	}
	if len(backgrounds) != 2 {
		t.Errorf("light and dark mode have the backgrounds %v, want 2 different ones", backgrounds)
	}
}

// TestCrash clicks on the lanes from left to right. Moscow's machine must be up, then down, then
// up.
func TestCrash(t *testing.T) {
	text := hostile + "  - {at: 1d, crash: moscow}\n  - {at: 2d, restart: moscow}\n  - {at: 3d, say: more, by: kyiv}\n"
	for _, run := range []*Run{playLibrary(t, "moscow-red-line"), play(t, "hostile.yaml", []byte(text))} {
		p := browser.Open(t, savePage(t, "", run), wide, 900, false)
		if browser.Eval[bool](p, `document.querySelector(".lane-area") !== null`) {
			t.Error("the messages are shown before a click")
		}
		unfoldLanes(p)
		if got := browser.Eval[string](p, `(() => {
			const area = document.querySelector(".lane-area"), {left, width} = area.getBoundingClientRect(), down = [];
			for (let x = 0; x < width; x += 4) {
				const clientY = area.getBoundingClientRect().bottom - 1; // below the marks, which would draw a click to their step
				area.dispatchEvent(new MouseEvent("click", {clientX: left + x, clientY, bubbles: true}));
				const now = document.querySelectorAll(".node.down").length;
				if (now !== down.at(-1)) down.push(now);
			}
			return down.join();
		})()`); got != "0,1,0" {
			t.Errorf("%s: from left to right, the number of nodes that are down is %s, want 0,1,0", run.Scenario.ID, got)
		}
		p.MustBeClean()
	}
}

// TestCommittedEntry checks which machines have the committed entry if the old leader and all
// observers have another one.
func TestCommittedEntry(t *testing.T) {
	const text = `
scenario: observers
capitals: {a: {}, b: {}, c: {}, d: {role: observer}, e: {role: observer}}
script:
  - {at: 0h, chair: a}
  - {at: 1h, partition: [[a, d, e], [b, c]], settle: false}
  - {at: 1h, say: lost, by: a}
  - {at: 3h, say: recorded, by: b}
`
	p := browser.Open(t, savePage(t, "", play(t, "observers.yaml", []byte(text))), wide, 900, false)
	if got, want := browser.Eval[string](p, `[...document.querySelectorAll(".logs li")].map((log) => log.querySelector(".boxes :nth-child(4)").className).join()`),
		"box term-2 conflicts,box sure term-3,box sure term-3,box term-2 conflicts,box term-2 conflicts"; got != want {
		t.Errorf("the entries at index 4 are %q, want %q", got, want)
	}
	for _, c := range []struct{ box, want string }{
		{"0 4 2", "Entry 4, Raft term 2. A's statement. This move is never recorded."},
		{"1 4 3", "Entry 4, Raft term 3. The new leader's empty entry."},
	} {
		browser.Eval[int](p, `(document.querySelector('[data-key="`+c.box+`"]').click(), 0)`)
		if got := browser.Eval[string](p, textOf(".log-told")); !strings.HasPrefix(got, c.want) {
			t.Errorf("a press on an entry says %q, want %q", got, c.want)
		}
	}
	p.MustBeClean()
}

func TestSideBySide(t *testing.T) {
	base := strings.Replace(hostile, "scenario: hostile", "scenario: base", 1)
	a := play(t, "base.yaml", []byte(base))
	b := play(t, "base.yaml", []byte(strings.Replace(base, "veto: truce, by: moscow, citing: [force], saying", "consent: truce, by: moscow, saying", 1)))
	a.Label, b.Label = "before", "after"
	p := browser.Open(t, savePage(t, "", a, b), wide, 900, false)
	if got := browser.Eval[string](p, textOf(".difference")); !strings.Contains(got, "is recorded in before, and") {
		t.Errorf("the text about the difference is %q, want both moves in it", got)
	}
	if n := browser.Eval[int](p, `document.querySelectorAll(".record tr.first").length`); n != 2 {
		t.Errorf("%d rows are marked as the first difference, want 2", n)
	}
	browser.Do(p, chromedp.Click(".difference button"))
	if got := browser.Eval[string](p, `[...document.querySelectorAll(".story [aria-current]")].map(e => e.innerText).join("|")`); !strings.Contains(got, " VETOES v1, citing “<i>") {
		t.Errorf("after a click on the button, the current steps are %q, want the veto in them", got)
	}
	p.MustBeClean()
}

func TestFailedRunOpens(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	failed := &Run{Run: &trace.Run{Scenario: run.Scenario, Seed: 1, On: "virtual", Failed: "the wires burned", Messages: run.Messages, Events: run.Events}}
	p := browser.Open(t, savePage(t, "", failed), wide, 900, false)
	if got := browser.Eval[string](p, textOf("main")); !strings.Contains(got, "the wires burned") {
		t.Errorf("the page is %q, want the reason for the failure in it", got)
	}
	p.MustBeClean()
}
