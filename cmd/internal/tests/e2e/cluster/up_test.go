package cluster

import (
	"bytes"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

func TestUp(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	up := harness.StartParley(t, "up", harness.Talks, "--data", folder)
	up.WaitFor("Enter moves in another terminal.\nCtrl-C stops the nodes")
	up.WaitFor(": leader")
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "first")
	checkLivePage(t, all[1], all[0]) // all[0] makes the statement "for the page"
	if out, _ := harness.RunParley(t, 0, "up", "--data", folder, "--detach"); !strings.Contains(out, fmt.Sprintf("(PID %d)", up.Cmd.Process.Pid)) {
		t.Errorf("parley up while another parley up runs: got %s, want a note that names process %d", out, up.Cmd.Process.Pid)
	}
	if _, stderr := harness.RunParley(t, 3, "node", "--config", filepath.Join(folder, "kyiv", "config.json")); !strings.Contains(stderr, "kyiv is already running, in process") {
		t.Errorf("parley node for kyiv, which runs already: got %s, want an error that says so", stderr)
	}

	// The leader is killed, and started again.
	leader := leaderOf(t, all[0])
	sendSignal(t, configOf(c, leader), syscall.SIGKILL)
	up.WaitFor(leader + ": down; its process exited: signal: killed")
	settings := filepath.Join(folder, leader, "config.json")
	for _, d := range all {
		if d.config.Capital != leader {
			makeStatement(t, d, "second")
			break
		}
	}
	restarted := harness.StartParley(t, "node", "--config", settings)
	restarted.WaitFor(leader + ": listening on https://")
	up.WaitFor(leader + ": follower")
	restarted.Interrupt()
	restarted.WaitForExit(0)
	up.Interrupt()
	up.WaitForExit(0)
	waitForAllExits(t, c)
	if _, stderr := harness.RunParley(t, 2, "up", "--data", folder, "--dev"); !strings.Contains(stderr, "already has a record") {
		t.Errorf("parley up --dev for a cluster that has a record: got %s, want an error that says so", stderr)
	}

	// parley up continues the conference.
	up = harness.StartParley(t, "up", "--data", folder)
	up.WaitFor(": leader")
	makeStatement(t, all[2], "third")
	for _, d := range all {
		if got := statements(t, d); got != "first, for the page, second, third" {
			t.Errorf("%s has the statements %q, want \"first, for the page, second, third\"", d.config.Capital, got)
		}
	}
	if out, _ := harness.RunParley(t, 0, "down", "--data", folder); out != "stopped talks\n" {
		t.Errorf(`parley down: got %q, want "stopped talks\n"`, out)
	}
	up.WaitForExit(0)
	waitForAllExits(t, c)
}

// TestUpEndsAtTheSecondInterrupt checks that a second Ctrl-C ends parley up at once, even if the
// process of a capital is paused. The capitals must end, too, and the record must not be lost.
func TestUpEndsAtTheSecondInterrupt(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	folder := filepath.Join(t.TempDir(), "talks")
	up := harness.StartParley(t, "up", harness.Talks, "--data", folder)
	up.WaitFor(": leader")
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "before")
	pid, err := all[0].config.PID()
	if err != nil {
		t.Fatal(err)
	}
	sendSignal(t, all[0].config, sigStop)
	up.Interrupt()
	up.WaitFor("stopping")
	interrupts := time.NewTicker(commands.SignalPause)
	defer interrupts.Stop()
	for ended, tooLate := false, time.After(harness.Timeout); !ended; {
		select {
		case <-tooLate:
			t.Fatal("parley up has not ended")
		case <-up.Ended:
			ended = true
		case <-interrupts.C:
			_ = up.Cmd.Process.Signal(os.Interrupt)
		}
	}
	if up.Cmd.ProcessState.Exited() { // it also ends by itself, when it has killed the paused capital
		t.Errorf("parley up was not ended by the second interrupt, but with %v: %s", up.Cmd.ProcessState, &up.Stderr)
	}
	_ = harness.SignalProcess(pid, sigCont) // on Linux, the paused process was killed; on other systems, it ends by itself, but only if it continues
	waitForAllExits(t, c)
	up = harness.StartParley(t, "up", "--data", folder)
	up.WaitFor(ready)
	if got := statements(t, all[0]); got != "before" {
		t.Errorf("the record has the statements %q, want \"before\"", got)
	}
	up.Interrupt()
	up.WaitForExit(0)
}

const handedOver = "transferred leadership" // a log message of the earlier leader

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
	skipVariant(t)
	folder := filepath.Join(t.TempDir(), "talks")
	t.Cleanup(func() { harness.RunParley(t, 0, "down", "--data", folder) })
	if out, _ := harness.RunParley(t, 0, "up", harness.Talks, "--data", folder, "--detach"); !strings.Contains(out, ready) {
		t.Fatalf("parley up --detach: got %s, want %q", out, ready)
	}
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "before")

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
	harness.RunParley(t, 0, "up", "--data", folder, "--detach") // starts only the capital that is down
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
	harness.RunParley(t, 0, "up", "--data", folder, "--detach")
	if out, _ := harness.RunParley(t, 0, "down", "--data", folder); out != "stopped kyiv, london, moscow\n" {
		t.Errorf(`parley down: got %q, want "stopped kyiv, london, moscow\n"`, out)
	}
	waitForAllExits(t, c)
	for _, config := range c.Configs {
		if log := readLog(t, config); config != leader && (strings.Contains(log, handedOver) || strings.Contains(log, "leadership transfer failed")) {
			t.Errorf("%s tried to make another capital the leader, although all were stopped", config.Capital)
		}
	}
	if out, _ := harness.RunParley(t, 0, "down", "--data", folder); out != "no nodes were running in talks\n" {
		t.Errorf(`parley down again: got %q, want "no nodes were running in talks\n"`, out)
	}
}

// TestFolderOfACapitalIsLost checks that the other capitals still start and stop if the folder of
// one capital is lost, and that this capital can come back with a new folder.
func TestFolderOfACapitalIsLost(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	folder := filepath.Join(t.TempDir(), "talks")
	moscow, kept := filepath.Join(folder, "moscow"), filepath.Join(t.TempDir(), "kept")
	t.Cleanup(func() { harness.RunParley(t, 0, "down", "--data", folder) })
	do := func(wantOut, wantErr string, args ...string) {
		t.Helper()
		out, stderr := harness.RunParley(t, 0, append(args, "--data", folder)...)
		if !strings.Contains(out, wantOut) || !strings.Contains(stderr, wantErr) || wantErr == "" && stderr != "" {
			t.Errorf("parley %s: got %s%s, want %q, and the notice %q", strings.Join(args, " "), out, stderr, wantOut, wantErr)
		}
	}
	do("3 capitals", "it is read as format 2", "up", harness.Talks, "--detach")
	c, _ := openCluster(t, folder)
	kill(t, configOf(c, "moscow"), syscall.SIGTERM) // a node of parley up would end with its folder
	harness.StartParley(t, "node", "--config", filepath.Join(moscow, host.ConfigFile)).WaitFor("listening")
	if err := os.Rename(moscow, kept); err != nil {
		t.Fatal(err)
	}
	do("stopped kyiv, london\n", `moscow's node is still running, but its directory is gone. To stop it, run "kill `, "down")
	if err := os.Rename(kept, moscow); err != nil {
		t.Fatal(err)
	}
	kill(t, configOf(c, "moscow"), syscall.SIGTERM)
	if err := os.Rename(moscow, kept); err != nil {
		t.Fatal(err)
	}
	do("2 capitals", "moscow's node is down: its directory is missing from "+folder, "up", "--detach")
	do("", "", "expel", "moscow", "--as", "kyiv")
	do("Moscow is expelled", "", "expel", "moscow", "--as", "london")
	do("2 capitals", "", "up", "--detach")

	if err := os.Rename(kept, moscow); err != nil {
		t.Fatal(err)
	}
	do("moscow   expelled", "", "up", "--detach")
	do("2 capitals", "", "up", "--detach")
	if err := os.RemoveAll(moscow); err != nil {
		t.Fatal(err)
	}
	do("", "created directory", "admit", "moscow", "--as", "kyiv", "--role", "belligerent", "--new-folder", moscow)
	do("Moscow is admitted", "proposed capital", "admit", "moscow", "--as", "london")
	do("3 capitals", "", "up", "--detach")
	do("RECORDED", "", "say", "Back again", "--as", "moscow")
}

// TestMajorityOfRecordsIsLost checks that parley up says how to continue if a majority of the
// capitals has lost its record, and that the commands in this message work.
func TestMajorityOfRecordsIsLost(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	folder := filepath.Join(t.TempDir(), "talks")
	t.Cleanup(func() { harness.RunParley(t, 0, "down", "--data", folder) })
	harness.RunParley(t, 0, "up", harness.Talks, "--data", folder, "--detach")
	c, all := openCluster(t, folder)
	makeStatement(t, all[0], "before")
	statements(t, all[2])
	for _, config := range c.Configs[:2] {
		kill(t, config, syscall.SIGKILL)
		if err := os.RemoveAll(config.DataFolder()); err != nil {
			t.Fatal(err)
		}
	}
	_, stderr := harness.RunParley(t, 3, "up", "--data", folder, "--detach")
	commands := fmt.Sprintf(`run "parley down --data %s", then "parley restore %[1]s --data %[1]s --without kyiv,london", and then "parley up --data %[1]s"`+"\n", folder)
	if strings.Count(stderr, "lost") != 1 || !strings.Contains(stderr, "2 of 3 nodes have lost their record: kyiv, london.") || !strings.Contains(stderr, commands) ||
		!strings.Contains(stderr, "Stopped the nodes that this command had started: kyiv, london\n") {
		t.Errorf("parley up after a majority has lost its record: got %s, want one message that kyiv and london have lost their record and were stopped, with this advice: %s", stderr, commands)
	}
	harness.RunParley(t, 0, "down", "--data", folder)
	harness.RunParley(t, 0, "restore", folder, "--data", folder, "--without", "kyiv,london")
	harness.RunParley(t, 0, "up", "--data", folder, "--detach")
	makeStatement(t, all[0], "after")
	if got := statements(t, all[2]); got != "before, after" {
		t.Errorf("moscow has the statements %q, want \"before, after\"", got)
	}
}

// TestUpWithFullLogsAndBusyPorts checks that parley up begins a new log if the old one is full. If
// another process uses a port, parley up must choose a new port, unless other capitals run.
func TestUpWithFullLogsAndBusyPorts(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	folder := filepath.Join(t.TempDir(), "talks")
	harness.RunParley(t, 0, "init", harness.Talks, "--share-unlisted", "-o", folder)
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
	t.Cleanup(func() { harness.RunParley(t, 0, "down", "--data", folder) })
	_, stderr := harness.RunParley(t, 0, "up", "--data", folder, "--detach")
	for _, address := range taken {
		if !strings.Contains(stderr, "another process is using "+address) {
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
	if _, stderr := harness.RunParley(t, 3, "up", "--data", folder, "--detach"); !strings.Contains(stderr, "parley down --data "+folder) {
		t.Errorf("parley up while another process uses a port of kyiv and other capitals run: got %s, want the command that stops the capitals", stderr)
	}
}

// TestOneCapitalHangs checks that commands still work if one of three capitals hangs, and do not
// report that a majority is missing.
func TestOneCapitalHangs(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	folder := filepath.Join(t.TempDir(), "talks")
	t.Cleanup(func() { harness.RunParley(t, 0, "down", "--data", folder) })
	harness.RunParley(t, 0, "up", harness.Talks, "--data", folder, "--detach")
	c, _ := openCluster(t, folder)
	runOnCluster := func(status int, args ...string) string {
		t.Helper()
		out, stderr := harness.RunParley(t, status, append(args, "--data", folder)...)
		text := strings.ReplaceAll(strings.ToLower(out+stderr), "one more failure would lose the quorum (2 of 3", "")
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
	if out := strings.Join(strings.Fields(runOnCluster(0, "status")), " "); !strings.Contains(out, "truce") || !strings.Contains(out, "kyiv is running but not responding") {
		t.Errorf("parley status while kyiv hangs: got %s, want the plan truce and a note about kyiv's process", out)
	}
	wantTruce("record")
	runOnCluster(0, "backup", "-o", filepath.Join(t.TempDir(), "backup"))
	sendSignal(t, configOf(c, "kyiv"), sigCont)

	sendSignal(t, configOf(c, "moscow"), sigStop) // the leader
	wantTruce("plans")
	if out := runOnCluster(2, "chair", "moscow"); !strings.Contains(out, "moscow's node is not responding") {
		t.Errorf("parley chair does not report that moscow is down: %s", out)
	}
	if _, stderr := harness.RunParley(t, 0, "up", "--data", folder, "--detach"); !strings.Contains(stderr, "moscow is running but not responding") {
		t.Errorf("parley up while moscow hangs: got %q on standard error, want a note about moscow's process", stderr)
	}
	sendSignal(t, configOf(c, "moscow"), sigCont)

	sendSignal(t, configOf(c, "kyiv"), sigStop)
	if _, stderr := harness.RunParley(t, 0, "down", "--data", folder); strings.Contains(stderr, "killed") {
		t.Errorf("parley down had to kill a capital: %s", stderr)
	}
}

func TestUpInMemory(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	up := harness.StartParley(t, "up", harness.Talks, "--data", folder, "--dev", "--no-page")
	up.WaitFor(ready)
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
	harness.RunParley(t, 0, "down", "--data", folder)
	up.WaitForExit(0)

	home := t.TempDir()
	cmd := harness.ParleyCommand(t, ".", "up", harness.Talks, "--dev")
	cmd.Env = append(os.Environ(), "TMPDIR="+home)
	up = harness.StartCommand(t, cmd)
	up.WaitFor(ready)
	up.Interrupt()
	up.WaitForExit(0)
	if left, err := os.ReadDir(home); err != nil || len(left) > 0 {
		t.Errorf("parley up --dev has left temporary files: %v (error: %v)", left, err)
	}
}

func TestUpAndNodeErrors(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	harness.RunParley(t, 0, "init", harness.Talks, "--share-unlisted", "-o", folder)
	if _, stderr := harness.RunParley(t, 2, "up", "one-month-truce", "--data", folder); !strings.Contains(stderr, "contains the cluster talks") {
		t.Errorf("parley up one-month-truce in the folder of the cluster talks: got %s, want an error that names talks", stderr)
	}
	text, err := os.ReadFile(harness.Talks)
	if err != nil {
		t.Fatal(err)
	}
	changed := filepath.Join(t.TempDir(), "talks.yaml")
	if err := os.WriteFile(changed, bytes.Replace(text, []byte("window: 90000d"), []byte("window: 6d"), 1), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, stderr := harness.RunParley(t, 2, "up", changed, "--data", folder); !strings.Contains(stderr, "or a different version of talks") {
		t.Errorf("parley up with a changed scenario: got %s, want an error about another version", stderr)
	}
	c, _ := openCluster(t, folder)
	for name, address := range map[string]string{"Raft": c.Configs[1].Raft.Listen, "interface": c.Configs[1].API.Listen} {
		taken, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		_, stderr := harness.RunParley(t, 3, "node", "--config", filepath.Join(folder, "london", "config.json")) // parley up would choose another port
		if !strings.Contains(stderr, "london") || !strings.Contains(stderr, address) || !strings.Contains(stderr, "the port is in use") {
			t.Errorf("parley node for london, while another process has london's %s port: got %s, want an error with london, %s and \"the port is in use\"", name, stderr, address)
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
	harness.RunParley(t, 0, "init", harness.Talks, "--share-unlisted", "-o", folder)
	cmd := harness.ParleyCommand(t, ".", "node", "--config", filepath.Join(folder, "kyiv", "config.json"), "--with-parent", "--log-format", "json", "--page")
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	node := harness.StartCommand(t, cmd)
	node.WaitFor("kyiv: listening on https://127.0.0.1:")
	answer, err := http.Get(node.Address())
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
	node.WaitForExit(0)
}

func TestUpWarnsOfAPrivateDraftThatCannotBeProposed(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "talks")
	t.Cleanup(func() { harness.RunParley(t, 0, "down", "--data", folder) })
	_, stderr := harness.RunParley(t, 0, "up", fileWith(t, "t.yaml", talksWithALastResort), "--data", folder, "--detach")
	harness.WantText(t, stderr, `private draft "last-resort" cannot be proposed`)
	harness.RunParley(t, 1, "propose", "last-resort", "--as", "north", "--data", folder)
	harness.RunParley(t, 0, "propose", "annex", "--as", "north", "--data", folder)
}
