package cluster

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
)

// clusterWithPlans returns a cluster that has adopted a plan in every 200 moves. Each plan replaces the one before.
func clusterWithPlans(t testing.TB, plans int, statement string) harness.LocalCluster {
	m, _ := harness.NewLocalCluster(t, "north", "south")
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
	harness.RunParley(t, 0, "up", "north", "south", "--data", m.Folder, "--detach")
	_, all := openCluster(t, m.Folder)
	harness.AwaitApplied(t, m.Folder)
	submit := func(by *api.Client, move terms.Move) {
		if a, err := by.Submit(t.Context(), move); err != nil || a.Outcome != node.Recorded {
			t.Errorf("%s %s: %v %s", move.Verb, move.Plan, err, a.Reason)
		}
	}
	for i := 0; i < plans && !t.Failed(); i++ {
		var speakers sync.WaitGroup
		for k := range 198 {
			speakers.Go(func() { submit(all[k%2].client, terms.Move{Verb: terms.VerbSay, Text: statement}) })
		}
		speakers.Wait()
		id := fmt.Sprint("p", i)
		draft := &terms.Draft{Procedure: "talks", Terms: []terms.Setting{{Term: "buffer", Value: terms.Choice(fmt.Sprint(i, " km"))}}}
		if i > 0 {
			draft.Replaces = []string{fmt.Sprint("p", i-1)}
		}
		submit(all[0].client, terms.Move{Verb: terms.VerbPropose, Plan: id, Draft: draft})
		submit(all[1].client, terms.Move{Verb: terms.VerbConsent, Plan: id, Version: 1})
	}
	return m
}

func TestRecordWaitsForASlowReader(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	skipIfShort(t)
	m := clusterWithPlans(t, 6, strings.Repeat("We remain open. ", 10))
	const wait = 5 * time.Second
	cmd := harness.ParleyCommand(t, ".", "record", "--wait", wait.String(), "--data", m.Folder)
	out, err := cmd.StdoutPipe()
	if err != nil || cmd.Start() != nil {
		t.Fatal("the command did not start: ", err)
	}
	_, _ = out.Read(make([]byte, 1))
	time.Sleep(wait) // the slow reader; the first page does not fit into the pipe
	rest, _ := io.ReadAll(out)
	if err := cmd.Wait(); err != nil || !strings.Contains(string(rest), "p5 v1") {
		t.Errorf("%v after %d statements", err, strings.Count(string(rest), "says"))
	}

	whole, last := m.Want(0, "record"), m.Want(0, "record --from 1200")
	if _, rows, _ := strings.Cut(last, " 1200 "); rows == "" || !strings.HasSuffix(whole, rows) {
		t.Errorf("--from gives other rows than the whole record:\n%s", last)
	}
	m.Want(0, "terms", "5 km", "p5 v1")
	m.Want(0, "plan p2", "REPLACED by p3")
}

// nodesOf adds up a number that Linux has about the nodes of a cluster. files is a pattern under /proc/PID.
func nodesOf(b *testing.B, pids []int, files string, number *regexp.Regexp) (sum float64) {
	for _, pid := range pids {
		names, _ := filepath.Glob(fmt.Sprint("/proc/", pid, "/", files))
		for _, name := range names {
			content, _ := os.ReadFile(name)
			if found := number.FindSubmatch(content); found != nil {
				n, _ := strconv.ParseFloat(string(found[1]), 64)
				sum += n
			}
		}
	}
	if sum == 0 {
		b.Fatalf("no node has %s", files)
	}
	return sum
}

func pidsOf(m harness.LocalCluster) (pids []int) {
	for _, x := range m.Status().Capitals {
		pids = append(pids, x.PID)
	}
	return pids
}

// BenchmarkLongRecord gives the processor time of a command and the nodes together with 200,000 moves, and its ratio
// to that with 20,000. If PARLEY_BASELINE is the path of another parley, it also compares the nodes' memory.
func BenchmarkLongRecord(b *testing.B) {
	sizes := []int{100, 1000}
	var clusters []harness.LocalCluster
	var pids [][]int
	for _, plans := range sizes {
		m := clusterWithPlans(b, plans, "hello")
		m.Want(0, "backup -o "+filepath.Join(m.Folder, "all.backup"))
		clusters, pids = append(clusters, m), append(pids, pidsOf(m))
	}
	ranFor, proposed := regexp.MustCompile(`^(\d+)`), 0
	for _, line := range []string{"plan p50", "record --from LAST", "terms", "consent NEW --as south", "propose NEW --set zone=wide --as north",
		"object NEW --as south", "say hello --as north", "plans", "status", "log", "backup -o -", "verify BACKUP", "record"} {
		b.Run(strings.Fields(line)[0], func(b *testing.B) {
			var took [2]float64
			for b.Loop() {
				proposed++
				for i, m := range clusters {
					id := fmt.Sprint("new", proposed)
					if strings.Contains(line, "NEW --as south") {
						m.Want(0, "propose "+id+" --set zone=wide --as north")
					}
					args := strings.Fields(strings.NewReplacer("NEW", id, "LAST", fmt.Sprint(200*sizes[i]-8),
						"BACKUP", filepath.Join(m.Folder, "all.backup")).Replace(line))
					if args[0] != "verify" {
						args = append(args, "--data", m.Folder)
					}
					cmd, before := harness.ParleyCommand(b, ".", args...), nodesOf(b, pids[i], "task/*/schedstat", ranFor)
					if out, err := cmd.CombinedOutput(); err != nil {
						b.Fatalf("%v: %.500s", err, out)
					}
					took[i] += nodesOf(b, pids[i], "task/*/schedstat", ranFor) - before + float64(cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
				}
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(took[1]/1e6/float64(b.N), "cpu-ms")
			b.ReportMetric(took[1]/took[0], "x")
		})
	}
	if baseline := os.Getenv("PARLEY_BASELINE"); baseline != "" {
		b.Run("memory", func(b *testing.B) {
			m, up := clusters[1], []string{"up", "--detach", "--data", clusters[1].Folder}
			afterStart := func(cmd *exec.Cmd) float64 {
				harness.RunParley(b, 0, "down", "--data", m.Folder)
				if out, err := cmd.CombinedOutput(); err != nil {
					b.Fatalf("%v: %s", err, out)
				}
				return nodesOf(b, pidsOf(m), "status", regexp.MustCompile(`VmHWM:\s*(\d+)`))
			}
			for b.Loop() {
				b.ReportMetric(afterStart(harness.ParleyCommand(b, ".", up...))/afterStart(exec.Command(baseline, up...)), "of-baseline")
			}
		})
	}
}
