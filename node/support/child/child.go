// Package child starts and stops processes. It keeps the beginning and the end of what a process
// writes to standard error.
// This package serves the parley command. To run a node, use [github.com/parley-sim/parley/node/host].
package child

import (
	"cmp"
	"errors"
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"time"
)

// Process is a child process. It has its own process group, so Ctrl-C in the terminal does not
// reach it.
type Process struct {
	*os.Process
	Stdin  io.WriteCloser // the process should exit when this is closed; nil after StartDetached, or if the command has its own Stdin
	Stdout *os.File       // to read the output of the process; nil if the command has its own Stdout
	Stderr Output         // the beginning and the end of standard error; empty after StartDetached, or if the command has its own Stderr

	done chan struct{} // closed when the process has ended
	err  error         // how the process has ended; nil: with exit status 0
}

// stderrTime limits how long the standard error of a process is still read after the process has
// ended. The limit is necessary because a child of the process can keep the standard error open.
const stderrTime = 2 * time.Second

// Start starts a command. On Linux, the command is killed when the calling program ends, even by a
// crash. On other systems, the command must exit by itself when its standard input ends.
func Start(cmd *exec.Cmd) (*Process, error) { return start(cmd, false) }

// StartDetached starts a command that continues when the calling program ends.
func StartDetached(cmd *exec.Cmd) (*Process, error) { return start(cmd, true) }

// start starts a command. If detached is true, the command continues when this program ends.
func start(cmd *exec.Cmd, detached bool) (*Process, error) {
	p := &Process{done: make(chan struct{})}
	cmd.SysProcAttr, cmd.WaitDelay = attributes(detached), stderrTime
	if cmd.Stderr == nil && !detached {
		cmd.Stderr = &p.Stderr
	}
	var err error
	if cmd.Stdin == nil && !detached {
		if p.Stdin, err = cmd.StdinPipe(); err != nil {
			return nil, err
		}
	}
	if cmd.Stdout == nil { // a pipe of StdoutPipe would lose its unread data when the process ends
		var out *os.File
		if p.Stdout, out, err = os.Pipe(); err != nil {
			return nil, err
		}
		defer func() { _ = out.Close() }()
		cmd.Stdout = out
	}
	if err := onOneThread(cmd.Start); err != nil {
		if p.Stdout != nil {
			_ = p.Stdout.Close()
		}
		return nil, err
	}
	p.Process = cmd.Process
	go func() {
		if p.err = cmd.Wait(); errors.Is(p.err, exec.ErrWaitDelay) {
			p.err = nil
		}
		if !detached {
			killGroup(p.Process) // on Unix, this also kills the children of the process
		}
		close(p.done)
	}()
	return p, nil
}

// starter returns a channel. One thread runs all functions that are sent to the channel, and lasts
// as long as this program. This is necessary because Linux kills a child when the thread that has
// started the child ends: see endWithParent.
var starter = sync.OnceValue(func() chan<- func() {
	work := make(chan func())
	go func() {
		runtime.LockOSThread()
		for do := range work {
			do()
		}
	}()
	return work
})

// onOneThread runs f on a thread that lasts as long as this program: see starter.
func onOneThread(f func() error) error {
	result := make(chan error, 1)
	starter() <- func() { result <- f() }
	return <-result
}

// Done returns a channel that is closed when the process has ended.
func (p *Process) Done() <-chan struct{} { return p.done }

// ExitReason waits until the process has ended. It returns the exit status or the signal, and the
// output on standard error.
func (p *Process) ExitReason() string {
	<-p.done
	reason := "exit status 0"
	if p.err != nil {
		reason = p.err.Error()
	}
	if output := p.Stderr.String(); output != "" {
		reason += ": " + output
	}
	return reason
}

// Stop closes the process's standard input, and waits until the process has ended, but at most for
// the timeout. Then Stop calls Kill, which also closes Stdout.
func (p *Process) Stop(timeout time.Duration) {
	if p.Stdin != nil {
		_ = p.Stdin.Close()
	}
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	select {
	case <-p.done:
	case <-timer.C:
	}
	p.Kill()
}

// Kill kills the process and, on Unix, the other processes in its process group, and closes Stdout.
// If the process has already ended, Kill only closes Stdout.
func (p *Process) Kill() {
	select {
	case <-p.done: // kill nothing, because another process can have the same id now
	default:
		killGroup(p.Process)
		<-p.done
	}
	if p.Stdout != nil {
		_ = p.Stdout.Close()
	}
}

// maxOutput is the usual greatest size of each of the two parts that Output keeps, in bytes.
const maxOutput = 2 << 10

// Output keeps the beginning and the end of a text. If a Go program panics, the first lines have
// the reason. If a Python program fails, the last lines have the reason.
type Output struct {
	Keep int // how many bytes of the beginning, and of the end, are kept; 0 means 2 KiB

	mu          sync.Mutex // protects the other fields
	first, last []byte     // the beginning and the end, at most Keep bytes each
	cut         bool       // whether the text between first and last is missing
}

// Write implements io.Writer.
func (w *Output) Write(b []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	keep := cmp.Or(w.Keep, maxOutput)
	n := min(len(b), keep-len(w.first))
	w.first = append(w.first, b[:n]...)
	w.last = append(w.last, b[n:]...)
	if over := len(w.last) - keep; over > 0 {
		w.last, w.cut = w.last[over:], true
	}
	return len(b), nil
}

// String returns the text. If the text is too long, only its beginning and its end are left, with
// "..." between them.
func (w *Output) String() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	between := ""
	if w.cut {
		between = "\n...\n"
	}
	return strings.TrimSpace(strings.ToValidUTF8(string(w.first)+between+string(w.last), "?"))
}

// maxLine is the number of characters after which LastLine cuts a line off.
const maxLine = 200

// colourCodes matches the codes with which a program colours its output.
var colourCodes = regexp.MustCompile(`\x1b\[[0-9;]*m`)

// LastLine returns the last line of the text, without colour codes and ASCII control characters.
func (w *Output) LastLine() string {
	text := w.String()
	text = colourCodes.ReplaceAllString(text[strings.LastIndexByte(text, '\n')+1:], "")
	text = strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f {
			return ' '
		}
		return r
	}, text)
	if r := []rune(text); len(r) > maxLine {
		text = string(r[:maxLine]) + "…"
	}
	return text
}
