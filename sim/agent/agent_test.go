//go:build unix

package agent_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/sim/agent"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// TestMain runs the tests. With an argument such as play-echo, it is a program that a test starts.
func TestMain(m *testing.M) {
	if len(os.Args) < 2 || !strings.HasPrefix(os.Args[1], "play-") {
		os.Exit(m.Run())
	}
	in := bufio.NewScanner(os.Stdin)
	for n := 1; in.Scan(); n++ {
		switch name := os.Args[1]; {
		case n == 1, name == "play-echo":
			fmt.Println("heard", in.Text())
		case name == "play-crash":
			fmt.Fprintln(os.Stderr, "first line\nout of ideas")
			os.Exit(3)
		case name == "play-hang":
			time.Sleep(time.Hour)
		case name == "play-flood":
			for {
				fmt.Print(strings.Repeat("x", 1<<16))
			}
		case name == "play-twice":
			fmt.Print("one\ntwo\n")
		case name == "play-child": // starts another process
			child := exec.Command("sleep", "300")
			if err := child.Start(); err != nil {
				panic(err)
			}
			fmt.Println(child.Process.Pid)
			time.Sleep(time.Hour)
		}
	}
}

// testLimits returns limits that are long enough for a busy computer.
func testLimits() agent.Limits {
	l := agent.DefaultLimits()
	l.Hello, l.Answer = 30*time.Second, 30*time.Second
	return l
}

func startProgram(t *testing.T, name string) *agent.Agent {
	t.Helper()
	l := testLimits()
	if name == "play-hang" {
		l.Answer = 300 * time.Millisecond
	}
	a := agent.Start([]string{os.Args[0], name}, t.TempDir(), l)
	t.Cleanup(a.Close)
	return a
}

func TestAsk(t *testing.T) {
	a := agent.Start([]string{os.Args[0], "play-echo"}, t.TempDir(), testLimits())
	defer a.Close()
	for i := range 50 {
		got, err := a.Ask([]byte(strconv.Itoa(i)))
		if err != nil || string(got) != fmt.Sprint("heard ", i) {
			t.Fatalf("Ask(%d) returned %q and the error %v, want \"heard %d\"", i, got, err, i)
		}
	}
}

func TestFailures(t *testing.T) {
	for name, want := range map[string]string{
		"play-crash": "the program exited unexpectedly or closed its output; its last line on standard error: out of ideas",
		"play-hang":  "the program did not respond within 300ms",
		"play-flood": "the program wrote a line of more than 65536 bytes",
		"play-twice": "the program wrote a line before it was asked",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := startProgram(t, name)
			var err error
			for range 100 { // play-twice fails only after some answers
				if _, err = a.Ask([]byte("x")); err != nil {
					break
				}
			}
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Fatalf("Ask returned the error %v, want one with %q", err, want)
			}
			if _, again := a.Ask([]byte("x")); again == nil || again.Error() != err.Error() {
				t.Errorf("the next call of Ask returned the error %v, want the same as before: %v", again, err)
			}
		})
	}
}

func TestNotFound(t *testing.T) {
	a := agent.Start([]string{"./nothing-here"}, t.TempDir(), testLimits())
	defer a.Close()
	if _, err := a.Ask(nil); err == nil || !strings.Contains(err.Error(), "cannot be run") {
		t.Errorf("the program does not exist: Ask returned the error %v, want one with \"cannot be run\"", err)
	}
	if _, err := agent.Find(nil, "."); err == nil {
		t.Error("Find returned no error for an empty command")
	}
	dir := t.TempDir()
	file := filepath.Join(dir, "script")
	if err := os.WriteFile(file, []byte("#!/bin/sh\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	if path, err := agent.Find([]string{"./script"}, dir); err != nil || path != file {
		t.Errorf("Find returned %q and the error %v, want %q", path, err, file)
	}
}

// TestCloseEndsChildren checks that Close also ends the processes that the program has started.
func TestCloseEndsChildren(t *testing.T) {
	if _, err := exec.LookPath("sleep"); err != nil {
		t.Skip("NOT RUN: there is no command sleep")
	}
	a := agent.Start([]string{os.Args[0], "play-child"}, t.TempDir(), testLimits())
	if _, err := a.Ask([]byte("hello")); err != nil {
		t.Fatal(err)
	}
	got, err := a.Ask([]byte("go"))
	if err != nil {
		t.Fatal(err)
	}
	pid, err := strconv.Atoi(string(got))
	if err != nil {
		t.Fatal(err)
	}
	a.Close()
	for deadline := time.Now().Add(depth.Patience); ; time.Sleep(10 * time.Millisecond) {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		if err != nil && syscall.Kill(pid, 0) != nil || strings.Contains(string(stat), ") Z ") {
			return // the process has ended; a zombie has ended, too
		}
		if time.Now().After(deadline) {
			t.Fatalf("process %d, which the program had started, still runs 10 s after Close", pid)
		}
	}
}
