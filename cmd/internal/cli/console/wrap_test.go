package console

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/sim/text"
)

func TestWrappersKeepCommandsWhole(t *testing.T) {
	wrappers := map[string]func(string, int) string{
		"sentences": func(s string, width int) string { return Hang("", s, width) },
		"message":   wrapMessage,
		"note":      wrapNote,
		"paragraph": func(s string, width int) string {
			p := text.NewPage(text.Options{Width: width})
			p.Para(text.Plain, "", "", text.OneLine(s))
			return p.String()
		},
	}
	pieces := []string{"truce", "one-month", " ", " ", "  ", "'", `"`, `"parley plan `, "\n", "\u00a0", "\u2011", "\ue001", "東京", "$(id)"}
	for seed := range uint64(400) {
		r := rand.New(rand.NewPCG(seed, 0))
		name := ""
		for range r.IntN(12) {
			name += pieces[r.IntN(len(pieces))]
		}
		width, line := 40+r.IntN(40), child.ShellLine("call", name, "--as", "north")
		quoted := `"` + line + `"`
		sentences := "The plan " + text.OneLine(name) + " is open. Run " + advice.Command("call", name, "--as", "north") + ", and wait."
		for kind, wrap := range wrappers {
			got := wrap(sentences, width)
			isWhole := strings.Contains(got, quoted+",")
			if strings.Contains(line, `"`) || text.Columns(quoted+",") > width {
				isWhole = slices.Contains(strings.Split(got, "\n"), "  "+line)
			}
			if !isWhole || !strings.HasSuffix(text.OneLine(got), " and wait.") {
				t.Fatalf("seed %d, %s at width %d: want %s in:\n%s", seed, kind, width, line, got)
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
		"parley: one two three four five":                                       "parley: one two\nthree four five",
		"to start it: " + advice.Line("up", "--data", "my talks"):               "to start it:\n  parley up --data 'my talks'",
		"run:\n  " + advice.Line("node", "--config", "a/config.json"):           "run:\n  parley node --config a/config.json",
		"run " + advice.Command("up") + " again, and wait":                      "run \"parley up\"\nagain, and wait",
		"run " + advice.Command("up", "--data", "my talks") + ", and wait":      "run\n  parley up --data 'my talks'\nand wait",
		"run " + advice.Command("plan", `"`) + ". Wait.":                        "run\n  parley plan '\"'\nWait.",
		"start it (" + advice.Command("up", "--data", "my talks") + ").\nWait.": "start it\n  parley up --data 'my talks'\nWait.",
		`then run "parley up --data talks" again`:                               "then run\n\"parley up --data talks\"\nagain",
		"  one two three four five":                                             "  one two three four\n  five",
		"  terms: {zone: {choise: [a, b]}}\n      ^":                            "  terms: {zone: {choise: [a, b]}}\n      ^",
	} {
		if got := wrapMessage(message, 20); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
