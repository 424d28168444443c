package harness

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands"
)

// Process is a started program, usually parley.
type Process struct {
	t      testing.TB
	Cmd    *exec.Cmd
	Stderr bytes.Buffer  // must not be read before ended is closed
	Ended  chan struct{} // closed when the process has ended
	err    error         // how the process has ended; must not be read before ended is closed

	mu      sync.Mutex    // protects Output
	Output  []string      // the lines of standard output
	newLine chan struct{} // has a value if Output may have new lines
}

// ParleyCommand returns a command that runs this test binary as parley: see Main.
func ParleyCommand(t testing.TB, dir string, args ...string) *exec.Cmd {
	t.Helper()
	path, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(path, args...)
	cmd.Args[0], cmd.Dir = "parley", dir
	return cmd
}

// StartParley starts parley with these arguments. At the end of the test, the process is killed.
func StartParley(t testing.TB, args ...string) *Process {
	t.Helper()
	return StartCommand(t, ParleyCommand(t, ".", args...))
}

// StartCommand is like StartParley, for any program.
func StartCommand(t testing.TB, cmd *exec.Cmd) *Process {
	t.Helper()
	p := &Process{t: t, Cmd: cmd, Ended: make(chan struct{}), newLine: make(chan struct{}, 1)}
	p.Cmd.Stderr = &p.Stderr
	out, err := p.Cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		for lines := bufio.NewScanner(out); lines.Scan(); {
			p.mu.Lock()
			p.Output = append(p.Output, lines.Text())
			p.mu.Unlock()
			select {
			case p.newLine <- struct{}{}:
			default:
			}
		}
		p.err = p.Cmd.Wait()
		close(p.Ended)
	}()
	t.Cleanup(func() {
		_ = p.Cmd.Process.Kill()
		<-p.Ended
	})
	return p
}

// WaitFor waits until the process has printed a text.
func (p *Process) WaitFor(text string) {
	p.t.Helper()
	tooLate := time.After(Timeout)
	for {
		p.mu.Lock()
		all := strings.Join(p.Output, "\n")
		p.mu.Unlock()
		if strings.Contains(all, text) {
			return
		}
		select {
		case <-p.newLine:
		case <-p.Ended:
			p.mu.Lock()
			all = strings.Join(p.Output, "\n")
			p.mu.Unlock()
			if !strings.Contains(all, text) {
				p.t.Fatalf("%s ended without printing %q: %v\nstandard output:\n%s\nstandard error:\n%s", p.Cmd.Args, text, p.err, all, &p.Stderr)
			}
		case <-tooLate:
			p.t.Fatalf("%s has not printed %q, but only:\n%s", p.Cmd.Args, text, all)
		}
	}
}

// WaitForExit waits until the process has ended, and checks its exit status.
func (p *Process) WaitForExit(status int) {
	p.t.Helper()
	select {
	case <-p.Ended:
	case <-time.After(Timeout):
		p.t.Fatalf("%s did not end", p.Cmd.Args)
	}
	got := 0
	var exit *exec.ExitError
	if errors.As(p.err, &exit) {
		got = exit.ExitCode()
	} else if p.err != nil {
		p.t.Fatal(p.err)
	}
	if got != status {
		p.t.Fatalf("%s: exit status %d, want %d\n%s", p.Cmd.Args, got, status, &p.Stderr)
	}
}

// Interrupt sends the signal that Ctrl-C sends.
func (p *Process) Interrupt() {
	p.t.Helper()
	if err := p.Cmd.Process.Signal(os.Interrupt); err != nil {
		p.t.Fatal(err)
	}
}

// RunParley runs parley as a process, checks the exit status, and returns the output.
func RunParley(t testing.TB, status int, args ...string) (stdout, stderr string) {
	t.Helper()
	p := StartParley(t, args...)
	p.WaitForExit(status)
	return strings.Join(p.Output, "\n") + "\n", p.Stderr.String()
}

func SignalProcess(pid int, s syscall.Signal) error {
	p, err := os.FindProcess(pid)
	if err != nil {
		return err
	}
	return errors.Join(p.Signal(s), p.Release())
}

// CommandResult has the exit status and the output of a command.
type CommandResult struct {
	Status      int
	Out, Stderr string
}

// RunInProcess runs a parley command in this process. To start a new process, call RunParley.
func RunInProcess(t *testing.T, args ...string) CommandResult {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*Timeout)
	defer cancel()
	var out, errs bytes.Buffer
	status := commands.Run(ctx, append([]string{"parley"}, args...), strings.NewReader(""), &out, &errs)
	return CommandResult{status, out.String(), errs.String()}
}

var pageAddress = regexp.MustCompile(`http://127\.0\.0\.1:\d+/[0-9a-f]{36}/`)

// Address waits until parley has printed the address of a page, and returns the address.
func (p *Process) Address() string {
	p.t.Helper()
	p.WaitFor("http://127.0.0.1:")
	p.mu.Lock()
	defer p.mu.Unlock()
	return pageAddress.FindString(strings.Join(p.Output, "\n"))
}
