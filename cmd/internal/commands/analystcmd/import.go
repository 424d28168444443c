package analystcmd

import (
	"encoding/json"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/sim/mediation/domains"
	"github.com/parley-sim/parley/sim/text"
)

const importHelp = `Creates a scenario from a spreadsheet of positions, or from a negotiation
domain in Genius, GeniusWeb or NegMAS format.

Examples:
  parley import positions.xlsx -o talks.yaml
  parley import positions.xlsx --into talks.yaml -o talks.yaml
  parley import domains/sale --bargain -o sale.yaml

SHEET is a .csv, .tsv or .xlsx file in one of these layouts:
  values   the columns Term (or Article) and Value, one column per draft
           (mark its values with x), and one per party (refuses, needs,
           accepts, or points)
  issues   one row per issue, with Issue in the top-left cell
  parties  one row per party, with Party in the top-left cell
  long     the columns Party, Issue and Position
In the last three, a position is free text, or a mark for or against. For a
sample sheet, run "parley export points-28 -o positions.xlsx".

A plan is a private draft unless its heading names a proposer, as in
"First draft (by North)" or "First draft (by the mediator)".

DOMAIN is the domain's directory. If that contains several domains, specify
one domain's file, and Parley reads its profiles from the same directory. Use
--profile to import only some of them.

Each profile becomes a capital: its utilities become scores, and its
reservation value becomes the walk-away. The capitals only vote on the first
proposal, unless you add --bargain to let them make their own offers.

A scenario cannot express everything in a domain, such as points that shrink
over time. Parley lists what it omitted or renamed, both in its output and at
the top of the new file. Read this list before you rely on the figures.

Exit status:
  0  the scenario was written
  2  invalid arguments or input file, or the output cannot be created
  3  the import was interrupted`

func ImportCommand(e *console.Env) *cli.Command {
	var formats []string
	for _, f := range domains.Formats() {
		formats = append(formats, string(f))
	}
	return &cli.Command{
		Name:        "import",
		Usage:       "create a scenario from a spreadsheet or a negotiation domain",
		ArgsUsage:   "SHEET|DOMAIN",
		Description: importHelp,
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write the scenario to `F`, " +
				"which must be a new file or the --into file", DefaultText: "standard output"},
			&cli.StringFlag{Name: "into", Usage: "merge the sheet into scenario `FILE`, " +
				"preserving settings that spreadsheets don't support", DefaultText: "a new scenario"},
			&cli.StringSliceFlag{Name: "same", Usage: "with --into: treat `OLD=NEW` as a rename; can be repeated"},
			&cli.StringSliceFlag{Name: "new", Usage: "with --into: treat `NAME` as new rather than renamed; can be repeated"},
			&cli.StringFlag{Name: "sheet", Usage: "read worksheet `NAME`", DefaultText: "the active sheet"},
			console.ChoiceFlag("layout", "use sheet layout `L`: values, issues or parties (one row for each), "+
				"or long (one row per party and issue)", "", "values", "issues", "parties", "long"),
			&cli.StringSliceFlag{Name: "column", Usage: "set a column's role with `C=ROLE`, where C is its letter or heading, " +
				"and ROLE is article, value, draft, party, position, bridge, wording or notes; can be repeated"},
			console.ChoiceFlag("format", "read the domain in format `F`: "+strings.Join(formats, ", ")+
				"; genius and negmas can give different points for the same file",
				"", formats...),
			&cli.StringSliceFlag{Name: "profile", Usage: "import profile `P` (a name or a file); can be repeated; " +
				"the first one makes the opening proposal", DefaultText: "all"},
			console.CountFlag("steps", "divide a range of real numbers into `N` equal steps",
				domains.DefaultSteps, domains.MaxSteps, ""),
			console.BoolFlag("bargain", "make the capitals bargain instead of only voting on the first proposal"),
			console.BoolFlag("json", "print a report as JSON; without --output, it contains the scenario"),
		},
		Action: func(c *cli.Context) error {
			if err := inputs.CheckNoRecord(c.Args().First()); err != nil {
				return console.Usagef("import: %v", err)
			}
			if inputs.IsSheet(c.Args().First()) {
				return importSheet(e, c)
			}
			for _, flag := range []string{"into", "same", "new", "sheet", "layout", "column"} {
				if c.IsSet(flag) {
					return console.Usagef("import: --%s applies only to spreadsheets (.csv, .tsv or .xlsx)", flag)
				}
			}
			options := domains.Options{Format: domains.Format(c.String("format")), Steps: c.Int("steps"), Profiles: c.StringSlice("profile")}
			d, err := console.UntilInterrupted(c.Context, func() (*domains.Domain, error) {
				return domains.Read(c.Args().First(), options)
			})
			if c.Err() != nil {
				return c.Err()
			} else if err != nil {
				return console.Usagef("import: %v", err)
			}
			out := c.String("output")
			id := "" // if it is empty, the scenario gets an id that is made from the domain's name
			if out != "" {
				id = strings.TrimSuffix(filepath.Base(out), filepath.Ext(out))
			}
			write := d.Scenario
			if c.Bool("bargain") {
				write = d.Bargaining
			}
			s, err := write(id)
			if err != nil {
				return console.Usagef("import: %s: %v", c.Args().First(), err)
			}
			if out != "" {
				if err := console.WriteNew(out, string(s.Text)); err != nil {
					return err
				}
			}
			if c.Bool("json") {
				r := map[string]any{"format": d.Format, "scenario": s.ID, "read": d.Files, "parties": len(d.Profiles), "issues": len(d.Issues), "bargains": c.Bool("bargain"),
					"points_per_utility": json.Number(s.Factor), "lost": append([]domains.Loss{}, d.Lost...), "names": append([]domains.Name{}, s.Names...)}
				if out == "" {
					r["yaml"] = string(s.Text)
				} else {
					r["file"] = out
				}
				return e.PrintJSON(r)
			}
			if out == "" {
				return e.Print("%s", s.Text)
			}
			e.PrintErr("%s: imported %s and %s into %s as scenario %s", d.Format.Title(),
				text.Count(len(d.Profiles), "profile"), text.Count(len(d.Issues), "issue"), out, s.ID)
			for _, line := range s.Notes {
				e.PrintErr("%s", line)
			}
			return nil
		},
	}
}
