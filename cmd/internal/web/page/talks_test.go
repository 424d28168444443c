package page

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

func playBargained(t *testing.T) *Run {
	t.Helper()
	text, err := os.ReadFile("../../../../sim/report/testdata/bargained.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return play(t, "bargained.yaml", text)
}

// TestPathOnTheMap checks that the map has a mark for each text up to the moment that is shown.
func TestPathOnTheMap(t *testing.T) {
	run := playBargained(t)
	p := browser.Open(t, savePage(t, "", run), wide, 900, false)
	const marks = `document.querySelectorAll(".talks svg circle").length`
	if got, want := browser.Eval[int](p, marks), run.Report.Plans[0].Version; got != want || want < 3 {
		t.Errorf("at the end, the map has %d texts, want %d, and at least 3", got, want)
	}
	if got := browser.Eval[string](p, textOf(".talks")); !strings.Contains(got, "better deal for every") || !strings.Contains(got, "not a forecast") {
		t.Errorf("the page says %q, want the better deal, and that this is no forecast", got)
	}
	p.MustBeClean()
	p = browser.Open(t, savePage(t, "at=3", run), wide, 900, false)
	if got := browser.Eval[int](p, marks); got != 1 {
		t.Errorf("after the first answer, the map has %d texts, want 1", got)
	}
}

func TestNoMapForAParty(t *testing.T) {
	run := playBargained(t)
	for party, want := range map[string]bool{"": true, "island": false} {
		run.For = party
		if page := renderPage(t, "", run); bytes.Contains(page, []byte(`"walk_away":[`)) != want || !bytes.Contains(page, []byte("Bargaining over")) {
			t.Errorf("the page for %q has a map: %t; want %t, and the table", party, !want, want)
		}
	}
}
