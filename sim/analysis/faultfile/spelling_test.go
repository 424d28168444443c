package faultfile

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
)

func TestAGestureWritesAsTheFileDoes(t *testing.T) {
	const day, rest = terms.Day, `
procedure: {rule: majority, window: day 9}
plans: {Minsk II: {terms: {Buffer zone: 20 km}}}
script:
  - {at: day 1, propose: Minsk II, by: Oslo}
`
	delhi := []string{"new-delhi"}
	for _, capitals := range []string{"[Oslo, New Delhi, lima]", "{Oslo: {}, New Delhi: {}, lima: {}}"} {
		f, err := Read("format: 2\ncapitals: " + capitals + rest)
		if err != nil {
			t.Fatal(err)
		}
		for want, g := range map[string]Gesture{
			"{at: day 3, veto: Minsk II, by: New Delhi}": {Do: Add, Verb: "veto", At: 2 * day},
			"[[Oslo, lima], [New Delhi]], for: 14d}":     {Do: Add, Verb: "partition", At: day, For: 14 * day},
			"set: {Buffer zone: 5 km}":                   {Do: Add, Verb: "amend", Term: "buffer-zone", Value: "5 km"},
			"veto: [New Delhi]":                          {Do: Veto, Typed: "new-delhi"},
			"window: day 4}":                             {Do: Deadline, At: 4 * day},
			"day 5 06:00":                                {Do: Deadline, At: 4*day + 6*terms.Hour},
		} {
			g.Plan, g.Stage, g.Nodes = "minsk-ii", "1", delhi
			c, err := Steps{f, edit.Locate("", []byte(f.Text))}.Apply(g)
			if err != nil {
				t.Fatal(err)
			}
			isMoved := g.Do != Deadline || c.VotesOn(g.Plan)[0].Closes == c.Scenario.Start.Add(g.At)
			if !strings.Contains(c.Text, want) || !isMoved {
				t.Errorf("want %q in\n%s", want, c.Text)
			}
		}
	}
}
