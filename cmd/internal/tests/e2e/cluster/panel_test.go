package cluster

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// panel uses the control page of a cluster, with the keyboard.
type panel struct {
	*browser.Tab
	t *testing.T
}

// openPanel starts a cluster in the foreground, and opens its control page.
func openPanel(t *testing.T, args ...string) panel {
	if !browser.Installed() {
		t.Skip("NOT RUN: the control page (no Chromium)")
	}
	up := harness.StartParley(t, append([]string{"up", "--control"}, args...)...)
	t.Cleanup(func() {
		up.Interrupt()
		<-up.Ended
	})
	p := panel{browser.Open(t, up.Address(), 1366, 768, false), t}
	p.awaitText(".machine-state", "is the Raft leader")
	return p
}

func (p panel) awaitText(selector, text string) {
	p.t.Helper()
	p.Await(fmt.Sprintf(`document.querySelector(%q)?.textContent.includes(%q) === true`, selector, text))
}

// press presses Enter on some buttons, each as soon as it is on.
func (p panel) press(labels ...string) {
	p.t.Helper()
	for _, label := range labels {
		p.Await(fmt.Sprintf(`((b) => (b?.focus(), document.activeElement === b))(
			[...document.querySelectorAll(".panel button:enabled")].find((b) => b.textContent === %q))`, label))
		p.keys(kb.Enter)
	}
}

// keys types, and waits until the form has followed.
func (p panel) keys(keys string) {
	p.t.Helper()
	browser.Do(p.Tab, chromedp.KeyEvent(keys))
	browser.Eval[int](p.Tab, `new Promise((done) => setTimeout(done, 0, 0))`)
}

func (p panel) fill(name, text string) {
	p.t.Helper()
	browser.Eval[bool](p.Tab, fmt.Sprintf(`((input) => (input.focus(), input.select(), true))(
		document.querySelector('.panel input[name=%q]'))`, name))
	p.keys(text + kb.Enter)
}

// run presses buttons, of which the last runs a command, and waits until all commands have succeeded.
func (p panel) run(labels ...string) {
	p.t.Helper()
	p.press(labels...)
	p.Await(`document.querySelector(".commands details") !== null && !document.querySelector(".commands .waiting")`)
	if failed := browser.Eval[string](p.Tab, `document.querySelector(".commands .failed")?.textContent ?? ""`); failed != "" {
		p.t.Fatalf("after %q, a command has failed: %s", labels, failed)
	}
}

// movesIn returns the moves that the capitals of a cluster have made, without what differs between two clusters.
func movesIn(t *testing.T, folder string) (moves []terms.Move, events []terms.EventKind) {
	_, all := openCluster(t, folder)
	record, err := all[0].client.Record(t.Context(), 1, 0, node.Linearizable)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range record.Entries {
		for _, event := range e.Result.Events {
			events = append(events, event.Kind)
		}
		if m := e.Move; !m.Verb.HasNoCapital() && m.Verb != terms.VerbClock {
			moves = append(moves, terms.Move{Capital: m.Capital, Verb: m.Verb, Plan: m.Plan, Version: m.Version,
				Draft: m.Draft, Set: m.Set, Drop: m.Drop, Citing: m.Citing})
		}
	}
	return moves, events
}

const twoOffers = `format: 2
capitals: [north, south, isle]
procedure: {members: [north, south, isle], rule: unanimous, window: 5d}
plans: {truce: {terms: {zone: wide}}, fallback: {terms: {zone: narrow}}}
`

func TestAClickIsTheCommandThatThePageShows(t *testing.T) {
	skipIfShort(t)
	if runtime.GOOS == "windows" {
		t.Skip("NOT RUN: needs sh")
	}
	const odd = `-h <img src=x> it's $HOME --as south`
	dir := t.TempDir()
	file := filepath.Join(dir, "talks.yaml")
	if err := os.WriteFile(file, []byte(twoOffers), 0o600); err != nil {
		t.Fatal(err)
	}
	clicked := harness.LocalCluster{T: t, Folder: filepath.Join(dir, "clicked")}
	typed := harness.LocalCluster{T: t, Folder: filepath.Join(dir, "typed")}
	p := openPanel(t, "--data", clicked.Folder, file)

	p.press("Isle", "Propose a plan…")
	p.Await(`document.querySelector('.panel input[name="term zone"]')?.value === "wide"`) // as in the scenario
	p.MustBeAccessible("a proposal")
	p.run("Propose as Isle")
	p.run("South", "Veto…", "zone", "Veto as South")
	p.run("North", "Crash")
	p.awaitText(".bar .trouble", "North's node is down.")
	p.press("Isle", "Amend…", "narrow") // a value on offer
	p.fill("New term", "note")
	p.fill("with the value", odd)
	p.run("Amend as Isle")
	p.awaitText(".panel .articles", odd)
	p.run("North", "Restart")
	p.run("Consent")
	p.run("South", "Isolate")
	p.awaitText(".bar .trouble", "Separated by a network partition: South.")
	p.MustBeAccessible("a partition")
	p.run("Heal") // before the move, which would give up if the heal were slow
	p.run("Consent")
	p.awaitText(".outcome", "Adopted")
	if browser.Eval[bool](p.Tab, `document.querySelector("img") !== null`) {
		t.Error("the value of a term has become an element of the page")
	}

	lines := browser.Eval[[]string](p.Tab, `[...document.querySelectorAll(".commands code")].map((el) => el.textContent).reverse()`)
	if len(lines) != 9 {
		t.Fatalf("the page shows %d commands, want 9: %q", len(lines), lines)
	}
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", typed.Folder).Run() })
	harness.RunParley(t, 0, "up", file, "--data", typed.Folder, "--detach")
	script := strings.ReplaceAll(strings.Join(lines, "\n"), clicked.Folder, typed.Folder)
	if out, err := exec.CommandContext(t.Context(), "sh", "-ec", script).CombinedOutput(); err != nil {
		t.Fatalf("%s\n%v\n%s", script, err, out)
	}
	typed.Want(0, "plan truce", "truce v2: ADOPTED")
	moves, events := movesIn(t, clicked.Folder)
	typedMoves, typedEvents := movesIn(t, typed.Folder)
	if len(moves) != 5 || !reflect.DeepEqual(moves, typedMoves) || !reflect.DeepEqual(events, typedEvents) {
		t.Errorf("the clicks gave\n%+v\n%v\nand the commands\n%+v\n%v", moves, events, typedMoves, typedEvents)
	}
}

func TestMovesFromATerminalDoNotRedirectAClick(t *testing.T) {
	skipIfShort(t)
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	p := openPanel(t, "--data", m.Folder, "--dev", "north", "south", "isle")
	m.Want(0, "propose truce --set zone=wide --as isle")
	p.press("Veto…")
	m.Want(0, "amend truce --set zone=narrow --as isle")
	m.Want(0, "propose swap --set count=5 --as south")
	p.awaitText(".plan-list", "swap")
	browser.Eval[bool](p.Tab, `window.isOld = true, location.reload(), true`)
	p.Await(`window.isOld === undefined`)
	p.awaitText(".plan-list", "swap")
	p.press("Veto as North")
	p.awaitText(".commands .failed code", "--version 1")
	p.press("Cancel", "Consent")
	p.awaitText(".commands details", "RECORDED")
	last := browser.Eval[string](p.Tab, `document.querySelector(".commands code").textContent`)
	harness.WantText(t, last, "parley consent truce --version 2 --as north")

	browser.Eval[bool](p.Tab, `document.activeElement.blur(), true`)
	p.keys(kb.Home)
	p.awaitText(".panel", "The controls are off")
	p.keys(kb.Escape)
	p.awaitText(".panel", "Act as")
}

func TestTheFormOffersToReplaceAnAgreement(t *testing.T) {
	skipIfShort(t)
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	p := openPanel(t, "--data", m.Folder, "--dev", "north", "south")
	m.Want(0, "propose truce --set zone=wide --as north,south")
	p.awaitText(".in-force-terms", "wide")
	p.press("Propose a plan…")
	p.fill("Name", "peace")
	p.fill("New term", "zone")
	p.fill("with the value", "narrow")
	p.run("truce", "Propose as North")
	m.Want(0, "consent peace --as south", "REPLACED by peace")
}

func TestThePanelAmendsAndCallsTheChosenPlan(t *testing.T) {
	skipIfShort(t)
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	p := openPanel(t, "--data", m.Folder, "--dev", "north", "south", "isle")
	m.Want(0, "propose swap --set count=5 --as south")
	p.awaitText(".moves", "on swap v1")
	harness.RunParley(t, 0, "propose", "truce", "--set", "zone=ten miles\nfrom the river", "--set", "posts=few",
		"--as", "isle", "--data", m.Folder)
	p.press("truce", "Amend…")
	p.fill("term posts", "many")
	m.Want(0, "amend truce --set air=closed --as isle")
	p.run("Continue with v2", "Amend as North")
	m.Want(0, "plan truce --json", `ten miles\nfrom the river`, "many", "closed")
	p.awaitText(".moves", "on truce v3")
	m.Want(0, "cut south isle")
	p.awaitText(".bar .trouble", "The link between South and Isle is cut.")
	m.Want(0, "heal")
	p.Await(`document.querySelector(".bar .trouble").hidden`)
	p.run("Call the vote")
	p.awaitText(".commands code", "parley call truce --version 3 --as north")
}

func TestThePanelExplainsAReplacement(t *testing.T) {
	skipIfShort(t)
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	p := openPanel(t, "--data", m.Folder, "ash", "birch", "cedar")
	propose := "propose truce --as all"
	for i := range 12 {
		propose += fmt.Sprintf(" --set zone%d=closed", i)
	}
	m.Want(0, propose)
	p.awaitText(".standing", "Terms in force")
	p.press("Propose a plan…", "truce")
	p.fill("Name", "peace")
	p.fill("term zone1", "open")
	p.press("Drop")
	p.run("Propose as Ash")
	p.awaitText(".panel .replaces", "Replaces truce")
	p.Await(`((el) => {
		el.closest(".step-form").scrollTop = 0;
		const { left, bottom } = el.getBoundingClientRect();
		return document.elementFromPoint(left + 5, bottom - 5) === el;
	})(document.querySelector(".panel .replaces"))`)
	m.Want(0, "consent peace --as birch,cedar", "REPLACED by peace")
	if out := m.Want(0, "terms", "zone1 open"); strings.Count(out, "closed") != 10 {
		t.Errorf("want the 10 terms that were neither edited nor dropped, got: %s", out)
	}
}

func TestThePanelProposesARival(t *testing.T) {
	skipIfShort(t)
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	p := openPanel(t, "--data", m.Folder, "ash", "birch", "cedar")
	m.Want(0, "propose truce --set zone=closed --as birch")
	p.awaitText(".panel", "truce v1")
	p.press("Propose a plan…", "truce")
	p.fill("Name", "peace")
	p.fill("New term", "zone")
	p.fill("with the value", "open")
	p.run("Propose as Ash")
	p.awaitText(".panel .replaces", "Rival of truce")
	m.Want(0, "consent peace --as birch,cedar", "WITHDRAWN")
}
