// Parley plays ceasefire negotiations between capitals that keep one common record over Raft. This
// package is its command line: it reads flags and files, calls the other packages, and prints what
// they return. Most commands have a file of their own, or share one with similar commands.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/class"
	"github.com/parley-sim/parley/sim/lesson"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/report/text"
	"github.com/parley-sim/parley/sim/worker"
)

func main() {
	bubble.EnableSeed()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() {
		time.Sleep(signalPause)
		stop() // from now on, a signal ends the program at once
	})
	os.Exit(run(ctx, os.Args, os.Stdin, os.Stdout, os.Stderr))
}

// signalPause is how long further signals are ignored after the first one, because some programs
// send several signals at once.
const signalPause = 300 * time.Millisecond

// env is what the commands know about this process: its name, its streams and its workers.
type env struct {
	name   string    // the name with which this program was called, such as bin/parley
	path   string    // path of this program's file
	stdin  io.Reader // nil after the method read has read it
	stdout io.Writer
	stderr io.Writer
	pool   *worker.Pool // processes that play scenarios
	began  bool         // the command line was accepted, and its command has begun
}

// run executes one command line and returns the exit status: see [sim.Status].
func run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	e := &env{name: args[0], stdin: stdin, stdout: stdout, stderr: stderr}
	var err error
	if e.path, err = os.Executable(); err != nil {
		e.path = e.name
	}
	if slices.Equal(args[1:], []string{workerCommand}) {
		signal.Reset() // a worker has nothing to clean up, so a signal can end it at once
		if err := worker.Serve(ctx, stdin, stdout); err != nil {
			return e.report(usagef("worker: this command is only for parley itself: %v", err))
		}
		return 0
	}
	e.pool = worker.NewPool(func() *exec.Cmd { return e.command(workerCommand) }, e.nodeArguments())
	defer e.pool.Close()
	app := e.app()
	if args[len(args)-1] == completeFlag {
		return e.report(e.complete(app, args[1:len(args)-1]))
	}
	if text := e.topic(args[1:]); text != "" {
		return e.report(e.print("%s", text))
	}
	arranged, err := orderArgs(app, args[1:])
	if err == nil && runtime.GOOS == "windows" {
		arranged = expandPatterns(arranged)
	}
	if err == nil {
		err = app.RunContext(ctx, append([]string{"parley"}, arranged...))
	}
	if err != nil && !e.began {
		err = errors.Join(err, replaceOldJUnit(args[1:], err))
	}
	return e.report(err)
}

// nodeArguments is the command that runs a capital while a scenario is played on a cluster.
func (e *env) nodeArguments() []string {
	return []string{e.path, "node", "--log-level", "error", "--with-parent", "--config"}
}

// app returns the commands and flags as package cli needs them.
func (e *env) app() *cli.App {
	groups := e.groups()
	app := &cli.App{
		Name:                  "parley",
		CustomAppHelpTemplate: helpText(groups), // cli reads this text as a template, so it must have no braces
		Flags:                 []cli.Flag{helpFlag()},
		Action: func(*cli.Context) error {
			e.printErr("%s", helpText(groups))
			return usagef("name a command, such as: parley run one-month-truce")
		},
		Reader: e.stdin, Writer: e.stdout, ErrWriter: e.stderr,
		HideVersion:               true,
		HideHelp:                  true, // all apps share cli's own help flag, and each app would change this flag
		DisableSliceFlagSeparator: true, // a value can have a comma: --set observers=[london, paris]
		// By default, cli prints its own text for errors and ends the process.
		OnUsageError:   func(_ *cli.Context, err error, _ bool) error { return usagef("%v", err) },
		ExitErrHandler: func(*cli.Context, error) {},
	}
	for _, g := range groups {
		app.Commands = append(app.Commands, g.commands...)
	}
	for _, c := range app.Commands {
		c.OnUsageError, c.Before, c.HideHelp, c.Flags = app.OnUsageError, checkArguments, true, append(c.Flags, helpFlag())
		action := c.Action
		c.Action = func(ctx *cli.Context) error {
			e.began = true
			return action(ctx)
		}
	}
	return app
}

func helpFlag() cli.Flag { return boolFlag("help", "show help", "h") }

// failure is an error with an exit status. If its text is empty, nothing is printed.
type failure struct {
	status sim.Status
	text   string
}

func (f *failure) Error() string { return f.text }

// usagef returns an error that the user can correct, such as a mistake in the command line.
func usagef(format string, args ...any) error {
	return &failure{sim.StatusInvalid, fmt.Sprintf(format, args...)}
}

// exit returns an error that has only an exit status. For success, it returns nil.
func exit(s sim.Status) error {
	if s == sim.StatusHeld {
		return nil
	}
	return &failure{status: s}
}

// report prints a command's error and returns the exit status.
func (e *env) report(err error) int {
	if err == nil {
		return 0
	}
	status, text := sim.StatusUnknown, strings.TrimSpace(err.Error())
	var f *failure
	var inFolder *host.InputError
	var inLesson *lesson.InputError
	var inClass *class.InputError
	switch {
	case errors.As(err, &f):
		status = f.status
	case errors.As(err, &inFolder), errors.As(err, &inLesson), errors.As(err, &inClass):
		status = sim.StatusInvalid
	case errors.Is(err, context.Canceled):
		text = "interrupted"
	}
	if text != "" {
		e.printErr("parley: %s", text)
	}
	return int(status)
}

// printErr writes a text to standard error, with one newline at the end.
func (e *env) printErr(format string, args ...any) {
	_, _ = fmt.Fprintln(e.stderr, text.Clean(fmt.Sprintf(format, args...)))
}

// print writes to standard output.
func (e *env) print(format string, args ...any) error {
	if _, err := fmt.Fprintf(e.stdout, format, args...); err != nil {
		return fmt.Errorf("the result cannot be written to standard output: %w", err)
	}
	return nil
}

// printJSON writes a value to standard output as indented JSON.
func (e *env) printJSON(v any) error {
	enc := json.NewEncoder(e.stdout)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	if err := enc.Encode(v); err != nil {
		return fmt.Errorf("the result cannot be written to standard output as JSON: %w", err)
	}
	return nil
}

// output prints a result: as JSON with --json, and otherwise as text.
func (e *env) output(c *cli.Context, v any, text string) error {
	if c.Bool("json") {
		return e.printJSON(v)
	}
	return e.print("%s", text)
}

// outputCharts prints the sections as text or, with --json, v as JSON. With --html, it also writes
// the sections to a page.
func (e *env) outputCharts(c *cli.Context, v any, title string, sections []chart.Section) error {
	var text strings.Builder
	return errors.Join(chart.Text(&text, e.style(c), title, sections...),
		writeFile(c.String("html"), func(w io.Writer) error { return chart.Page(w, title, sections...) }),
		e.output(c, v, text.String()))
}

// workerCommand is a hidden command. With this command, Parley starts itself as a worker process,
// which plays scenarios: see [worker.Serve].
const workerCommand = "worker"

// command returns a process, not started yet, that runs this program with these arguments.
func (e *env) command(args ...string) *exec.Cmd {
	cmd := exec.Command(e.path, args...)
	cmd.Args[0] = e.name
	cmd.Env = bubble.ChildEnv()
	return cmd
}

// play plays the jobs. On a terminal, a progress bar appears after barDelay.
func (e *env) play(ctx context.Context, jobs []worker.Job) ([]worker.Result, error) {
	bar := e.newProgress("playing", len(jobs))
	defer bar.done()
	results := e.pool.PlayAll(ctx, jobs, bar.set)
	return results, ctx.Err()
}
