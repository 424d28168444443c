package advice_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/node/support/advice"
)

// These tests do not run in parallel, because all marks of a process share one bounded list.

func wrap(text string, width int) string {
	atSpaces := func(text string) []string { return strings.Split(ansi.Wordwrap(text, width, ""), "\n") }
	return strings.Join(advice.Wrap(text, width, atSpaces), "\n")
}

func TestACommandStaysWholeAtEveryWidth(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	words := []string{"run", "--data", "two  spaces", `a "b"`, "it's", "停戦", "\ue001", "$HOME", ""}
	for range 300 {
		var arguments []string
		for range 1 + random.IntN(5) {
			arguments = append(arguments, words[random.IntN(len(words))])
		}
		width := 10 + random.IntN(70)
		got := wrap("To go on, run "+advice.Command(arguments...)+" and wait.", width)
		before, after, isWhole := strings.Cut(got, advice.Line(arguments...))
		rest := strings.Fields(strings.ReplaceAll(before+after, `"`, ""))
		if !isWhole || strings.Join(rest, " ") != "To go on, run and wait." {
			t.Fatalf("%q at width %d:\n%s", arguments, width, got)
		}
	}
}

func TestWrapLaysOutCommands(t *testing.T) {
	const long = "parley up --data somewhere"
	for text, want := range map[string]string{
		"": "",
		"To start, run " + advice.Command("up") + ".": "To start, run\n\"parley up\".",
		"Run " + advice.Quoted(long) + ". Then wait.": "Run\n  " + long + "\nThen wait.",
		"Start it (" + advice.Quoted(long) + ").":     "Start it\n  " + long,
		"Next:\n    " + advice.Bare(long):             "Next:\n    " + long,
		"Run " + advice.Quoted(`echo "a"`) + ".":      "Run\n  echo \"a\"",
		`The plan says "no more war"`:                 "The plan says\n\"no more war\"",
		`"parley was never marked"`:                   "\"parley was never\nmarked\"",
	} {
		if got := wrap(text, 20); got != want {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
	}
}

func TestANameIsNeverTakenForAFlag(t *testing.T) {
	for _, x := range []struct{ got, want []string }{
		{advice.Arguments("why", "a-b", "--json"), []string{"why", "a-b", "--json"}},
		{advice.Arguments("why", "", "--json"), []string{"why", "--json"}},
		{advice.Arguments("why", "-a", "--json"), []string{"why", "--json", "--", "-a"}},
		{advice.Arguments("why", "—a"), []string{"why", "--", "—a"}},
		{advice.Flag("as", "north"), []string{"--as", "north"}},
		{advice.Flag("as", "-north"), []string{"--as=-north"}},
		{[]string{advice.File("a"), advice.File("-a"), advice.File("-")}, []string{"a", "./-a", "-"}},
	} {
		if !slices.Equal(x.got, x.want) {
			t.Errorf("got %q, want %q", x.got, x.want)
		}
	}
}

func TestOnlyRecentCommandsAreRemembered(t *testing.T) {
	first := advice.Line("why", "first")
	for range 2000 {
		advice.Bare("parley why again")
	}
	if !advice.IsCommand("  " + first) {
		t.Error("repeating one command has displaced another")
	}
	for i := range 2000 {
		advice.Bare(fmt.Sprint("parley why ", i))
	}
	if advice.IsCommand(first) || !advice.IsCommand("parley why 1999") {
		t.Error("after 2000 commands, want the first forgotten and the last remembered")
	}
}
