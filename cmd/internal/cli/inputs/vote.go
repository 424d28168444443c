package inputs

import (
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
)

// voteKeys are the keys of a procedure that "parley run" has as flags.
var voteKeys = []string{"rule", "veto", "window"}

// WriteVeto writes the values of --veto as a YAML list.
func WriteVeto(values []string) string {
	return "[" + strings.Join(console.NamesOf(vetoNames(values), scenarios.WriteText), ", ") + "]"
}

func vetoNames(values []string) []string {
	return console.NamesOf(strings.Split(strings.Join(values, ","), ","), strings.TrimSpace)
}

// withVote returns a scenario under the vote that --rule, --veto and --window give.
func withVote(c *cli.Context, own *Source) (*Source, error) {
	if !slices.ContainsFunc(voteKeys, c.IsSet) {
		return own, nil
	}
	var vote edit.Vote
	if c.IsSet("rule") {
		vote.Rule = new(c.String("rule"))
	}
	if c.IsSet("veto") {
		vote.Veto = vetoNames(c.StringSlice("veto"))
	}
	if c.IsSet("window") {
		vote.Window = new(c.String("window"))
	}
	changed, err := edit.WithVote(own.Scenario, own.Text, "--with", vote)
	if err != nil {
		return nil, console.Usagef("%s: cannot change the vote in %s: %v", c.Command.Name, own.File, err)
	}
	return &Source{Scenario: changed.Scenario, Text: changed.Text, Original: own.Original, Vote: changed}, nil
}
