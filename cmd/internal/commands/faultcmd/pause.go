package faultcmd

import (
	"flag"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios"
)

// WithPauseAdvice adds the commands for a running node to the error about a line such as "parley pause north".
// For any other line, it returns the error as it is.
func WithPauseAdvice(app *cli.App, args []string, unknown error) error {
	if runtime.GOOS == "windows" || !slices.Contains(strings.Fields(cmdline.PauseWords), args[0]) {
		return unknown
	}
	capital, pid := namedProcess(app, args[1:])
	if pid == 0 {
		return unknown
	}
	stop, resume := advice.Quoted(fmt.Sprint("kill -STOP ", pid)), advice.Quoted(fmt.Sprint("kill -CONT ", pid))
	return console.Usagef("%v\nTo pause the node of %s, run %s. To resume it, run %s.", unknown, capital, stop, resume)
}

// namedProcess reads arguments as "parley crash" does, and returns their capital with the id of its process, or 0.
func namedProcess(app *cli.App, args []string) (capital string, pid int) {
	command := app.Command("crash")
	set := flag.NewFlagSet(command.Name, flag.ContinueOnError)
	set.SetOutput(io.Discard)
	for _, f := range command.Flags {
		_ = f.Apply(set) // only a flag with a default from the environment can fail
	}
	ordered, err := cmdline.OrderArgs(app, append([]string{command.Name}, args...))
	if err != nil || set.Parse(ordered[1:]) != nil || set.NArg() != 1 {
		return "", 0
	}
	target, err := connect.TargetOrDefault(cli.NewContext(app, set, nil))
	if err != nil || target.Data == "" {
		return "", 0
	}
	configs, err := host.Configs(target.Data)
	if err != nil {
		return "", 0
	}
	capital = scenarios.MatchID(set.Arg(0), console.NamesOf(configs, func(x *host.Config) string { return x.Capital }))
	return capital, connect.PIDOf(configs, capital)
}
