package web_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// TestAnUndoneChangeLeavesTheRunUpToDate takes back changes whose run was never shown.
func TestAnUndoneChangeLeavesTheRunUpToDate(t *testing.T) {
	changes := map[string]string{
		"before its run arrives": `editor.replace(editor.text.replace("30 km", "31 km"))`,
		"with a mistake":         `editor.replace(editor.text.replace("by: cedar", "by: nobody")); await whatIf.written`,
		"that empties the file":  `editor.replace(""); await whatIf.written`,
	}
	const state = `document.querySelector(".run-tab").ariaBusy + " " + document.querySelector(".change .why-not")`
	for name, change := range changes {
		t.Run(name, func(t *testing.T) {
			p, _ := openRun(t, pact(t))
			changeAndUndo := `(async ({editor, whatIf}) => {
				` + change + `;
				const {isShown} = whatIf;
				editor.undo();
				return isShown;
			})(parley.workbench)`
			if browser.Eval[bool](p, changeAndUndo) {
				t.Error("before the Undo, the old run counts as the run of the changed text")
			}
			p.Await(isSettled)
			if got := browser.Eval[string](p, state); got != "false null" {
				t.Errorf("aria-busy and the error are %q, want a run that is not busy and has no error", got)
			}
		})
	}
}

func TestARoundIsWrittenOutAndUndone(t *testing.T) {
	const load = `format: 2
capitals: [a, b, c]
script:
  - {at: 0h, propose: aid, title: A convoy, by: everyone, repeat: 20, every: 1h} # hourly
  - {at: 30h, crash: c, for: 1h}
`
	p, _ := openRun(t, load)
	const names = `[...document.querySelectorAll(".run-tab .plan-name")].map((el) => el.textContent).join()`
	if got, want := browser.Eval[string](p, names), "A convoy (aid-1),A convoy (aid-2),A convoy (aid-3),A convoy (aid-20)"; got != want {
		t.Errorf("the rows are %s, want %s", got, want)
	}
	if !browser.Eval[bool](p, `document.querySelector(".run-tab .plot").getBoundingClientRect().bottom < innerHeight`) {
		t.Error("the capitals are below the first screen")
	}
	focus(p, `.run-tab [role=slider][aria-label^=End]`)
	p.Await(`document.querySelector(".strip").ariaBusy === "false" && !document.querySelector(".strip.idle")`)
	if got := browser.Eval[string](p, `document.querySelector(".strip p").textContent`); !strings.Contains(got, "for “A convoy (aid-") {
		t.Errorf("the outcome bar does not name its plan: %s", got)
	}
	press(p, "Show all 20 plans")
	if got := browser.Eval[string](p, names); strings.Count(got, "A convoy") != 20 {
		t.Errorf("the unfolded rows are %s", got)
	}
	browser.Eval[int](p, `(parley.workbench.whatIf.commit({do: "move", step: 1, at: 3660}), 0)`)
	awaitPart(p, "aid-20")
	if got := browser.Eval[string](p, `document.querySelector(".change").textContent`); !strings.Contains(got, "written out") {
		t.Errorf("the page says %q", got)
	}
	click(p, ".change .btn")
	if got := browser.Eval[string](p, `parley.workbench.editor.text`); got != load {
		t.Errorf("one Undo gives\n%s", got)
	}
}

// commentedRepeats returns a file with comments, repeated steps, and plans under "plans" and in proposals.
func commentedRepeats(r *rand.Rand) string {
	text := `# Talks in Genève 🕊
format: 2
capitals: [a, b, c] # all three
terms:
  zone: {quantity: 0..100, unit: km}
plans:
  truce: # the first draft
    terms:
      zone: 30 km # not confirmed
script:
`
	proposals := []string{"truce", "aid; terms: {zone: 20 km}; repeat: 3; every: 10min", "swap; terms: {zone: 10 km}"}
	var steps []string
	for _, i := range r.Perm(len(proposals)) {
		steps = append(steps, "propose: "+proposals[i]+"; by: everyone")
	}
	for i, step := range append(steps, "crash: c; for: 2min; repeat: 2; every: 10min") {
		keys := fmt.Sprintf("at: %dh; %s", i+1, step)
		layouts := []string{"{" + strings.ReplaceAll(keys, ";", ", ") + "} # beside", strings.ReplaceAll(keys, ";", " # beside\n   ")}
		text += "\n  # above\n  - " + layouts[r.IntN(len(layouts))] + "\n"
	}
	return text
}

// randomEdit returns a script that starts a gesture on a step of Run, or an edit of the board.
func randomEdit(r *rand.Rand, number int) string {
	step := r.IntN(4) // there are so many even after three removals
	edits := []string{
		fmt.Sprintf(`whatIf.commit({do: "move", step: %d, at: whatIf.played.steps[%[1]d].at + 60})`, step),
		fmt.Sprintf(`whatIf.commit({do: "remove", step: %d})`, step),
		fmt.Sprintf(`workbench.edit({plan: %q, set: {zone: "%d km"}})`, []string{"truce", "aid-2", "swap"}[r.IntN(3)], 40+number),
		fmt.Sprintf(`workbench.edit({fault: "crash", capitals: ["b"], at: %d})`, 30000+number),
	}
	return edits[r.IntN(len(edits))]
}

func TestUndoRestoresTheTextBeforeEachEdit(t *testing.T) {
	original := strings.ReplaceAll(commentedRepeats(rand.New(rand.NewPCG(0, 1))), "\n", "\r\n")
	p, file := openRun(t, original)
	textAfter := func(script string) string {
		return browser.Eval[string](p, `(async ({workbench}, {editor, whatIf}) => {
			await `+script+`;
			await workbench.written();
			return editor.text;
		})(parley, parley.workbench)`)
	}
	const isSaved = `parley.workbench.store.state.startsWith("saved")`
	for _, seed := range depth.Seeds[uint64](5) {
		r := rand.New(rand.NewPCG(seed, 0))
		edits := []string{fmt.Sprintf(`editor.replace(%q)`, commentedRepeats(r))} // all seeds share one page, which saves time
		for number := range 4 {
			edits = append(edits, randomEdit(r, number))
		}
		var before []string
		for _, edit := range edits {
			text := textAfter("0")
			if textAfter(edit) == text {
				t.Fatalf("seed %d: %s changes nothing in\n%s", seed, edit, text)
			}
			before = append(before, text)
			p.Await(isSettled)
		}
		if seed == 0 { // so that the file has to be written back
			p.Await(isSaved)
		}
		for i, want := range slices.Backward(before) {
			if got := textAfter(`workbench.undo()`); got != want {
				t.Fatalf("seed %d: undoing %s gives\n%s\nwant\n%s", seed, edits[i], got, want)
			}
		}
	}
	p.Await(isSaved)
	if got, err := os.ReadFile(file); string(got) != original {
		t.Errorf("the file is %q (error: %v), want %q", got, err, original)
	}
}
