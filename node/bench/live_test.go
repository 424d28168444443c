package bench_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// These benchmarks measure a conference with the settings of [node.LiveConfig], on disk and with
// TLS. The results depend on the machine.
//
//	go test ./node/bench -run '^$' -bench Processes -benchtime 1x

// liveConference writes the folder of a conference with n capitals, and returns their settings.
func liveConference(b *testing.B, n int) []*host.Config {
	b.Helper()
	charter := &terms.Charter{Conference: "bench", Start: benchStart}
	var ids []string
	for i := range n {
		ids = append(ids, fmt.Sprintf("capital-%d", i+1))
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: ids[i], Name: ids[i], Role: terms.Mediator})
	}
	charter.Procedures = []terms.Procedure{{Name: "all", Stages: []terms.Stage{{Name: "all", Members: ids,
		Rule: terms.Rule{Kind: terms.RuleUnanimous}}}}}
	places, err := host.Loopback(ids)
	if err != nil {
		b.Fatal(err)
	}
	folder := filepath.Join(b.TempDir(), "bench")
	if err := host.Init(folder, charter, places, false); err != nil {
		b.Fatal(err)
	}
	c, err := host.OpenConference(folder)
	if err != nil {
		b.Fatal(err)
	}
	return c.Configs
}

// capitalEnv names an environment variable with the path of a capital's config.json. If this
// variable is set, TestCapitalProcess runs the capital until standard input ends.
const capitalEnv = "PARLEY_BENCH_CAPITAL"

func TestCapitalProcess(t *testing.T) {
	file := os.Getenv(capitalEnv)
	if file == "" {
		t.Skip("only BenchmarkProcesses uses this test")
	}
	c, err := host.LoadConfig(file)
	if err != nil {
		t.Fatal(err)
	}
	h, err := host.Start(context.Background(), c, host.Options{})
	if err != nil {
		t.Fatal(err)
	}
	go func() { // one capital submits 500 moves
		for i := 0; i < 500 && c.Capital == "capital-1"; i++ {
			_, _ = h.Node().Submit(context.Background(), terms.Move{Verb: terms.VerbSay, Time: benchStart, Text: "We are still here."})
		}
	}()
	_, _ = io.Copy(io.Discard, os.Stdin)
	if err := h.Close(context.Background()); err != nil {
		t.Error(err)
	}
}

// BenchmarkProcesses measures the memory of capitals after 500 moves, and their processor time
// while they are idle. Each capital has its own process.
func BenchmarkProcesses(b *testing.B) {
	for _, n := range []int{5, 21} {
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			for b.Loop() {
				measureProcesses(b, n)
			}
		})
	}
}

func measureProcesses(b *testing.B, n int) {
	var pids []int
	for _, c := range liveConference(b, n) {
		file := filepath.Join(c.IdentityFolder(), host.ConfigFile)
		cmd := exec.Command(os.Args[0], "-test.run=^TestCapitalProcess$", "-test.count=1")
		cmd.Env = append(os.Environ(), capitalEnv+"="+file)
		in, err := cmd.StdinPipe()
		if err != nil {
			b.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			b.Fatal(err)
		}
		defer func() {
			_ = in.Close()
			_ = cmd.Wait()
		}()
		pids = append(pids, cmd.Process.Pid)
	}
	time.Sleep(20 * time.Second) // gives the capitals time to elect a leader and record all moves
	before := processorTime(b, pids)
	const idle = 10 * time.Second
	time.Sleep(idle)
	used := processorTime(b, pids) - before
	var resident []float64
	for _, pid := range pids {
		resident = append(resident, residentMiB(b, pid))
	}
	b.ReportMetric(used.Seconds()/idle.Seconds(), "cores/idle")
	b.ReportMetric(slices.Max(resident), "MiB/largest")
}

// processorTime returns the user and system time that processes have used.
func processorTime(b *testing.B, pids []int) (sum time.Duration) {
	b.Helper()
	const tick = 10 * time.Millisecond // the unit of the times in /proc/PID/stat
	for _, pid := range pids {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		if err != nil {
			b.Skip(err)
		}
		fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
		for _, f := range fields[11:13] {
			n, err := strconv.Atoi(f)
			if err != nil {
				b.Fatal(err)
			}
			sum += time.Duration(n) * tick
		}
	}
	return sum
}

func residentMiB(b *testing.B, pid int) float64 {
	b.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		b.Skip(err)
	}
	_, rest, _ := strings.Cut(string(status), "VmRSS:")
	n, err := strconv.Atoi(strings.Fields(rest)[0])
	if err != nil {
		b.Fatal(err)
	}
	return float64(n) / 1024
}

// benchStart is the time of all moves. It lies ahead, because a leader refuses moves that are dated back.
var benchStart = terms.Instant(time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC).Unix())
