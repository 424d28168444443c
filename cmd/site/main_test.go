package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

// TestSite builds the page, and opens the file in Chromium and Firefox. One click must give a text
// that all accept. The engine must play one run to its end, and must stop another one.
func TestSite(t *testing.T) {
	if testing.Short() || os.Getenv("PARLEY_CHROMIUM") == "none" {
		t.Skip("NOT RUN: the page as one file, whose build takes a minute (make pages)")
	}
	t.Chdir("../..")
	file := filepath.Join(t.TempDir(), "parley.html")
	if err := write(t.Context(), file); err != nil {
		t.Fatal(err)
	}
	t.Run("Chromium", func(t *testing.T) {
		p := openText(t, "file://"+file, 1440, 900, false)
		t.Cleanup(func() { p.MustBeClean("blob:") })
		p.Await(`document.body.classList.contains("ready") && document.querySelector(".opt.pass") !== null`)
		browser.Eval[int](p, `(document.querySelector(".opt.pass").click(), 0)`)
		p.Await(`document.querySelector("h1").textContent.endsWith("” would be adopted.")`)
		moves := browser.Eval[int](p, `parley.workbench.engine.ask("run", {text: parley.workbench.editor.text, seed: 1}).then((a) => a.film.runs[0].record.length)`)
		if moves != 9 { // five on the paper, and four on the working text
			t.Errorf("the nodes recorded %d moves, want 9", moves)
		}
		// The engine also answers a question that is asked before the browser has read the whole
		// page.
		answered := browser.Eval[bool](p, `(() => {
			const {engine, editor} = parley.workbench;
			Object.defineProperty(document, "readyState", {value: "loading", configurable: true});
			const early = new engine.constructor({});
			const answer = early.ask("analyze", {text: editor.text});
			delete document.readyState;
			early.second.start(); // usually, the engine does this when the browser has read the whole page
			return Promise.race([answer.then(() => true), new Promise((done) => setTimeout(done, 60000, false))]);
		})()`)
		if !answered {
			t.Error("after a minute, the engine has not answered a question that was asked before the browser had read the whole page")
		}
		// A run can be stopped without a restart of the engine.
		got := browser.Eval[string](p, `(async () => {
			const {engine, editor} = parley.workbench;
			engine.ask("run", {text: editor.text + "\n  - {at: 1h, say: hello, by: coast}".repeat(1000)}).catch(() => {});
			const {last} = engine.second.calls; // the id of this run, which need not be 1: the page itself also starts runs
			const answer = new Promise((done) => engine.second.worker.addEventListener("message",
				({data}) => data.id === last && data.answer && done(data.answer.slice(0, 50))));
			engine.second.stop(1e6);
			return answer;
		})()`)
		if got != `{"error":"stopped"}` {
			t.Errorf("a run that was stopped returned %s, want the error \"stopped\"", got)
		}
	})
	t.Run("Drag in Firefox", func(t *testing.T) { dragPartition(browser.OpenFirefox(t, "file://"+file).WebDriver) })
	t.Run("Drag in WebKit", func(t *testing.T) { dragPartition(browser.OpenWebKit(t, "file://"+file)) })
	t.Run("Scene in WebKit", func(t *testing.T) { playScene(browser.OpenWebKit(t, "file://"+file)) })
	t.Run("Exercise on Run", func(t *testing.T) { testExerciseOnRun(t, "file://"+file) })
	t.Run("Forget", func(t *testing.T) {
		p := openText(t, "file://"+file, 1440, 900, false)
		const stored = `(localStorage.getItem("parley.workbench") ?? "").includes("a secret")`
		browser.Eval[int](p, `(parley.workbench.editor.replace(parley.workbench.editor.text + "# a secret\n"), 0)`)
		p.Await(stored)
		browser.Eval[int](p, `(parley.workbench.forget(), document.querySelector(".stored button").click(), parley.workbench.keep(), 0)`)
		if browser.Eval[bool](p, stored+` || parley.workbench.editor.text.includes("a secret")`) {
			t.Error("the browser still has a file that was forgotten")
		}
	})
	t.Run("Paste", func(t *testing.T) {
		const comment, line, ctrl, shift = "# Talks\n", "scenario: my-talks\n", 2, 8
		const nameless = comment + "format: 2\ncapitals: [a, b, c]\nscript:\n  - {at: day 1, propose: aid, by: a}\n"
		p := openText(t, "file://"+file, 1440, 900, false)
		p.Await(`document.body.classList.contains("ready")`)
		p.Copy(nameless)
		p.Press("paste")
		p.Await(fmt.Sprintf(`parley.workbench.editor.text === %q || document.querySelector("dialog[open]") !== null`, nameless))
		if got := browser.Eval[string](p, `parley.workbench.editor.text`); got != nameless {
			t.Fatalf("the pasted scenario has not opened:\n%s", got)
		}
		p.Copy(line)
		browser.Eval[int](p, `(parley.workbench.tab("file"), parley.workbench.panes.show("File"), 0)`)
		p.Await(`((pane) => (pane?.focus(), pane === document.activeElement))(document.querySelector(".cm-content"))`)
		browser.Eval[int](p, `(window.opens = 0, Object.defineProperty(parley.workbench, "intake", {get: () => void opens++}), 0)`)
		browser.Do(p, chromedp.KeyEvent(kb.Home, chromedp.KeyModifiers(ctrl)))
		browser.Do(p, chromedp.KeyEvent(kb.ArrowDown, chromedp.KeyModifiers(shift)))
		p.Press("paste")
		p.Await(`parley.workbench.editor.text.includes("my-talks")`)
		got, opens := browser.Eval[string](p, `parley.workbench.editor.text`), browser.Eval[int](p, `opens`)
		if got != strings.Replace(nameless, comment, line, 1) || opens > 0 {
			t.Errorf("a paste into the YAML pane opens %d files, and gives\n%s", opens, got)
		}
	})
	t.Run("Leaders", func(t *testing.T) { testLeaders(t, "file://"+file) })
	t.Run("Greeting", func(t *testing.T) { testGreeting(t, "file://"+file) })
	t.Run("BrokenLink", func(t *testing.T) { testBrokenLink(t, "file://"+file) })
	t.Run("Exercise", func(t *testing.T) { testExercise(t, "file://"+file) })
	t.Run("ExerciseWithoutText", func(t *testing.T) { testExerciseWithoutText(t, "file://"+file) })
	t.Run("Moment", func(t *testing.T) { testMoment(t, "file://"+file) })
	t.Run("Stage", func(t *testing.T) { testStage(t, "file://"+file) })
	t.Run("Puzzles", func(t *testing.T) { testPuzzles(t, "file://"+file) })
	t.Run("OneStudent", func(t *testing.T) { testOneStudent(t, "file://"+file) })
	t.Run("WorkOfTwoSwitches", func(t *testing.T) { testWorkOfTwoSwitches(t, "file://"+file) })
	t.Run("PuzzleLinks", func(t *testing.T) { testPuzzleLinks(t, "file://"+file) })
	t.Run("CorrectionAfterSolution", func(t *testing.T) { testCorrectionAfterSolution(t, "file://"+file) })
	t.Run("Members", func(t *testing.T) { testMembers(t, "file://"+file) })
	t.Run("LongLecture", func(t *testing.T) { openLongLecture(t, "file://"+file) })
	t.Run("EarlyPrediction", func(t *testing.T) { testEarlyPrediction(t, "file://"+file) })
	t.Run("SlowEngine", func(t *testing.T) { testSlowEngine(t, "file://"+file) })
	t.Run("Firefox", func(t *testing.T) {
		f := browser.OpenFirefox(t, "file://"+file)
		f.Click(`//b[.="Edit a draft agreement"]`)
		f.Click(`//body[contains(@class, "ready")]//button[.="Aid only"]`)
		f.Await(`//h2[.="All three would accept."]`)
	})
}

// testExercise does the first exercise as a student: predict, fail, read a hint, and pass.
func testExercise(t *testing.T, address string) {
	p := browser.Open(t, address, 390, 844, true)
	t.Cleanup(func() { p.MustBeClean("blob:") })
	p.Await(`document.body.classList.contains("ready")`)
	// click waits for a button or label in a part of the page, such as ".bar", and clicks it. The
	// button or label must begin with the given text.
	click := func(part, text string) {
		t.Helper()
		button := `[...document.querySelectorAll("` + part + ` :is(button, label, summary)")].find((b) => b.checkVisibility() && !b.disabled && b.textContent.startsWith("` + text + `"))`
		p.Await(button + ` !== undefined`)
		browser.Eval[int](p, `(`+button+`.click(), 0)`)
	}
	waitForText := func(text string) {
		t.Helper()
		p.Await(`document.body.innerText.includes("` + text + `")`)
	}
	click(".bar", "File")
	click(".bar", "Exercises")
	click("dialog", "1. A commit")
	waitForText("Five capitals keep one record")
	click(".brief", "Predict what happens")

	// Before the prediction, the page must not show the outcome, even after a key is pressed.
	browser.Eval[int](p, `(document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "w", bubbles: true})), 0)`)
	leak := browser.Eval[string](p, `(async () => {
		const {editor, openFile: {quick}} = parley.workbench;
		const before = editor.text;
		editor.replace(before + "\n");
		const values = await editor.ask("tries", {text: before});
		const shown = [...document.querySelectorAll(".board, .story, .play, .machines, .more")].filter((e) => e.checkVisibility()).map((e) => e.className);
		return [editor.text === before, quick, values, shown.join()].join("|");
	})()`)
	if leak != "true|||" {
		t.Errorf("before the prediction, the page has %q, want \"true|||\" (the file cannot be edited|no outcome|no outcomes with other values|no visible results)", leak)
	}
	click(".predict fieldset:nth-of-type(1)", "5")
	click(".predict fieldset:nth-of-type(2)", "0")
	click(".predict fieldset:nth-of-type(3)", "adopted")
	click(".predict", "See what happens")
	waitForText("Correct on the first try: 2 of 3 predictions.")
	p.Await(`[".score", ".beside", ".brief ol", ".study .main"].every((part) => {
		const el = document.querySelector(part), {left, top, height} = el.getBoundingClientRect();
		return el.contains(document.elementFromPoint(left + 5, top + height / 2));
	})`) // the feedback, the next task and Check are in sight
	click(".brief", "See the outcome")
	waitForText("Kyiv and Moscow did not vote.")

	click(".bar", "YAML")
	waitForText("You said: adopted")
	click(".study", "Check")
	waitForText("Not passed yet")
	click(".study", "Hint")
	waitForText("Hints")
	click(".brief li", "lapsed")
	waitForText("What happened: lapsed")
	waitForText("Not passed yet: 6 of 20 points.") // without another click on Check
	browser.Eval[int](p, `(() => {
		const {editor} = parley.workbench;
		editor.replace(editor.text.replace("by: london}", "by: london}\n  - {at: 1d, consent: truce, by: [kyiv, moscow]}"));
		return 0;
	})()`)
	click(".study", "Check")
	waitForText("Passed, with")
	p.Await(`document.querySelector(".result form button")?.textContent === "Save for your teacher"`)
	click(".bar", "File")
	click(".bar", "Share")
	p.Await(`document.querySelector("dialog form button")?.textContent === "Save for your teacher"`)
	click("dialog header", "Close")

	// The browser stores the progress.
	p.Await(`localStorage.getItem("parley.workbench").includes("passed_at")`)
	browser.Do(p, chromedp.Navigate("about:blank"))
	browser.Do(p, chromedp.Navigate(address))
	p.Await(`document.body.classList.contains("ready") && document.querySelector(".brief")?.textContent.includes("You said: adopted")`)

	// Parley can read the file that a student saves for the teacher.
	click(".bar", "File")
	click(".bar", "Exercises")
	saved := browser.Eval[string](p, `(() => {
		const {createObjectURL} = URL;
		return new Promise((done) => {
			URL.createObjectURL = (file) => (file.text().then(done), createObjectURL(file));
			for (const name of ["", " ", "Ana"]) { // without a name, nothing is saved
				document.querySelector("dialog form input").value = name;
				[...document.querySelectorAll("dialog button")].find((b) => b.textContent === "Save for your teacher").click();
			}
		});
	})()`)
	file := filepath.Join(t.TempDir(), "ana.json")
	if err := os.WriteFile(file, []byte(saved), 0o600); err != nil {
		t.Fatal(err)
	}
	folders, err := lesson.OpenAll(file)
	if err != nil || len(folders) != 1 || folders[0].Student != "Ana" || folders[0].State.PassedAt == nil || folders[0].State.FirstAnswers["outcome"] != "adopted" || folders[0].State.Hints != 1 {
		t.Errorf("the file for the teacher must have the name Ana and one exercise: passed, with one hint and the first answer \"adopted\"; got (error: %v) %s", err, saved)
	}
}

// testExerciseWithoutText checks what a student sees after the predictions in exercise 2, in which
// nobody proposes a text: the machines, and whether they have recorded Kyiv's words.
func testExerciseWithoutText(t *testing.T, address string) {
	for _, width := range []int64{1440, 390} {
		p := browser.Open(t, address, width, 844, false)
		t.Cleanup(func() { p.MustBeClean("blob:") })
		p.Await(`document.body.classList.contains("ready")`)
		browser.Eval[int](p, `(async () => {
			const {workbench} = parley, fresh = workbench.opening.list.exercises[1];
			workbench.open({title: fresh.title, text: fresh.work.text}, fresh.work.text, await workbench.exercise.restore(fresh));
			for (const q of fresh.questions) workbench.exercise.answer(q.id, "2");
			await workbench.exercise.do("predict");
			workbench.tab("outcome");
			workbench.editor.replace(workbench.editor.text.replace("crash: [warsaw]", "crash: [warsaw, moscow]"));
			return 0;
		})()`)
		p.Await(`/Day 3.*“We are still here”.*Day 6.*“Is anybody there”/s.test(document.querySelector(".run-tab .story")?.textContent)`)
		p.Await(`document.querySelector(".machines").checkVisibility() && document.querySelector(".network circle") !== null`)
		if got := browser.Eval[string](p, `document.querySelector(".run-tab").innerText`); strings.Contains(got, "Add a plan") || strings.Contains(got, "Nobody has proposed") || strings.Contains(got, "Who can block") {
			t.Errorf("in a window with a width of %d, the page speaks of a text, which this exercise does not have:\n%s", width, got)
		}
	}
}
