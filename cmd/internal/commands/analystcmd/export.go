package analystcmd

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/cmd/internal/inputs"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/workbench"
)

func ExportCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:      "export",
		Usage:     "write a briefing, or the positions as a spreadsheet",
		ArgsUsage: "FILE",
		Description: "FILE is a scenario. The name of the output says what to write: .docx is the briefing for Word, .html the same\n" +
			"for a browser, .md as Markdown; .xlsx and .csv are the spreadsheet that parley import reads.\n" +
			"Without --for, each has the red lines and needs of every party. With it, only what was said and proposed,\n" +
			"and that party's own red lines and needs; the free text, the rows and the others' words that are disclosed are listed.\n" +
			"Programs that the file names are not run.\n\n" +
			"Exit status: 0 the file is written; 2 the scenario or the command line is wrong.",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write to the file `F`: NAME.docx, NAME.html, NAME.md, NAME.xlsx or NAME.csv"},
			console.ForFlag(),
			console.BoolFlag("simulated", "with --for: add the votes that follow from the others' red lines and needs; each is a clue to them"),
			&cli.StringSliceFlag{Name: "without", Usage: "with --for: leave out the row with the title `ROW`, such as one with your remarks; can be repeated"},
			&cli.StringFlag{Name: "since", Usage: "begin the briefing with what moved since the scenario `OLD`"},
		},
		Action: func(c *cli.Context) error { return export(e, c) },
	}
}

func export(e *console.Env, c *cli.Context) error {
	out := c.String("output")
	o := workbench.ExportOptions{Format: strings.TrimPrefix(strings.ToLower(filepath.Ext(out)), "."), Simulated: c.Bool("simulated")}
	switch {
	case !slices.Contains([]string{"docx", "html", "md", "xlsx", "csv"}, o.Format):
		return console.Usagef("export: name the output: -o briefing.docx, -o briefing.html, -o briefing.md, " +
			"-o positions.xlsx or -o positions.csv")
	case o.Simulated && !c.IsSet("for"):
		return console.Usagef("export: --simulated needs --for: the mediator's briefing always has the simulated answers")
	case c.IsSet("without") && !c.IsSet("for"):
		return console.Usagef("export: --without needs --for: the mediator's briefing has all rows")
	}
	src, err := inputs.LoadOne(e, c.Args().First())
	if err != nil {
		return err
	}
	if err := console.CheckFor(c, src.Scenario); err != nil {
		return err
	}
	o.Reader = console.PartyOf(c.String("for"), src.Scenario)
	if c.IsSet("since") {
		old, err := inputs.LoadOne(e, c.String("since"))
		if err != nil {
			return err
		}
		o.Since = old.Scenario
	}
	e.Redacts = c.IsSet("for")
	if err := e.Reserve(out, console.Document, c.Args().First(), c.String("since")); err != nil {
		return err
	}
	x, err := console.Await(c.Context, e, "preparing "+o.Format, func() (*workbench.Exported, error) {
		return workbench.ExportWithout(c.Context, src.Scenario, o, c.StringSlice("without")...)
	})
	if c.Err() != nil {
		return c.Err()
	}
	if err != nil {
		return console.Usagef("export: %v", err)
	}
	e.PrintOutgoing(report.Outgoing{Texts: x.Texts, Rows: x.Rows, Words: x.Words, Notes: x.Notes})
	if err := e.WriteBytes(out, append(x.Bytes, x.Content...)); err != nil {
		return err
	}
	e.PrintErr("%s is written. %s", out, x.Holds)
	return nil
}
