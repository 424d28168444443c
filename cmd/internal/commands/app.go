package commands

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/commands/scenariocmd"
	"github.com/parley-sim/parley/sim"
)

// Run executes one command line and returns the exit status: see [sim.Status].
func Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	e := &console.Env{Name: args[0], Stdin: stdin, Stdout: stdout, Stderr: stderr}
	var err error
	if e.Path, err = os.Executable(); err != nil {
		e.Path = e.Name
	}
	if slices.Equal(args[1:], []string{console.WorkerCommand}) {
		signal.Reset() // a worker has nothing to clean up, so a signal can end it at once
		if err := worker.Serve(ctx, stdin, stdout); err != nil {
			return e.Report(console.Usagef("worker: this command is for internal use only: %v", err))
		}
		return 0
	}
	e.Pool = worker.NewPool(func() *exec.Cmd { return e.Command(console.WorkerCommand) }, e.NodeArguments())
	defer e.Pool.Close()
	app := App(e)
	if args[len(args)-1] == completeFlag {
		return e.Report(complete(e, app, args[1:len(args)-1]))
	}
	if text := topic(e, args[1:]); text != "" {
		return e.Report(e.Print("%s", text))
	}
	arranged, err := cmdline.OrderArgs(app, args[1:])
	if err == nil && runtime.GOOS == "windows" {
		arranged = cmdline.ExpandPatterns(arranged)
	}
	if err == nil {
		err = cmdline.Run(ctx, app, arranged)
	}
	if err != nil && !e.Began {
		err = errors.Join(err, scenariocmd.ReplaceOldJUnit(e, args[1:], err))
	}
	status := e.Report(err)
	if status != 0 && connect.FailsAsInvalid(app) {
		return int(sim.StatusInvalid)
	}
	return status
}

// App returns the commands and flags as package cli needs them.
func App(e *console.Env) *cli.App {
	groups := groups(e)
	app := &cli.App{
		Name:                  "parley",
		CustomAppHelpTemplate: helpText(groups), // cli reads this text as a template, so it must have no braces
		Flags:                 []cli.Flag{console.HelpFlag()},
		Action: func(*cli.Context) error {
			e.PrintErr("%s", helpText(groups))
			return console.Usagef(`missing command; to get started, run "parley run march-truce"`)
		},
		Reader: e.Stdin, Writer: e.Stdout, ErrWriter: e.Notices(),
		HideVersion:               true,
		HideHelp:                  true, // all apps share cli's own help flag, and each app would change this flag
		DisableSliceFlagSeparator: true, // a value can have a comma: --set observers=[london, paris]
		// By default, cli prints its own text for errors and ends the process.
		OnUsageError:   func(_ *cli.Context, err error, _ bool) error { return console.Usagef("%v", err) },
		ExitErrHandler: func(*cli.Context, error) {},
	}
	for _, g := range groups {
		app.Commands = append(app.Commands, g.commands...)
	}
	for _, c := range app.Commands {
		c.OnUsageError = app.OnUsageError
		c.Before = cmdline.CheckArguments
		c.HideHelp = true
		c.Flags = append(c.Flags, console.HelpFlag())
		action := c.Action
		c.Action = func(ctx *cli.Context) error {
			e.Began = true
			return action(ctx)
		}
	}
	return app
}
