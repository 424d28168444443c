package main

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
)

// dragPartition drags the end of the lost veto's partition to day 5, and undoes that.
func dragPartition(w *browser.WebDriver) {
	w.Click(`//button[.="Examples"]`)
	w.Click(`//button[b="A veto is lost in a network partition"]`)
	w.Await(`//*[@aria-label="End of the network partition"]`)
	w.Drag(`(() => {
		const end = document.querySelector('[aria-label="End of the network partition"]').getBoundingClientRect();
		const labels = [...document.querySelectorAll(".run-tab text")];
		const xOf = (day) => labels.find((label) => label.textContent === day).getBoundingClientRect().x;
		const day5 = (xOf("Day 4") + xOf("Day 6")) / 2; // nothing happens on it, so a narrow window has no label for it
		const y = end.y + end.height / 2;
		return [[end.x + end.width / 2, y], [day5, y]];
	})()`)
	w.Await(`//h1[starts-with(., "Rejected")]`)
	w.Await(`//*[@aria-busy="false"]//ins[.="2d"]`)
	w.Click(`//button[.="Undo"]`)
	w.Await(`//*[@aria-busy="false"]//h1[starts-with(., "Adopted")]`)
}

// playScene plays a scene of the stage to its end.
func playScene(w *browser.WebDriver) {
	w.Click(`//button[b="Break Raft in the visualizer"]`)
	w.Click(`//option[.="Partitioned leader"]`)
	for range 3 {
		w.Click(`//button[.="Autoplay"]`)
	}
	w.Await(`//*[contains(@class, "stage-steps")][contains(., "End of the scene")]`)
}

// testExerciseOnRun checks that an exercise with faults opens on Run, where no gesture leaves its task.
func testExerciseOnRun(t *testing.T, address string) {
	p := browser.Open(t, address, 1280, 800, false)
	t.Cleanup(func() { p.MustBeClean("blob:") })
	p.Await(`document.body.classList.contains("ready")`)
	browser.Eval[int](p, `(async () => {
		const {workbench} = parley, fresh = workbench.opening.list.exercises.find((x) => x.title.startsWith("19."));
		workbench.open({title: fresh.title, text: fresh.work.text}, fresh.work.text, await workbench.exercise.restore(fresh));
		for (const q of fresh.questions) workbench.exercise.answer(q.id, q.options[0]?.value ?? "5");
		await workbench.exercise.do("predict");
		return 0;
	})()`)
	p.Await(`document.querySelector(".run-tab:not(.behind) .grip")?.checkVisibility()`)
	if free := browser.Eval[[]string](p, `[...document.querySelectorAll(".grip[role=slider]")].map((g) => g.ariaLabel)`); len(free) > 0 {
		t.Errorf("the task is to choose which nodes crash, but these can be dragged: %q", free)
	}
	if browser.Eval[bool](p, `document.querySelector(".strip").checkVisibility()`) {
		t.Error("the exercise has a strip, which would give the answer away")
	}
	p.Await(`getComputedStyle(document.querySelector("path.direction")).strokeDasharray !== "none"`) // unlike a message
	const move = `document.querySelector('.grip[aria-label^="Moscow’s consent"]')`
	browser.Eval[int](p, `(`+move+`.dispatchEvent(new KeyboardEvent("keydown", {key: "ArrowRight"})), 0)`)
	p.Await(`/exercise/.test(document.querySelector(".change .why-not")?.textContent)`)
	if browser.Eval[bool](p, `parley.workbench.editor.text !== parley.workbench.whatIf.hooks.from()`) {
		t.Error("a key has moved a step outside the task")
	}
}

func buildSite(b *testing.B) string {
	b.Chdir("../..")
	file := filepath.Join(b.TempDir(), "parley.html")
	if err := write(b.Context(), file); err != nil {
		b.Fatal(err)
	}
	return "file://" + file
}

func median(all []float64) float64 { return slices.Sorted(slices.Values(all))[len(all)/2] }

// openOnRun opens a scenario of the library on Run, and returns the middle of its first move's grip.
func openOnRun(b *testing.B, address, id string) (*browser.Tab, [2]float64) {
	_, text, err := scenarios.Open(id)
	if err != nil {
		b.Fatal(err)
	}
	quoted, _ := json.Marshal(string(text))
	p := browser.Open(b, address, 1280, 800, false)
	chooseWay(p, "Watch a negotiation")
	p.Await(`parley.workbench.whatIf.isShown`)
	browser.Eval[int](p, `(parley.workbench.editor.replace(`+string(quoted)+`), 0)`)
	p.Await(`parley.workbench.whatIf.isShown && !parley.workbench.whatIf.isWorking`)
	return p, browser.Eval[[2]float64](p, `(() => {
		const grip = document.querySelector(".grip.of-mark[role=slider]");
		grip.scrollIntoView({block: "center"});
		const {x, y, width, height} = grip.getBoundingClientRect();
		return [x + width / 2, y + height / 2];
	})()`)
}

// timeDrags notes for each move of the pointer how long the engine took, and when the page was drawn.
const timeDrags = `(() => {
	const {whatIf} = parley.workbench, {play} = whatIf.hooks, {show} = whatIf;
	let moved = 0, engine = 0;
	window.times = [];
	addEventListener("pointermove", () => (moved = performance.now()), true);
	whatIf.hooks.play = async (question) => {
		const asked = performance.now(), answer = await play(question);
		engine = performance.now() - asked;
		return answer;
	};
	whatIf.show = (...all) => {
		show.apply(whatIf, all);
		requestAnimationFrame(() => setTimeout(() => times.push([engine, performance.now() - moved])));
	};
	return 0;
})()`

// BenchmarkDrag moves the pointer back and forth while it holds a move. It reports the median time of the engine, the
// median time from the pointer's move to the painted page, and their ratio.
func BenchmarkDrag(b *testing.B) {
	address := buildSite(b)
	for _, id := range []string{"lost-veto", "one-month-truce", "coalition-of-the-willing"} {
		b.Run(id, func(b *testing.B) {
			p, grip := openOnRun(b, address, id)
			browser.Eval[int](p, timeDrags)
			p.Mouse(input.DispatchMouseEventTypeMousePressed, grip)
			for n := 1; b.Loop(); n++ {
				p.Mouse(input.DispatchMouseEventTypeMouseMoved, [2]float64{grip[0] + float64(40+n%2*80), grip[1]})
				p.Await(fmt.Sprint("times.length >= ", n))
			}
			engine := median(browser.Eval[[]float64](p, `times.map((t) => t[0])`))
			page := median(browser.Eval[[]float64](p, `times.map((t) => t[1])`))
			b.ReportMetric(engine, "ms/engine")
			b.ReportMetric(page, "ms/page")
			b.ReportMetric(page/engine, "page/engine")
		})
	}
}

// timeStrips points at each grip, and returns the time until its strip is whole, in runs of the engine.
const timeStrips = `(async () => {
	const {whatIf, editor} = parley.workbench, runs = [], strips = [];
	const timed = async (times, work) => {
		const began = performance.now();
		await work();
		times.push(performance.now() - began);
	};
	for (let n = 1; n <= 5; n++) {
		await timed(runs, () => whatIf.hooks.play({text: editor.text, gesture: {do: "move", step: 0, at: 60 * n}, preview: true}));
	}
	for (const grip of document.querySelectorAll(".grip[role=slider]")) {
		await timed(strips, async () => {
			grip.dispatchEvent(new PointerEvent("pointerover", {bubbles: true}));
			while (!whatIf.strip.outcomes.isWhole) await new Promise((done) => setTimeout(done));
		});
	}
	return strips.map((time) => time / runs.sort((a, b) => a - b)[2]);
})()`

// BenchmarkStrip reports how many runs of the engine the strip takes, for the median grip and for the slowest.
func BenchmarkStrip(b *testing.B) {
	address := buildSite(b)
	for _, id := range []string{"lost-veto", "one-month-truce", "coalition-of-the-willing"} {
		b.Run(id, func(b *testing.B) {
			p, _ := openOnRun(b, address, id)
			var all, slowest []float64
			for b.Loop() {
				ratios := browser.Eval[[]float64](p, timeStrips)
				all, slowest = append(all, ratios...), append(slowest, slices.Max(ratios))
			}
			b.ReportMetric(median(all), "runs/strip")
			b.ReportMetric(median(slowest), "runs/slowest")
		})
	}
}

// BenchmarkWatch reports the median time from opening the file until the page shows the first example.
func BenchmarkWatch(b *testing.B) {
	address := buildSite(b)
	var all []float64
	for b.Loop() {
		p := browser.Open(b, address, 1280, 800, false)
		chooseWay(p, "Watch a negotiation")
		p.Await(`document.querySelector(".run-tab .grip") !== null`)
		all = append(all, browser.Eval[float64](p, `performance.now()`))
		browser.Do(p, chromedp.Navigate("about:blank")) // so that its engine does not slow down the next tab
	}
	b.ReportMetric(median(all), "ms/example")
}

// BenchmarkGestures reports by how much 500 gestures grow the heap of the page, beside the size of the 500 texts to which
// Undo can return. The first 100 gestures are not counted, since they fill the browser's caches.
func BenchmarkGestures(b *testing.B) {
	address := buildSite(b)
	for b.Loop() {
		p, _ := openOnRun(b, address, "lost-veto")
		heapAfter := func(gestures int) float64 {
			for range gestures / 50 { // all at once would take longer than the browser waits for an answer
				browser.Eval[int](p, fiftyGestures)
			}
			return p.Heap()
		}
		before := heapAfter(100)
		b.ReportMetric((heapAfter(500)-before)/1000, "kB/heap")
		b.ReportMetric(500*browser.Eval[float64](p, `parley.workbench.editor.text.length`)/1000, "kB/texts")
	}
}

const fiftyGestures = `(async () => {
	const {whatIf} = parley.workbench, grip = document.querySelector('[aria-label="End of the network partition"]');
	for (let n = 0; n < 50; n++) {
		for (const type of ["keydown", "keyup"]) grip.dispatchEvent(new KeyboardEvent(type, {key: n % 2 ? "ArrowRight" : "ArrowLeft"}));
		while (whatIf.isWorking) await new Promise((done) => setTimeout(done, 5));
	}
	return 0;
})()`
