package main

import (
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/scenarios"
)

func withFlag() cli.Flag {
	const usage = "add `STEP` to the script, such as '{at: 4d, heal: everything}', and check no expectations; can be repeated"
	return &cli.StringSliceFlag{Name: "with", Usage: usage}
}

// isWithSplit reports whether a step of --with was cut at a space, so that its rest seems to name files.
func isWithSplit(c *cli.Context) bool {
	return c.NArg() > 1 && slices.ContainsFunc(c.StringSlice("with"), isStartOfStep)
}

func isStartOfStep(word string) bool {
	isOpen := strings.Count(word, "{") > strings.Count(word, "}") || strings.HasSuffix(word, ":")
	return isOpen && !strings.Contains(word, " ")
}

// rejoinedWith returns such a step in quotes. If there are several, it returns an example.
func rejoinedWith(c *cli.Context) string {
	words := slices.Clone(c.StringSlice("with"))
	if len(words) > 1 {
		return `"{at: 4d, heal: everything}"`
	}
	for _, word := range c.Args().Slice() {
		if !isYAML(word) && !slices.Contains(scenarios.All(), word) {
			words = append(words, word)
		}
	}
	return `"` + strings.Trim(strings.Join(words, " "), "'") + `"`
}

// loadWith is like load, and adds the steps of --with to each scenario.
func (e *env) loadWith(c *cli.Context, names ...string) ([]*source, error) {
	for _, name := range names {
		e.warnOfUnplayedScript(name)
	}
	sources, err := e.load(names...)
	if err != nil || !c.IsSet("with") {
		return sources, err
	}
	for i, own := range sources {
		s, text, err := scenarios.ParseWith(own.File, own.text, "--with", c.StringSlice("with")...)
		if err != nil {
			return nil, usagef("%s: a step cannot be added to %s:\n%v", c.Command.Name, own.ID, err)
		}
		for _, w := range s.Warnings {
			isPrinted := slices.ContainsFunc(own.Warnings, func(x scenarios.Problem) bool { return x.Pos == w.Pos && x.Text == w.Text })
			if w.Misread && !isPrinted {
				e.printErr("warning: %s", w)
			}
		}
		sources[i] = &source{s, text}
	}
	return sources, nil
}

// loadOneWith is like loadOne, and adds the steps of --with.
func (e *env) loadOneWith(c *cli.Context, name string) (*source, error) {
	all, err := e.loadWith(c, name)
	if err != nil {
		return nil, err
	}
	return all[0], nil
}
