package cmdline

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

// HelpWidth is the most columns that a line of help may take.
const HelpWidth = 80

const (
	helpIndent     = "   "
	maxOptionWidth = 20 // a longer option gets a line of its own
)

// Run executes a result of [OrderArgs]. It prints a command's help itself, because urfave/cli cannot wrap
// options within their column.
func Run(ctx context.Context, app *cli.App, args []string) error {
	if len(args) == 2 && args[1] == "--help" {
		_, err := io.WriteString(app.Writer, commandHelp(app.Command(args[0])))
		return err
	}
	return app.RunContext(ctx, append([]string{"parley"}, args...))
}

// Summaries lists commands with their short descriptions.
func Summaries(commands []*cli.Command) string {
	var b strings.Builder
	for _, c := range commands {
		b.WriteString(console.Hang(fmt.Sprintf("  %-10s ", c.Name), c.Usage, HelpWidth))
	}
	return b.String()
}

// commandHelp wraps everything but the description, which can contain tables and examples.
func commandHelp(c *cli.Command) string {
	name := "parley " + c.Name
	var b strings.Builder
	b.WriteString("NAME:\n" + console.Hang(helpIndent+name+" - ", c.Usage, HelpWidth))
	b.WriteString("\nUSAGE:\n" + console.Hang(helpIndent, cmp.Or(c.UsageText, name+" [options] "+c.ArgsUsage), HelpWidth))
	if c.Description != "" {
		b.WriteString("\nDESCRIPTION:\n")
		for line := range strings.Lines(c.Description) {
			b.WriteString(strings.TrimRight(helpIndent+line, " \n") + "\n")
		}
	}
	b.WriteString("\nOPTIONS:\n" + optionsHelp(c.VisibleFlags()))
	return b.String()
}

func optionsHelp(flags []cli.Flag) string {
	width := 0
	for _, f := range flags {
		if option, _ := describeFlag(f); len(option) <= maxOptionWidth {
			width = max(width, len(option))
		}
	}
	var b strings.Builder
	for _, f := range flags {
		option, usage := describeFlag(f)
		if len(option) > width {
			b.WriteString(helpIndent + option + "\n")
			option = ""
		}
		b.WriteString(console.Hang(fmt.Sprintf("%s%-*s  ", helpIndent, width, option), usage, HelpWidth))
	}
	return b.String()
}

func describeFlag(f cli.Flag) (option, usage string) {
	option, usage, _ = strings.Cut(f.String(), "\t")
	option, _, _ = strings.Cut(option, " [ ") // cli prints a repeatable flag twice
	return option, strings.Join(strings.Fields(usage), " ")
}
