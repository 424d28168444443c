package web_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	cdpage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// asOneFile makes the page of "parley edit" behave as the one-file page, which keeps its work in the browser.
// Its workers ask the server, so that the test needs no WebAssembly.
const asOneFile = `{
	const {parse} = JSON, find = document.getElementById.bind(document);
	JSON.parse = (text, value = parse(text)) => (value?.list && delete value.file, value);
	document.getElementById = (id) => find(id) ?? (["glue", "wasm"].includes(id) ? {textContent: '""'} : null);
	window.Worker = class {
		async postMessage(message) {
			const {id, name, data, stop} = message;
			if (!name) return setTimeout(() => this.onmessage({data: stop ? {stopped: true} : {ready: true}}));
			const body = JSON.stringify({name, data: parse(data)});
			const response = await fetch("engine", {method: "POST", body, headers: {"Content-Type": "application/json"}});
			const {answer, error} = parse((await response.text()).trim().split("\n").pop());
			this.onmessage({data: {id, answer: JSON.stringify(answer ?? {error})}});
		}
	};
}`

// takingTurns gives the page the gestures of students who share it.
const takingTurns = `(() => {
	const form = () => document.querySelector("dialog[open] .hand-in"), {createObjectURL} = URL;
	URL.createObjectURL = (file) => (file.size < 1e5 && file.text().then((text) => (window.saved = text)), createObjectURL(file));
	window.named = (words) => [...document.querySelectorAll("button")].findLast((b) => b.checkVisibility() && b.textContent.replace(/^[^A-Z0-9]+/, "").startsWith(words));
	window.typeName = (name, el = form().querySelector("input")) => (el.value = name, el.dispatchEvent(new Event("input")));
	window.openFile = (text, el = form().querySelector("[type=file]"), chosen = new DataTransfer()) => {
		chosen.items.add(new File([text], "mine.json"));
		el.files = chosen.files;
		el.dispatchEvent(new Event("change"));
	};
	return 0;
})()`

// earlierWork is exercise 1 as release 0.21.0 stored it: solved, with one wrong prediction, and without a student.
const earlierWork = `(() => {
	const {work} = parley.workbench.opening.list.exercises[0], answers = {stored: "5", consents: "0", outcome: "adopted"};
	const text = work.text.replace("by: london}", "by: london}\n  - {at: 1d, consent: truce, by: [kyiv, moscow]} # by Ana");
	localStorage.setItem("parley.workbench", JSON.stringify({version: 2, id: "a", title: "1", text, from: work.text, exercise: work.lesson, recent: [],
		exercises: {[work.lesson]: {...work, text, answers, first_answers: answers, hints: 1}}}));
	return 0;
})()`

func TestExercisesInASharedBrowser(t *testing.T) {
	p, _ := openEditor(t, nil, 1366, 768, false)
	browser.Do(p, func(ctx context.Context, t *chromedp.Target) (cdp.Empty, error) {
		_, err := cdp.Call(ctx, t, cdpage.AddScriptToEvaluateOnNewDocument, cdpage.AddScriptToEvaluateOnNewDocumentParams{Source: asOneFile})
		return cdp.Empty{}, err
	})
	run := func(script string) { browser.Eval[int](p, "("+script+", 0)") }
	says := func(words string) { p.Await(fmt.Sprintf(`document.body.innerText.includes(%q)`, words)) }
	click := func(words string) {
		p.Await(fmt.Sprintf(`Boolean(named(%q))`, words))
		run(fmt.Sprintf(`named(%q).click()`, words))
	}
	reload := func() {
		run(`window.isOld = true`)
		browser.Do(p, chromedp.Reload())
		p.Await(`!window.isOld && document.body?.classList.contains("ready")`)
		run(takingTurns)
	}
	isFresh := func() {
		click("1. A commit")
		p.Await(`parley.workbench.exercise.predicting && !parley.workbench.editor.text.includes("by Ana") && !document.querySelector(".predict :checked")`)
	}
	const list = `parley.workbench.exercises()`

	run(earlierWork)
	reload()
	says("You said: adopted")
	click("Check")
	says("Not passed yet: 16 of 20 points.")
	run(`document.querySelector(".brief [value=lapsed]").click()`)
	says("Passed, with 18 of 20 points.")
	run(list + `, typeName("Ana")`)
	click("Save for your teacher")
	p.Await(`Boolean(window.saved)`)
	saved, file := browser.Eval[string](p, "saved"), filepath.Join(t.TempDir(), "ana.json")
	if err := os.WriteFile(file, []byte(saved), 0o600); err != nil {
		t.Fatal(err)
	}
	if all, err := lesson.OpenAll(file); err != nil || all[0].State.Points != 18 || all[0].State.Hints != 1 {
		t.Fatalf("want the 18 points of the screen and the earlier hint, got the error %v and %s", err, saved)
	}

	run(`window.otherTab = new parley.workbench.kept.constructor(), otherTab.exercise = Object.keys(otherTab.exercises)[0], typeName("Ben")`)
	click("Save for your teacher")
	says("Not saved. The work here is Ana's.")
	p.MustBeAccessible("the offer to switch")
	click("Switch to Ben")
	says("Switched to Ben.")
	isFresh()
	run(`parley.workbench.keep(), parley.workbench.store.keep = () => {}, otherTab.keep({text: "# by Ana", from: ""})`)
	reload()
	says("Ben's work")
	p.Await(`parley.workbench.exercise.predicting && !parley.workbench.editor.text.includes("by Ana")`)
	click("Not you?")
	click("Switch to Ana")
	says("Switched to Ana.")
	click("1. A commit")
	says("What happened: lapsed")

	run(`parley.workbench.forget(), document.querySelector("[aria-label^='Forget: Ana']").click()`)
	says("Removed: Ana's exercises")
	reload()
	p.Await(`!localStorage.getItem("parley.workbench").includes("Ana")`)
	run(list)
	isFresh()
	run(list + `, openFile('{"student": "Ana", "exercises": [{"lesson": "p-elect", "text": ""}]}')`)
	says("Nothing was changed: the file has puzzles")
	run(fmt.Sprintf(`openFile(%q)`, saved))
	click("Both are mine")
	says("mine.json was added to your work.")
	click("1. A commit")
	says("Ana's work")
	click("Check")
	says("Passed, with 18 of 20 points.")

	run(list + `, typeName("ben")`)
	click("Switch to Ben")
	says("Switched to Ben.")
	run(fmt.Sprintf(`openFile(%q)`, saved))
	says("mine.json belongs to Ana. The work here is Ben's.")
	click("Switch to Ana")
	says("Switched to Ana. mine.json was added")
}
