package scenariocmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/scenarios"
)

const scenariosHelp = `Lists the built-in scenarios. With an ID, prints that scenario's file, which
you can use as a starting point for your own.

Examples:
  parley scenarios
  parley scenarios march-truce -o talks.yaml

Exit status:
  0  success
  2  invalid arguments, unknown scenario, or the file cannot be created`

func ScenariosCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "scenarios",
		Usage:       "list the built-in scenarios, or print one",
		ArgsUsage:   "[ID]",
		Description: scenariosHelp,
		Flags: []cli.Flag{console.BoolFlag("json", "print JSON: an array with one object per scenario"),
			console.BoolFlag("notes", "print the teacher's notes for a classroom scenario"),
			console.OutFlag("write the scenario or the notes to `FILE`, which must not exist yet")},
		Action: func(c *cli.Context) error {
			library := scenarios.All()
			id := strings.TrimSuffix(c.Args().First(), ".yaml")
			switch {
			case c.NArg() > 1:
				return console.Usagef("scenarios: expected one scenario id, got %d", c.NArg())
			case id == "" && c.Bool("notes"):
				return console.Usagef("--notes requires the id of a classroom scenario "+
					"(available: %s)", strings.Join(scenarios.ForClass(), ", "))
			case id == "" && c.IsSet("out"):
				return console.Usagef("-o requires a scenario id\nTo list the built-in scenarios, run \"parley scenarios\".")
			case id != "" && !slices.Contains(library, id):
				return console.Usagef("unknown built-in scenario %q%s",
					id, console.DidYouMean(id, library, `; run "parley scenarios" to list them`))
			case c.Bool("notes"):
				if notes := scenarios.Notes(id); notes != "" {
					return e.PrintOrCreate(c, notes)
				}
				return console.Usagef("%q has no teacher's notes (scenarios with notes: %s)",
					id, strings.Join(scenarios.ForClass(), ", "))
			case id != "":
				_, text, err := scenarios.Open(id)
				if err != nil {
					return err
				}
				return e.PrintOrCreate(c, string(text))
			}
			return listLibrary(e, c)
		},
	}
}

// listLibrary prints a line for each scenario of the library, shelf by shelf.
func listLibrary(e *console.Env, c *cli.Context) error {
	library := scenarios.All()
	all, err := inputs.Load(e, library...)
	if err != nil {
		return err
	}
	width := len(slices.MaxFunc(library, func(a, b string) int { return len(a) - len(b) }))
	list, text := make([]map[string]any, len(all)), ""
	for _, shelf := range scenarios.Shelves() {
		text += "\n" + shelf.Title + "\n"
		for _, id := range shelf.IDs {
			i, class := slices.Index(library, id), slices.Index(scenarios.ForClass(), id)
			s := all[i]
			list[i] = map[string]any{"id": id, "title": s.Title, "about": s.About,
				"capitals": console.CapitalIDs(&s.Charter), "for_class": class >= 0, "group": shelf.Name}
			if class == 0 {
				text += "\nFor a class (start: \"parley class ID\"; notes: \"parley scenarios ID --notes\"):\n"
			}
			text += fmt.Sprintf("%-*s  %3d capitals  %s\n", width, id, len(s.Charter.Capitals), s.Title)
		}
	}
	return e.Output(c, list, text[1:])
}
