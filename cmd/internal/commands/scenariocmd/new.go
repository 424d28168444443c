package scenariocmd

import (
	"path/filepath"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/scenarios"
)

const newHelp = `Creates a short, commented scenario with a plan, a veto, an amendment and a
network partition. Adds .yaml if FILE has no extension.

Examples:
  parley new talks.yaml
  parley new -             print the scenario instead of saving it

Exit status:
  0  the file was created
  2  invalid arguments, or the file already exists or cannot be written`

func NewCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "new",
		Usage:       "create a starter scenario file",
		ArgsUsage:   "NAME",
		UsageText:   "parley new [options] FILE",
		Description: newHelp,
		Action:      func(c *cli.Context) error { return writeStarter(e, c.Args().First()) },
	}
}

func writeStarter(e *console.Env, name string) error {
	if name == "-" {
		return e.Print("%s", scenarios.Starter)
	}
	if _, base := filepath.Split(name); base == "" {
		return console.Usagef(`new: missing file name; use a path such as "%stalks.yaml"`, name)
	}
	if filepath.Ext(name) == "" {
		name += ".yaml"
	}
	if err := console.WriteNew(name, scenarios.Starter); err != nil {
		return console.Usagef("%v", err)
	}
	const next = "Created %s. Run it, or edit it in the browser:\n  %s\n  %s\n" +
		"For a cheat sheet of what the file can say:\n  parley help scenario\n"
	return e.Print(next, child.Quote(name), advice.Line("run", advice.File(name)), advice.Line("edit", advice.File(name)))
}
