package console

import (
	"strings"
	"testing"
)

func TestWrapKeepsCommandsWhole(t *testing.T) {
	const command = `("parley restart north --data 'my talks'").`
	const advice = `The node "far north" is cut-off, so start it ` + command + ` Then retry the "move.`
	for width := 10; width <= len(advice); width++ {
		lines := wrapLines(advice, width)
		if strings.Join(lines, " ") != advice || !strings.Contains(strings.Join(lines, "\n"), command) {
			t.Errorf("width %d: text was lost, or the command was split: %q", width, lines)
		}
		for _, line := range lines {
			if len(line) > width && line != command {
				t.Errorf("width %d: %q is too long", width, line)
			}
		}
	}
}

func TestHang(t *testing.T) {
	const want = "-x  one two\n    three\n      a  b\n"
	if got := Hang("-x  ", "one two three\n  a  b", 11); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
