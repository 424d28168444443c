package commands

import (
	"regexp"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

var helpLayout = regexp.MustCompile(`^NAME:\n(.+\n)+\nUSAGE:\n(.+\n)+\n` +
	`DESCRIPTION:\n(.+\n)+ *\n` + // the purpose is one paragraph
	`   Examples:\n     \S.*\n(.*\n)*` + // details are optional
	` *\n   Exit status:\n     0  \S.*\n(.+\n)*\n` +
	`OPTIONS:\n(.+\n)+$`)

// Subcommands, such as "lesson report", are arguments, and share the page of their command.
func TestEveryCommandHasTheSameHelpLayout(t *testing.T) {
	t.Parallel()
	for _, c := range App(&console.Env{}).Commands {
		t.Run(c.Name, func(t *testing.T) {
			help := parley(t, 0, "help "+c.Name)
			wantNarrow(t, help)
			if !helpLayout.MatchString(help) {
				t.Errorf("want purpose, examples, details, exit statuses and options, in this order:\n%s", help)
			}
			if got := parley(t, 0, c.Name+" subcommand --help"); got != help {
				t.Errorf("--help after an argument prints another page:\n%s", got)
			}
		})
	}
}

func TestHelpTopicsAreNarrow(t *testing.T) {
	t.Parallel()
	for _, name := range append([]string{""}, cmdline.Topics...) {
		t.Run(name, func(t *testing.T) { wantNarrow(t, parley(t, 0, "help "+name)) })
	}
}

func wantNarrow(t *testing.T, help string) {
	t.Helper()
	for line := range strings.SplitSeq(help, "\n") {
		if width := ansi.StringWidth(line); width > 80 {
			t.Errorf("%d columns, want at most 80: %s", width, line)
		}
	}
}
