package worker

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/trace"
)

// TestMain runs the tests or, if the first argument begins with worker-, a worker process.
func TestMain(m *testing.M) {
	if len(os.Args) < 2 || !strings.HasPrefix(os.Args[1], "worker-") {
		bubble.EnableSeed() // as the command does
		os.Exit(m.Run())
	}
	if strings.Contains(os.Getenv("GODEBUG"), "randseednop") {
		panic("a Go that has dropped randseednop would not start this worker")
	}
	switch os.Args[1] {
	case "worker-plays":
		if err := Serve(context.Background(), os.Stdin, os.Stdout); err != nil {
			panic(err)
		}
	case "worker-panics":
		_, _ = os.Stdin.Read(make([]byte, 1))
		panic("this worker panics")
	case "worker-writes-text":
		fmt.Println("this is no report")
		time.Sleep(time.Hour)
	case "worker-hangs":
		time.Sleep(time.Hour)
	}
}

// newPool returns a pool. The mode says what its workers do, such as worker-hangs: see TestMain.
func newPool(t *testing.T, mode string) *Pool {
	p := NewPool(func() *exec.Cmd { return exec.Command(os.Args[0], mode) }, nil)
	t.Cleanup(p.Close)
	return p
}

func readTruce(t *testing.T) (*model.Scenario, []byte) {
	file, text, err := scenarios.Open("one-month-truce")
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(file, text)
	if err != nil {
		t.Fatal(err)
	}
	return s, text
}

func TestPlayAll(t *testing.T) {
	s, text := readTruce(t)
	want, err := sim.Play(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	jobs := []Job{{Scenario: s}, {Scenario: s, Brief: true}, {Scenario: s, Text: text}}
	done := make([]float64, len(jobs))
	results := newPool(t, "worker-plays").PlayAll(t.Context(), jobs, func(i int, part float64) { done[i] = part })
	for i, r := range results {
		if r.Err != nil {
			t.Errorf("job %d: got the error %v, want none", i, r.Err)
		} else if r.Report.RecordHash != want.RecordHash || r.Report.Status() != want.Status() || r.Report.Scenario != s {
			t.Errorf("job %d: the report has the record hash %x and the status %d; want %x and %d, as without a worker, and the scenario of the job",
				i, r.Report.RecordHash, r.Report.Status(), want.RecordHash, want.Status())
		}
		if brief := jobs[i].Brief; r.Err == nil && (len(r.Report.Timeline) == 0) != brief {
			t.Errorf("job %d: Brief is %v, but the timeline has %d items", i, brief, len(r.Report.Timeline))
		}
		if done[i] != 1 {
			t.Errorf("job %d: the last progress is %v, want 1", i, done[i])
		}
	}
	runs, err := trace.Read("the trace", bytes.NewReader(results[2].Trace))
	if err != nil || len(runs) != 1 || len(runs[0].Messages) == 0 || runs[0].Report.RecordHash != want.RecordHash {
		t.Errorf("the trace of job 2: got the error %v and %d runs, want one run with messages, and the same record as without a worker", err, len(runs))
	}
}

// TestPlayAllUsesAllProcessors checks that PlayAll plays one job on each processor at the same
// time. Each job waits until all have called the progress function.
func TestPlayAllUsesAllProcessors(t *testing.T) {
	s, _ := readTruce(t)
	jobs := make([]Job, runtime.NumCPU())
	for i := range jobs {
		jobs[i] = Job{Scenario: s, Brief: true}
	}
	started, all := make([]sync.Once, len(jobs)), make(chan struct{})
	var left atomic.Int64
	left.Store(int64(len(jobs)))
	newPool(t, "worker-plays").PlayAll(t.Context(), jobs, func(i int, _ float64) {
		started[i].Do(func() {
			if left.Add(-1) == 0 {
				close(all)
			}
		})
		select {
		case <-all:
		case <-time.After(depth.Patience):
			t.Errorf("job %d has waited for a minute, but %d other jobs have not called the progress function", i, left.Load())
		}
	})
}

// TestFailedWorkers checks that each job returns the error of its worker.
func TestFailedWorkers(t *testing.T) {
	s, _ := readTruce(t)
	for mode, want := range map[string]string{
		"worker-panics":      "the process running the scenario exited: exit status 2: panic: this worker panics",
		"worker-writes-text": "the process running the scenario sent something other than a report",
		"worker-hangs":       "the process running the scenario exited: Parley killed it after ",
	} {
		t.Run(mode, func(t *testing.T) {
			p := newPool(t, mode)
			if mode == "worker-hangs" {
				p.timeout = 100 * time.Millisecond
			}
			for _, r := range p.PlayAll(t.Context(), []Job{{Scenario: s}, {Scenario: s}, {Scenario: s}}, nil) {
				if r.Err == nil || !strings.Contains(r.Err.Error(), want) {
					t.Errorf("got the error %v, want one with %q", r.Err, want)
				}
			}
		})
	}
}

func TestPlayAllStopsWithContext(t *testing.T) {
	s, _ := readTruce(t)
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(100*time.Millisecond, cancel) // the results must not depend on this time
	jobs := make([]Job, 50)
	for i := range jobs {
		jobs[i].Scenario = s
	}
	for _, r := range newPool(t, "worker-hangs").PlayAll(ctx, jobs, nil) {
		if !errors.Is(r.Err, context.Canceled) {
			t.Errorf("got the error %v, want context.Canceled", r.Err)
		}
	}
}

func TestMissingProgram(t *testing.T) {
	s, _ := readTruce(t)
	p := NewPool(func() *exec.Cmd { return exec.Command("/nonexistent/parley") }, nil)
	if err := p.Play(t.Context(), &Job{Scenario: s}).Err; err == nil || !strings.Contains(err.Error(), "start the worker process") {
		t.Errorf("got the error %v, want one with \"start the worker process\"", err)
	}
}

// TestJobAsJSON checks that each scenario of the library stays the same in the JSON of a job.
func TestJobAsJSON(t *testing.T) {
	for _, id := range scenarios.All() {
		file, text, err := scenarios.Open(id)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse(file, text)
		if err != nil {
			t.Fatal(err)
		}
		b, err := json.Marshal(Job{Scenario: s})
		if err != nil {
			t.Fatal(err)
		}
		var got Job
		if err := json.Unmarshal(b, &got); err != nil || !reflect.DeepEqual(got.Scenario, s) {
			t.Errorf("%s, written as JSON and read again: got the error %v, want none, and the same scenario", file, err)
		}
	}
}
