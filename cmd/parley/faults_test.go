//go:build unix

package main

import (
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
)

// localCluster is the folder of a conference that parley up has founded.
type localCluster struct {
	t      testing.TB
	folder string
}

// newLocalCluster returns a folder for a conference, and the file of a scenario with these capitals.
func newLocalCluster(t testing.TB, ids ...string) (m localCluster, file string) {
	dir := t.TempDir()
	file = filepath.Join(dir, "faults.yaml")
	if err := os.WriteFile(file, []byte("scenario: faults\ncapitals: ["+strings.Join(ids, ", ")+"]\nterms: {zone: {choice: [narrow, wide]}}\nprocedures: {signing: {stages: [{rule: unanimous}]}}\nplans: {truce: {terms: {zone: wide}, collapses_after: 1}}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return localCluster{t, filepath.Join(dir, "talks")}, file
}

func upDetached(t testing.TB, ids ...string) localCluster {
	m, file := newLocalCluster(t, ids...)
	t.Cleanup(func() { _ = parleyCommand(t, ".", "down", "--data", m.folder).Run() })
	runParley(t, 0, "up", file, "--data", m.folder, "--detach")
	return m
}

// try runs a command, and returns its output on one line. Unless the command says otherwise, it has time.
func (m localCluster) try(args ...string) (status int, output string) {
	var out strings.Builder
	line := append([]string{"parley", args[0], "--data", m.folder, "--wait", timeout.String()}, args[1:]...)
	status = commands.Run(m.t.Context(), line, nil, &out, &out)
	return status, strings.Join(strings.Fields(out.String()), " ")
}

// want runs a command, which must end with a status and print some texts.
func (m localCluster) want(status int, command string, texts ...string) string {
	m.t.Helper()
	got, output := m.try(strings.Fields(command)...)
	if got != status {
		m.t.Fatalf("parley %s: exit status %d, want %d: %s", command, got, status, output)
	}
	for _, text := range texts {
		if !strings.Contains(output, text) {
			m.t.Errorf("parley %s has not printed %q, but: %s", command, text, output)
		}
	}
	return output
}

// eventually is like want, for a command that gives up after a time, and that can be repeated without
// harm. No time is enough on every machine, so each try gets twice that of the last.
func (m localCluster) eventually(status int, command string, texts ...string) string {
	m.t.Helper()
	end := time.Now().Add(timeout) // a local read does not wait, so a number of tries would not do
	for wait := time.Second; time.Now().Before(end); wait = min(2*wait, timeout) {
		got, output := m.try(append(strings.Fields(command), "--wait", wait.String())...)
		lacks := func(text string) bool { return !strings.Contains(output, text) }
		if got == status && !slices.ContainsFunc(texts, lacks) {
			return output
		}
	}
	return m.want(status, command, texts...)
}

func TestACutOffCapitalIsToldSo(t *testing.T) {
	t.Parallel()
	m := upDetached(t, "north", "south", "isle")
	m.want(0, "chair north")
	m.want(0, "say before --as south")

	// South still hears the leader, so only a look at its lines shows what is wrong.
	_, all := openCluster(t, m.folder)
	if !all[1].config.KeepsTime {
		t.Error("a conference that allows faults no longer keeps time")
	}
	if err := all[1].client.CauseFault(t.Context(), api.Fault{Do: api.FaultCut}); err != nil {
		t.Fatal(err)
	}
	if got := m.eventually(3, "say Hello --as south", "South is cut off", "parley heal"); strings.Contains(strings.ToLower(got), "start") {
		t.Errorf("all capitals run, but the advice is to start some: %s", got)
	}
	m.eventually(0, "status", "south - cut-off", "Broken links: south | north, isle.")
	m.eventually(0, "status --json", `"cut_off": true`)
	m.want(3, "chair south", "cannot reach north and isle")

	sendSignal(t, all[2].config, syscall.SIGSTOP)
	m.eventually(3, "isolate south", "only partly done", "isle has not confirmed")
	m.want(0, "crash everyone", "No capital runs")
	for _, wait := range []string{"1ns", "100ms"} { // the time can be over before the first attempt
		m.want(3, "say Hello --as isle --json --wait "+wait, `"may_be_recorded": false`, "parley restart")
	}
	m.want(3, "crash leader", "there is no leader")
	m.want(0, "restart", "Restarted: north, south and isle.", "Quorum: north and isle;", "Cut off, so unable to record a move: south.")
	m.want(0, "heal", "Quorum: north, south and isle;")
	m.want(0, "record --at south", "South says: “before”")
}

func TestPlansTellADenialAfterTheEnd(t *testing.T) {
	t.Parallel()
	m := upDetached(t, "north", "south")
	m.want(0, "propose truce --as north")
	m.want(0, "consent truce --as south")
	m.want(0, "report shots --of truce --against south --as north")
	m.want(1, "object shots --as south")
	m.want(0, "plans", "North accuses South: “shots”. South denies it.")
}

// TestLinesThatPreventAnElection leaves direct lines to a quorum only to a capital that has missed a move.
func TestLinesThatPreventAnElection(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("NOT RUN: five nodes that cannot elect a leader (-short)")
	}
	m := upDetached(t, fiveCapitals...)
	m.want(0, "chair north")
	m.want(0, "isolate hill")
	m.want(0, "propose truce --as north")
	m.want(0, "plan truce", "Now partitioned: hill (")
	m.want(0, "say more --as north") // with it, followers learn that the proposal is committed
	m.want(0, "partition north south isle lake")
	m.want(0, "crash north") // otherwise its last message as the leader could still reach hill
	m.want(0, "restart")
	want := []string{"leader can be elected", "(hill) lacks entries", "parley heal"}
	m.want(0, "heal hill", want...)
	m.want(0, "heal hill --json", `"can_record": []`)
	m.eventually(0, "status", want...)
	m.want(3, "leader", want...)
	m.eventually(3, "plans", want...)
	if got := m.eventually(3, "say Hello --as south", want...); strings.Contains(got, "--wait") {
		t.Errorf("waiting cannot help, but is advised: %s", got)
	}
	m.want(0, "crash lake")
	m.want(3, "leader", "Down: lake", "parley heal")
	m.want(0, "heal")
	m.want(2, "chair lake", "lake is down", "parley restart")
	m.want(0, "say Hello --as south")
}

// TestARealPartitionIsFound sends all of south's messages, and those to it, to a port that never answers.
func TestARealPartitionIsFound(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("NOT RUN: a partition without simulated faults (-short)")
	}
	m := upDetached(t, "north", "south", "isle")
	runParley(t, 0, "down", "--data", m.folder)
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = silent.Close() }()
	configs, err := host.Configs(m.folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range configs {
		for i, p := range c.Peers {
			if (c.Capital == "south") != (p.Capital == "south") {
				c.Peers[i].Raft = silent.Addr().String()
			}
		}
		if err := c.Save(c.Folder()); err != nil {
			t.Fatal(err)
		}
	}
	m.want(0, "restart") // parley up would correct the addresses
	m.eventually(3, "say Hello --as south", "South is cut off", "Check the network")
	m.eventually(0, "status", "south - cut-off", "Check the network")
}

func TestFaultsMustBeAllowed(t *testing.T) {
	t.Parallel()
	m, file := newLocalCluster(t, "north", "south", "isle")
	runParley(t, 0, "init", file, "-o", m.folder)
	for _, command := range []string{"crash north", "restart", "isolate north", "cut north south", "partition north south,isle", "heal"} {
		m.want(2, command, "does not allow faults", `"chaos": true`)
	}
	m.want(2, "cut north", "parley isolate")
	m.want(2, "partition north,south", "two sides")
}

// TestFaultsWhileUpWatches crashes all capitals of a parley up that is not detached.
func TestFaultsWhileUpWatches(t *testing.T) {
	t.Parallel()
	for _, flag := range []string{"--dev", "--dev=false"} {
		m, file := newLocalCluster(t, "north", "leader")
		up := startParley(t, "up", file, "--data", m.folder, "--no-page", flag)
		up.waitFor(ready)
		m.want(0, "say before --as north")
		if got := m.want(0, "crash north leader", "Crashed: north and leader."); strings.Contains(got, "The leader was") {
			t.Errorf("a capital has the id leader, but the word was taken for the leader: %s", got)
		}
		up.waitFor("leader: down")
		m.want(0, "restart everything")
		m.want(0, "record", "North says: “before”")
		up.interrupt()
		up.waitForExit(0)
		m.want(3, "status")
	}
}

func TestViewOnAPort(t *testing.T) {
	t.Parallel()
	places, err := host.Loopback([]string{"page"})
	if err != nil {
		t.Fatal(err)
	}
	_, port, _ := net.SplitHostPort(places["page"].API.Address())
	_, file := newLocalCluster(t, "north")
	view := startParley(t, "view", file, "--port", port, "--no-open")
	view.waitFor("http://127.0.0.1:" + port + "/")
	answer, err := http.Get(view.output[0])
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = answer.Body.Close() }()
	if body, _ := io.ReadAll(answer.Body); !strings.Contains(string(body), "North") {
		t.Errorf("the page does not show the run: %.200s", body)
	}
	if _, stderr := runParley(t, 2, "view", file, "--port", port, "--no-open"); !strings.Contains(stderr, "name another port") {
		t.Errorf("a busy port gives the error %q, want advice", stderr)
	}
}

// BenchmarkMoveAfterHeal measures the time from the start of parley heal until the capital that was
// cut off has recorded a move. The others have recorded one meanwhile.
func BenchmarkMoveAfterHeal(b *testing.B) {
	for _, cut := range []time.Duration{time.Second, time.Minute} {
		b.Run(cut.String(), func(b *testing.B) {
			m := upDetached(b, "north", "south", "isle", "lake", "hill")
			var slowest time.Duration
			for i := 0; b.Loop(); i++ {
				b.StopTimer()
				m.want(0, "chair north")
				m.want(0, "isolate south")
				m.want(0, "say meanwhile --as north")
				time.Sleep(cut)
				b.StartTimer()
				began := time.Now()
				m.want(0, "heal")
				m.want(0, "say back"+strconv.Itoa(i)+" --as south")
				slowest = max(slowest, time.Since(began))
			}
			b.ReportMetric(slowest.Seconds(), "slowest-s")
		})
	}
}
