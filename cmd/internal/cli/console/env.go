package console

import (
	"context"
	"io"
	"os"
	"os/exec"
	"sync"

	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/sim/bubble"
)

// Env is what the commands know about this process: its name, its streams and its workers.
type Env struct {
	Name   string    // the name with which this program was called, such as bin/parley
	Path   string    // path of this program's file
	Stdin  io.Reader // nil after the method read has read it
	Stdout io.Writer
	Stderr io.Writer
	Pool   *worker.Pool // processes that play scenarios
	Began  bool         // the command line was accepted, and its command has begun

	Redacts bool      // the command writes a party's copy, so no old file may be left beside an output
	outputs []*output // see [Env.Reserve]
	printed *sync.Map // see [Env.SuppressRepeats]
}

// NodeArguments is the command that runs a capital while a scenario is played on a cluster.
func (e *Env) NodeArguments() []string {
	return []string{e.Path, "node", "--log-level", "error", "--with-parent", "--config"}
}

// WorkerCommand is a hidden command. With this command, Parley starts itself as a worker process,
// which plays scenarios: see [worker.Serve].
const WorkerCommand = "worker"

// FromPage is the environment variable that is set for a command from the control page. Such a command
// ignores saved contexts, and leaves it to the page to wrap most lines.
const FromPage = "PARLEY_FROM_PAGE"

func IsFromPage() bool { return os.Getenv(FromPage) != "" }

// Command returns a process, not started yet, that runs this program with these arguments.
func (e *Env) Command(args ...string) *exec.Cmd {
	cmd := exec.Command(e.Path, args...)
	cmd.Args[0] = e.Name
	cmd.Env = bubble.ChildEnv()
	return cmd
}

// Play plays the jobs. On a terminal, a progress bar appears after barDelay.
func (e *Env) Play(ctx context.Context, jobs []worker.Job) ([]worker.Result, error) {
	bar := e.NewProgress("running", len(jobs))
	defer bar.Done()
	results := e.Pool.PlayAll(ctx, jobs, bar.Set)
	return results, ctx.Err()
}
