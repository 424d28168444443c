package inputs

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// voteKeys are the keys of a procedure that "parley run" has as flags.
var voteKeys = []string{"rule", "veto", "window"}

// WriteVeto writes the values of --veto as a YAML list.
func WriteVeto(values []string) string {
	names := console.NamesOf(strings.Split(strings.Join(values, ","), ","), strings.TrimSpace)
	return "[" + strings.Join(console.NamesOf(names, scenarios.WriteText), ", ") + "]"
}

// nobody is the value of --veto that takes all vetoes away, and noVeto is how [VoteOf] writes it.
const (
	nobody = "none"
	noVeto = "veto: " + nobody
)

// removesVeto reports whether --veto is "none", and the scenario has no capital or group with that id.
func removesVeto(c *cli.Context, s *Source) bool {
	values := c.StringSlice("veto")
	if len(values) != 1 || !strings.EqualFold(strings.TrimSpace(values[0]), nobody) {
		return false
	}
	ids := console.NamesOf(s.Charter.Capitals, func(x terms.Capital) string { return x.ID })
	ids = append(ids, scenarios.Locate(s.File, s.Text).Keys("groups")...)
	return !slices.ContainsFunc(ids, func(id string) bool { return strings.EqualFold(id, nobody) })
}

// VoteOf returns --rule, --veto and --window as a file writes them, such as "rule: majority".
// The exception is "veto: none", for which a file leaves the key out.
func VoteOf(c *cli.Context, s *Source) (pairs []string) {
	for _, key := range console.Those(voteKeys, c.IsSet) {
		value := scenarios.WriteText(c.String(key))
		if key == "veto" && removesVeto(c, s) {
			value = nobody
		} else if key == "veto" {
			value = WriteVeto(c.StringSlice(key))
		}
		pairs = append(pairs, key+": "+value)
	}
	return pairs
}

// withVote returns a scenario under the vote of the flags, without its expectations.
// All changes are made in the text, so that traces, pages and kept files have them too.
func withVote(c *cli.Context, own *Source) (*Source, error) {
	stage, err := stageWithVote(c, own)
	if err != nil {
		return nil, err
	}
	v := &variant{Source: own}
	v.set(stage, stagePath(own)...)
	note := "With a different vote: {" + strings.Join(VoteOf(c, own), ", ") + "}."
	if removesVeto(c, own) {
		note += whoCanStillBlock(v.Source)
	}
	if !c.IsSet("with") { // the note about added steps says so
		note += " The file's expectations are not checked."
	}
	v.set(strconv.Quote(strings.TrimSpace(note+"\n\n"+own.About)), "about")
	horizon := v.Horizon
	if len(v.Expect) > 0 {
		v.set("[]", "expect")
	}
	if v.Horizon < horizon { // an expectation had lengthened the run
		v.set("at least "+horizon.String(), "horizon")
	}
	if wrong, isInText := errors.AsType[*scenarios.Errors](v.err); isInText { // the user has not written that line
		return nil, errors.New(wrong.Problems[0].Text)
	}
	return v.Source, v.err
}

// whoCanStillBlock returns a sentence about the capitals whose no defeats a plan without a veto list, or "".
func whoCanStillBlock(s *Source) string {
	var settings []terms.Setting // a term can be reserved to a capital
	for i := range s.Plans {
		settings = append(settings, s.Plans[i].Draft.Terms...)
	}
	ballot, err := s.Charter.StageBallot(&s.Charter.Procedures[0], 0, settings)
	if err != nil {
		return ""
	}
	var names []string
	for i, voter := range ballot.Voters() {
		if ballot.Vetoes(i) {
			names = append(names, s.Charter.Name(voter.ID))
		}
	}
	switch len(names) {
	case 0:
		return ""
	case len(s.Charter.Capitals):
		return " Under this rule, everybody can still block a plan."
	case len(ballot.Voters()):
		return " Under this rule, everybody who votes can still block a plan."
	}
	return " Under this rule, " + console.And(names) + " can still block a plan."
}

func stagePath(s *Source) []string {
	return []string{"procedures", s.Charter.Procedures[0].Name, "stages", "0"}
}

// stageWithVote writes a scenario's only stage, with the flags in place of its keys.
func stageWithVote(c *cli.Context, s *Source) (string, error) {
	const cure = "\nEdit a copy of the file instead"
	procedures, flags := s.Charter.Procedures, console.Those(voteKeys, c.IsSet)
	if len(procedures) != 1 || len(procedures[0].Stages) != 1 {
		return "", fmt.Errorf("--%s requires a single procedure with a single stage"+cure, flags[0])
	}
	places, path := scenarios.Locate(s.File, s.Text), stagePath(s)
	rule := procedures[0].Stages[0].Rule
	if _, hasVeto := places.Written(append(path, "veto")...); hasVeto && len(rule.Rules) == 2 {
		rule = rule.Rules[0]
	}
	if isCompound(rule) && (c.IsSet("rule") || c.IsSet("veto")) {
		return "", fmt.Errorf("--%s cannot change a rule that has several parts or names capitals"+cure, flags[0])
	}
	pairs := slices.DeleteFunc(VoteOf(c, s), func(pair string) bool { return pair == noVeto })
	for _, key := range places.Keys(path...) {
		if !slices.Contains(flags, scenarios.MatchKey(key)) {
			written, _ := places.Written(append(path, key)...)
			pairs = append(pairs, key+": "+written.YAML)
		}
	}
	return "{" + strings.Join(pairs, ", ") + "}", nil
}

// isCompound reports whether a rule can contain a veto, which a flag would remove or keep unnoticed.
func isCompound(r terms.Rule) bool {
	return len(r.Rules) > 0 || len(r.Capitals) > 0 || len(r.Among) > 0
}

// variant is a scenario that is being edited. After an error, it stays as it is.
type variant struct {
	*Source
	err error
}

// set replaces a value. The lines below it keep their numbers, on which messages and random delays depend.
func (v *variant) set(value string, path ...string) {
	if v.err != nil {
		return
	}
	places := scenarios.Locate(v.File, v.Text)
	edit := scenarios.Edit{Path: path, Values: []string{value}, Last: true, Alone: true}
	text, err := places.Edited(edit)
	if lost := strings.Count(string(v.Text), "\n") - strings.Count(text, "\n"); err == nil && lost > 0 {
		edit.Values = []string{value + strings.Repeat("\n", lost)}
		text, err = places.Edited(edit)
	}
	edited := &Source{Text: []byte(text)}
	if err == nil {
		edited.Scenario, err = scenarios.Parse(v.File, edited.Text)
	}
	if v.err = err; err == nil {
		v.Source = edited
	}
}
