package worker

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"time"

	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
)

// Pool plays jobs in worker processes, and uses each process for many jobs. Only jobs on a cluster
// are played in the calling process. Several goroutines can call Pool's methods at the same time.
type Pool struct {
	worker func() *exec.Cmd // the command of a process that runs [Serve]
	node   []string         // the command of a capital's process, without the path of its config.json

	mu      sync.Mutex    // protects idle
	idle    []*process    // workers that play no job now
	timeout time.Duration // how long a worker may take for its next answer, in real time
}

// defaultTimeout is how long a worker may take for its next answer. After this time, the pool ends
// the process. The time is long, since a run that hangs is usually ended by its own watchdog.
const defaultTimeout = 5 * time.Minute

// exitTime is how long an idle worker may take to exit after Close has closed its standard input.
const exitTime = 2 * time.Second

// NewPool returns an empty pool. The function worker returns the command of a process that runs
// [Serve]. The parameter "node" is the command of a capital's process, for jobs on a cluster. The
// caller must close the pool.
func NewPool(worker func() *exec.Cmd, node []string) *Pool {
	return &Pool{worker: worker, node: node, timeout: defaultTimeout}
}

// process is a running worker.
type process struct {
	*child.Process
	out *json.Encoder // writes jobs to the worker
	in  *json.Decoder // reads its answers
}

// Result is the report of a job, or the error because of which there is no report.
type Result struct {
	Report *sim.Report
	Trace  []byte // the run as a file of package trace; only if Job.Text is set
	Err    error

	messages []byte // see Job.MessagesApart
}

// PlayAll plays all jobs and returns their results in the same order. On a cluster it plays one job
// at a time, otherwise one on each processor. If progress is not nil, several goroutines call it
// with the index of a job and the part of the job that is done, from 0 to 1.
func (p *Pool) PlayAll(ctx context.Context, jobs []Job, progress func(job int, done float64)) []Result {
	if progress == nil {
		progress = func(int, float64) {}
	}
	results := make([]Result, len(jobs))
	next := make(chan int, len(jobs))
	for i := range jobs {
		next <- i
	}
	close(next)
	players := runtime.NumCPU()
	if len(jobs) > 0 && jobs[0].On == sim.Cluster {
		players = 1 // each run has a process for each capital
	}
	var all sync.WaitGroup
	for range min(players, len(jobs)) {
		all.Go(func() {
			for i := range next {
				results[i] = p.play(ctx, &jobs[i], func(done float64) { progress(i, done) })
				progress(i, 1)
			}
		})
	}
	all.Wait()
	return results
}

// Play plays a job.
func (p *Pool) Play(ctx context.Context, j *Job) Result {
	return p.play(ctx, j, func(float64) {})
}

// play plays a job in a worker process. But if the job runs on a cluster, play plays it in this
// process: workers are killed when ctx ends, and a killed worker could not stop the capitals of the
// cluster and delete their folder.
func (p *Pool) play(ctx context.Context, j *Job, progress func(done float64)) Result {
	if err := ctx.Err(); err != nil {
		return Result{Err: err}
	}
	if j.Played != nil {
		return *j.Played
	}
	if j.On == sim.Cluster {
		return j.play(ctx, p.node, progress)
	}
	w, err := p.take()
	if err != nil {
		return Result{Err: fmt.Errorf("cannot start the worker process for the scenario: %w", err)}
	}
	stop := context.AfterFunc(ctx, w.Kill)
	timeout := p.timeout
	if j.Programs && j.Patience > 0 {
		timeout = math.MaxInt64 // slow programs can take any time while no scenario time passes, and each answer has its own limit
	}
	r := w.play(j, timeout, progress)
	if !stop() {
		r.Err = ctx.Err()
	}
	if r.Err != nil {
		w.Kill()
		return r
	}
	r.Report.Scenario = j.Scenario
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle = append(p.idle, w)
	return r
}

// take returns an idle worker, or starts one.
func (p *Pool) take() (*process, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if n := len(p.idle); n > 0 {
		w := p.idle[n-1]
		p.idle = p.idle[:n-1]
		return w, nil
	}
	cmd := p.worker()
	cmd.Env = append(bubble.ChildEnv(), "GOMAXPROCS=1")
	c, err := child.Start(cmd)
	if err != nil {
		return nil, err
	}
	return &process{c, json.NewEncoder(c.Stdin), json.NewDecoder(c.Stdout)}, nil
}

// play makes the worker play a job. After an error, the worker cannot be used again.
func (w *process) play(j *Job, timeout time.Duration, progress func(done float64)) Result {
	watchdog := time.AfterFunc(timeout, w.Kill)
	defer watchdog.Stop()
	err := w.out.Encode(j)
	for {
		var a answer
		if err == nil {
			err = w.in.Decode(&a)
		}
		switch {
		case errors.Is(err, io.EOF), errors.Is(err, os.ErrClosed), errors.Is(err, syscall.EPIPE):
			why := ""
			if !watchdog.Stop() { // the watchdog has killed the process
				why = fmt.Sprintf("Parley killed it after %g minutes without a response: ", timeout.Minutes())
			}
			return Result{Err: fmt.Errorf("the process running the scenario exited: %s%s", why, w.ExitReason())}
		case err != nil:
			return Result{Err: fmt.Errorf("the process running the scenario sent something other than a report: %w", err)}
		case a.Error != "":
			return Result{Trace: a.Trace, Err: errors.New(a.Error), messages: a.Messages}
		case a.Report != nil:
			return Result{Report: a.Report, Trace: a.Trace, messages: a.Messages}
		}
		watchdog.Reset(timeout)
		progress(a.Passed)
	}
}

// Close stops all workers that play no job now.
func (p *Pool) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	var all sync.WaitGroup
	for _, w := range p.idle {
		all.Go(func() { w.Stop(exitTime) })
	}
	all.Wait()
	p.idle = nil
}
