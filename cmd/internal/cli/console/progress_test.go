package console

import (
	"strings"
	"testing"

	"github.com/schollz/progressbar/v3"
)

func TestANoteReplacesTheLastOneAndLeavesNothingBehind(t *testing.T) {
	var screen strings.Builder
	bar := progressbar.NewOptions(barSteps, progressbar.OptionSetWriter(&screen), progressbar.OptionSetDescription("bar"))
	p := &progress{bar: bar, out: &screen, fd: -1}
	for _, c := range []struct {
		note  string
		lines int
	}{{"short", 1}, {strings.Repeat("long ", 20), 2}} {
		screen.Reset()
		p.note = c.note
		p.drawNote()
		above, below, _ := strings.Cut(screen.String(), "\n")
		if !strings.Contains(above, c.note[:4]) || !strings.Contains(below, "bar") {
			t.Errorf("got %q, want the note above the bar", screen.String())
		}
		p.erase()
		if !strings.HasSuffix(screen.String(), strings.Repeat(eraseLineAbove, c.lines)) {
			t.Errorf("%q does not erase %d lines", screen.String(), c.lines)
		}
	}
}

func TestABarLeavesRoomForAnEchoedInterrupt(t *testing.T) {
	const label = "trying faults"
	for columns := 45; columns <= 80; columns++ {
		bar := progressbar.NewOptions(barSteps, progressbar.OptionSetWriter(&strings.Builder{}),
			progressbar.OptionSetDescription(label), progressbar.OptionSetWidth(barWidth(label, columns)))
		if err := bar.RenderBlank(); err != nil {
			t.Fatal(err)
		}
		if line := bar.String() + "^C"; !strings.Contains(line, label) || len(line) > columns {
			t.Errorf("%q does not fit %d columns", line, columns)
		}
	}
}
