package admincmd

import (
	"bytes"
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/cmd/internal/cluster/launch"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

func InitCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "init",
		Usage:       "create node directories to deploy on several machines",
		ArgsUsage:   "SCENARIO",
		Description: initHelp,
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "hosts", Usage: "read the nodes' addresses from `FILE`", DefaultText: "all on this machine"},
			&cli.StringFlag{Name: "o", Usage: "write to the new directory `DIR`"},
			&cli.BoolFlag{Name: "share-unlisted", Usage: "let all capitals read values that no shared plan has, and private drafts that one refers to"},
			launch.ChaosFlag(),
		},
		Action: func(c *cli.Context) error {
			folder := c.String("o")
			if folder == "" {
				return console.Usagef("init: missing output directory; specify one with -o DIR")
			}
			if host.IsConference(folder) {
				return console.Usagef("init: %s: %v", folder, host.ErrExists)
			}
			if inputs.IsBackup(c.Args().First()) {
				return initFromBackup(e, c, c.Args().First(), folder)
			}
			s, err := inputs.LoadOne(e, c.Args().First())
			if err != nil {
				return err
			}
			inputs.NoteFormat(e, s)
			places, err := readHosts(c.String("hosts"), &s.Charter)
			if err != nil {
				return err
			}
			founded := agenda.Found(s.Scenario, s.Text)
			unlisted := withheldText(s.Scenario) + unlistedText(founded) + longIDsText(founded)
			isBuiltIn := bytes.Equal(s.Text, scenarios.BuiltIn(s.ID))
			if unlisted != "" && !isBuiltIn && !c.Bool("share-unlisted") {
				return console.Usagef(unlistedRefusal, s.File, unlisted)
			}
			if !isBuiltIn {
				s = launch.WithNeutralID(s)
			}
			made, plans, err := launch.Found(s, folder, places, c.Bool("chaos"))
			if err != nil {
				return err
			}
			launch.WarnOfPrivateDrafts(e, s)
			if voters := slices.DeleteFunc(slices.Clone(s.Charter.Capitals), func(x terms.Capital) bool { return !x.VotesInRaft() }); len(voters) == 2 {
				e.PrintErr("parley: warning: %s and %s are the only Raft voters, "+
					"so no moves can be committed while either is down.\n"+
					"Add a third voter, such as a mediator, to tolerate one failure", voters[0].ID, voters[1].ID)
			}
			next := "Copy each directory to its machine and start the node there, for example:\n  " +
				advice.Line("node", "--config", filepath.Join(filepath.Base(made.Configs[0].Folder()), host.ConfigFile))
			if c.String("hosts") == "" {
				up := advice.LineOn("up", "", advice.Flag("data", folder)...)
				next = "These nodes can run only on this machine. To start them: " + up + "\n" +
					"To use several machines, create the cluster again with --hosts FILE and a new directory."
			}
			return e.Print("Created %s with directories for %s\n\n%s\n%s\n"+
				"%sKeep the directories private: they contain secret keys.\nKeep %s: you need it to issue new certificates.\n",
				folder, text.Count(len(made.Configs), "capital"), directoryTable(made, folder), next,
				sharedText(made, withTitles(s.Scenario, plans), unlisted), filepath.Join(folder, "ca"))
		},
	}
}

func directoryTable(made *host.Conference, folder string) string {
	rows := [][]string{{"CAPITAL", "RAFT", "API", "DIRECTORY"}}
	for _, x := range made.Configs {
		rows = append(rows, []string{x.Capital, x.Raft.Address(), "https://" + x.API.Address(), filepath.Join(folder, filepath.Base(x.Folder()))})
	}
	return console.Table(rows)
}

// withTitles adds to the id of each plan its title, which the capitals can read too.
func withTitles(s *model.Scenario, plans []string) (names []string) {
	for _, id := range plans {
		if p := s.Plan(id); p != nil && p.Draft.Title != "" {
			id += " " + text.Quoted(text.OneLine(p.Draft.Title))
		}
		names = append(names, id)
	}
	return names
}

// sharedText says what the folders of the capitals tell of the file.
func sharedText(made *host.Conference, plans []string, unlisted string) (told string) {
	if len(plans) > 0 {
		told = "All capitals can read these plans, even if nobody proposes them: " + console.And(plans) + ".\n"
	}
	if unlisted != "" {
		told += "All capitals can also read:\n" + unlisted
	}
	if note := launch.RulesNote(made.Charter); note != "" {
		told += note + "\n"
	}
	_, whole, _ := host.Scenario(made.Folder)
	return told + "Do not share " + whole + ": it contains the full scenario.\n"
}

const unlistedRefusal = `init: every capital could read these parts of %s, which may reveal a fallback or a red line:
%sNothing was created. Do one of these:
  - Remove them from the file, or put them in a plan without "working: true".
  - For terms and values: use a copy in "format: 2" without the top-level "terms" key and the parties' positions.
    Then any value can be proposed, and none is listed.
  - For a withheld term or value that is no secret: set "withheld: false" on the term. For a plan's title: change it.
  - For an id: rename it throughout the file.
  - Add --share-unlisted to share them on purpose.`

// withheldText names, a line each, the terms, values and titles of shared plans that a redacted copy would withhold.
func withheldText(s *model.Scenario) (lines string) {
	named := map[string]bool{}
	note := terms.Rewriter{Term: func(id string) string {
		named[id] = true
		return id
	}}
	for _, p := range agenda.Listed(s) {
		note.Draft(p.Draft)
	}
	for _, id := range tabled.Withheld(s) {
		if named[id] {
			lines += "  the withheld term " + text.Quoted(text.OneLine(s.Charter.Term(id).Name())) + ", which a shared plan has\n"
		}
	}
	for _, words := range tabled.WithheldWords(s, agenda.Listed(s)) {
		lines += "  " + text.Quoted(text.OneLine(words)) + " in a shared plan, which may mention a limit\n"
	}
	return lines
}

// unlistedText names what a capital's directory would tell beyond the openly shared plans, in a line for each plan and term.
func unlistedText(s *model.Scenario) (lines string) {
	for _, p := range agenda.Listed(s) {
		if p.Working {
			lines += "  the private draft " + text.OneLine(cmp.Or(p.Draft.Title, p.ID)) + ", to which a shared plan refers\n"
		} else if heading := tabled.PrivateHeading(s, &p); heading != "" {
			lines += "  the plan " + p.ID + ", because " + text.Quoted(text.OneLine(heading)) + " may be a column of limits or remarks\n"
		}
	}
	if s.Charter.Rules().HasOpenAgenda() {
		return lines
	}
	words := wording.WordsIn(s)
	for _, x := range agenda.Unlisted(s) {
		t := x.Term
		value := func(v terms.Value) string { return words.Value(t.ID, v) }
		line := t.Name()
		if x.IsWhole {
			line += " (the term itself)"
		}
		if t.Kind == terms.KindQuantity {
			line += ": from " + value(terms.Quantity(t.Min)) + " to " + value(terms.Quantity(t.Max))
		} else if len(x.Values) > 0 {
			line += ": " + strings.Join(console.NamesOf(x.Values, value), "; ")
		}
		if t.Step > 0 {
			line += ", in steps of " + t.Step.String()
		}
		lines += "  " + text.OneLine(line) + "\n"
	}
	return lines
}
