package web_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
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
