package scenariocmd

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/agent"
	"github.com/parley-sim/parley/sim/text"
)

const checkHelp = `Checks scenario files for errors and warnings. It starts no programs.

Examples:
  parley check march-truce
  parley check talks.yaml other.yaml --json

FILE is a scenario file, a built-in scenario's id, or - for standard input.

Exit status:
  0  all files are valid, even if there are warnings
  2  invalid arguments or input file`

func CheckCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "check",
		Usage:       "check a scenario for errors and warnings",
		ArgsUsage:   "FILE...",
		Description: checkHelp,
		Flags:       []cli.Flag{console.BoolFlag("json", "print JSON: an array with one object per file")},
		Action: func(c *cli.Context) error {
			status, all := sim.StatusHeld, []any{}
			for _, name := range c.Args().Slice() {
				result, summary := check(e, name, c.Bool("json"))
				if all = append(all, result); summary == "" {
					status = sim.StatusInvalid
				} else if !c.Bool("json") {
					if err := e.Print("%s: valid\n", summary); err != nil {
						return err
					}
				}
			}
			if c.Bool("json") {
				return errors.Join(e.PrintJSON(all), console.Exit(status))
			}
			return console.Exit(status)
		},
	}
}

// check checks one file. It returns the result for JSON and, if the file is valid, a summary. If
// quiet is false, it also prints the mistakes and warnings.
func check(e *console.Env, name string, quiet bool) (result map[string]any, summary string) {
	say := func(format string, args ...any) {
		if !quiet {
			e.PrintErr(format, args...)
		}
	}
	s, err := inputs.Read(e, name)
	if err != nil {
		say("%s", inputs.ErrorText(err))
		wrong := []model.Problem{{Text: err.Error()}}
		if errs := (*model.Errors)(nil); errors.As(err, &errs) {
			wrong = errs.Problems
		}
		return map[string]any{"file": name, "valid": false, "scenario": "", "errors": problems(wrong), "warnings": problems(nil)}, ""
	}
	var wrong []model.Problem
	programs := sim.Programs(s.Scenario)
	for _, id := range slices.Sorted(maps.Keys(programs)) {
		if _, err := agent.Find(programs[id], filepath.Dir(s.File)); err != nil {
			wrong = append(wrong, model.Problem{Path: "capitals." + id + ".policy.program", Text: err.Error()})
			say("%s: capitals.%s.policy.program: %v", s.File, id, err)
		}
	}
	for _, w := range model.FoldWarnings(s.Warnings) {
		say("warning: %s", w)
	}
	if len(wrong) == 0 {
		summary = fmt.Sprintf("%s: %s, %s, %s, %s", filepath.Base(s.File), text.Count(len(s.Charter.Capitals), "capital"),
			text.Count(len(s.Plans), "plan"), text.Count(len(s.Script), "script step"), text.Count(len(s.Expect), "expectation"))
	}
	return map[string]any{"file": s.File, "valid": len(wrong) == 0, "scenario": s.ID, "errors": problems(wrong), "warnings": problems(s.Warnings)}, summary
}

// problems returns mistakes or warnings for JSON.
func problems(all []model.Problem) []any {
	out := []any{}
	for _, p := range all {
		out = append(out, map[string]any{"line": p.Pos.Line, "column": p.Pos.Column, "path": p.Path, "text": p.Text, "hint": p.Hint})
	}
	return out
}
