package main

import (
	"bufio"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
)

// onTerminal runs a command on a terminal. If it asks, the function answer is called for the reply.
func (m localCluster) onTerminal(command string, answer func() string) (status int, screen string) {
	m.t.Helper()
	check := func(err error) {
		m.t.Helper()
		if err != nil {
			m.t.Fatal(err)
		}
	}
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		m.t.Skipf("NOT RUN: there is no terminal: %v", err)
	}
	defer func() { _ = keyboard.Close() }()
	check(unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetInt(int(keyboard.Fd()), unix.TIOCGPTN)
	check(err)
	tty, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	check(err)
	cmd := parleyCommand(m.t, ".", append(strings.Fields(command), "--data", m.folder, "--wait", timeout.String())...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr, cmd.Env = tty, tty, tty, append(os.Environ(), "NO_COLOR=1")
	check(cmd.Start())
	check(tty.Close())
	for output := bufio.NewReader(keyboard); err == nil; {
		var part string
		part, err = output.ReadString(']')
		if screen += part; strings.HasSuffix(part, "[y/N]") {
			_, err = keyboard.WriteString(answer() + "\n")
		}
	}
	_ = cmd.Wait() // the exit status is returned
	return cmd.ProcessState.ExitCode(), strings.Join(strings.Fields(screen), " ")
}

func TestAPersonSeesWhatSheConsentsTo(t *testing.T) {
	t.Parallel()
	m := upDetached(t, "north", "south")
	want := func(status int, command string, answer func() string, texts ...string) {
		t.Helper()
		asked := false
		got, screen := m.onTerminal(command, func() string {
			if asked = true; answer == nil {
				return "n"
			}
			return answer()
		})
		if got != status || asked != (answer != nil) {
			t.Fatalf("parley %s: exit status %d, want %d; it has asked: %t. %s", command, got, status, asked, screen)
		}
		for _, text := range texts {
			if !strings.Contains(screen, text) {
				t.Errorf("parley %s has not printed %q, but: %s", command, text, screen)
			}
		}
	}
	reply := func(word string) func() string { return func() string { return word } }
	m.want(0, "propose truce --as south --no-consent")
	want(0, "consent truce --as north", nil, "version 1")
	m.want(0, "amend truce --set zone=narrow --as south --no-consent")
	for _, yes := range []string{"consent truce", "abstain truce", "lift truce", "amend truce --set zone=wide"} {
		want(1, yes+" --as north", reply(""), "narrow", "version 2", "nothing was sent")
	}
	want(1, "consent truce --version 1 --as north", nil, "REFUSED")
	want(1, "consent truce --as north", func() string {
		m.want(0, "amend truce --set zone=wide --as south --no-consent")
		return "y"
	}, "REFUSED", "present version is 3")
	want(0, "consent truce --as north", reply("Yes"), "wide", "It answers version 3")
	want(0, "object truce --as south", nil, "RECORDED")
	want(0, "status --width 70", nil, "STATE HASH TERM LAST COMMIT")
}

// TestAFullDiskIsNamed limits the size of the nodes' files, which needs no right to mount a disk.
func TestAFullDiskIsNamed(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upDetached(t, "north", "south")
	limitFiles := func(bytes uint64) {
		for _, x := range m.status().Capitals {
			if err := unix.Prlimit(x.PID, unix.RLIMIT_FSIZE, &unix.Rlimit{Cur: bytes, Max: unix.RLIM_INFINITY}, nil); err != nil {
				t.Skipf("NOT RUN: the size of files cannot be limited: %v", err)
			}
		}
	}
	limitFiles(1)
	w := &workplace{t: t}
	w.await("the answer to a move names the disk", func() bool {
		status, out := m.try("say", "full", "--as", "north", "--wait", "1s")
		return status == 3 && strings.Contains(out, "Disk error at") && strings.Contains(out, "file too large") && !strings.Contains(out, "--wait")
	})
	m.want(0, "status --wait 3s", "Disk error at", "file too large")

	limitFiles(unix.RLIM_INFINITY)
	m.want(0, "say again --as south")
	for _, x := range m.status().Capitals { // with two nodes, both have stored that move
		if x.StorageError != "" {
			t.Errorf("%s has stored a move, and still has the error %s", x.ID, x.StorageError)
		}
	}
}
