// Package agent runs a program that plays a capital. It exchanges lines with the program over
// standard input and output, with limits on time and length. Package sim writes and reads the
// content of the lines. If a program fails, Ask returns the reason.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// [Agent.Ask] can be called in virtual time: see package bubble. The virtual clock stops while Ask
// waits, because the program runs in real time. So a slow program does not change the run, unless
// it exceeds a time limit.
package agent

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/support/textfile"
)

// Limits are the limits for a program, in real time and in bytes.
type Limits struct {
	Hello  time.Duration // limit for the first answer, including the time that the program still needs to start
	Answer time.Duration // limit for any other answer
	Total  time.Duration // limit for all answers of a run together
	Line   int           // greatest length of an answer in bytes, including the line's end
}

// DefaultLimits returns the limits that a program has when a scenario is played.
func DefaultLimits() Limits {
	return Limits{Hello: 10 * time.Second, Answer: 3 * time.Second, Total: 30 * time.Second, Line: 64 << 10}
}

// exitTime is how long a program may take to end after its standard input was closed.
const exitTime = 500 * time.Millisecond

// keptLog is how many bytes of the beginning of a log, and of its end, are kept.
const keptLog = 32 << 10

// Agent is a running program that plays a capital. Start it with Start, and end it with Close.
type Agent struct {
	limits  Limits
	asks    chan []byte   // carries lines for the program from the method Ask to the method serve
	answers chan answer   // carries the program's answers from serve to Ask
	ends    chan struct{} // carries the request of Finish to serve
	quit    chan struct{} // closed by Close
	done    chan struct{} // closed after quit, when the process has ended
	closing sync.Once     // closes quit
	log     *child.Output // what the program writes to standard error

	lines   chan answer    // lines that the program has written
	program *child.Process // nil if it could not be started
	spent   time.Duration  // real time that was spent waiting for answers
	err     error          // the reason why the program can no longer be used; nil while it can
}

// answer is a line that the program has written, or the reason why there is no line.
type answer struct {
	line []byte
	err  error
}

// Find returns the path of the program in command[0]. A relative path, such as ./capital.py, begins
// in the folder dir. A name without a slash is searched in PATH.
func Find(command []string, dir string) (string, error) {
	if len(command) == 0 || command[0] == "" {
		return "", errors.New("the program's command is empty")
	}
	name := command[0]
	if strings.ContainsAny(name, `/\`) {
		if !filepath.IsAbs(name) {
			name = filepath.Join(dir, name)
		}
		full, err := filepath.Abs(name)
		if err != nil {
			return "", err
		}
		name = full
	}
	path, err := lookPath(runtime.GOOS, name)
	if err != nil {
		return "", fmt.Errorf("the program %s cannot be run: %w", command[0], err)
	}
	return path, nil
}

// Start starts a program in a folder. If that fails, Ask returns the error. Do not call Start in
// virtual time (see package bubble): the time limits would then be measured in virtual time, too.
func Start(command []string, dir string, limits Limits) *Agent {
	a := &Agent{limits: limits, asks: make(chan []byte), answers: make(chan answer), ends: make(chan struct{}), quit: make(chan struct{}),
		done: make(chan struct{}), lines: make(chan answer, 1), log: &child.Output{Keep: keptLog}}
	if path, err := Find(command, dir); err != nil {
		a.err = err
	} else if err := a.start(path, command, dir); err != nil {
		a.err = fmt.Errorf("the program could not be started: %w", err)
	}
	go a.serve()
	return a
}

// start starts the process, and the goroutine that reads its output.
func (a *Agent) start(path string, command []string, dir string) error {
	cmd := exec.Command(path, command[1:]...)
	cmd.Dir, cmd.Stderr = dir, a.log
	if runtime.GOOS != "windows" { // there, the program can have another name: see lookPath
		cmd.Args[0] = command[0]
	}
	for _, e := range os.Environ() { // without the settings of Parley's worker processes
		if !strings.HasPrefix(e, "GODEBUG=") && !strings.HasPrefix(e, "GOMAXPROCS=") {
			cmd.Env = append(cmd.Env, e)
		}
	}
	var err error
	if a.program, err = child.Start(cmd); err == nil {
		go a.read(a.program.Stdout)
	}
	return err
}

// read sends the program's lines to a.lines. If the output ends, or a line is too long, read sends
// an error and returns.
func (a *Agent) read(out io.Reader) {
	s := bufio.NewScanner(out)
	s.Buffer(make([]byte, 0, 4096), a.limits.Line)
	for s.Scan() {
		select {
		case a.lines <- answer{line: []byte(strings.Clone(s.Text()))}:
		case <-a.quit:
			return
		}
	}
	err := s.Err()
	switch {
	case errors.Is(err, bufio.ErrTooLong):
		err = fmt.Errorf("the program wrote a line of more than %d bytes", a.limits.Line)
	default:
		err = errEnded
	}
	select {
	case a.lines <- answer{err: err}:
	case <-a.quit:
	}
}

var (
	errEnded = errors.New("the program exited unexpectedly or closed its output")
	errOver  = errors.New("the run is over")
)

const oneLineEach = "it must respond to each line with one line, and write everything else to standard error"

// serve answers the calls of Ask until the agent is closed. It runs in real time, even if Ask was
// called in virtual time (see package bubble).
func (a *Agent) serve() {
	defer close(a.done)
	first := true
	for {
		var got answer
		select {
		case line := <-a.asks:
			got = a.exchange(line, first)
			first = false
		case <-a.ends:
			got.err = a.spareLine()
		case <-a.quit:
			a.end()
			return
		}
		select {
		case a.answers <- got:
		case <-a.quit:
		}
	}
}

// exchange writes a line to the program and reads its answer. After an error, it ends the program.
// If the parameter "first" is true, this is the first line, and Limits.Hello limits the time.
func (a *Agent) exchange(line []byte, first bool) answer {
	if a.err != nil {
		return answer{err: a.err}
	}
	limit := a.limits.Answer
	if first {
		limit = a.limits.Hello
	}
	limit = min(limit, a.limits.Total-a.spent)
	began := time.Now()
	got := a.writeAndRead(line, limit)
	a.spent += time.Since(began)
	if got.err == nil {
		return got
	}
	a.end()
	if words := a.log.LastLine(); words != "" {
		got.err = fmt.Errorf("%w; its last line on standard error: %s", got.err, words)
	}
	a.err = got.err
	return got
}

// writeAndRead writes a line to the program and waits for its answer, but no longer than limit.
func (a *Agent) writeAndRead(line []byte, limit time.Duration) answer {
	select {
	case unasked := <-a.lines:
		if unasked.err != nil {
			return unasked
		}
		return answer{err: errors.New("the program wrote a line before it was asked: " + oneLineEach)}
	default:
	}
	wrote := make(chan error, 1)
	go func() {
		_, err := a.program.Stdin.Write(append(line[:len(line):len(line)], '\n'))
		wrote <- err
	}()
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case got := <-a.lines:
		return got
	case <-timer.C:
	case <-a.quit:
		return answer{err: errOver}
	}
	if a.spent+limit >= a.limits.Total {
		return answer{err: fmt.Errorf("the program took more than %v in total to respond; to allow more time, "+
			`run the scenario with --patience`, textfile.Duration(a.limits.Total))}
	}
	return answer{err: fmt.Errorf("the program did not respond within %v; it must end each response with a newline and flush "+
		`its output. To allow more time, run the scenario with --patience`, textfile.Duration(limit))}
}

// spareLine closes the program's input, and returns an error if a line comes before its output ends.
func (a *Agent) spareLine() error {
	if a.err != nil {
		return a.err
	}
	a.err = errOver
	_ = a.program.Stdin.Close()
	select {
	case spare := <-a.lines:
		if !errors.Is(spare.err, errEnded) {
			return errors.New("the program wrote extra lines, so its responses may have been matched to the wrong views: " +
				oneLineEach)
		}
	case <-time.After(exitTime):
	}
	return nil
}

// end ends the process and, on Unix, the other processes in its process group.
func (a *Agent) end() {
	if a.program != nil {
		a.program.Stop(exitTime)
	}
}

// Ask writes a line to the program and returns the answer. After an error, all later calls return
// the same error.
func (a *Agent) Ask(line []byte) ([]byte, error) {
	select {
	case a.asks <- line:
		return a.receive()
	case <-a.quit:
		return nil, errOver
	}
}

// receive returns what serve answers to a request.
func (a *Agent) receive() ([]byte, error) {
	select {
	case got := <-a.answers:
		return got.line, got.err
	case <-a.quit:
		return nil, errOver
	}
}

// Finish tells the program that the run is over. It returns an error if the program has written
// more lines than it was asked for. Ask notices such a line only if it comes before the next question.
func (a *Agent) Finish() error {
	select {
	case a.ends <- struct{}{}:
		_, err := a.receive()
		return err
	case <-a.quit:
		return errOver
	}
}

// Close ends the program and waits until it has ended. It can be called again.
func (a *Agent) Close() {
	a.closing.Do(func() { close(a.quit) })
	<-a.done
}

// Log returns what the program has written to standard error: the first 32 KiB and the last 32 KiB,
// with a line "..." between them if there was more. It is complete after Close.
func (a *Agent) Log() string { return a.log.String() }
