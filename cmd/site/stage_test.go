package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// testStage goes from the first page to the stage, plays a scene in WebAssembly, reloads, and comes back.
func testStage(t *testing.T, address string) {
	p := browser.Open(t, address, 1280, 720, false)
	t.Cleanup(func() { p.MustBeClean("blob:") })
	click := func(words string) {
		button := `[...document.querySelectorAll("button")].find((b) => b.checkVisibility() && b.textContent === "` + words + `")`
		p.Await(button + ` !== undefined`)
		browser.Eval[int](p, `(`+button+`.click(), 0)`)
	}
	click("Raft visualizer")
	p.Await(`document.querySelector(".scenes option") !== null`)
	browser.Eval[bool](p, `Object.assign(document.querySelector(".scenes"), {value: "parted"}).dispatchEvent(new Event("change"))`)
	for range 3 {
		click("Autoplay")
	}
	p.Await(`document.querySelector(".stage-steps").textContent.includes("End of the scene")`)
	browser.Eval[int](p, `(window.isOld = true, location.reload(), 0)`)
	p.Await(`!window.isOld && document.querySelector(".stage-steps")?.textContent.includes("End of the scene")`)
	p.Await(`parley.workbench.openFile.quick`) // the board behind the stage has a moment for the address, too
	browser.Eval[int](p, `new Promise((done) => {
		const schedule = setTimeout;
		window.setTimeout = (write, ms) => schedule(() => (write(), done(0)), ms);
		parley.workbench.player.remember("#a-moment");
		window.setTimeout = schedule;
	})`)
	if got := browser.Eval[string](p, `location.hash`); got != "#stage=parted.26.n23" {
		t.Errorf("after a reload, the address ends in %q", got)
	}
	if got := browser.Eval[int](p, `document.querySelectorAll(".stage .box.sure[aria-label^='Entry 4, term 3: no-op']").length`); got != 5 {
		t.Errorf("at the end of the scene, %d logs have the new leader's entry, want 5", got)
	}
	click("‹ Parley")
	p.Await(`document.querySelector(".board").checkVisibility()`)
}

// resume returns a script that opens an address as the student's own work. A mere link would not count.
func resume(address string) string {
	return `((address) => parley.stage.puzzles.progress.add({puzzle: address.split(".")[0], address})
		.then(() => location.hash = "stage=" + address))(` + address + `)`
}

// testPuzzles solves a puzzle in each of two tabs. Both must outlast a reload, and a damaged store must stay.
func testPuzzles(t *testing.T, address string) {
	says := func(words string) string {
		return `document.querySelector(".puzzles")?.innerText.includes("` + words + `")`
	}
	p := browser.Open(t, address, 1366, 768, false)
	chooseWay(p, "Solve a Raft puzzle")
	p.Await(says("0 of 18 solved"))
	other := p.Beside(address + "#stage=puzzles")
	other.Await(says("0 of 18 solved"))
	browser.Eval[string](other, resume(`"p-split.6.t1t2t3d1d8"`))
	browser.Eval[string](p, resume(`"p-forget.9.t1t2d1d5c0s0d3d8"`))
	other.Await(says("Solved"))
	p.Await(says("London has voted twice"))
	browser.Eval[int](other, `(window.isOld = true, location.hash = "stage=puzzles", location.reload(), 0)`)
	other.Await("!window.isOld && " + says("2 of 18 solved"))
	browser.Eval[string](other, `(localStorage["parley.puzzles"] = "{", `+resume(`"p-elect.9.t2n7"`)+`)`)
	other.Await(says("the puzzle stays solved"))
	if got := browser.Eval[string](other, `localStorage["parley.puzzles"]`); got != "{" {
		t.Errorf("the damaged progress was replaced by %s", got)
	}
}

// testMembers plays the scenes and the puzzles about changes of members in WebAssembly.
func testMembers(t *testing.T, address string) {
	p := browser.Open(t, address+"#stage=free.0", 1280, 720, false)
	t.Cleanup(func() { p.MustBeClean("blob:") })
	for _, scene := range []string{"leave", "join"} {
		want, err := os.ReadFile("cmd/internal/teaching/stage/testdata/" + scene + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		got := browser.Eval[string](p, `(async ({stage}) => {
			stage.begin("`+scene+`");
			await stage.turns;
			for (let i = 0; i < 80 && !stage.frames[stage.at].sceneEnds; i++) await (stage.next.click(), stage.turns);
			return stage.frames.map((f) => f.head + f.rest + "\n").join("");
		})(parley)`)
		if got != string(want) {
			t.Errorf("the scene is:\n%s\nwant:\n%s", got, want)
		}
	}
	for _, id := range []string{"p-shrink", "p-undo"} {
		solution := `puzzles.find((p) => p.id === "` + id + `").solution.replace(/^[^.]+/, "` + id + `")`
		browser.Eval[string](p, `parley.stage.ask({do: "puzzles"}).then(({puzzles}) => `+resume(solution)+`)`)
		p.Await(`parley.stage.puzzles.game?.puzzle.id === "` + id + `"`)
		p.Await(`parley.stage.puzzles.progress.now.puzzles["` + id + `"]?.solved === true`)
	}
}

// longLecture has 300 clicks: the scene "Figure 8" to its end, and then twelve crashes, each with a restart and an election.
var longLecture = "n60" + strings.Repeat("c1n2s1t1n15c2n2s2t2n15", 6)

// openLongLecture opens that lecture in a new tab, and returns after how many milliseconds its step 250 was shown.
func openLongLecture(t testing.TB, address string) float64 {
	p := browser.Open(t, address+"#stage=figure8.250."+longLecture, 1280, 720, false)
	shown := browser.Eval[float64](p, `parley.stage.turns.then(() => performance.now())`)
	if got := browser.Eval[string](p, `parley.stage.at + "." + parley.stage.clicks`); got != "250."+longLecture {
		t.Fatalf("the stage is at %s, and says: %s", got, browser.Eval[string](p, `parley.stage.note.textContent`))
	}
	browser.Do(p, chromedp.Navigate("about:blank")) // so that its engine does not slow down the next tab
	return shown
}

// BenchmarkAddress opens an address of 300 clicks. Its time includes the start of the page and of the engine.
func BenchmarkAddress(b *testing.B) {
	b.Chdir("../..")
	file := filepath.Join(b.TempDir(), "parley.html")
	if err := write(b.Context(), file); err != nil {
		b.Fatal(err)
	}
	var all []float64
	for b.Loop() {
		all = append(all, openLongLecture(b, "file://"+file))
	}
	b.ReportMetric(slices.Sorted(slices.Values(all))[len(all)/2], "ms/address")
}

// testMoment checks that exercise 19 opens when Paris comes back with its tail, and at the end after a change.
func testMoment(t *testing.T, address string) {
	p := browser.Open(t, address, 1440, 900, false)
	t.Cleanup(func() { p.MustBeClean("blob:") })
	p.Await(`document.body.classList.contains("ready")`)
	browser.Eval[int](p, `(async () => {
		const {workbench} = parley, fresh = workbench.opening.list.exercises.find((x) => x.title.startsWith("19."));
		workbench.open({title: fresh.title, text: fresh.work.text}, fresh.work.text, await workbench.exercise.restore(fresh));
		for (const q of fresh.questions) workbench.exercise.answer(q.id, q.options[0]?.value ?? "5");
		await workbench.exercise.do("predict");
		return 0;
	})()`)
	p.Await(`document.querySelector(".machine-event")?.textContent === "Repair: Paris's node restarts."`)
	browser.Eval[int](p, `(parley.workbench.editor.replace(parley.workbench.editor.text.replace("crash: [paris, london]", "crash: [paris, warsaw]")), 0)`)
	p.Await(`document.querySelector(".clock").textContent.endsWith("the end")`)
}
