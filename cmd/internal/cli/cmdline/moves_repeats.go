package cmdline

import (
	"flag"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/support/advice"
)

// checkRepeats refuses different values for a flag that keeps only one. args has the flags alone.
func checkRepeats(cmd *cli.Command, args []string) error {
	given := flagValues(cmd, args)
	for _, f := range cmd.Flags {
		if _, addsUp := f.(*cli.StringSliceFlag); addsUp {
			continue
		}
		for _, name := range f.Names() { // checkAliases refuses a mix of a flag's names
			if values := console.Unique(given[name]); len(values) > 1 {
				return repeatError(cmd, name, values)
			}
		}
	}
	return nil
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

// flagValues returns the values of the flags, by name.
func flagValues(cmd *cli.Command, args []string) map[string][]string {
	given := map[string][]string{}
	for i := 0; i < len(args); i++ {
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

func repeatError(cmd *cli.Command, name string, values []string) error {
	hint := "Use the flag only once."
	if isMove := flagNamed(cmd, "saying") != nil; isMove && (name == "as" || name == "by") {
		capitals := strings.FieldsFunc(strings.Join(values, ","), func(r rune) bool { return r == ',' })
		list := console.QuoteJoined(",", console.Unique(capitals)...)
		hint = "To act for several capitals, list them: " + advice.Bare("--"+name+" "+list)
	}
	return console.Usagef("%s: --%s is repeated with different values: %s\n%s",
		cmd.Name, name, console.And(console.NamesOf(values, strconv.Quote)), hint)
}
