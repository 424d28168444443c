package cluster

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/sys/unix"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// pseudoTerminal has a process that leads its foreground group, like a command that somebody has typed.
type pseudoTerminal struct {
	t      testing.TB
	cmd    *exec.Cmd
	device *os.File // the keyboard and the screen
	output string
}

func startOnTerminal(t testing.TB, rows, columns int, cmd *exec.Cmd) *pseudoTerminal {
	t.Helper()
	fd, err := unix.Open("/dev/ptmx", unix.O_RDWR|unix.O_NOCTTY|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		t.Skipf("NOT RUN: there is no terminal: %v", err)
	}
	p := &pseudoTerminal{t: t, cmd: cmd, device: os.NewFile(uintptr(fd), "/dev/ptmx")}
	p.check(unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0))
	p.check(unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: uint16(rows), Col: uint16(columns)}))
	number, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	p.check(err)
	tty, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	p.check(err)
	cmd.Stdin, cmd.Stdout, cmd.Stderr, cmd.Env = tty, tty, tty, append(cmd.Environ(), "NO_COLOR=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	p.check(errors.Join(cmd.Start(), tty.Close()))
	t.Cleanup(func() { _, _, _ = p.device.Close(), cmd.Process.Kill(), cmd.Wait() }) // it has usually ended
	return p
}

// typeOnTerminal starts a command for the cluster on a terminal.
func typeOnTerminal(m harness.LocalCluster, rows, columns int, command string) *pseudoTerminal {
	m.T.Helper()
	args := append(strings.Fields(command), "--data", m.Folder, "--wait", harness.Timeout.String())
	return startOnTerminal(m.T, rows, columns, harness.ParleyCommand(m.T, ".", args...))
}

func (p *pseudoTerminal) check(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatalf("%v; the terminal has: %s", err, p.output)
	}
}

func (p *pseudoTerminal) press(keys string) {
	p.t.Helper()
	_, err := p.device.WriteString(keys)
	p.check(err)
}

// read returns false when all processes on the terminal have ended.
func (p *pseudoTerminal) read() bool {
	p.t.Helper()
	p.check(p.device.SetReadDeadline(time.Now().Add(harness.Timeout)))
	b := make([]byte, 4096)
	n, err := p.device.Read(b)
	if errors.Is(err, syscall.EIO) {
		return false
	}
	p.check(err)
	p.output += strings.ReplaceAll(string(b[:n]), "\r", "")
	return true
}

// readUntil reports whether a text appears before the processes end.
func (p *pseudoTerminal) readUntil(text string) bool {
	p.t.Helper()
	for !strings.Contains(p.output, text) {
		if !p.read() {
			return false
		}
	}
	return true
}

func (p *pseudoTerminal) mustRead(text string) {
	p.t.Helper()
	if !p.readUntil(text) {
		p.t.Fatalf("%q has not printed %q, but: %s", p.cmd.Args, text, p.output)
	}
}

// end waits for the exit status.
func (p *pseudoTerminal) end() int {
	p.t.Helper()
	for p.read() {
	}
	_ = p.cmd.Wait() // the exit status is returned
	return p.cmd.ProcessState.ExitCode()
}

func (p *pseudoTerminal) words() string { return strings.Join(strings.Fields(p.output), " ") }

// screen returns the rows that were written since the screen was last erased. Only a command may be wider than a row.
func (p *pseudoTerminal) screen(columns int) string {
	p.t.Helper()
	frames := strings.Split(p.output, ansi.EraseEntireScreen)
	last := strings.TrimSuffix(frames[len(frames)-1], "^C")
	for line := range strings.SplitSeq(last, "\n") {
		isCommand := strings.HasPrefix(line, "  parley ")
		if ansi.StringWidth(line) > columns && !isCommand {
			p.t.Errorf("%q: this line is wider than %d columns: %s", p.cmd.Args[1:], columns, line)
		}
	}
	return ansi.Hardwrap(last, columns, true)
}

func TestStatusFitsTheTerminal(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t)
	w.Check(os.WriteFile(w.Scenario, []byte(`scenario: a-conference-with-a-name-that-is-long
capitals: {north: {role: belligerent}, south: {role: belligerent}, the-southern-isles: {role: mediator}}
terms: {zone: {choice: [narrow, wide]}}
procedures: {signing: {stages: [{name: the stage in which all of the parties sign the text, rule: unanimous, window: 9d}]}}
plans: {truce: {terms: {zone: wide}}, second: {terms: {zone: narrow}}}
`), 0o600))
	w.Up("talks", w.Scenario)
	m := w.At("talks")
	m.Want(0, "propose truce --as north")
	m.Want(0, "propose second --as north")
	m.Want(0, "chair north")
	m.Want(0, "isolate south")

	once := typeOnTerminal(m, 24, 80, "status")
	once.end()
	if screen := once.screen(80); !strings.Contains(screen, "belligerent") || !strings.Contains(screen, "COMMIT") {
		t.Errorf("status has left out too much:\n%s", screen)
	}
	wanted := regexp.MustCompile(`(?ms)^north .*^south .*cut-off.*^the-southern-isles .*^truce v1: OPEN[^\n]*\nsecond v1: OPEN`)
	sizes := [][2]int{{24, 80}, {9, 40}, {14, 61}, {50, 132}}
	var watches []*pseudoTerminal
	for _, size := range sizes {
		watches = append(watches, typeOnTerminal(m, size[0], size[1], "status --watch"))
	}
	for i, p := range watches {
		rows, columns := sizes[i][0], sizes[i][1]
		p.mustRead("cut-off")
		p.mustRead("second v1: OPEN") // Ctrl-C discards what the terminal has not read
		p.press("\x03")
		p.end()
		if screen := p.screen(columns); strings.Count(screen, "\n") >= rows || !wanted.MatchString(screen) {
			t.Errorf("a terminal of %d × %d must show each node and each plan, but got:\n%s", columns, rows, screen)
		}
	}
}

// TestNoRoleIsInvented has a scenario that names no role. Scripts count the columns of status, so they keep this one.
func TestNoRoleIsInvented(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north")
	if out := w.Up("talks", w.Scenario); !regexp.MustCompile(`(?m)^north +\d+ `).MatchString(out) {
		t.Errorf("up must have no column of roles:\n%s", out)
	}
	w.At("talks").Eventually(0, "status", "CAPITAL ROLE STATE PID APPLIED STATE HASH API TERM LAST COMMIT north - leader")
	p := typeOnTerminal(w.At("talks"), 24, 100, "status")
	if p.end(); !strings.Contains(p.words(), "CAPITAL STATE PID APPLIED STATE HASH API TERM LAST COMMIT north leader") {
		t.Errorf("a terminal must have all columns but that of the roles:\n%s", p.output)
	}
}

func TestErrorsAreWrappedOnlyOnATerminal(t *testing.T) {
	t.Parallel()
	const columns = 50
	dir := t.TempDir()
	piped, _ := harness.ParleyCommand(t, dir, "status").CombinedOutput()
	if lines := strings.Count(string(piped), "\n"); lines != 2 {
		t.Errorf("the piped error has %d lines, want 2: %s", lines, piped)
	}
	p := startOnTerminal(t, 40, columns, harness.ParleyCommand(t, dir, "status"))
	p.end()
	harness.WantText(t, p.words(), strings.Join(strings.Fields(string(piped)), " "))
	if !strings.Contains(p.output, `"parley up north south isle"`) {
		t.Errorf("the command was split: %s", p.output)
	}
	for line := range strings.SplitSeq(p.output, "\n") {
		if len(line) > columns {
			t.Errorf("%q is wider than the terminal", line)
		}
	}
}
