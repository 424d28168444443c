package web_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/cmd/internal/web/editor/web"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// solver gives the page functions that wait for the puzzle, and return all that it says.
const solver = `(() => {
	const {puzzles} = parley.stage, all = (selector) => [...puzzles.el.querySelectorAll(selector)];
	window.said = async () => {
		for (let last; last !== puzzles.progress.turns;) { // a click can make one merge after another
			await puzzles.turns;
			await (last = puzzles.progress.turns);
			await scheduler.yield();
		}
		return puzzles.el.innerText;
	};
	const after = (go) => new Promise((done) => (addEventListener("hashchange", () => done(said()), {once: true}), go()));
	window.visit = (address) => after(() => location.hash = "stage=" + address);
	window.resume = (address, [puzzle] = address.split(".")) => puzzles.progress.add({puzzle, address}).then(() => visit(puzzle + ".0"));
	window.goBack = () => after(() => history.back());
	window.named = (words) => all(".btn, .link").find((el) => el.textContent === words && el.checkVisibility());
	window.click = (words, el = named(words)) => el.href ? after(() => el.click()) : (el.click(), said());
	window.wire = (nodes) => [...puzzles.nodes.network.buttons].find(([chosen]) => chosen.join("") === nodes)[1];
	window.row = (id, press) => all("li[data-id='" + id + "'] [data-key^=" + press + "]")[0];
	window.middle = (el, box = el.getBoundingClientRect()) => [box.x + box.width / 2, box.y + box.height / 2];
	window.overflows = () => [puzzles.el, ...all(".card, .bar, footer, ol, li, .box b")]
		.filter((el) => el.scrollHeight > el.clientHeight + 2 || el.scrollWidth > el.clientWidth + 1)
		.map((el) => el.className + ": " + el.textContent).join("\n");
	window.openFile = (text) => {
		const chosen = new DataTransfer();
		chosen.items.add(new File([text], "old.json"));
		puzzles.list.form.picker.files = chosen.files;
		return puzzles.list.form.open().then(said);
	};
	return said();
})()`

func openPuzzles(t *testing.T, folder string, dark bool) *browser.Tab {
	server, err := live.StageWithProgress(t.Context(), web.WriteStage, filepath.Join(folder, "puzzles.json"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	p := browser.Open(t, server.Address+"#stage=puzzles", 1366, 768, dark)
	t.Cleanup(func() { p.MustBeClean(server.Address) })
	browser.Eval[string](p, solver)
	return p
}

// targetsOf returns the elements to click for the solution and the answer, as scripts.
func targetsOf(puzzle *stage.Puzzle) (targets []string) {
	add := func(format string, args ...any) { targets = append(targets, fmt.Sprintf(format, args...)) }
	buttons := map[byte]string{'t': "Time out", 'i': "Isolate", 'r': "Reconnect", 'c': "Crash", 's': "Restart",
		'v': "Veto", 'e': "Amend", 'g': "Retry", 'z': "Snapshot", 'd': "deliver", 'm': "drop"}
	for _, code := range regexp.MustCompile(`\D\d*`).FindAllString(strings.Split(puzzle.Solution, ".")[2], -1) {
		switch letter, digits := code[0], code[1:]; letter {
		case 'n':
			times, _ := strconv.Atoi(digits)
			for range max(times, 1) {
				add(`named("Next")`)
			}
		case 'd', 'm':
			add("row(%s, %q)", digits, buttons[letter])
		case 'x', 'h':
			add("wire(%q)", digits)
		case 'o': // the first digit is the leader
			add("wire(%q)", digits[1:])
			add(`named("Remove")`)
		default:
			add("wire(%q)", digits)
			add("named(%q)", buttons[letter])
		}
	}
	add(`document.querySelector("input[value=%s]")`, puzzle.Answer)
	add(`named("Answer")`)
	return targets
}

func solveAll(t *testing.T, p *browser.Tab, puzzles []*stage.Puzzle, click func(target string)) {
	for _, puzzle := range puzzles {
		browser.Eval[string](p, fmt.Sprintf("visit(%q)", puzzle.ID))
		for i, target := range targetsOf(puzzle) {
			click(target)
			if wrong := browser.Eval[string](p, "said().then(overflows)"); wrong != "" {
				t.Fatalf("%s, click %d: this does not fit:\n%s", puzzle.ID, i+1, wrong)
			}
		}
		mustGive(t, p, []trial{{"said()", "Your answer is right"}, {"said()", puzzle.Remark}})
	}
}

func TestPuzzlesByMouse(t *testing.T) {
	for _, size := range [][2]int64{{1366, 768}, {1280, 800}} {
		p := openPuzzles(t, t.TempDir(), false)
		p.Resize(size[0], size[1])
		browser.Eval[string](p, `document.body.style.opacity = "0"`) // painting is slow
		solveAll(t, p, stage.Puzzles(), func(target string) {
			point := browser.Eval[[2]float64](p, "middle("+target+")")
			p.Mouse("mousePressed", point)
			p.Mouse("mouseReleased", point)
		})
		mustGive(t, p, []trial{{`visit("puzzles")`, "18 of 18 solved"}, {`overflows() || "all fits"`, "all fits"}})
		if !depth.IsFull() {
			break
		}
	}
}

func TestPuzzlesByKeyboard(t *testing.T) {
	p := openPuzzles(t, t.TempDir(), false)
	solveAll(t, p, stage.Puzzles()[6:8], func(target string) { // these need nodes, links and messages
		mustGive(t, p, []trial{{`String(parley.stage.puzzles.el.contains(document.activeElement))`, "true"}})
		browser.Eval[int](p, "("+target+".focus(), 0)")
		browser.Do(p, chromedp.KeyEvent(" "))
	})
}

func TestPuzzlesWithWrongTurns(t *testing.T) {
	folder := t.TempDir()
	p := openPuzzles(t, folder, false)
	const showSolution = `(click("Hint"), click("More"), click("Show the solution"))`
	mustGive(t, p, []trial{
		{`visit("p-erase.2.n2")`, "A dead end"},
		{`overflows() || "all fits"`, "all fits"},
		{`visit("p-save.18.t1n17")`, "A dead end"},
		{`click("Undo move")`, "London has crashed"},
		{`click("Redo")`, "Paris starts term 3"},
		{`resume("p-stored.1.k1")`, "held: entry 4"},
		{`(click("Back"), click("Next"))`, "Paris stores entry 4"},
		{`visit("p-elect.1.c0")`, "is not allowed in the puzzle"},
		{`visit("p-elect")`, "undoes one step"},
		{showSolution, "does not count as solving"},
		{`(click("Autoplay"), click("Autoplay"))`, "Goal reached"},
		{`click("All puzzles")`, "0 of 18 solved"},
		{`(window.old = parley.stage.puzzles.progress.now.file, resume("p-stored.8.d1d2d3d4m5m6m7m8"))`, "Solved"},
		{`(click("Keep playing"), click("Autoplay"))`, "the puzzle stays solved"},
		{`click("Start again")`, "Your moves"},
		{showSolution, "does not count as solving"},
		{`visit("p-shorter")`, "to 15 km"},
		{`resume("p-shorter.18.t1n11i1h02t2n3").then(async () => {
			for (let i = 0; i < 8 && !document.querySelector(".gone"); i++) await click("Next");
			return document.querySelectorAll(".gone").length + " struck out";
		})`, "3 struck out"},
		{`visit("p-forget").then(() => click("State"))`, "a crash wipes votedFor"},
		{`click("All puzzles").then(() => openFile(old))`, "2 of 18 solved"},
		{`String(JSON.parse(old).exercises[0].solution_used)`, "true"},
		{`openFile("{")`, "Nothing was added from old.json"},
	})
	mustGive(t, openPuzzles(t, folder, false), []trial{{"said()", "2 of 18 solved"}})
}

// TestOnlyOwnClicksChangeProgress lets a student with an attempt of her own look through her classmates' links.
func TestOnlyOwnClicksChangeProgress(t *testing.T) {
	const file = `parley.stage.puzzles.progress.sync().then((now) => now.file)`
	p := openPuzzles(t, t.TempDir(), false)
	browser.Eval[string](p, `visit("p-elect").then(() => (parley.stage.puzzles.choose([1]), click("Time out")))`)
	want := browser.Eval[string](p, file)
	for _, seed := range depth.Seeds[uint64](10) {
		random := rand.New(rand.NewPCG(seed, 0))
		for _, puzzle := range []*stage.Puzzle{stage.Puzzles()[0], stage.Puzzles()[1+random.IntN(5)]} {
			codes := regexp.MustCompile(`\D\d*`).FindAllString(strings.Split(puzzle.Solution, ".")[2], -1)
			clicks := strings.Join(codes[:max(1, len(codes)-random.IntN(2))], "")
			done := []string{fmt.Sprintf(`visit("%s.%d.%s")`, puzzle.ID, random.IntN(2), clicks)}
			for range 5 {
				done = append(done, []string{`click("Next")`, `click("Autoplay")`, `click("Back")`,
					`visit("puzzles").then(goBack)`}[random.IntN(4)])
			}
			for i, script := range append(done, `visit("puzzles")`) {
				browser.Eval[string](p, script)
				if got := browser.Eval[string](p, file); got != want {
					t.Fatalf("seed %d: step %d of %q changes the progress from\n%s\nto\n%s", seed, i, done, want, got)
				}
			}
		}
	}
	const attempt = `.then(() => parley.stage.puzzles.progress.sync()).then((now) => now.puzzles["p-elect"].address + ";")`
	timeOut := func(node int) string {
		return fmt.Sprintf(`(parley.stage.puzzles.choose([%d]), click("Time out"))`, node)
	}
	mustGive(t, p, []trial{
		{`visit("p-elect.9.t2n7")`, "do not count"},
		{`click("Try it yourself").then(() => click("Next"))` + attempt, ".t1n;"}, // it continues her attempt
		{`click("Start again").then(() => ` + timeOut(1) + `)` + attempt, "p-elect.1.t1;"},
		{`click("Undo move").then(() => ` + timeOut(2) + `)` + attempt, "p-elect.1.t2;"},
		{`goBack().then(() => click("Redo"))` + attempt, "p-elect.1.t2;"},
		{`click("Next")` + attempt, ".t1n;"}, // her earlier run is still hers
	})
}

// The addresses of `parley stage` and `parley edit` have a secret, which a link must not pass on.
func TestCopyLink(t *testing.T) {
	editor, _ := openEditor(t, nil, 1366, 768, false)
	browser.Eval[string](editor, solver)
	for _, p := range []*browser.Tab{editor, openPuzzles(t, t.TempDir(), false)} {
		browser.Eval[int](p, `(navigator.clipboard.writeText = async (text) => { window.copied = text; }, 0)`)
		for _, address := range []string{"p-elect.9.t2n7", "split.17.n17", "free3-without-vote.1.t1"} {
			link := browser.Eval[string](p, fmt.Sprintf(`visit(%q).then(() => parley.stage.turns)
				.then(() => (document.querySelector(".stage .copy-link").click(), copied))`, address))
			if want := "parley.html#stage=" + address; link != want {
				t.Errorf("the link is %q, want %q", link, want)
			}
			if got, err := live.AddressIn(link); got != address || err != nil {
				t.Errorf("the link %q opens %q, %v; want %q", link, got, err, address)
			}
		}
	}
}

func TestPuzzlesOnASharedComputer(t *testing.T) {
	open := func(student, answer string) string {
		return fmt.Sprintf(`openFile(JSON.stringify({student: %q, exercises: [{format: "parley-lesson", version: 1,
			lesson: "p-elect", text: "p-elect.9.t2n7", first_answers: {why: %q}}]}))`, student, answer)
	}
	const file, name = "parley.stage.puzzles.progress.now.file", "parley.stage.puzzles.list.form.name"
	typeName := func(student string) string {
		return fmt.Sprintf(`(%s.value = %q, %[1]s.dispatchEvent(new Event("input")), said())`, name, student)
	}
	folder := t.TempDir()
	p := openPuzzles(t, folder, false)
	mustGive(t, p, []trial{
		{`resume("p-split.6.t1t2t3d1d8").then(() => visit("puzzles"))`, "1 question is still unanswered"},
		{open("Ida", "majority"), "The work here has no name yet"},
		{`click("Both are mine")`, "2 of 18 solved"},
		{open("Olaf", "term"), "belongs to Olaf. The work here is Ida's"},
	})
	p.MustBeAccessible("the offer to switch")
	mustGive(t, p, []trial{
		{`click("Switch to Olaf")`, "1 of 18 solved"},
		{file, `"why": "term"`},
		{name + ".value", "Olaf"},
		{typeName("Ida"), "Switch to Ida"},
		{`click("Save for your teacher")`, "Not saved"},
		{typeName("Kim"), "Switch to Kim"},
		{`click("Save for your teacher")`, "Not saved. The work here is Olaf's"},
		{`named("It is mine: save as Kim").textContent + ` + file, `"student": "Olaf"`},
		{`click("Switch to Kim")`, "0 of 18 solved"},
	})
	mustGive(t, openPuzzles(t, folder, false), []trial{
		{`click("Switch to Ida")`, "2 of 18 solved"},
		{file, `"why": "majority"`},
	})
}

func TestPuzzlesAreAccessible(t *testing.T) {
	for width, dark := range map[int64]bool{1366: false, 390: true} {
		p := openPuzzles(t, t.TempDir(), dark)
		p.Resize(width, 768)
		for _, script := range []string{
			`visit("p-elect")`, `visit("p-erase.11.d1i0t4d8d9d7d10d11i4t1k13")`, `click("State")`,
			`visit("p-save.18.t1n17")`, `resume("p-stale.6.e0d1d3t1d5d6")`,
			`(document.querySelector("[type=radio]").click(), click("Answer"))`, `visit("puzzles")`,
		} {
			browser.Eval[string](p, script)
			p.MustBeAccessible(script)
			if browser.Eval[int64](p, "parley.stage.puzzles.el.scrollWidth") > width {
				t.Errorf("after %s, the page is wider than %d", script, width)
			}
		}
	}
}
