package cmdline

import (
	"regexp"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/support/advice"
)

// commandInHint matches a command in a hint of [CommandHabits].
var commandInHint = regexp.MustCompile(`\{[^}]+\}`)

// withCommands writes out the commands of a hint, for the cluster that the arguments of an unknown command choose.
func withCommands(app *cli.App, hint string, args []string) string {
	return commandInHint.ReplaceAllStringFunc(hint, func(braces string) string {
		words := strings.Fields(strings.Trim(braces, "{}"))
		return advice.Command(slices.Concat(words, clusterFlagsFor(app.Command(words[0]), args))...)
	})
}

// clusterFlagsFor returns the flags in args that choose a cluster. If the command lacks one of those flags,
// the result is a placeholder, because a command without flags could reach another cluster.
func clusterFlagsFor(cmd *cli.Command, args []string) (kept []string) {
	for _, name := range []string{"data", "context", "api", "identity"} {
		value := valueOfFlag(name, args)
		if value == "" {
			continue
		}
		hasName := func(f cli.Flag) bool { return slices.Contains(f.Names(), name) }
		if cmd == nil || !slices.ContainsFunc(cmd.Flags, hasName) {
			return advice.Flag("data", "DIR")
		}
		kept = append(kept, advice.Flag(name, value)...)
	}
	return kept
}

// valueOfFlag returns the value of a flag among arguments that no command has parsed, or "".
func valueOfFlag(name string, args []string) string {
	for i, arg := range args {
		written, value, hasValue := strings.Cut(arg, "=")
		if written != "--"+name && written != "-"+name {
			continue
		}
		if !hasValue && i+1 < len(args) {
			return args[i+1]
		}
		return value
	}
	return ""
}
