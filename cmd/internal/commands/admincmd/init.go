package admincmd

import (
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
	"github.com/parley-sim/parley/scenarios/model"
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
				sharedText(made, s.Scenario, plans), filepath.Join(folder, "ca"))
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

// sharedText says what the folders of the capitals tell of the file.
func sharedText(made *host.Conference, s *model.Scenario, plans []string) (told string) {
	if len(plans) > 0 {
		told = "All capitals can read these plans, even if nobody proposes them: " + console.And(plans) + ".\n"
	}
	if !made.Charter.Rules().HasOpenAgenda() {
		told += unlistedText(s)
	}
	if note := launch.RulesNote(made.Charter); note != "" {
		told += note + "\n"
	}
	_, whole, _ := host.Scenario(made.Folder)
	return told + "Do not share " + whole + ": it contains the full scenario.\n"
}

// unlistedText names what the charter of a fixed agenda tells beyond the listed plans, in a line for each term.
func unlistedText(s *model.Scenario) (lines string) {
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
	if lines == "" {
		return ""
	}
	return "These terms and values are not in any listed plan, but all capitals can read them in the initial configuration:\n" + lines +
		"If any are secret, such as a fallback or a red line, remove them from the file and create the cluster again.\n"
}
