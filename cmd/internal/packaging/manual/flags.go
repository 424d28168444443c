package manual

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/commands"
)

// flagsPage names the one page that has no file. It repeats the help, so that the search finds each flag.
const flagsPage = "flags"

const flagsIntroduction = "# All flags\n\n" +
	"An uppercase word such as `N` or `DIR` stands for the flag's value. " +
	"A name such as PARLEY_DATA is an environment variable that you can set instead. " +
	"For examples, run `parley help COMMAND`.\n"

// flagTables returns Markdown with a table of flags for each command.
func flagTables() []byte {
	b := bytes.NewBufferString(flagsIntroduction)
	for _, command := range commands.App(&console.Env{}).Commands {
		if len(command.Flags) > 0 {
			fmt.Fprintf(b, "\n## parley %s\n\n| Flag | Meaning |\n|---|---|\n", command.Name)
		}
		for _, f := range command.Flags {
			fmt.Fprintf(b, "| %s | %s |\n", namesOf(f), meaningOf(f.(cli.DocGenerationFlag)))
		}
	}
	return b.Bytes()
}

func namesOf(f cli.Flag) string {
	var names []string
	for _, name := range f.Names() {
		dashes := "--"
		if len(name) == 1 {
			dashes = "-"
		}
		names = append(names, "`"+dashes+name+"`")
	}
	return strings.Join(names, ", ")
}

func meaningOf(f cli.DocGenerationFlag) string {
	text := strings.Join(strings.Fields(f.GetUsage()), " ")
	if f.TakesValue() && f.GetDefaultText() != "" {
		text += " (default: " + f.GetDefaultText() + ")"
	}
	return text
}
