package web_test

import (
	"os"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
)

// TestViewsAreLegible looks at the views that the workbench shares with other pages, since its own
// styles must not reach into them. At 1440 pixels, the editor is open beside them.
func TestViewsAreLegible(t *testing.T) {
	for _, file := range []string{"05-the-minority-that-kept-talking/start/sides.yaml", "17-six-parties-bargain/solution/valley.yaml"} {
		text, err := os.ReadFile("../../../../../scenarios/exercises/" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, width := range []int64{1440, 390} {
			p, _ := openEditor(t, func(string) string { return string(text) }, width, 900, false)
			const shared = ".machines, .story, .play, .bargained"
			if !browser.Eval[bool](p, `parley.workbench.views.onlyRun`) {
				click(p, ".views :last-child")
				p.MustBeLegible(file+" on Terms", shared)
			}
			click(p, ".views :first-child")
			p.Await(`parley.workbench.whatIf.played !== undefined`)
			click(p, ".stepper input")
			p.MustBeLegible(file+" at its end", shared)
			browser.Eval[int](p, `(parley.workbench.whatIf.parts.view.player.go(1), 0)`)
			p.MustBeLegible(file+" at a vote", shared)
		}
	}
}

func TestRunShowsEveryLogOnOneScreen(t *testing.T) {
	_, text, err := scenarios.Open("moscow-red-line")
	if err != nil {
		t.Fatal(err)
	}
	p, _ := openEditor(t, func(string) string { return string(text) }, 1366, 768, false)
	click(p, ".views :first-child")
	awaitRun(p, "Lapsed")
	p.Await(`[...document.querySelectorAll(".run-tab .logs li")].filter((row) => row.checkVisibility() &&
		row.getBoundingClientRect().bottom <= document.querySelector(".run-tab .play").getBoundingClientRect().top).length === 5`)
}
