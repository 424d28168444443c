package analystcmd

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/sim/report"
)

const exportHelp = `Exports a scenario as a briefing, or as a spreadsheet of the parties'
positions.

Examples:
  parley export points-28 -o briefing.docx
  parley export points-28 -o positions.xlsx
  parley export talks.yaml --for north -o north.html

FILE is a scenario file, a built-in scenario's id, or - for standard input.
External programs are not run.

The output file's extension selects the format:
  .docx, .html, .md  a briefing in Word, HTML or Markdown format
  .xlsx, .csv        a spreadsheet that "parley import" can read

By default, the output includes every party's red lines and needs. A
spreadsheet has only the capitals that vote, and Parley names any others
whose limits it leaves out.

With --for, the output includes only what was said and proposed, plus that
party's own red lines and needs. Parley then lists the free text, rows and
other parties' statements that the copy discloses, so that you can review
them. For a role-play, --role-sheet writes a student's sheet instead. A file
with "questions" or "news" needs --role-sheet or --role-sheet=false.

Exit status:
  0  the file was written
  2  invalid arguments or input file, or the output cannot be written
  3  the export was interrupted`

func ExportCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "export",
		Usage:       "export a briefing, or a spreadsheet of positions",
		ArgsUsage:   "FILE",
		Description: exportHelp,
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write to file `F` (.docx, .html, .md, .xlsx or .csv)"},
			console.ForFlag(),
			console.SimulatedFlag(),
			console.BoolFlag("role-sheet", "with --for: list every term and value, proposed or not, and omit the script"),
			&cli.StringSliceFlag{Name: "without", Usage: "with --for: omit the row titled `ROW`, " +
				"for example to hide your notes; can be repeated"},
			&cli.StringFlag{Name: "since", Usage: "start the briefing with the changes since scenario `OLD`"},
		},
		Action: func(c *cli.Context) error { return export(e, c) },
	}
}

func export(e *console.Env, c *cli.Context) error {
	out := c.String("output")
	o := editor.ExportOptions{Format: strings.TrimPrefix(strings.ToLower(filepath.Ext(out)), "."), Simulated: c.Bool("simulated")}
	switch {
	case !slices.Contains([]string{"docx", "html", "md", "xlsx", "csv"}, o.Format):
		return console.Usagef("export: expected -o with a .docx, .html, .md, .xlsx or .csv file\n" +
			"For example, use -o briefing.docx or -o positions.xlsx.")
	case c.IsSet("role-sheet") && !c.IsSet("for"):
		return console.Usagef("export: --role-sheet requires --for, which names the role")
	case c.IsSet("without") && !c.IsSet("for"):
		return console.Usagef("export: --without requires --for; the mediator's briefing always includes every row")
	}
	src, err := inputs.LoadOne(e, c.Args().First())
	if err != nil {
		return err
	}
	if err := src.RequireFixedMembers("an export"); err != nil {
		return console.Usagef("export: %s: %v", src.File, err)
	}
	if err := console.CheckFor(c, src.Scenario); err != nil {
		return err
	}
	if c.IsSet("for") && !c.IsSet("role-sheet") && editor.MayBeForClass(src.Scenario) {
		return console.Usagef("export: %s has questions or news, so choose the kind of copy\n"+
			"For a student, add --role-sheet: it lists every term and value, and omits the script.\n"+
			"For a party, add --role-sheet=false: it shows the script's moves, and only the proposed values.", src.File)
	}
	o.RoleSheet = c.Bool("role-sheet")
	o.Reader = console.PartyOf(c.String("for"), src.Scenario)
	if c.IsSet("since") {
		old, err := inputs.LoadOne(e, c.String("since"))
		if err != nil {
			return err
		}
		if err := old.RequireFixedMembers("an export"); err != nil {
			return console.Usagef("export: %s: %v", old.File, err)
		}
		o.Since = old.Scenario
	}
	e.Redacts = c.IsSet("for")
	if err := e.Reserve(out, console.Document, c.Args().First(), c.String("since")); err != nil {
		return err
	}
	x, err := console.Await(c.Context, e, "preparing "+o.Format, func() (*editor.Exported, error) {
		return editor.ExportWithout(c.Context, src.Scenario, o, c.StringSlice("without")...)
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
	e.PrintErr("Wrote %s. %s", out, x.Holds)
	return nil
}
