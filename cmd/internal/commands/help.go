package commands

import (
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/commands/admincmd"
	"github.com/parley-sim/parley/cmd/internal/commands/analystcmd"
	"github.com/parley-sim/parley/cmd/internal/commands/clustercmd"
	"github.com/parley-sim/parley/cmd/internal/commands/faultcmd"
	"github.com/parley-sim/parley/cmd/internal/commands/movecmd"
	"github.com/parley-sim/parley/cmd/internal/commands/playcmd"
	"github.com/parley-sim/parley/cmd/internal/commands/scenariocmd"
	"github.com/parley-sim/parley/cmd/internal/commands/teachcmd"
	"github.com/parley-sim/parley/scenarios"
)

const movesHelp = `A move is an action that a capital submits to the record, such as a proposal
or a vote. Use --as to choose the capital:
  parley consent truce --version 1 --as kyiv

After a plan is adopted:
  See what is in force, and which obligations are due:
    parley plan truce
  Declare that you have met an obligation:
    parley do hostages --as south
  Confirm that it was met (or dispute it with "object"):
    parley confirm hostages --as red-cross
  Accuse a capital of a violation, which others can then confirm:
    parley report "shots at the bridge" --of truce --against north --as south
  Deny an accusation against you:
    parley object "shots at the bridge" --as north
  Request or agree to a longer agreement (or refuse with "object"):
    parley extend truce --for 30d --as north
  Request or agree to more time for an obligation:
    parley extend hostages --for 2d --as south
  Join an agreement, or leave it:
    parley consent truce --version 1 --as isle
    parley denounce truce --as isle

To change the members, use "parley admit" and "parley expel".
Run "parley help MOVE" for a move's options and examples.`

const detailsHint = `Run "parley help COMMAND" for details.`

// group is a section of the help, with its commands.
type group struct {
	title    string
	commands []*cli.Command

	// If topic is set, the help lists only the names of the commands, and parley help TOPIC explains
	// them, with the text in about.
	topic, about string

	// If featured is set, the help describes these commands instead, and leaves the rest to the topic.
	featured []string
}

// groups returns the commands that `parley help` lists, in the same order.
func groups(e *console.Env) []group {
	app := func() *cli.App { return App(e) }
	scenario := []*cli.Command{
		scenariocmd.NewCommand(e),
		scenariocmd.CheckCommand(e),
		scenariocmd.RunCommand(e),
		scenariocmd.LogCommand(e),
		playcmd.PlayCommand(e, app),
		scenariocmd.ViewCommand(e),
		scenariocmd.EditCommand(e),
		scenariocmd.WhyCommand(e),
		scenariocmd.StressCommand(e),
		scenariocmd.SweepCommand(e),
		scenariocmd.ScenariosCommand(e),
	}
	cluster := slices.Concat(
		[]*cli.Command{clustercmd.UpCommand(e), clustercmd.DownCommand(e), clustercmd.StatusCommand(e)},
		clustercmd.PlanCommands(e),
		[]*cli.Command{clustercmd.RecordCommand(e)},
		movecmd.MemberCommands(e),
	)
	moves := movecmd.MoveCommands(e)
	faults := append(faultcmd.FaultCommands(e), faultcmd.SkipCommand(e))
	teach := []*cli.Command{teachcmd.StageCommand(e), teachcmd.LessonCommand(e), teachcmd.ClassCommand(e)}
	analysts := []*cli.Command{analystcmd.ImportCommand(e), analystcmd.AnalyzeCommand(e), analystcmd.ExportCommand(e)}
	other := append(admincmd.RaftCommands(e),
		admincmd.InitCommand(e),
		admincmd.NodeCommand(e),
		admincmd.BackupCommand(e),
		admincmd.VerifyCommand(e),
		admincmd.RestoreCommand(e),
		admincmd.RotateCommand(e),
		admincmd.ContextCommand(e),
		admincmd.BenchCommand(e),
		admincmd.SchemaCommand(e),
		completionCommand(e),
		versionCommand(e),
	)
	return []group{
		{title: "Simulate a scenario", commands: scenario},
		{title: "Run a cluster", commands: cluster},
		{title: "Negotiate on a cluster", commands: moves, topic: "moves", about: movesHelp,
			featured: []string{"propose", "amend", "consent", "object", "veto"}},
		{title: "Inject and repair faults", commands: faults, topic: "faults", about: faultcmd.FaultsHelp},
		{title: "Teach", commands: teach},
		{title: "Analyze positions", commands: analysts, topic: "analysts", about: detailsHint},
		{title: "Other", commands: other, topic: "other", about: detailsHint},
	}
}

// helpText returns what `parley help` prints.
func helpText(groups []group) string {
	var b strings.Builder
	b.WriteString(`Parley simulates multi-party ceasefire negotiations. Each party, called a
capital, runs one Raft node, and the nodes replicate the proposals and votes.

Usage: parley COMMAND [options]

Get started:
  parley run march-truce       run a built-in scenario
  parley new talks.yaml        create your own
  parley help scenario         print a cheat sheet for scenario files
`)
	for _, g := range groups {
		b.WriteString("\n" + g.overview())
	}
	b.WriteString("\n" + `Run "parley help COMMAND" for details, or "parley help all" for the full list.` + "\n")
	return b.String()
}

// overview returns the group's section of the first help.
func (g group) overview() string {
	if g.topic == "" {
		return g.title + ":\n" + cmdline.Summaries(g.commands)
	}
	if g.featured == nil {
		names := strings.Join(cmdline.CommandNames(g.commands), " ")
		return fmt.Sprintf("%s (parley help %s):\n%s", g.title, g.topic, console.Hang("  ", names, cmdline.HelpWidth))
	}
	shown := slices.DeleteFunc(slices.Clone(g.commands), func(c *cli.Command) bool { return !slices.Contains(g.featured, c.Name) })
	return fmt.Sprintf("%s:\n%s  For the other %s, run \"parley help %[3]s\".\n", g.title, cmdline.Summaries(shown), g.topic)
}

// topic returns what a command line such as "help moves" prints, or "" if it names no topic.
func topic(e *console.Env, args []string) string {
	if len(args) != 2 || !slices.Contains(cmdline.HelpWords, args[0]) {
		return ""
	}
	if args[1] == "scenario" {
		return scenarios.CheatSheet()
	}
	if args[1] == "all" {
		var sections []string
		for _, g := range groups(e) {
			sections = append(sections, g.title+":\n"+cmdline.Summaries(g.commands))
		}
		return strings.Join(sections, "\n")
	}
	for _, g := range groups(e) {
		if g.topic != "" && g.topic == args[1] {
			return cmdline.Summaries(g.commands) + "\n" + g.about + "\n"
		}
	}
	return ""
}
