package web_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

func TestApplyShowsItsLineAndCanBeUndone(t *testing.T) {
	file, err := os.ReadFile("../testdata/apply-advice.yaml")
	if err != nil {
		t.Fatal(err)
	}
	text := string(file)
	p, _ := openRun(t, text)
	press(p, "What would change the outcome")
	const apply = ".run-tab .answers li button[aria-label*='buffer to 20']"
	focus(p, apply)
	click(p, apply)
	const headline = `document.querySelector(".run-tab h1").textContent`
	want := strings.Replace(text, "terms: {buffer: 30 km,", "terms: {buffer: 20 km,", 1)
	p.Await(fmt.Sprintf(`parley.workbench.editor.text === %q && %s && /adopted/i.test(%s)`, want, isSettled, headline))
	p.Await(isOnScreen(".change ins") + ` && document.querySelector(".run-tab .before").textContent.endsWith("rejected")`)
	const shown = `[...document.querySelectorAll(".change :is(.link, del, ins, .btn)")].map((el) => el.textContent).join()`
	if got := browser.Eval[string](p, shown); got != "Line 12,30,20,Undo" {
		t.Errorf("the tab shows the change as %q", got)
	}
	click(p, ".change .btn")
	p.Await(fmt.Sprintf(`parley.workbench.editor.text === %q && %s && /rejected/i.test(%s)`, text, isSettled, headline))
}
