package web_test

import (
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
