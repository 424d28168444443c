package inputs

import (
	"errors"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

func WithFlag() cli.Flag {
	const usage = "add `STEP` to the script, such as \"{at: day 4, heal: everything}\", and skip the expectations; can be repeated"
	return &cli.StringSliceFlag{Name: "with", Usage: usage}
}

// LoadWith is like Load, and applies --with, --rule, --veto and --window to each scenario.
func LoadWith(e *console.Env, c *cli.Context, names ...string) ([]*Source, error) {
	for _, name := range names {
		warnOfUnplayedScript(e, name)
	}
	sources, err := Load(e, names...)
	if err != nil {
		hintAtCluster(e, names)
		return nil, err
	}
	for i, own := range sources {
		if sources[i], err = withFlags(c, own); err != nil {
			return nil, err
		}
		if sources[i] != own {
			NoteFormat(e, own)
			if wrong, ok := errors.AsType[*model.Errors](checkVetoes(e, own, sources[i])); ok {
				first := wrong.Problems[0] // its position is in a text that the user has not written
				return nil, console.Usagef("%s with these flags: %s\n%s", own.File, first.Text, first.Hint)
			}
		}
		fitWarningsToExercise(sources[i].Scenario)
		warnOfChanges(e, own, sources[i])
	}
	return sources, nil
}

// warnOfChanges prints the warnings that can change an outcome, and that the file alone does not have.
func warnOfChanges(e *console.Env, own, changed *Source) {
	var added []model.Problem
	for _, w := range changed.Warnings {
		isSame := func(x model.Problem) bool { return x.Pos == w.Pos && x.Text == w.Text }
		switch {
		case !w.Misread || slices.ContainsFunc(own.Warnings, isSame):
		case strings.HasPrefix(w.Path, "procedure"): // the flags have written that line
			e.PrintErr("parley: warning: %s", w.Text)
		default:
			added = append(added, w)
		}
	}
	for _, w := range model.FoldWarnings(added) {
		e.PrintErr("warning: %s", w)
	}
}

func withFlags(c *cli.Context, own *Source) (*Source, error) {
	if !c.IsSet("with") {
		return withVote(c, own)
	}
	s, text, err := edit.ParseWith(own.File, own.Text, "--with", c.StringSlice("with")...)
	if err != nil {
		return nil, console.Usagef("%s: cannot add a step to %s:\n%v", c.Command.Name, own.ID, err)
	}
	return withVote(c, &Source{Scenario: s, Text: text, Original: own})
}

// LoadOneWith is like LoadOne, and adds the steps of --with.
func LoadOneWith(e *console.Env, c *cli.Context, name string) (*Source, error) {
	all, err := LoadWith(e, c, name)
	if err != nil {
		return nil, err
	}
	return all[0], nil
}
