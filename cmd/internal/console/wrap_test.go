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

func TestWrapMessage(t *testing.T) {
	for message, want := range map[string]string{
		"parley: one two three four five":            "parley: one two\nthree four five",
		"to start it: parley up --data 'my talks'":   "to start it:\nparley up --data 'my talks'",
		"run:\n  parley node --config a/config.json": "run:\n  parley node --config a/config.json",
		`then run "parley up --data talks" again`:    "then run\n\"parley up --data talks\"\nagain",
		"  one two three four five":                  "  one two three four\n  five",
		"  terms: {zone: {choise: [a, b]}}\n      ^": "  terms: {zone: {choise: [a, b]}}\n      ^",
	} {
		if got := wrapMessage(message, 20); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
