package analystcmd

import (
	"cmp"
	"context"
	"errors"
	"io"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/analysis/power"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/text"
)

const analyzeHelp = `Analyzes the parties' positions and the voting rules to show whether a deal
exists, who must concede, and who can block it.

Examples:
  parley analyze march-truce
  parley analyze points-28 --html deals.html

FILE is a scenario file, a built-in scenario's id, or - for standard input.

If capitals have red lines or needs, the report first shows whether any deal
can pass all stages, and whether everyone accepts one. It shows the closest
such deal or, if none can pass, what must be conceded. It then lists the
acceptable values for each term, and who can block each stage.

For a script with several plans, the report begins with how the plans end
without the script's faults, and says what each failed plan would need. Use
--plan for the full answer on a plan and its alternatives.

If capitals have scores, it also shows who accepts which deals, how many
deals pass, the Pareto frontier, the Nash point and the egalitarian point.

The report ends with the Banzhaf and Shapley-Shubik indices of voting power.
They assume that a coalition's members consent and everyone else objects.
Estimates are marked as such.

Exit status:
  0  the analysis finished
  2  invalid arguments or input file
  3  the analysis was interrupted`

func AnalyzeCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "analyze",
		Usage:       "show whether a deal exists, who must concede, and who can block",
		ArgsUsage:   "FILE",
		Description: analyzeHelp,
		Flags: console.WithText(
			&cli.StringFlag{Name: "plan", Usage: "analyze only the stages of plan `P`"},
			&cli.StringFlag{Name: "procedure", Usage: "analyze only procedure `P`"},
			console.JSONFlag(),
			&cli.StringFlag{Name: "html", Usage: "write an HTML report with charts to file `F`"},
			&cli.Int64Flag{Name: "seed", Usage: "choose random coalitions with seed `N`", DefaultText: "the scenario's"},
			console.CountFlag("samples", "sample `N` random coalitions if there are too many to count",
				power.DefaultSamples, 100_000_000, ""),
		),
		Action: func(c *cli.Context) error {
			file, err := inputs.LoadOne(e, c.Args().First())
			if err != nil {
				return err
			}
			s := file.Scenario
			if err := s.RequireFixedMembers("the analysis"); err != nil {
				return console.Usagef("analyze: %s: %v", s.File, err)
			}
			choice := power.Choice{Plan: scenarios.MatchID(c.String("plan"), console.PlanIDs(s)),
				Procedure: scenarios.MatchID(c.String("procedure"), console.ProcedureNames(&s.Charter))}
			switch {
			case choice.Plan != "" && choice.Procedure != "":
				return console.Usagef("analyze: --plan and --procedure cannot be used together")
			case choice.Plan != "" && s.Plan(choice.Plan) == nil:
				return console.Usagef("analyze: unknown plan %q in %s%s",
					choice.Plan, s.ID, console.OneOf(choice.Plan, console.PlanIDs(s)))
			case choice.Procedure != "" && s.Charter.Procedure(choice.Procedure) == nil:
				return console.Usagef("analyze: unknown procedure %q in %s%s",
					choice.Procedure, s.ID, console.OneOf(choice.Procedure, console.ProcedureNames(&s.Charter)))
			}
			if err := e.Reserve(c.String("html"), console.Page, c.Args().First()); err != nil {
				return err
			}
			return analyze(e, c, s, choice)
		},
	}
}

// analyze prints whether there is a deal as soon as that is known, and then the counts, which can
// take much longer. JSON is printed whole, at the end.
func analyze(e *console.Env, c *cli.Context, s *model.Scenario, choice power.Choice) error {
	title, plans := text.OneLine(cmp.Or(s.Title, s.ID)), deals.Options{Plan: choice.Plan, Procedure: choice.Procedure}
	zone, err := findZone(c.Context, e, s, choice)
	if err != nil {
		return err
	}
	answer, err := console.Await(c.Context, e, "searching for a deal", func() (a dealAnswer, err error) {
		if c.Bool("json") {
			a.prospects, err = deals.Prospects(c.Context, s, plans)
		}
		if err == nil && (!c.Bool("json") || c.IsSet("html")) {
			a.first, a.rest, err = deals.Lead(c.Context, s, plans, zone)
		}
		return a, err
	})
	if err != nil {
		return err
	}
	printed := ""
	if len(answer.first) > 0 && !c.Bool("json") {
		printed = chartText(e, c, title, answer.first)
		if err := e.Print("%s", printed); err != nil {
			return err
		}
	}
	rules, err := countCoalitions(e, c, s, choice)
	if err != nil {
		return err
	}
	bargain, err := compareDeals(c.Context, e, s, choice)
	if err != nil {
		return err
	}
	all, sections := rules.JSON(), answer.first
	all["prospects"] = answer.prospects
	if answer.rest != nil {
		sections = append(sections, answer.rest(bargain)...)
	}
	blocking, figures := rules.Sections() // figures: the voting power, for the end of the report
	sections = append(sections, blocking...)
	if zone != nil {
		all["zone"] = zone
	}
	if bargain != nil {
		all["deals"], sections = bargain, append(sections, bargain.SectionsAfterOverview()...)
	}
	sections = append(sections, figures...)
	return errors.Join(e.WriteFile(c.String("html"), func(w io.Writer) error { return chart.Page(w, title, sections...) }),
		e.Output(c, all, chartText(e, c, title, sections)[len(printed):]))
}

// dealAnswer says whether there is a deal, for programs and for people: see [deals.Lead].
type dealAnswer struct {
	prospects []deals.Prospect
	first     []chart.Section
	rest      func(*deals.Result) []chart.Section
}

// chartText returns a title and sections as text. More sections only add to its end.
func chartText(e *console.Env, c *cli.Context, title string, sections []chart.Section) string {
	var b strings.Builder
	_ = chart.Text(&b, e.Style(c), title, sections...) // writing to memory cannot fail
	return b.String()
}

func countCoalitions(e *console.Env, c *cli.Context, s *model.Scenario, choice power.Choice) (*power.Report, error) {
	bar := e.NewProgress("counting coalitions", 1)
	defer bar.Done()
	o := power.Options{Seed: console.SeedOf(c, s), Samples: c.Int("samples")}
	return power.ScenarioWithProgress(c.Context, s, choice, o, func(part float64) { bar.Set(0, part) })
}

// compareDeals analyses the deals of a scenario. It returns nil if no capital has a score sheet, or
// if there are too many deals. In the second case, it prints which terms to leave out.
func compareDeals(ctx context.Context, e *console.Env, s *model.Scenario, c power.Choice) (*deals.Result, error) {
	bar := e.NewProgress("comparing deals", 1)
	defer bar.Done()
	r, err := deals.Analyze(ctx, s, deals.Options{Plan: c.Plan, Procedure: c.Procedure,
		Progress: func(part float64) { bar.Set(0, part) }})
	switch {
	case errors.Is(err, deals.ErrNoSheets):
		return nil, nil
	case errors.Is(err, deals.ErrTooMany):
		e.PrintErr("%s: %v", s.File, err)
		return nil, nil
	case err != nil && ctx.Err() == nil:
		return nil, console.Usagef("%s: cannot analyze the deals: %v", s.File, err)
	}
	return r, err
}

// findZone finds the zone of possible agreement. If ctx ends, it does not wait for the search.
func findZone(ctx context.Context, e *console.Env, s *model.Scenario, c power.Choice) (*deals.Zone, error) {
	bar := e.NewProgress("comparing red lines and needs", 1)
	defer bar.Done()
	zone, err := console.UntilInterrupted(ctx, func() (*deals.Zone, error) {
		return deals.FindZone(s, deals.Options{Plan: c.Plan, Procedure: c.Procedure,
			Progress: func(part float64) { bar.Set(0, part) }})
	})
	if err != nil && ctx.Err() == nil {
		return nil, console.Usagef("%s: cannot compute the zone of possible agreement: %v", s.File, err)
	}
	return zone, err
}
