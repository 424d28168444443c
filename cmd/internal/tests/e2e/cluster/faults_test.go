//go:build unix && !short

package cluster

import (
	"io"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
)

func TestACutOffCapitalIsToldSo(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "chair north")
	m.Want(0, "say before --as south")

	// South still hears the leader, so only a look at its lines shows what is wrong.
	_, all := openCluster(t, m.Folder)
	if !all[1].config.KeepsTime {
		t.Error("a conference that allows faults no longer keeps time")
	}
	if err := all[1].client.CauseFault(t.Context(), api.Fault{Do: api.FaultCut}); err != nil {
		t.Fatal(err)
	}
	if got := m.Eventually(3, "say Hello --as south", "South's node is running but cannot reach a quorum", "parley heal"); strings.Contains(strings.ToLower(got), "start") {
		t.Errorf("all capitals run, but the advice is to start some: %s", got)
	}
	m.Eventually(0, "status", "south - cut-off", "Broken links: south | north, isle.")
	m.Eventually(0, "status --json", `"cut_off": true`)
	m.Want(3, "chair south", "cannot reach north and isle")

	sendSignal(t, all[2].config, syscall.SIGSTOP)
	m.Eventually(3, "isolate south", "only partly applied", "isle has not confirmed")
	m.Want(0, "crash everyone", "No nodes are running")
	for _, wait := range []string{"1ns", "100ms"} { // the time can be over before the first attempt
		m.Want(3, "say Hello --as isle --json --wait "+wait, `"may_be_recorded": false`, "parley restart")
	}
	m.Want(3, "crash leader", "has no leader")
	m.Want(0, "restart", "Restarted: north, south and isle.", "Quorum: north and isle;", "Cannot reach a quorum to commit moves: south.")
	m.Want(0, "heal", "Quorum: north, south and isle;")
	m.Want(0, "record --at south", "South says: “before”")
}

func TestPlansTellADenialAfterTheEnd(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.UpDetached(t, "north", "south")
	m.Want(0, "propose truce --as north")
	m.Want(0, "consent truce --as south")
	m.Want(0, "report shots --of truce --against south --as north")
	m.Want(1, "object shots --as south")
	m.Want(0, "plans", "North accuses South of a violation: “shots”. South denies it.")
}

// TestLinesThatPreventAnElection leaves direct lines to a quorum only to a capital that has missed a move.
func TestLinesThatPreventAnElection(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("NOT RUN: five nodes that cannot elect a leader (-short)")
	}
	m := harness.UpDetached(t, fiveCapitals...)
	m.Want(0, "chair north")
	m.Want(0, "isolate hill")
	m.Want(0, "propose truce --as north")
	m.Want(0, "plan truce", "Hill none its node is now partitioned")
	m.Want(0, "say more --as north") // with it, followers learn that the proposal is committed
	m.Want(0, "partition north south isle lake")
	m.Want(0, "crash north") // otherwise its last message as the leader could still reach hill
	m.Want(0, "restart")
	want := []string{"leader can be elected", "(hill) is missing log entries", "parley heal"}
	m.Want(0, "heal hill", want...)
	m.Want(0, "heal hill --json", `"can_record": []`)
	m.Eventually(0, "status", want...)
	m.Eventually(3, "leader", want...)
	m.Eventually(3, "plans", want...)
	if got := m.Eventually(3, "say Hello --as south", want...); strings.Contains(got, "--wait") {
		t.Errorf("waiting cannot help, but is advised: %s", got)
	}
	m.Want(0, "crash lake")
	m.Eventually(3, "leader", "Down: lake", "parley heal")
	m.Want(0, "heal")
	m.Want(2, "chair lake", "lake's node is not responding", "parley restart")
	m.Want(0, "say Hello --as south")
}

// TestARealPartitionIsFound sends all of south's messages, and those to it, to a port that never answers.
func TestARealPartitionIsFound(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("NOT RUN: a partition without simulated faults (-short)")
	}
	m := harness.UpDetached(t, "north", "south", "isle")
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = silent.Close() }()
	configs, err := host.Configs(m.Folder)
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
	m.Want(0, "restart") // parley up would correct the addresses
	m.Eventually(3, "say Hello --as south", "South's node is running but cannot reach a quorum", "Check the network")
	m.Eventually(0, "status", "south - cut-off", "Check the network")
}

func TestFaultsMustBeAllowed(t *testing.T) {
	t.Parallel()
	m, file := harness.NewLocalCluster(t, "north", "south", "isle")
	harness.RunParley(t, 0, "init", file, "--share-unlisted", "-o", m.Folder)
	for _, command := range []string{"crash north", "restart", "isolate north", "cut north south", "partition north south,isle", "heal"} {
		m.Want(2, command, "does not allow faults", `"chaos": true`)
	}
	m.Want(2, "cut north", `use "isolate"`)
	m.Want(2, "partition north,south", "two or more sides")
}

// TestFaultsWhileUpWatches crashes all capitals of a parley up that is not detached.
func TestFaultsWhileUpWatches(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	for _, flag := range []string{"--dev", "--dev=false"} {
		m, file := harness.NewLocalCluster(t, "north", "leader")
		up := harness.StartParley(t, "up", file, "--data", m.Folder, "--no-page", flag)
		up.WaitFor(ready)
		m.Want(0, "say before --as north")
		if got := m.Want(0, "crash north leader", "Crashed: north and leader."); strings.Contains(got, "The leader was") {
			t.Errorf("a capital has the id leader, but the word was taken for the leader: %s", got)
		}
		up.WaitFor("leader: down")
		m.Want(0, "restart everything")
		m.Want(0, "record", "North says: “before”")
		up.Interrupt()
		up.WaitForExit(0)
		m.Want(3, "status")
	}
}

func TestViewOnAPort(t *testing.T) {
	t.Parallel()
	places, err := host.Loopback([]string{"page"})
	if err != nil {
		t.Fatal(err)
	}
	_, port, _ := net.SplitHostPort(places["page"].API.Address())
	_, file := harness.NewLocalCluster(t, "north")
	view := harness.StartParley(t, "view", file, "--port", port, "--no-open")
	view.WaitFor("http://127.0.0.1:" + port + "/")
	answer, err := http.Get(view.Output[0])
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = answer.Body.Close() }()
	if body, _ := io.ReadAll(answer.Body); !strings.Contains(string(body), "North") {
		t.Errorf("the page does not show the run: %.200s", body)
	}
	if _, stderr := harness.RunParley(t, 2, "view", file, "--port", port, "--no-open"); !strings.Contains(stderr, "choose another port") {
		t.Errorf("a busy port gives the error %q, want advice", stderr)
	}
}

// BenchmarkMoveAfterHeal measures the time from the start of parley heal until the capital that was
// cut off has recorded a move. The others have recorded one meanwhile.
func BenchmarkMoveAfterHeal(b *testing.B) {
	for _, cut := range []time.Duration{time.Second, time.Minute} {
		b.Run(cut.String(), func(b *testing.B) {
			m := harness.UpDetached(b, "north", "south", "isle", "lake", "hill")
			var slowest time.Duration
			for i := 0; b.Loop(); i++ {
				b.StopTimer()
				m.Want(0, "chair north")
				m.Want(0, "isolate south")
				m.Want(0, "say meanwhile --as north")
				time.Sleep(cut)
				b.StartTimer()
				began := time.Now()
				m.Want(0, "heal")
				m.Want(0, "say back"+strconv.Itoa(i)+" --as south")
				slowest = max(slowest, time.Since(began))
			}
			b.ReportMetric(slowest.Seconds(), "slowest-s")
		})
	}
}

func TestRestartKeepsTheLogLevel(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north", "south", "isle")
	for _, level := range []string{"error", "info"} {
		w.Up("talks", w.Scenario, "--log-level", level)
		w.At("talks").Want(0, "crash isle")
		w.Delete("talks", "isle", host.LogFile)
		w.At("talks").Want(0, "restart")
		w.Down("talks")
		log, err := os.ReadFile(w.Path("talks", "isle", host.LogFile))
		w.Check(err)
		if hasInfo := strings.Contains(strings.ToLower(string(log)), "\tinfo\t"); hasInfo != (level == "info") {
			t.Errorf("with the level %s, the restarted node logs:\n%s", level, log)
		}
	}
}

func TestASlowFollowerIsNotCutOff(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "chair north")
	const slow = "Too slow for Raft's elections and heartbeats"
	told := m.Want(0, "slow isle --by 300ms", slow) + m.Want(0, "status") + m.Want(0, "status --json")
	m.Want(0, "say late --as isle")
	for _, wrong := range []string{"cut-off", "cut_off", "unreachable", "Broken links", "Cannot reach a quorum"} {
		if strings.Contains(told, wrong) {
			t.Errorf("isle has committed a move, but the output has %q: %s", wrong, told)
		}
	}
	harness.WantText(t, told, `"slow": [`)
	m.Want(3, "chair isle", "too slow")
}

func TestSlowLinksBetweenAllNodes(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	told := m.Want(0, "slow everything --by 250ms", "Moves may fail") + m.Want(0, "status", "Moves may fail")
	for _, wrong := range []string{"cannot be committed", "cut-off", "too slow for elections and commits"} {
		if strings.Contains(told, wrong) {
			t.Errorf("moves can still be committed, but the output has %q: %s", wrong, told)
		}
	}
	m.Want(0, "slow everything --by 600ms", "Moves cannot be committed")
	m.Want(0, "status --json", `"cut_off": true`, `"slow": [`)
	m.Eventually(3, "say late --as isle", "too slow: north and south", "parley heal")
}
