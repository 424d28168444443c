package web_test

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestViewsAreLegible looks at the views that the pages of a class share with other pages.
func TestViewsAreLegible(t *testing.T) {
	s := newFakeServer(t)
	s.change("", func(object) { setMachines(s, 5) })
	for _, c := range []struct{ address, script, views string }{
		{"/desk", `document.querySelector(".net button").click()`, ".network"},
		{"/wall", `document.dispatchEvent(new KeyboardEvent("keydown", {key: "n"}))`, ".network"},
		{"/after", `document.querySelectorAll(".num")[3].click()`, ".story, .play"},
	} {
		for _, width := range []int64{1440, 390} {
			p := browser.Open(t, s.URL+c.address, width, 900, false)
			browser.Eval[int](p, c.script+";0")
			p.MustBeLegible(c.address, c.views)
			p.MustBeClean(s.URL)
		}
	}
}
