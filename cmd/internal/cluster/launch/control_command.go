package launch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/support/advice"
)

// What a page can run. No flag here names a file, an address or another cluster.
var (
	pageRepairs  = []string{"restart", "resume", "heal"}
	pageCommands = append([]string{"propose", "amend", "consent", "object", "veto", "call", "extend", "crash", "pause", "isolate", "skip"},
		pageRepairs...)
	pageFlags = []string{"set", "drop", "citing", "replaces", "rival-of", "for", "version", "as"}
)

// pageCommand is a command line whose parts are told apart, so that no text can become a flag.
type pageCommand struct {
	Verb    string      `json:"verb"`
	Subject string      `json:"subject"`
	Flags   [][2]string `json:"flags"` // names and values
}

// arguments returns the arguments that the child process gets, and that the page shows.
func (q *pageCommand) arguments(folder string) ([]string, error) {
	if !slices.Contains(pageCommands, q.Verb) {
		return nil, fmt.Errorf("the page cannot run %q; use a terminal", q.Verb)
	}
	var flags []string
	for _, f := range q.Flags {
		if !slices.Contains(pageFlags, f[0]) {
			return nil, fmt.Errorf("the page cannot use the flag %q; use a terminal", f[0])
		}
		flags = append(flags, advice.Flag(f[0], f[1])...)
	}
	if strings.ContainsFunc(q.Subject+strings.Join(flags, ""), cannotBePasted) {
		return nil, errors.New("the text contains a control character, such as a tab; remove it and try again")
	}
	flags = append(flags, advice.Flag("data", folder)...)
	return advice.Arguments(q.Verb, q.Subject, flags...), nil
}

// cannotBePasted reports whether a terminal would act on a character, even between quotes.
func cannotBePasted(r rune) bool { return unicode.IsControl(r) && r != '\n' }

// commandResult is what the page shows of a command that has ended.
type commandResult struct {
	Status int    `json:"status"`
	Output string `json:"output"`
}

// runOwn runs this program, so that the checks, the output and the notes are those of the terminal.
func runOwn(ctx context.Context, e *console.Env, args []string) (commandResult, error) {
	cmd := e.Command(args...)
	cmd.Env = append(slices.DeleteFunc(cmd.Env, choosesTarget), console.FromPage+"=1")
	var output strings.Builder
	cmd.Stdout, cmd.Stderr = &output, &output
	if err := cmd.Start(); err != nil {
		return commandResult{}, err
	}
	interrupt := func() { _ = cmd.Process.Signal(os.Interrupt) } // if this fails, the command ends after --wait
	defer context.AfterFunc(ctx, interrupt)()
	err := cmd.Wait()
	if cmd.ProcessState == nil || !cmd.ProcessState.Exited() {
		return commandResult{}, err
	}
	return commandResult{cmd.ProcessState.ExitCode(), output.String()}, nil
}

// choosesTarget reports whether an environment variable would make a command act as another capital, or elsewhere.
func choosesTarget(variable string) bool {
	name, _, _ := strings.Cut(strings.ToUpper(variable), "=") // Windows ignores the case
	return slices.Contains([]string{"PARLEY_AS", "PARLEY_API", "PARLEY_IDENTITY", "PARLEY_CONTEXT"}, name)
}
