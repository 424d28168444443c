package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// process is a started program, usually parley.
type process struct {
	t      testing.TB
	cmd    *exec.Cmd
	stderr bytes.Buffer  // must not be read before ended is closed
	ended  chan struct{} // closed when the process has ended
	err    error         // how the process has ended; must not be read before ended is closed

	mu      sync.Mutex    // protects output
	output  []string      // the lines of standard output
	newLine chan struct{} // has a value if output may have new lines
}

// parleyCommand returns a command that runs this test binary as parley: see TestMain.
func parleyCommand(t testing.TB, dir string, args ...string) *exec.Cmd {
	t.Helper()
	path, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(path, args...)
	cmd.Args[0], cmd.Dir = "parley", dir
	return cmd
}

// startParley starts parley with these arguments. At the end of the test, the process is killed.
func startParley(t testing.TB, args ...string) *process {
	t.Helper()
	return startCommand(t, parleyCommand(t, ".", args...))
}

func startCommand(t testing.TB, cmd *exec.Cmd) *process {
	t.Helper()
	p := &process{t: t, cmd: cmd, ended: make(chan struct{}), newLine: make(chan struct{}, 1)}
	p.cmd.Stderr = &p.stderr
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		for lines := bufio.NewScanner(out); lines.Scan(); {
			p.mu.Lock()
			p.output = append(p.output, lines.Text())
			p.mu.Unlock()
			select {
			case p.newLine <- struct{}{}:
			default:
			}
		}
		p.err = p.cmd.Wait()
		close(p.ended)
	}()
	t.Cleanup(func() {
		_ = p.cmd.Process.Kill()
		<-p.ended
	})
	return p
}

// waitFor waits until the process has printed a text.
func (p *process) waitFor(text string) {
	p.t.Helper()
	tooLate := time.After(timeout)
	for {
		p.mu.Lock()
		all := strings.Join(p.output, "\n")
		p.mu.Unlock()
		if strings.Contains(all, text) {
			return
		}
		select {
		case <-p.newLine:
		case <-p.ended:
			p.mu.Lock()
			all = strings.Join(p.output, "\n")
			p.mu.Unlock()
			if !strings.Contains(all, text) {
				p.t.Fatalf("%s ended without printing %q: %v\nstandard output:\n%s\nstandard error:\n%s", p.cmd.Args, text, p.err, all, &p.stderr)
			}
		case <-tooLate:
			p.t.Fatalf("%s has not printed %q, but only:\n%s", p.cmd.Args, text, all)
		}
	}
}

// waitForExit waits until the process has ended, and checks its exit status.
func (p *process) waitForExit(status int) {
	p.t.Helper()
	select {
	case <-p.ended:
	case <-time.After(timeout):
		p.t.Fatalf("%s did not end", p.cmd.Args)
	}
	got := 0
	var exit *exec.ExitError
	if errors.As(p.err, &exit) {
		got = exit.ExitCode()
	} else if p.err != nil {
		p.t.Fatal(p.err)
	}
	if got != status {
		p.t.Fatalf("%s: exit status %d, want %d\n%s", p.cmd.Args, got, status, &p.stderr)
	}
}

// interrupt sends the signal that Ctrl-C sends.
func (p *process) interrupt() {
	p.t.Helper()
	if err := p.cmd.Process.Signal(os.Interrupt); err != nil {
		p.t.Fatal(err)
	}
}

// runParley runs parley as a process, checks the exit status, and returns the output.
func runParley(t testing.TB, status int, args ...string) (stdout, stderr string) {
	t.Helper()
	p := startParley(t, args...)
	p.waitForExit(status)
	return strings.Join(p.output, "\n") + "\n", p.stderr.String()
}

// capitalClient is a client of a capital's own interface.
type capitalClient struct {
	config *host.Config
	client *api.Client
}

// openCluster opens the conference in a folder. It also returns a client for each capital.
func openCluster(t testing.TB, folder string) (c *host.Conference, all []*capitalClient) {
	t.Helper()
	c, err := host.OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, config := range c.Configs {
		client, err := config.Client()
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(client.Close)
		all = append(all, &capitalClient{config, client.OwnInterface()})
	}
	return c, all
}

// leaderOf waits until a capital knows the leader, and returns the leader.
func leaderOf(t testing.TB, d *capitalClient) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	for {
		if status, err := d.client.Status(ctx); err == nil && status.Leader != "" {
			return status.Leader
		}
		if !host.Pause(ctx, 10*time.Millisecond) {
			t.Fatalf("%s knows no leader", d.config.Capital)
		}
	}
}

// configOf returns a capital's settings.
func configOf(c *host.Conference, capital string) *host.Config {
	return c.Configs[slices.IndexFunc(c.Configs, func(x *host.Config) bool { return x.Capital == capital })]
}

// makeStatement submits a statement of a capital, and waits until it is recorded.
func makeStatement(t testing.TB, d *capitalClient, text string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	answer, err := d.client.SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbSay, Text: text})
	if err != nil || answer.Outcome != node.Recorded {
		t.Fatalf("the statement %q was not recorded: %+v (error: %v)", text, answer, err)
	}
}

// statements returns all statements in the record of a capital.
func statements(t testing.TB, d *capitalClient) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	page, err := d.client.Record(ctx, 1, 0, node.Linearizable)
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for i := range page.Entries {
		if m := &page.Entries[i].Move; m.Verb == terms.VerbSay {
			all = append(all, m.Text)
		}
	}
	return strings.Join(all, ", ")
}

// waitForAllExits waits until the processes of all capitals have ended.
func waitForAllExits(t testing.TB, c *host.Conference) {
	t.Helper()
	done := make(chan error, 1)
	go func() {
		var errs []error
		for _, config := range c.Configs {
			errs = append(errs, config.AwaitEnd())
		}
		done <- errors.Join(errs...)
	}()
	select {
	case err := <-done:
		if err != nil {
			t.Fatal(err)
		}
	case <-time.After(timeout):
		t.Fatal("some capitals still run")
	}
}

const ready = "ready to record moves" // parley up prints this text

// sendSignal sends a signal to the process of a capital.
func sendSignal(t testing.TB, c *host.Config, s syscall.Signal) {
	t.Helper()
	pid, err := c.PID()
	if err != nil || pid == 0 {
		t.Fatalf("%s has no process that can receive signals: id %d, error %v", c.Capital, pid, err)
	}
	if err := signalProcess(pid, s); err != nil {
		t.Fatal(err)
	}
}

func signalProcess(pid int, s syscall.Signal) error {
	p, err := os.FindProcess(pid)
	if err != nil {
		return err
	}
	return errors.Join(p.Signal(s), p.Release())
}

// kill sends a signal to the process of a capital, and waits until the process has ended.
func kill(t testing.TB, c *host.Config, s syscall.Signal) {
	t.Helper()
	sendSignal(t, c, s)
	if err := c.AwaitEnd(); err != nil {
		t.Fatal(err)
	}
}

func TestUp(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	up := startParley(t, "up", talks, "--data", folder)
	up.waitFor(": leader")
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "first")
	checkLivePage(t, all[1], all[0]) // all[0] makes the statement "for the page"
	if _, stderr := runParley(t, 3, "up", "--data", folder); !strings.Contains(stderr, fmt.Sprintf("in process %d", up.cmd.Process.Pid)) {
		t.Errorf("parley up while another parley up runs: got %s, want an error that names process %d", stderr, up.cmd.Process.Pid)
	}
	if _, stderr := runParley(t, 3, "node", "--config", filepath.Join(folder, "kyiv", "config.json")); !strings.Contains(stderr, "kyiv is already running, in process") {
		t.Errorf("parley node for kyiv, which runs already: got %s, want an error that says so", stderr)
	}

	// The leader is killed, and started again.
	leader := leaderOf(t, all[0])
	sendSignal(t, configOf(c, leader), syscall.SIGKILL)
	up.waitFor(leader + ": down; its process ended: signal: killed")
	settings := filepath.Join(folder, leader, "config.json")
	if _, stderr := runParley(t, 3, "up", "--data", folder); !strings.Contains(stderr, "To start "+leader+", which is down, run parley node --config "+settings) {
		t.Errorf("parley up while %s is down: got %s, want the command that starts this capital", leader, stderr)
	}
	for _, d := range all {
		if d.config.Capital != leader {
			makeStatement(t, d, "second")
			break
		}
	}
	restarted := startParley(t, "node", "--config", settings)
	restarted.waitFor(leader + ": listening on https://")
	up.waitFor(leader + ": follower")
	restarted.interrupt()
	restarted.waitForExit(0)
	up.interrupt()
	up.waitForExit(0)
	waitForAllExits(t, c)
	if _, stderr := runParley(t, 2, "up", "--data", folder, "--dev"); !strings.Contains(stderr, "already has a record") {
		t.Errorf("parley up --dev for a cluster that has a record: got %s, want an error that says so", stderr)
	}

	// parley up continues the conference.
	up = startParley(t, "up", "--data", folder)
	up.waitFor(": leader")
	makeStatement(t, all[2], "third")
	for _, d := range all {
		if got := statements(t, d); got != "first, for the page, second, third" {
			t.Errorf("%s has the statements %q, want \"first, for the page, second, third\"", d.config.Capital, got)
		}
	}
	if out, _ := runParley(t, 0, "down", "--data", folder); out != "stopped talks\n" {
		t.Errorf(`parley down: got %q, want "stopped talks\n"`, out)
	}
	up.waitForExit(0)
	waitForAllExits(t, c)
}

// TestUpEndsAtTheSecondInterrupt checks that a second Ctrl-C ends parley up at once, even if the
// process of a capital is paused. The capitals must end, too, and the record must not be lost.
func TestUpEndsAtTheSecondInterrupt(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	up := startParley(t, "up", talks, "--data", folder)
	up.waitFor(": leader")
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "before")
	pid, err := all[0].config.PID()
	if err != nil {
		t.Fatal(err)
	}
	sendSignal(t, all[0].config, sigStop)
	up.interrupt()
	up.waitFor("stopping")
	interrupts := time.NewTicker(signalPause)
	defer interrupts.Stop()
	for ended, tooLate := false, time.After(timeout); !ended; {
		select {
		case <-tooLate:
			t.Fatal("parley up has not ended")
		case <-up.ended:
			ended = true
		case <-interrupts.C:
			_ = up.cmd.Process.Signal(os.Interrupt)
		}
	}
	if up.cmd.ProcessState.Exited() { // it also ends by itself, when it has killed the paused capital
		t.Errorf("parley up was not ended by the second interrupt, but with %v: %s", up.cmd.ProcessState, &up.stderr)
	}
	_ = signalProcess(pid, sigCont) // on Linux, the paused process was killed; on other systems, it ends by itself, but only if it continues
	waitForAllExits(t, c)
	up = startParley(t, "up", "--data", folder)
	up.waitFor(ready)
	if got := statements(t, all[0]); got != "before" {
		t.Errorf("the record has the statements %q, want \"before\"", got)
	}
	up.interrupt()
	up.waitForExit(0)
}

const handedOver = "made another capital the leader" // a log message of the earlier leader

func readLog(t *testing.T, c *host.Config) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(c.Folder(), host.LogFile))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestUpDetached(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	t.Cleanup(func() { runParley(t, 0, "down", "--data", folder) })
	if out, _ := runParley(t, 0, "up", talks, "--data", folder, "--detach"); !strings.Contains(out, ready) {
		t.Fatalf("parley up --detach: got %s, want %q", out, ready)
	}
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "before")
	if _, stderr := runParley(t, 3, "up", "--data", folder); !strings.Contains(stderr, "is already running, in process") {
		t.Errorf("parley up while the capitals run: got %s, want an error that names a running process", stderr)
	}

	// If only the leader is stopped, it makes another capital the leader before it ends.
	leader := configOf(c, leaderOf(t, all[0]))
	kill(t, leader, syscall.SIGTERM)
	if log := readLog(t, leader); !strings.Contains(log, handedOver) {
		t.Errorf("%s was the leader and received SIGTERM, but has not made another capital the leader; its log:\n%s", leader.Capital, log)
	}
	for _, d := range all {
		if d.config.Capital != leader.Capital {
			makeStatement(t, d, "after")
		}
	}
	runParley(t, 0, "up", "--data", folder, "--detach") // starts only the capital that is down
	if got := statements(t, all[slices.Index(c.Configs, leader)]); got != "before, after, after" {
		t.Errorf("%s has the statements %q, want \"before, after, after\"", leader.Capital, got)
	}

	// A killed process can keep its lock for a moment. RunningPID must wait until the lock is free.
	// SIGSTOP pauses the capital, so that it cannot answer RunningPID before SIGKILL comes.
	sendSignal(t, all[1].config, sigStop)
	dying := make(chan int, 1)
	go func() {
		pid, err := all[1].config.RunningPID(t.Context())
		if err != nil {
			t.Error(err)
		}
		dying <- pid
	}()
	sendSignal(t, all[1].config, syscall.SIGKILL)
	if pid := <-dying; pid != 0 {
		t.Errorf("RunningPID of %s returned %d, but this process was killed", all[1].config.Capital, pid)
	}
	runParley(t, 0, "up", "--data", folder, "--detach")
	if out, _ := runParley(t, 0, "down", "--data", folder); out != "stopped kyiv, london, moscow\n" {
		t.Errorf(`parley down: got %q, want "stopped kyiv, london, moscow\n"`, out)
	}
	waitForAllExits(t, c)
	for _, config := range c.Configs {
		if log := readLog(t, config); config != leader && (strings.Contains(log, handedOver) || strings.Contains(log, "no capital took over")) {
			t.Errorf("%s tried to make another capital the leader, although all were stopped", config.Capital)
		}
	}
	if out, _ := runParley(t, 0, "down", "--data", folder); out != "no capital of talks was running\n" {
		t.Errorf(`parley down again: got %q, want "no capital of talks was running\n"`, out)
	}
}

// TestFolderOfACapitalIsLost checks that the other capitals still start and stop if the folder of
// one capital is lost, and that this capital can come back with a new folder.
func TestFolderOfACapitalIsLost(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	moscow, kept := filepath.Join(folder, "moscow"), filepath.Join(t.TempDir(), "kept")
	t.Cleanup(func() { runParley(t, 0, "down", "--data", folder) })
	do := func(wantOut, wantErr string, args ...string) {
		t.Helper()
		out, stderr := runParley(t, 0, append(args, "--data", folder)...)
		if !strings.Contains(out, wantOut) || !strings.Contains(stderr, wantErr) || wantErr == "" && stderr != "" {
			t.Errorf("parley %s: got %s%s, want %q, and the notice %q", strings.Join(args, " "), out, stderr, wantOut, wantErr)
		}
	}
	do("3 capitals", "", "up", talks, "--detach")
	c, _ := openCluster(t, folder)
	kill(t, configOf(c, "moscow"), syscall.SIGTERM) // a node of parley up would end with its folder
	startParley(t, "node", "--config", filepath.Join(moscow, host.ConfigFile)).waitFor("listening")
	if err := os.Rename(moscow, kept); err != nil {
		t.Fatal(err)
	}
	do("stopped kyiv, london\n", "moscow still runs, although its folder is gone. To stop it, run kill ", "down")
	if err := os.Rename(kept, moscow); err != nil {
		t.Fatal(err)
	}
	kill(t, configOf(c, "moscow"), syscall.SIGTERM)
	if err := os.Rename(moscow, kept); err != nil {
		t.Fatal(err)
	}
	do("2 capitals", "moscow is down, because its folder is missing in "+folder, "up", "--detach")
	do("", "", "expel", "moscow", "--as", "kyiv")
	do("Moscow is expelled", "", "expel", "moscow", "--as", "london")
	do("2 capitals", "", "up", "--detach")

	if err := os.Rename(kept, moscow); err != nil {
		t.Fatal(err)
	}
	do("moscow   expelled", "", "up", "--detach")
	do("2 capitals", "", "up", "--detach")
	kill(t, configOf(c, "moscow"), syscall.SIGTERM)
	if err := os.RemoveAll(moscow); err != nil {
		t.Fatal(err)
	}
	do("", "wrote the folder", "admit", "moscow", "--as", "kyiv", "--role", "belligerent", "--new-folder", moscow)
	do("Moscow is admitted", "the proposed capital", "admit", "moscow", "--as", "london")
	do("3 capitals", "", "up", "--detach")
	do("RECORDED", "", "say", "Back again", "--as", "moscow")
}

// TestMajorityOfRecordsIsLost checks that parley up says how to continue if a majority of the
// capitals has lost its record, and that the commands in this message work.
func TestMajorityOfRecordsIsLost(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	t.Cleanup(func() { runParley(t, 0, "down", "--data", folder) })
	runParley(t, 0, "up", talks, "--data", folder, "--detach")
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "before")
	statements(t, all[2])
	for _, config := range c.Configs[:2] {
		kill(t, config, syscall.SIGKILL)
		if err := os.RemoveAll(config.DataFolder()); err != nil {
			t.Fatal(err)
		}
	}
	_, stderr := runParley(t, 3, "up", "--data", folder, "--detach")
	commands := fmt.Sprintf("run parley down --data %s, then parley restore %[1]s --data %[1]s --without kyiv,london, and then parley up --data %[1]s\n", folder)
	if strings.Count(stderr, "lost") != 1 || !strings.Contains(stderr, "2 of 3 capitals have lost their record: kyiv, london.") || !strings.Contains(stderr, commands) ||
		!strings.Contains(stderr, "has stopped the capitals that it had started: kyiv, london\n") {
		t.Errorf("parley up after a majority has lost its record: got %s, want one message that kyiv and london have lost their record and were stopped, with this advice: %s", stderr, commands)
	}
	runParley(t, 0, "down", "--data", folder)
	runParley(t, 0, "restore", folder, "--data", folder, "--without", "kyiv,london")
	runParley(t, 0, "up", "--data", folder, "--detach")
	makeStatement(t, all[0], "after")
	if got := statements(t, all[2]); got != "before, after" {
		t.Errorf("moscow has the statements %q, want \"before, after\"", got)
	}
}

// TestUpWithFullLogsAndBusyPorts checks that parley up begins a new log if the old one is full. If
// another process uses a port, parley up must choose a new port, unless other capitals run.
func TestUpWithFullLogsAndBusyPorts(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	runParley(t, 0, "init", talks, "-o", folder)
	c, _ := openCluster(t, folder)
	kyiv, moscow := c.Configs[0], c.Configs[2]
	log := filepath.Join(kyiv.Folder(), host.LogFile)
	full := bytes.Repeat([]byte("it has run for a year\n"), host.MaxLogBytes/22)
	if err := os.WriteFile(log, full, 0o600); err != nil {
		t.Fatal(err)
	}
	listen := func(address string) string {
		t.Helper()
		l, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = l.Close() })
		return l.Addr().String()
	}
	taken := []string{listen(kyiv.Raft.Listen), listen(moscow.API.Listen)}
	t.Cleanup(func() { runParley(t, 0, "down", "--data", folder) })
	_, stderr := runParley(t, 0, "up", "--data", folder, "--detach")
	for _, address := range taken {
		if !strings.Contains(stderr, "another process uses "+address) {
			t.Errorf("parley up does not report that another process uses %s: %s", address, stderr)
		}
	}
	c, all := openCluster(t, folder)
	for _, d := range all {
		makeStatement(t, d, "here")
		for _, x := range c.Configs {
			if want := (host.Peer{Capital: x.Capital, Raft: x.Raft.Address(), API: x.API.Address()}); !slices.Contains(d.config.Peers, want) {
				t.Errorf("the settings of %s: got the peers %+v, want %+v among them", d.config.Capital, d.config.Peers, want)
			}
		}
	}

	kill(t, all[0].config, syscall.SIGQUIT) // then Go's runtime writes to the log what all goroutines do
	if old, err := os.ReadFile(log + ".1"); err != nil || !bytes.Equal(old, full) {
		t.Errorf("node.log.1 differs from the old log of %d bytes: it has %d bytes (error: %v)", len(full), len(old), err)
	}
	if now := readLog(t, all[0].config); !strings.Contains(now, "initial configuration") || !strings.Contains(now, "SIGQUIT: quit") || strings.Contains(now, "for a year") {
		t.Errorf("the new log of kyiv must have \"initial configuration\" and \"SIGQUIT: quit\", but no old messages; it has %d bytes, and begins with %.300s", len(now), now)
	}
	if info, err := os.Stat(log); err != nil {
		t.Error(err)
	} else if info.Mode().Perm() != 0o600 {
		t.Errorf("the new log of kyiv has the mode %v, want -rw-------", info.Mode())
	}

	// The other capitals run already, and would not learn a new port of kyiv. So parley up must not
	// choose a new port.
	all[0].config.Raft.Listen = taken[0]
	if err := all[0].config.Save(all[0].config.Folder()); err != nil {
		t.Fatal(err)
	}
	if _, stderr := runParley(t, 3, "up", "--data", folder, "--detach"); !strings.Contains(stderr, "parley down --data "+folder) {
		t.Errorf("parley up while another process uses a port of kyiv and other capitals run: got %s, want the command that stops the capitals", stderr)
	}
}

// TestOneCapitalHangs checks that commands still work if one of three capitals hangs, and do not
// report that a majority is missing.
func TestOneCapitalHangs(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	t.Cleanup(func() { runParley(t, 0, "down", "--data", folder) })
	runParley(t, 0, "up", talks, "--data", folder, "--detach")
	c, _ := openCluster(t, folder)
	runOnCluster := func(status int, args ...string) string {
		t.Helper()
		out, stderr := runParley(t, status, append(args, "--data", folder, "--wait", "90s")...)
		text := strings.ReplaceAll(strings.ToLower(out+stderr), "may fail: a quorum takes 2 of 3", "")
		if strings.Contains(text, "quorum") || strings.Contains(text, "majority") {
			t.Errorf("parley %s mentions a majority, although at most one of three capitals hangs: %s", strings.Join(args, " "), text)
		}
		return out + stderr
	}
	runOnCluster(0, "propose", "truce", "--as", "london")
	runOnCluster(0, "chair", "moscow")
	wantTruce := func(command string) {
		t.Helper()
		if out := runOnCluster(0, command); !strings.Contains(out, "truce") {
			t.Errorf("parley %s does not show the plan truce: %s", command, out)
		}
	}
	sendSignal(t, configOf(c, "kyiv"), sigStop) // without --as, commands ask kyiv first
	if out := strings.Join(strings.Fields(runOnCluster(0, "status")), " "); !strings.Contains(out, "truce") || !strings.Contains(out, "Kyiv does not answer, although its process runs") {
		t.Errorf("parley status while kyiv hangs: got %s, want the plan truce and a note about kyiv's process", out)
	}
	wantTruce("record")
	runOnCluster(0, "backup", "-o", filepath.Join(t.TempDir(), "backup"))
	sendSignal(t, configOf(c, "kyiv"), sigCont)

	sendSignal(t, configOf(c, "moscow"), sigStop) // the leader
	wantTruce("plans")
	if out := runOnCluster(2, "chair", "moscow"); !strings.Contains(out, "moscow is down") {
		t.Errorf("parley chair does not report that moscow is down: %s", out)
	}
	if _, stderr := runParley(t, 0, "up", "--data", folder, "--detach"); !strings.Contains(stderr, "moscow does not answer") {
		t.Errorf("parley up while moscow hangs: got %q on standard error, want a note about moscow's process", stderr)
	}
	sendSignal(t, configOf(c, "moscow"), sigCont)

	sendSignal(t, configOf(c, "kyiv"), sigStop)
	if _, stderr := runParley(t, 0, "down", "--data", folder); strings.Contains(stderr, "killed") {
		t.Errorf("parley down had to kill a capital: %s", stderr)
	}
}

func TestUpInMemory(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	up := startParley(t, "up", talks, "--data", folder, "--dev", "--no-page")
	up.waitFor(ready)
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "in memory")
	if got := statements(t, all[2]); got != "in memory" {
		t.Errorf("moscow has the statements %q, want \"in memory\"", got)
	}
	checkLivePage(t, all[1], all[0])
	for _, config := range c.Configs {
		if _, err := os.Stat(config.DataFolder()); err == nil {
			t.Errorf("%s has a data folder, although its record is in memory", config.Capital)
		}
	}
	runParley(t, 0, "down", "--data", folder)
	up.waitForExit(0)

	home := t.TempDir()
	cmd := parleyCommand(t, ".", "up", talks, "--dev")
	cmd.Env = append(os.Environ(), "TMPDIR="+home)
	up = startCommand(t, cmd)
	up.waitFor(ready)
	up.interrupt()
	up.waitForExit(0)
	if left, err := os.ReadDir(home); err != nil || len(left) > 0 {
		t.Errorf("parley up --dev has left temporary files: %v (error: %v)", left, err)
	}
}

func TestUpAndNodeErrors(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	runParley(t, 0, "init", talks, "-o", folder)
	if _, stderr := runParley(t, 2, "up", "one-month-truce", "--data", folder); !strings.Contains(stderr, "has the cluster talks") {
		t.Errorf("parley up one-month-truce in the folder of the cluster talks: got %s, want an error that names talks", stderr)
	}
	text, err := os.ReadFile(talks)
	if err != nil {
		t.Fatal(err)
	}
	changed := filepath.Join(t.TempDir(), "talks.yaml")
	if err := os.WriteFile(changed, bytes.Replace(text, []byte("window: 90000d"), []byte("window: 6d"), 1), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, stderr := runParley(t, 2, "up", changed, "--data", folder); !strings.Contains(stderr, "or on another version of the scenario") {
		t.Errorf("parley up with a changed scenario: got %s, want an error about another version", stderr)
	}
	c, _ := openCluster(t, folder)
	for name, address := range map[string]string{"Raft": c.Configs[1].Raft.Listen, "interface": c.Configs[1].API.Listen} {
		taken, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		_, stderr := runParley(t, 3, "node", "--config", filepath.Join(folder, "london", "config.json")) // parley up would choose another port
		if !strings.Contains(stderr, "london") || !strings.Contains(stderr, address) || !strings.Contains(stderr, "another process has that port") {
			t.Errorf("parley node for london, while another process has london's %s port: got %s, want an error with london, %s and \"another process has that port\"", name, stderr, address)
		}
		if err := taken.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// TestNodeAlone checks that a capital serves its page before the conference is founded, and that a
// capital with --with-parent ends when its standard input ends.
func TestNodeAlone(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	runParley(t, 0, "init", talks, "-o", folder)
	cmd := parleyCommand(t, ".", "node", "--config", filepath.Join(folder, "kyiv", "config.json"), "--with-parent", "--log-format", "json", "--page")
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	node := startCommand(t, cmd)
	node.waitFor("kyiv: listening on https://127.0.0.1:")
	answer, err := http.Get(node.address())
	if err != nil {
		t.Fatal(err)
	}
	_ = answer.Body.Close()
	if answer.StatusCode != http.StatusOK || answer.Header.Get("Referrer-Policy") != "no-referrer" {
		t.Errorf("the page: got %s and the header %v, want 200 and Referrer-Policy: no-referrer", answer.Status, answer.Header)
	}
	if err := stdin.Close(); err != nil {
		t.Error(err)
	}
	node.waitForExit(0)
}
