//go:build unix

package cluster

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands/scenariocmd"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

func TestLogOfAPartitionedCluster(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "propose truce --as north")
	m.Eventually(0, "plan truce --local --at isle", "OPEN")
	m.Want(0, "isolate isle")
	m.Want(0, "withdraw truce --as north")
	for range 3 {
		m.Want(0, "say more --as south")
	}
	m.Want(0, "snapshot --as south")
	m.Want(0, "log --width 200", "North proposes truce v1", "South says: “more”", "Snapshots: south up to index")
	for id, want := range map[string]terms.Outcome{"North": terms.Withdrawn, "South": terms.Withdrawn, "Isle": terms.Open} {
		m.Eventually(0, "plan truce --local --json --at "+strings.ToLower(id), fmt.Sprintf(`"outcome": %q`, want))
		_, below, _ := strings.Cut(m.Want(0, "log --width 200"), "Plans on")
		if held := regexp.MustCompile(id + `[^:]*: truce v1, (\w+)`).FindStringSubmatch(below); held == nil || held[1] != string(want) {
			t.Errorf("a local read of %s gives %s, but the table says: %s", id, want, below)
		}
	}
	if out := m.Eventually(0, "status", "One more failure would lose the quorum", "truce v1: WITHDRAWN", "parley heal"); strings.Contains(out, "Version") {
		t.Errorf("status names versions that do not differ: %s", out)
	}
	m.Want(0, "log --last 1", "...") // the end of Isle's log is shown, too
	m.Want(0, "log --to 1", "1 ── config ─", "─ 1 1 1 The number under each node")
	for _, command := range []string{"log", "log --to 1"} {
		m.Eventually(0, command, "Logs Isle (cut-off) lacks the last", "the other 2 nodes have the same log")
	}
	m.Want(0, "crash north")
	var shown scenariocmd.ShownLogs
	if err := json.Unmarshal([]byte(m.Want(0, "log --json")), &shown); err != nil {
		t.Fatal(err)
	}
	north, south, isle := shown.Nodes[0], shown.Nodes[1], shown.Nodes[2]
	if north.Read || north.State != host.Down || !south.Read || !isle.Read || south.LastIndex < isle.LastIndex+3 {
		t.Errorf("without a quorum: got %+v", shown.Nodes)
	}
	watch := harness.StartParley(t, "log", "--watch", "--data", m.Folder)
	watch.WaitFor("Not responding: north.")
	m.Want(0, "crash south isle")
	watch.WaitFor("No node is responding.")
	watch.Interrupt()
	watch.WaitForExit(0)
	m.Want(3, "log", "No node is responding")
	m.Want(2, "log --to 0", "an index of 1 or more")
}

// clusterWithMoves starts three nodes whose record has so many statements.
func clusterWithMoves(b *testing.B, moves int64) harness.LocalCluster {
	m := harness.UpDetached(b, "north", "south", "isle")
	_, all := openCluster(b, m.Folder)
	var made atomic.Int64
	var clients sync.WaitGroup
	for i := range 48 {
		clients.Go(func() {
			for made.Add(1) <= moves {
				answer, err := all[i%len(all)].client.Submit(b.Context(), terms.Move{Verb: terms.VerbSay, Text: "hello"})
				if err != nil || answer.Outcome != node.Recorded {
					made.Add(-1)
					host.Pause(b.Context(), 10*time.Millisecond)
				}
			}
		})
	}
	clients.Wait()
	return m
}

// BenchmarkLog runs parley log on a short and a long record in turn.
func BenchmarkLog(b *testing.B) {
	clusters := []harness.LocalCluster{clusterWithMoves(b, 100), clusterWithMoves(b, 100_000)}
	var took [2]time.Duration
	for b.Loop() {
		for i, m := range clusters {
			began := time.Now()
			m.Want(0, "log", "INDEX")
			took[i] += time.Since(began)
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(took[0].Seconds()*1000/float64(b.N), "ms-with-100")
	b.ReportMetric(took[1].Seconds()*1000/float64(b.N), "ms-with-100000")
	b.ReportMetric(float64(took[1])/float64(took[0]), "x")
}

// BenchmarkStoppedPlan measures the processor time of parley plan --local on a stopped cluster with 20,000 moves.
// If PARLEY_BASELINE is the path of another parley, it runs the two in turn, and reports the ratio.
func BenchmarkStoppedPlan(b *testing.B) {
	m := clusterWithMoves(b, 20_000)
	m.Want(0, "propose truce --as north")
	harness.RunParley(b, 0, "down", "--data", m.Folder)
	seconds := func(cmd *exec.Cmd) float64 {
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "truce v1") {
			b.Fatalf("%v: %s", err, out)
		}
		return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	}
	args := []string{"plan", "truce", "--local", "--data", m.Folder}
	var own, baseline float64
	for b.Loop() {
		own += seconds(harness.ParleyCommand(b, ".", args...))
		if program := os.Getenv("PARLEY_BASELINE"); program != "" {
			baseline += seconds(exec.Command(program, args...))
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(own/float64(b.N), "cpu-s")
	if baseline > 0 {
		b.ReportMetric(own/baseline, "of-baseline")
	}
}

// BenchmarkLogOfAFile runs parley run and parley log in turn.
func BenchmarkLogOfAFile(b *testing.B) {
	for _, id := range []string{"one-month-truce", "coalition-of-the-willing"} {
		b.Run(id, func(b *testing.B) {
			var took [2]time.Duration
			for b.Loop() {
				for i, command := range []string{"run", "log"} {
					began := time.Now()
					harness.RunParley(b, 0, command, id)
					took[i] += time.Since(began)
				}
			}
			b.ReportMetric(float64(took[1])/float64(took[0]), "x")
		})
	}
}

func TestATypedMoveAnswersWithItsRowOfTheLog(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	answered := regexp.MustCompile(`^(?:RECORDED|REFUSED): index (\d+ .*?)(?: →.*?)?(?: yes( \d/\d))?$`)
	var want []string
	for _, move := range []string{"propose truce --as north", "say hello --as isle", "object truce --as south",
		"amend truce --set zone=narrow --version 1 --as south", "consent truce --version 1 --as north",
		"consent truce --version 2 --as north", "denounce truce --as south"} {
		out := harness.RunInProcess(t, append(strings.Fields(move), "--data", m.Folder, "--wait", harness.Timeout.String())...).Out
		first, _, _ := strings.Cut(out, "\n")
		row := answered.FindStringSubmatch(strings.Join(strings.Fields(first), " "))
		if row == nil {
			t.Fatalf("%s has no row: %s", move, out)
		}
		want = append(want, `(?m)^[\d: -]*\b`+regexp.QuoteMeta(row[1])+`( →[^/\n]*)?`+row[2]+`( [\d*-]+){3}$`)
	}
	log := harness.RunInProcess(t, "log", "--width", "200", "--data", m.Folder, "--wait", harness.Timeout.String()).Out
	log = regexp.MustCompile(` +`).ReplaceAllString(log, " ")
	for _, row := range want {
		if found := regexp.MustCompile(row).FindAllString(log, -1); len(found) != 1 {
			t.Errorf("the log has %d rows like %s:\n%s", len(found), row, log)
		}
	}
}

func TestLogTellsATimeoutInWords(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "chair north")
	_, all := openCluster(t, m.Folder)
	sendSignal(t, all[2].config, sigStop)
	defer sendSignal(t, all[2].config, sigCont)
	_, out := m.Try("log", "--wait", "300ms")
	harness.WantText(t, out, "Allow more with --wait")
	if regexp.MustCompile(`deadline exceeded|/v1/|dial tcp`).MatchString(out) {
		t.Errorf("got a raw error: %s", out)
	}
}
