package scenariocmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/text"
)

// mostWarnings is how many warnings of a file follow its report.
const mostWarnings = 3

// printWarnings prints the first of a file's warnings, since one of them can explain a failed expectation.
func printWarnings(e *console.Env, run *report.Run, all []model.Problem) {
	all = model.FoldWarnings(slices.DeleteFunc(all, func(w model.Problem) bool { return w.Cosmetic }))
	file, shown := run.Scenario.File, min(len(all), mostWarnings)
	if run.Vote != nil || !inputs.CanReadAgain(file) { // parley check would see the file's own vote, or could not read the input again
		shown = len(all)
	}
	for _, w := range all[:shown] {
		e.PrintErr("warning: %s", w)
	}
	if len(all) > shown {
		e.PrintErr("%s has %s; run %s for the full list",
			file, text.Count(len(all)-shown, "more warning"), advice.Command("check", advice.File(file)))
	}
}

// printSurprises tells where a run did not go as its file says. It returns those warnings of the file
// that have not been told: by it, or when the file was loaded.
func printSurprises(e *console.Env, s *inputs.Source, run *report.Run) []model.Problem {
	all, untold := report.Warnings(run, s.Text)
	for _, alike := range groupWarnings(all, func(w report.Warning) string { return w.Cure }) {
		printWarning(e, s.File, alike...)
	}
	return slices.DeleteFunc(untold, func(w model.Problem) bool { return w.Misread })
}

// groupWarnings groups the warnings that have the same key, in the order of their first appearance.
func groupWarnings(all []report.Warning, key func(report.Warning) string) (groups [][]report.Warning) {
	for _, w := range all {
		i := slices.IndexFunc(groups, func(g []report.Warning) bool { return key(g[0]) == key(w) })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], w)
	}
	return groups
}

// printWarning prints warnings that have the same cure: each different text once, and then the cure.
func printWarning(e *console.Env, file string, alike ...report.Warning) {
	var told []string
	for _, same := range groupWarnings(alike, func(w report.Warning) string { return w.Text }) {
		where := fmt.Sprintf("%s:%d", file, same[0].Line)
		if same[0].Line == 0 {
			where = "--with"
		}
		told = append(told, fmt.Sprintf("warning: %s: %s%s", where, same[0].Text, otherPlaces(same)))
	}
	if alike[0].Cure != "" {
		told = append(told, "    "+alike[0].Cure)
	}
	e.PrintErr("%s", strings.Join(told, "\n"))
}

// otherPlaces says where else the first of some warnings applies: " (also line 7 and line 9)". It can return "".
func otherPlaces(same []report.Warning) string {
	var places []string
	for _, w := range same {
		switch w.Line {
		case same[0].Line:
		case 0:
			places = append(places, "--with")
		default:
			places = append(places, fmt.Sprint("line ", w.Line))
		}
	}
	if places == nil {
		return ""
	}
	return " (also " + text.Join(slices.Compact(places), "and") + ")"
}

// printObjectionNote says that the flags have turned a veto into an objection, if the output has no heading that says so.
func printObjectionNote(e *console.Env, c *cli.Context, s *inputs.Source) {
	lacksHeading := c.Bool("quiet") || c.Bool("json") || c.IsSet("for") || c.IsSet("seeds")
	if lacksHeading && s.Vote != nil && s.Vote.Objectors != nil {
		e.PrintErr("parley: note: %s: %s", s.File, s.Vote.ObjectionNote())
	}
}
