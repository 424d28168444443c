package cmdline

import (
	"cmp"
	"flag"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// OrderArgs puts a command line into the order that urfave/cli v2 needs: command, flags, "--",
// other arguments. If a command or flag is unknown, the error suggests a similar name, if
// there is one.
func OrderArgs(app *cli.App, args []string) ([]string, error) {
	if len(args) == 0 {
		return nil, nil
	}
	switch {
	case args[0] == "--version":
		args = []string{"version"}
	case slices.Contains(HelpWords, args[0]) && len(args) == 1:
		return []string{"--help"}, nil
	case slices.Contains(HelpWords, args[0]) && slices.Contains(Topics, args[1]):
		return []string{"--help"}, nil // run prints the topic itself
	case slices.Contains(HelpWords, args[0]):
		args = []string{args[1], "--help"}
	}
	cmd := app.Command(args[0])
	if cmd == nil {
		return nil, console.Usagef("unknown command %q%s", args[0], commandHint(app, args[0], args[1:]))
	}
	set := flag.NewFlagSet(cmd.Name, flag.ContinueOnError)
	set.SetOutput(io.Discard)
	for _, f := range cmd.Flags {
		_ = f.Apply(set) // cli applies the flags again, and reports the errors
	}
	flags, files, rest, onlyFiles := []string{cmd.Name}, []string{"--"}, args[1:], []string(nil)
	if i := slices.Index(rest, "--"); i >= 0 {
		rest, onlyFiles = rest[:i], rest[i+1:]
	}
	rest, err := respelled(set, rest)
	if err != nil {
		return nil, err
	}
	var runs []wordRun
	for len(rest) > 0 {
		if err := set.Parse(rest); err != nil {
			name, unknown := strings.CutPrefix(err.Error(), "flag provided but not defined: -")
			if !unknown {
				return nil, console.Usagef("%v", err)
			}
			if isNumber := strings.IndexAny(name, "0123456789") == 0; isNumber {
				return nil, console.Usagef("%q was read as a flag, because it starts with a dash\n"+
					"To pass it as text, put the flags first, then --, then the text in quotes.", "-"+name)
			}
			return nil, console.Usagef("unknown flag --%s%s", name, flagHint(cmd, name, args[1:]))
		}
		parsed := rest[:len(rest)-set.NArg()]
		flags = append(flags, parsed...)
		if rest = set.Args(); len(rest) > 0 {
			if len(parsed) > 0 || runs == nil {
				runs = append(runs, wordRun{after: parsed})
			}
			runs[len(runs)-1].words = append(runs[len(runs)-1].words, rest[0])
			files, rest = append(files, rest[0]), rest[1:]
		}
	}
	if set.Lookup("help").Value.String() == "true" {
		return []string{cmd.Name, "--help"}, nil // with files, cli would not print the help
	}
	return slices.Concat(flags, files, onlyFiles), cmp.Or(checkRepeats(cmd, flags[1:]), checkSpareWords(cmd, runs), checkAliases(cmd, set))
}

const scenariosHint = "\nTo list the built-in scenarios, run \"parley scenarios\"."

// argumentKinds has, for the words of ArgsUsage, what errors call the argument, and what they add if it is missing.
var argumentKinds = map[string]struct{ name, hint string }{
	"BACKUP":         {"backup file", ""},
	"FILE":           {"scenario file", scenariosHint},
	"NAME":           {"file name", ", such as talks.yaml"},
	"PLAN|STEP|TEXT": {"plan, obligation or accusation", `, such as "shots at the bridge"`},
	"PLAN|STEP":      {"plan or obligation", ""},
	"PLAN|TEXT":      {"plan or description", `, such as "shots at the bridge"`},
	"PLAN":           {"plan", ""},
	"SCENARIO":       {"scenario file", scenariosHint},
	"SHEET|DOMAIN":   {"file or directory to import", ""},
	"SOURCE":         {"source", "\nSpecify a backup file, or the data directory of a surviving node."},
	"STEP|TEXT":      {"obligation or accusation", `, such as "shots at the bridge"`},
	"STEP":           {"obligation", ""},
	"TEXT":           {"text", `, such as "We need more time"`},
}

// CheckArguments checks how many arguments a command has besides its flags. ArgsUsage says how many
// it needs: a word such as FILE means one, FILE... and TEXT mean one or more, and "" means none.
// The commands themselves check other usages, such as [ID].
func CheckArguments(c *cli.Context) error {
	usage, name := c.Command.ArgsUsage, c.Command.Name
	word, several := strings.CutSuffix(usage, "...")
	several = several || strings.HasSuffix(usage, "TEXT")
	what := cmp.Or(argumentKinds[word].name, strings.ToLower(strings.ReplaceAll(word, "|", " or ")))
	switch isWord := strings.Trim(word, "ABCDEFGHIJKLMNOPQRSTUVWXYZ|") == ""; {
	case isWithSplit(c):
		return console.Usagef("%s: the shell split the --with step into several arguments\n"+
			"Put it in double quotes: --with %s", name, rejoinedWith(c))
	case name == "down" && c.NArg() > 0:
		return console.Usagef("down: unexpected argument %q\nThis command stops all nodes. To stop one, run %s.",
			c.Args().First(), advice.CommandOn("crash", "CAPITAL", console.ChoiceOf(c).Flags()...))
	case name == "terms" && c.NArg() > 0:
		return console.Usagef("terms: unexpected argument %q; this command reads a cluster\n"+
			"To see a scenario's terms, run %s.", c.Args().First(), advice.CommandOn("run", scenarioOrPlaceholder(c)))
	case usage == "" && c.NArg() > 0:
		return console.Usagef("%s: unexpected argument %q; this command accepts only flags", name, c.Args().First())
	case c.NArg() > 1 && !several && slices.Contains(terms.Verbs(), terms.Verb(name)):
		spare := strings.Join(c.Args().Tail(), " ")
		return console.Usagef("%s: unexpected argument %q; expected one %s%s", name, spare, what, setHint(c))
	case usage != "" && isWord && c.NArg() == 0:
		hint := argumentKinds[word].hint + clusterHint(c, word)
		if runsScenario(c.Command) && console.HasCluster() {
			hint += "\n" + console.KeepHint()
		}
		return console.Usagef("%s: missing %s%s", name, what, hint)
	case isWord && c.NArg() > 1 && !several:
		return console.Usagef("%s: expected one %s, got %d", name, what, c.NArg())
	}
	return checkDash(c)
}

// outputFlags lists the flags that name a file or directory to write.
var outputFlags = []string{"o", "out", "html", "junit", "trace", "csv", "keep", "examples", "data", "new-folder", "log-file"}

// checkDash refuses an output named "-". Only a backup takes that name for standard output.
func checkDash(c *cli.Context) error {
	name := c.Command.Name
	if name == "lesson" && slices.Contains(c.Args().Slice(), "-") {
		return console.Usagef(`lesson: "-" does not stand for a stream here; specify a directory, such as ./-`)
	}
	for _, flag := range outputFlags {
		if c.String(flag) == "-" && (name != "backup" || flag != "o") {
			return console.Usagef(`%s: "-" does not stand for standard output here; specify a name, such as ./-`, name)
		}
	}
	return nil
}

// clusterHint says how to get a missing argument from the cluster, or returns "".
func clusterHint(c *cli.Context, word string) string {
	flags := console.ChoiceOf(c).Flags()
	switch word {
	case "BACKUP":
		return "\nTo create one, run " + advice.CommandOn("backup", "", append([]string{"-o", "FILE"}, flags...)...) + "."
	case "PLAN":
		return "\nTo list the plans, run " + advice.CommandOn("plans", "", flags...) + "."
	}
	return ""
}

func runsScenario(cmd *cli.Command) bool { return flagNamed(cmd, "with") != nil }

func CommandNames(commands []*cli.Command) []string {
	return console.NamesOf(commands, func(c *cli.Command) string { return c.Name })
}

// Topics lists the topics of the groups, the one for all commands, and the cheat sheet.
var Topics = []string{"moves", "faults", "analysts", "other", "all", "scenario"}

// HelpWords are the ways to ask for help.
var HelpWords = []string{"help", "h", "--help", "-help", "-h"}

// takesFiles lists the commands that take several files.
var takesFiles = []string{"run", "check", "view", "sweep"}

// ExpandPatterns replaces patterns such as *.yaml with the files that match, because the shells of
// Windows leave that to the program. args is a result of orderArgs. A pattern without a match
// stays, so that the error names it.
func ExpandPatterns(args []string) []string {
	first := slices.Index(args, "--") + 1
	if first == 0 || !slices.Contains(takesFiles, args[0]) {
		return args
	}
	expanded := slices.Clone(args[:first])
	for _, arg := range args[first:] {
		found, _ := filepath.Glob(strings.ReplaceAll(arg, "[", "[[]")) // on Windows, only * and ? are special
		if len(found) == 0 || !strings.ContainsAny(arg, "*?") {
			found = []string{arg}
		}
		expanded = append(expanded, found...)
	}
	return expanded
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
		return `"{at: day 4, heal: everything}"`
	}
	for _, word := range c.Args().Slice() {
		if !console.IsYAML(word) && !slices.Contains(scenarios.All(), word) {
			words = append(words, word)
		}
	}
	return `"` + strings.Trim(strings.Join(words, " "), "'") + `"`
}

// scenarioOrPlaceholder returns the first argument if it is named like a scenario file, and otherwise FILE.
func scenarioOrPlaceholder(c *cli.Context) string {
	if console.IsYAML(c.Args().First()) {
		return c.Args().First()
	}
	return "FILE"
}
