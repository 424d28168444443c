package cmdline

import (
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/support/advice"
)

// warnOfRepeats names the values that a move ignores because a flag with a single value was repeated.
// That is no error, since a script can override a flag in this way. args is a result of [OrderArgs].
func warnOfRepeats(app *cli.App, args []string) {
	if len(args) == 0 {
		return
	}
	cmd := app.Command(args[0])
	if isMove := cmd != nil && flagNamed(cmd, "saying") != nil; !isMove {
		return
	}
	given := flagValues(cmd, args[1:])
	for _, f := range cmd.Flags {
		if _, addsUp := f.(*cli.StringSliceFlag); addsUp {
			continue
		}
		for _, name := range f.Names() { // checkAliases refuses a mix of a flag's names
			if warning := repeatWarning(name, given[name]); warning != "" {
				fmt.Fprintf(app.ErrWriter, "parley: warning: %s", warning)
			}
		}
	}
}

// checkAliases refuses a flag that was given under two names, such as --as and --by. Package cli would too, less clearly.
func checkAliases(cmd *cli.Command, set *flag.FlagSet) error {
	isGiven := map[string]bool{}
	set.Visit(func(f *flag.Flag) { isGiven[f.Name] = true })
	for _, f := range cmd.Flags {
		if names := console.Those(f.Names(), func(name string) bool { return isGiven[name] }); len(names) > 1 {
			return console.Usagef("%s: --%s and --%s are the same flag; use only one of them", cmd.Name, names[0], names[1])
		}
	}
	return nil
}

func flagNamed(cmd *cli.Command, name string) cli.Flag {
	for _, f := range cmd.Flags {
		if slices.Contains(f.Names(), name) {
			return f
		}
	}
	return nil
}

// flagValues returns the values of the flags before "--", by name.
func flagValues(cmd *cli.Command, args []string) map[string][]string {
	given := map[string][]string{}
	for i := 0; i+1 < len(args) && args[i] != "--"; i++ {
		name, value, isJoined := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		_, isSwitch := flagNamed(cmd, name).(*cli.BoolFlag)
		switch {
		case isJoined:
		case isSwitch:
			value = "true"
		default:
			i++
			value = args[i]
		}
		given[name] = append(given[name], value)
	}
	return given
}

// repeatWarning returns "" unless a flag was given different values.
func repeatWarning(name string, values []string) string {
	if len(values) < 2 {
		return ""
	}
	last := values[len(values)-1]
	ignored := console.Those(console.Unique(values), func(value string) bool { return value != last })
	if len(ignored) == 0 {
		return ""
	}
	warning := fmt.Sprintf("--%s is repeated; ignoring %s, and using only %q",
		name, console.And(console.NamesOf(ignored, strconv.Quote)), last)
	if name == "as" || name == "by" {
		capitals := strings.FieldsFunc(strings.Join(values, ","), func(r rune) bool { return r == ',' })
		list := console.QuoteJoined(",", console.Unique(capitals)...)
		warning += "\nTo act for several capitals, list them: " + advice.Bare("--"+name+" "+list)
	}
	return warning
}
