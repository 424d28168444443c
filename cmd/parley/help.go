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
		{title: "Play a scenario", commands: []*cli.Command{e.newCommand(), e.checkCommand(), e.runCommand(), e.logCommand(), e.playCommand(),
			e.viewCommand(), e.editCommand(), e.whyCommand(), e.stressCommand(), e.sweepCommand(), e.scenariosCommand()}},
		{title: "Run a cluster", commands: slices.Concat(
			[]*cli.Command{e.upCommand(), e.downCommand(), e.statusCommand()}, plans, []*cli.Command{e.recordCommand()})},
		{title: "Make moves in it, for one capital", topic: "moves", commands: append(e.moveCommands(), e.memberCommands()...),
			about: "A move is what a capital says for the record, as in: parley consent truce --version 1 --as kyiv\nparley help MOVE shows its flags, with an example."},
		{title: "Break and heal it", topic: "faults", commands: append(e.faultCommands(), e.skipCommand()), about: faultsHelp},
		{title: "Teach", commands: []*cli.Command{e.stageCommand(), e.lessonCommand(), e.classCommand()}},
		{title: "For analysts", topic: "analysts", about: "parley help COMMAND explains each.",
			commands: []*cli.Command{e.importCommand(), e.analyzeCommand(), e.exportCommand()}},
		{title: "Other", topic: "other", about: "parley help COMMAND explains each.", commands: slices.Concat(raft, []*cli.Command{
			e.initCommand(), e.nodeCommand(), e.backupCommand(), e.verifyCommand(), e.restoreCommand(), e.rotateCommand(), e.contextCommand(),
			e.benchCommand(), e.schemaCommand(), e.completionCommand(), e.versionCommand()})},
	}
}

// helpText returns what `parley help` prints. It fits a screen of 45 lines.
func helpText(groups []group) string {
	var b strings.Builder
	b.WriteString(`Parley simulates ceasefire talks: capitals replicate one log of terms over Raft.
  parley run one-month-truce     play a scenario of the library
  parley help COMMAND            explain a command; parley help all lists them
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
	if args[1] == "all" {
		var sections []string
		for _, g := range e.groups() {
			sections = append(sections, g.title+":\n"+usages(g.commands))
		}
		return strings.Join(sections, "\n")
	}
	for _, g := range e.groups() {
		if g.topic != "" && g.topic == args[1] {
			return usages(g.commands) + "\n" + g.about + "\n"
		}
	}
	return ""
}

// topics lists the topics of the groups, and the one for all commands.
var topics = []string{"moves", "faults", "analysts", "other", "all"}

// helpWords are the ways to ask for help.
var helpWords = []string{"help", "h", "--help", "-help", "-h"}
