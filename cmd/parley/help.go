package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/urfave/cli/v2"
)

// group is a section of the help, with its commands.
type group struct {
	title    string
	commands []*cli.Command

	// If topic is set, the help lists only the names of the commands, and parley help TOPIC explains
	// them, with the text in about.
	topic, about string
}

// groups returns the commands that `parley help` lists, in the same order.
func (e *env) groups() []group {
	plans, raft := e.planCommands(), e.raftCommands()
	return []group{
		{title: "Play a negotiation", commands: []*cli.Command{e.newCommand(), e.runCommand(), e.viewCommand(), e.editCommand(), e.scenariosCommand(),
			e.importCommand(), e.exportCommand()}},
		{title: "Analyse a negotiation", commands: []*cli.Command{e.whyCommand(), e.analyzeCommand(), e.stressCommand(), e.sweepCommand()}},
		{title: "Teach", commands: []*cli.Command{e.lessonCommand(), e.classCommand(), e.stageCommand()}},
		{title: "Run a cluster", commands: slices.Concat(
			[]*cli.Command{e.upCommand(), e.downCommand(), e.statusCommand()}, plans, []*cli.Command{e.recordCommand(), e.logCommand()})},
		{title: "Make moves in it, for one capital", topic: "moves", commands: append(e.moveCommands(), e.memberCommands()...),
			about: "A move is what a capital says for the record, as in: parley consent truce --as kyiv\nparley help MOVE shows its flags, with an example."},
		{title: "Break and heal it", topic: "faults", commands: append(e.faultCommands(), e.skipCommand()), about: faultsHelp},
		{title: "Other", topic: "other", about: "parley help COMMAND explains each.", commands: slices.Concat(raft, []*cli.Command{
			e.initCommand(), e.nodeCommand(), e.backupCommand(), e.verifyCommand(), e.restoreCommand(), e.rotateCommand(), e.contextCommand(),
			e.benchCommand(), e.checkCommand(), e.schemaCommand(), e.completionCommand(), e.versionCommand()})},
	}
}

// helpText returns what `parley help` prints. It fits a screen of 45 lines.
func helpText(groups []group) string {
	var b strings.Builder
	b.WriteString(`Parley plays ceasefire negotiations, and reports whether the parties agree.
  parley run one-month-truce     play a scenario of the library
  parley help COMMAND            explain a command
`)
	for _, g := range groups {
		if g.topic == "" {
			fmt.Fprintf(&b, "\n%s:\n%s", g.title, usages(g.commands))
			continue
		}
		words := ansi.Wordwrap(strings.Join(commandNames(g.commands), " "), 78, "")
		fmt.Fprintf(&b, "\n%s (parley help %s):\n  %s\n", g.title, g.topic, strings.ReplaceAll(words, "\n", "\n  "))
	}
	return b.String()
}

func commandNames(commands []*cli.Command) []string {
	return namesOf(commands, func(c *cli.Command) string { return c.Name })
}

// usages has a line for each command.
func usages(commands []*cli.Command) string {
	var b strings.Builder
	for _, c := range commands {
		fmt.Fprintf(&b, "  %-10s %s\n", c.Name, c.Usage)
	}
	return b.String()
}

// topic returns what a command line such as "help moves" prints, or "" if it names no topic.
func (e *env) topic(args []string) string {
	if len(args) != 2 || !slices.Contains(helpWords, args[0]) {
		return ""
	}
	for _, g := range e.groups() {
		if g.topic != "" && g.topic == args[1] {
			return usages(g.commands) + "\n" + g.about + "\n"
		}
	}
	return ""
}

// topics lists the topics of the groups.
var topics = []string{"moves", "faults", "other"}

// helpWords are the ways to ask for help.
var helpWords = []string{"help", "h", "--help", "-help", "-h"}
