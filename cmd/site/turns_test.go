package main

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// visitor uses the page through what it shows.
type visitor struct {
	*browser.Tab
	t       *testing.T
	address string
}

func newVisitor(t *testing.T, address string) visitor {
	v := visitor{browser.Open(t, address, 1366, 768, false), t, address}
	t.Cleanup(func() { v.MustBeClean("blob:") })
	v.Await(`document.body.classList.contains("ready")`)
	return v
}

func (v visitor) run(script string) { browser.Eval[int](v.Tab, "("+script+", 0)") }

func (v visitor) sees(words string) {
	v.t.Helper()
	v.Await(fmt.Sprintf(`document.body.innerText.includes(%q)`, words))
}

// click waits for the last button or link that has some words.
func (v visitor) click(words string) {
	v.t.Helper()
	el := fmt.Sprintf(`[...document.querySelectorAll("button, a, summary")]
		.findLast((el) => el.checkVisibility() && !el.disabled && el.textContent.includes(%q))`, words)
	v.Await("Boolean(" + el + ")")
	v.run(el + ".click()")
}

// comesBack closes the page, runs a script on its storage, and opens a link.
func (v visitor) comesBack(script, link string) {
	browser.Eval[int](v.Tab, `parley.stage.puzzles.progress.turns.then(() => 0)`)
	v.run(`parley.workbench.leave(), Storage.prototype.store = Storage.prototype.setItem, Storage.prototype.setItem = () => {}, ` + script)
	browser.Do(v.Tab, chromedp.Navigate("about:blank"))
	browser.Do(v.Tab, chromedp.Navigate(v.address+link))
	v.Await(`document.body.classList.contains("ready")`)
}

func (v visitor) follows(address string) {
	v.run(fmt.Sprintf(`document.querySelector("dialog[open]")?.close(), location.hash = %q`, "stage="+address))
}

func (v visitor) listsExercises() { v.run(`parley.stage.close(), parley.workbench.exercises()`) }

func (v visitor) types(name string) {
	const field = `[...document.querySelectorAll("[autocomplete=name]")].findLast((el) => el.checkVisibility())`
	v.Await("Boolean(" + field + ")")
	v.run(fmt.Sprintf(`Object.assign(%s, {value: %q}).dispatchEvent(new Event("input"))`, field, name))
}

// saves clicks a button, and wants a file with a name and the ids of the exercises or puzzles.
func (v visitor) saves(button, want string) (file string) {
	v.t.Helper()
	v.run(`window.saved = "", window.create ??= URL.createObjectURL,
		URL.createObjectURL = (file) => (file.type.endsWith("javascript") || file.text().then((text) => (saved = text)), create(file))`)
	v.click(button)
	v.Await(`saved !== ""`)
	file = browser.Eval[string](v.Tab, "saved")
	var content struct {
		Student   string
		Exercises []struct{ Lesson string }
	}
	if err := json.Unmarshal([]byte(file), &content); err != nil {
		v.t.Fatal(err)
	}
	got := content.Student + ":"
	for _, work := range content.Exercises {
		got += " " + work.Lesson
	}
	if got != want {
		v.t.Fatalf("the saved file has %q, want %q", got, want)
	}
	return file
}

func (v visitor) hasRecent(title string, want bool) {
	v.t.Helper()
	v.run(`document.querySelector("dialog[open]")?.close(), parley.stage.close(), parley.workbench.files()`)
	if got := browser.Eval[string](v.Tab, `document.querySelector("dialog[open]").innerText`); strings.Contains(got, title) != want {
		v.t.Fatalf("whether Recent has %q must be %v:\n%s", title, want, got)
	}
}

// predicts opens the first exercise, and gets the last of its three predictions wrong.
func (v visitor) predicts() {
	v.listsExercises()
	v.click("1. A commit")
	v.sees("What will happen?")
	v.run(`["5", "0", "adopted"].forEach((answer, i) => document.querySelectorAll(".predict fieldset")[i]
		.querySelector("[value='" + answer + "']").click())`)
	v.click("See what happens")
	v.sees("You said: adopted")
}

const save, firstExercise = "Save for your teacher", "01-a-commit-is-not-a-consent"

// testOneStudent lets two students take turns. Wherever one gives her name, it holds for all that the page stores.
func testOneStudent(t *testing.T, address string) {
	v := newVisitor(t, address)
	v.run(`parley.workbench.open({title: "Secret talks", text: "scenario: secret-talks\n"})`)
	v.predicts()
	v.follows("p-elect")
	v.sees("Your moves")
	v.click("Hint")
	v.click("All puzzles")
	v.types("Ana")
	v.saves(save, "Ana: p-elect")
	v.listsExercises()
	v.saves(save, "Ana: "+firstExercise)

	v.types("Ben")
	v.sees("The work here is Ana's.")
	v.click("1. A commit")
	v.sees("Not opened")
	v.MustBeAccessible("the question whose work it is")
	v.click("Switch to Ben")
	v.sees("Switched to Ben.")
	v.hasRecent("Secret talks", false)
	v.follows("p-split")
	v.sees("Ben's work")
	v.click("Hint")
	v.comesBack("0", "#stage=puzzles")
	v.saves(save, "Ben: p-split")

	v.types("ana")
	v.click("A first election")
	v.sees("Not opened")
	v.click("Switch to Ana")
	v.sees("Switched to Ana.")
	v.types("Ana Teal")
	v.click(save)
	v.saves("It is mine: save as Ana Teal", "Ana Teal: p-elect")
	v.hasRecent("Secret talks", true)
	v.listsExercises()
	v.saves(save, "Ana Teal: "+firstExercise)

	v.run(`document.querySelector("dialog[open]").close(), parley.workbench.forget(), document.querySelector("[aria-label^='Forget: Ana']").click()`)
	v.sees("Removed: Ana")
	v.follows("puzzles")
	v.sees("Switch to Ben")
	v.comesBack("0", "")
	got := browser.Eval[string](v.Tab, `JSON.stringify(localStorage)`)
	if strings.Contains(got, "Ana") || strings.Contains(got, "p-elect") || strings.Contains(got, "secret-talks") {
		t.Errorf("the browser still has work that was forgotten: %s", got)
	}
}

// twoSwitches is what release 0.22.0 stored if Ana had the exercises and Ben the puzzles, beside puzzles without a name.
const twoSwitches = `(() => {
	const {work} = parley.workbench.opening.list.exercises[0], answers = {stored: "5", consents: "0", outcome: "adopted"};
	const exercises = (hints) => ({[work.lesson]: {...work, answers, first_answers: answers, hints}});
	const file = (student, text) => ({student, exercises: [{format: "parley-lesson", version: 1, lesson: text.split(".")[0],
		started: "2026-01-01T00:00:00Z", text}]});
	localStorage.store("parley.workbench", JSON.stringify({version: 2, owner: "", student: "Ana", exercises: exercises(1), text: "",
		recent: [{title: "Secret talks", text: "scenario: secret-talks", at: 1}], others: [{owner: "b", student: "Ben", exercises: exercises(2)}]}));
	localStorage.store("parley.puzzles", JSON.stringify({students: [file("ben", "p-split.6.t1t2t3d1d8"), file("Ana", "p-elect.9.t2n7"),
		file("", "p-three.1.t1")]}));
})()`

func testWorkOfTwoSwitches(t *testing.T, address string) {
	v := newVisitor(t, address)
	v.comesBack(twoSwitches, "#stage=puzzles")
	v.sees("1 of 18 solved")
	v.saves(save, "Ana: p-elect")
	v.click("Switch to Ben")
	v.sees("Switched to Ben.")
	v.saves(save, "Ben: p-split")
	v.listsExercises()
	if file := v.saves(save, "Ben: "+firstExercise); !strings.Contains(file, `"hints": 2`) {
		t.Errorf("Ben's exercise has lost its two hints: %s", file)
	}
	v.click("Switch to the unnamed work")
	v.sees("Switched to the unnamed work.")
	v.types("Ana")
	v.click("It is mine")
	v.sees("The work is now Ana's.")
	v.saves(save, "Ana: "+firstExercise)
	v.follows("puzzles")
	v.sees("1 of 18 solved")
	v.saves(save, "Ana: p-elect p-three")
	v.hasRecent("Secret talks", true)
}

func testPuzzleLinks(t *testing.T, address string) {
	v := newVisitor(t, address)
	timeOut := func(node int) {
		v.run(fmt.Sprintf(`parley.stage.puzzles.choose([%d])`, node))
		v.click("Time out")
		v.Await(fmt.Sprintf(`location.hash === "#stage=p-elect.1.t%d"`, node))
	}
	v.follows("p-elect")
	v.sees("Your moves")
	timeOut(1)
	v.follows("p-elect.0.t2n7")
	v.sees("From a link")
	timeOut(2)
	v.follows("p-elect-solution.0.t2n7")
	v.sees("This link shows a solution")
	v.click("All puzzles")
	v.types("Ana")
	if file := v.saves(save, "Ana: p-elect"); !strings.Contains(file, `"p-elect.1.t1"`) || !strings.Contains(file, `"solution_used": false`) {
		t.Errorf("links have changed the attempt: %s", file)
	}
	v.comesBack("0", "#stage=p-elect")
	v.Await(`location.hash === "#stage=p-elect.1.t1"`)
}

// testCorrectionAfterSolution wants the points of "parley lesson check": half of them for the corrected prediction.
func testCorrectionAfterSolution(t *testing.T, address string) {
	v := newVisitor(t, address)
	v.predicts()
	v.click("Solution")
	v.click("Apply the solution")
	v.click("Check")
	v.sees("Not passed yet: 16 of 20 points.")
	v.sees("Try again for half the points")
	v.run(`document.querySelector(".brief [value=lapsed]").click()`)
	v.sees("Passed, with 18 of 20 points.")
	v.Await(`!document.querySelector(".brief [value=lapsed]")`)
}
