package child_test

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/support/child"
)

// TestMain runs the tests or, in a child process that a test has started, the action in os.Args[1].
func TestMain(m *testing.M) {
	if len(os.Args) < 2 || !strings.HasPrefix(os.Args[1], "child-") {
		os.Exit(m.Run())
	}
	switch os.Args[1] {
	case "child-echo":
		_, _ = io.Copy(os.Stdout, os.Stdin)
	case "child-fail":
		fmt.Fprintln(os.Stderr, "first words\nlast\twords")
		os.Exit(3)
	case "child-hang":
		time.Sleep(time.Hour)
	}
}

func start(t *testing.T, action string) *child.Process {
	p, err := child.Start(exec.Command(os.Args[0], action))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Kill)
	return p
}

func TestInputAndOutput(t *testing.T) {
	p := start(t, "child-echo")
	if _, err := io.WriteString(p.Stdin, "hello\n"); err != nil {
		t.Fatal(err)
	}
	if line, err := bufio.NewReader(p.Stdout).ReadString('\n'); err != nil || line != "hello\n" {
		t.Errorf(`the child wrote %q (error %v), want "hello\n", the line that it has read`, line, err)
	}
	p.Stop(time.Minute)
	if reason := p.ExitReason(); reason != "exit status 0" {
		t.Errorf(`ExitReason() = %q, want "exit status 0"`, reason)
	}
}

func TestExitReason(t *testing.T) {
	p := start(t, "child-fail")
	if reason := p.ExitReason(); reason != "exit status 3: first words\nlast\twords" {
		t.Errorf(`ExitReason() = %q, want "exit status 3: first words\nlast\twords"`, reason)
	}
	if last := p.Stderr.LastLine(); last != "last words" {
		t.Errorf(`LastLine() = %q, want "last words"`, last)
	}
}

func TestStopKillsAfterTimeout(t *testing.T) {
	p := start(t, "child-hang")
	p.Stop(0)
	if reason := p.ExitReason(); reason != "signal: killed" {
		t.Errorf(`ExitReason() = %q, want "signal: killed"`, reason)
	}
}

func TestOutputKeepsBeginningAndEnd(t *testing.T) {
	var w child.Output
	_, _ = fmt.Fprint(&w, "panic: first", strings.Repeat("\nmore", 10_000), "\nlast")
	if text := w.String(); !strings.HasPrefix(text, "panic: first\n") || !strings.HasSuffix(text, "\nlast") || len(text) > 5_000 {
		t.Errorf("String() returned %d bytes, from %.20q to %q; want at most 5000, with the first and the last line", len(text), text, text[max(0, len(text)-20):])
	}
}
