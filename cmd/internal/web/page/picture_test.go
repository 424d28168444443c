package page

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// stageMoment is the end of the address that opens the puzzle "Three leaders", with the clicks that solve it.
const stageMoment = "#stage=p-three.17.i0t1n6i1t2n7"

const clickPrevious = `[...document.querySelectorAll("button")]
	.find((b) => b.textContent === "Previous" && b.checkVisibility()).click(), true`

// crossedLabels lists the labels of the timeline through which the line of the moment, an arrow or a tie passes.
const crossedLabels = `((svg) => {
	const pointsOf = (line) => Array.from({length: line.getTotalLength()}, (_, i) => line.getPointAtLength(i));
	const points = [...svg.querySelectorAll("path.now, .reaction, .tie")].flatMap(pointsOf);
	const isCrossed = ({x, y, width, height}) => points.some((p) => p.x > x && p.x < x + width && p.y > y + 3 && p.y < y + height - 3);
	return [...svg.querySelectorAll("text")].filter((label) => isCrossed(label.getBBox())).map((label) => label.textContent);
})(document.querySelector(".timeline .plot > svg"))`

// TestPicture writes the pictures of the README: unaltered screenshots of what three commands open.
// The command `make picture` runs it.
func TestPicture(t *testing.T) {
	if os.Getenv("PARLEY_PICTURE") == "" {
		t.Skip("writes the pictures in docs/images only if PARLEY_PICTURE is set")
	}
	t.Chdir("../../../..")
	example, err := filepath.Abs("scenarios/examples/march-truce.yaml")
	if err != nil {
		t.Fatal(err)
	}
	parley := filepath.Join(t.TempDir(), "parley")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", parley, "./cmd/parley").CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	// At this size, the window ends between two lines of text, and the line of day 3 passes between the labels.
	editor := browser.Open(t, startPage(t, parley, "edit", "--no-open", example), 1320, 826, false)
	editor.Await(`document.querySelector(".grip.of-end") !== null`)
	// On day 3, London's node lacks the amendment.
	const laterEvents = 6 // the restart, the catching up and four consents
	for range laterEvents {
		browser.Eval[bool](editor, clickPrevious)
	}
	editor.Await(`document.body.innerText.includes("Day 3 · 00:00 · 6 of 12")`)
	if crossed := browser.Eval[[]string](editor, crossedLabels); len(crossed) > 0 {
		t.Errorf("lines cross the labels %q, so choose another width", crossed)
	}
	photograph(t, editor, "docs/images/timeline.png")

	stage := browser.Open(t, startPage(t, parley, "stage", "--no-open")+stageMoment, 1280, 800, false)
	stage.Await(`document.querySelector(".stage .box") !== null`)
	browser.Eval[bool](stage, `(parley.stage.puzzles.play((game) => game.isOwn = true), true)`) // as for the student who made the clicks
	stage.Await(`document.querySelector(".puzzle-goal.solved") !== null`)
	photograph(t, stage, "docs/images/stage.png")

	photograph(t, negotiate(t, parley), "docs/images/control.png")
}

// negotiate opens the control page of a new cluster, and plays up to an amendment that is not sent yet.
func negotiate(t *testing.T, parley string) *browser.Tab {
	p := browser.Open(t, startPage(t, parley, "up", "north", "south", "isle", "--control"), 1280, 790, false)
	click := func(labels ...string) {
		for _, label := range labels {
			button := fmt.Sprintf(`[...document.querySelectorAll(".panel button:enabled")].find((b) => b.textContent === %q)`, label)
			p.Await(button + ` !== undefined && !document.querySelector(".commands .waiting")`)
			browser.Eval[bool](p, button+".click(), true")
		}
	}
	fill := func(name, text string) {
		browser.Eval[bool](p, fmt.Sprintf(`((input) => (input.value = %q, input.dispatchEvent(new Event("input"))))(
			document.querySelector('.panel input[name=%q]'))`, text, name))
		browser.Eval[int](p, twoFrames)
	}
	p.Await(`document.querySelector(".machine-state").innerText.includes("is the Raft leader")`)
	click("Isle", "Propose a plan…")
	fill("Name", "truce")
	for _, term := range [][2]string{{"buffer", "20 km"}, {"monitors", "drones"}} {
		fill("New term", term[0])
		fill("with the value", term[1])
		click("Add")
	}
	click("Propose as Isle", "South", "Veto…", "monitors")
	awaitNextSecond(p)
	click("Veto as South", "North")
	for range 3 { // so that the leader's label fits between the veto and the crash
		awaitNextSecond(p)
	}
	click("Crash", "Isle", "Amend…")
	fill("term monitors", "observers")
	p.Await(`document.querySelector(".trouble").innerText === "North's node is down."`)
	p.Await(`document.querySelector(".machine-state").innerText.includes("is the Raft leader")`)
	return p
}

// awaitNextSecond gives the next command its own place on the timeline, whose axis has whole seconds.
func awaitNextSecond(p *browser.Tab) {
	p.Await(fmt.Sprintf("Date.now() > %d", time.Now().Add(time.Second).UnixMilli()))
}

// startPage runs a command of parley until the end of the test, and returns the first address that it prints.
func startPage(t *testing.T, parley string, args ...string) string {
	stage := exec.CommandContext(t.Context(), parley, args...)
	stage.Dir = t.TempDir()
	stage.Env = os.Environ()
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"} { // for solved puzzles, and for clusters
		stage.Env = append(stage.Env, name+"="+stage.Dir)
	}
	stage.Cancel = func() error { return stage.Process.Signal(os.Interrupt) } // so that a cluster stops its nodes
	stage.WaitDelay = time.Minute
	out, err := stage.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := stage.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = stage.Wait() }) // the end of the test has interrupted it
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if _, rest, found := strings.Cut(lines.Text(), "http://"); found {
			return "http://" + strings.TrimSpace(rest)
		}
	}
	t.Fatalf("parley %s has printed no address", args[0])
	return ""
}

// photograph writes the first screen of a page.
func photograph(t *testing.T, p *browser.Tab, file string) {
	p.MustBeLegible(file, "main")
	if err := os.WriteFile(file, browser.Do(p, chromedp.CaptureScreenshot()), 0o644); err != nil {
		t.Fatal(err)
	}
}
