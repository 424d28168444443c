package cmdline

import (
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios"
)

// CommandHabits has, for words that people know from other programs, what does that here. They are
// hints and no aliases: several could mean two things, and a move cannot be taken back.
// Braces stand for a command that gets the flags with which the user has chosen the cluster.
var CommandHabits = []struct{ Words, hint string }{
	{"kill fail", `use {crash CAPITAL} to kill one node, or {down} to stop them all`},
	{"stop shutdown quit halt", `use {down} to stop all nodes, or {crash CAPITAL} to kill one`},
	{"start launch boot serve", `use {up} to start a cluster, or {restart} to start a node that is down`},
	{"revive recover reboot", `use {restart} to start a node that is down`},
	{"disconnect block netsplit split", `to break links, use {isolate}, {cut} or {partition}`},
	{"reconnect connect unblock uncut mend repair fix", `use {heal} to repair links, ` +
		`or {restart} to start a node that is down`},
	{"vote", `to vote, use {consent}, {object}, {abstain} or {veto}`},
	{"accept agree approve yes sign ratify", `did you mean "consent"?`},
	{"reject refuse decline oppose no", `use {object} to vote no, or {veto} to cast a veto`},
	{"logs history tail", "use {record} for the moves, or {log} for the Raft logs\n" +
		"Each node writes its diagnostics to DIR/CAPITAL/node.log."},
	{"ls list ps nodes members", `use {status} to list nodes, {plans} for plans, ` +
		`or "parley scenarios" for built-in scenarios`},
	{"add", `use {admit CAPITAL} to add a capital to a cluster`},
	{"join", `use {admit CAPITAL} to add a capital, or {consent} to join an agreement`},
	{"remove", `use {expel CAPITAL} to remove a capital from a cluster`},
	{"simulate test", `did you mean "run"?`},
	{"show open watch", `use {view} to open a run or a cluster in the browser`},
	{"validate lint", `did you mean "check"?`},
	{"elect transfer", `use {chair CAPITAL} to transfer Raft leadership`},
	{"exercise exercises tutorial", `did you mean "lesson"?`},
	{"move moves", `run "parley help moves" to list the moves`},
	{"fault faults chaos", `run "parley help faults" to list the faults`},
	{"freeze suspend", `use {pause CAPITAL} to freeze a node`},
	{"unpause unfreeze wake thaw continue", `use {resume} to continue a paused node`},
	{"hold release wipe", `this fault is available only in scenarios; for cluster faults, run "parley help faults"`},
}

// flagHabits has, for flags that people know from other programs, the flags that can be meant. The
// first that the command has is offered.
var flagHabits = []struct{ words, meant string }{
	{"because comment message m why", "saying"},
	{"node", "at as"},
	{"by capital party who", "as"},
	{"remove delete unset", "drop"},
	{"dir folder cluster", "data"},
	{"timeout", "wait"},
	{"seeds", "runs"},
	{"at time", "when"},
	{"background daemon", "detach"},
	{"output out o", "o out html"},
}

// commandHint returns the end of the error about an unknown command, which is followed by args.
func commandHint(app *cli.App, written string, args []string) string {
	for _, habit := range CommandHabits {
		if slices.Contains(strings.Fields(habit.Words), strings.ToLower(written)) {
			return "; " + withCommands(app, habit.hint, args)
		}
	}
	if word, isFlag := strings.CutPrefix(written, "-"); isFlag {
		if near := misspelt(strings.TrimPrefix(word, "-"), []string{"version", "help"}); near != "" {
			return `; did you mean "` + near + `"?`
		}
		return "; put the command before its flags"
	}
	if near := misspelt(written, CommandNames(app.Commands)); near != "" {
		return `; did you mean "` + near + `"?`
	}
	return `; run "parley help" to list the commands`
}

// promptHabits is like [CommandHabits], for the prompt of parley play.
var promptHabits = map[string]string{
	"kill":   `use "crash CAPITAL" to kill a node`,
	"fail":   `use "crash CAPITAL" to kill a node`,
	"freeze": `use "pause CAPITAL" to freeze a node`,
	"leader": `use "status" to see which node is leader`,
	"vote":   `to vote, use "consent", "object", "abstain" or "veto"`,
}

// PromptHint returns the end of the error about an unknown command at the prompt of parley play.
func PromptHint(app *cli.App, written string) string {
	if hint, has := promptHabits[strings.ToLower(written)]; has {
		return "; " + hint
	}
	if near := misspelt(written, CommandNames(app.Commands)); near != "" {
		return `; did you mean "` + near + `"?`
	}
	return `; type "help" to list the commands`
}

// flagHint returns the end of the error about an unknown flag among the arguments of a command.
func flagHint(cmd *cli.Command, written string, args []string) string {
	var known []string
	for _, f := range cmd.Flags {
		known = append(known, f.Names()...)
	}
	for _, habit := range flagHabits {
		meant := console.Those(strings.Fields(habit.meant), func(name string) bool { return slices.Contains(known, name) })
		if len(meant) > 0 && slices.Contains(strings.Fields(habit.words), written) {
			return "; did you mean --" + meant[0] + "?"
		}
	}
	if cmd.Name == "amend" && written == "lasts" {
		return "\nAn amendment can change only terms. To change the duration, propose a new plan with --set and --lasts."
	}
	if cmd.Name == "amend" && written == "replaces" {
		return "\nAn amendment can change only terms. To replace an agreement, propose a new plan with --set and --replaces."
	}
	if (written == "seeds" || written == "runs") && slices.Contains(known, "seed") {
		return "\nA run has one --seed. To try many, run " + advice.Command("sweep", scenarioAmong(args), "--runs", "100") + "."
	}
	if written == "data" && cmd.Name == "play" {
		command := advice.LineOn("run", scenarioAmong(args), advice.Flag("data", dataAmong(args))...)
		return "\nTo run a script on a cluster that is already up, use:\n  " + command +
			"\n" + console.KeepHint("--data", dataAmong(args))
	}
	if written == "data" && runsScenario(cmd) {
		return "\n" + console.KeepHint("--data", dataAmong(args))
	}
	if near := misspelt(written, known); near != "" {
		return "; did you mean --" + near + "?"
	}
	return `; run "parley help ` + cmd.Name + `" to list the flags`
}

// scenarioAmong returns the first argument that looks like a scenario, or else a placeholder.
func scenarioAmong(args []string) string {
	for _, arg := range args {
		isScenario := console.IsYAML(arg) || slices.Contains(scenarios.All(), arg)
		if isScenario && !strings.HasPrefix(arg, "-") {
			return arg
		}
	}
	return "FILE"
}

// dataAmong returns the value of --data, or else a placeholder.
func dataAmong(args []string) string {
	for i, arg := range args {
		if value, has := strings.CutPrefix(arg, "--data="); has {
			return value
		}
		if arg == "--data" && i+1 < len(args) {
			return args[i+1]
		}
	}
	return "DIR"
}

// misspelt returns the known word of which another is a slip, or "". Two wrong letters make another
// word of a short one, as kill and call. So a word of up to five letters may have only one slip.
func misspelt(written string, known []string) string {
	lower := strings.ToLower(written)
	if slices.Contains(known, lower) {
		return lower
	}
	if len(lower) <= 5 {
		known = console.Those(known, func(word string) bool { return oneSlip(lower, word) })
	} else {
		known = console.Those(known, func(word string) bool { return oneSlip(lower, word) || word[0] == lower[0] })
	}
	return scenarios.Nearest(written, known)
}

// oneSlip reports whether two words differ in one letter at most, or in the order of two neighbours.
func oneSlip(a, b string) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	swapped := len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0]
	return len(a) <= 1 && len(b) <= 1 || swapped
}
