// Package worker plays scenarios in other processes, because in virtual time a process can play only
// one run at a time.
//
// A [Pool] writes a [Job] to the standard input of a process that runs [Serve], and reads answers
// from its standard output. The last answer to a job has the report or an error. Jobs and answers
// are JSON. The process exits when its standard input ends.
package worker

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cluster/processes"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/trace"
)

// Job is one run of one scenario.
type Job struct {
	Scenario *model.Scenario
	Seed     *int64      `json:",omitempty"` // nil means the scenario's own seed
	On       sim.Backend `json:",omitempty"` // where the machines run
	Programs bool        `json:",omitempty"` // run the programs that the scenario names
	Brief    bool        `json:",omitempty"` // leave the timeline and the record out of the report

	Patience time.Duration `json:",omitempty"` // for these programs: see [sim.Options]

	// Text is the text of the scenario's file. If it is set, the result has a trace.
	Text []byte `json:",omitempty"`

	// MessagesApart leaves the messages between machines, and their events, out of Result.Trace: only
	// [ReadRuns] has them. A large run has a million, and JSON for them takes longer than the run.
	MessagesApart bool `json:",omitempty"`

	// Watch keeps the events of the nodes without a trace: see [Result.Events].
	Watch bool `json:",omitempty"`

	Played *Result `json:"-"` // the result, if the same run was played before
}

// answer is a message from a worker. During a run, answers say how much of the scenario time has
// passed. The last answer has the report or an error instead.
type answer struct {
	Passed   float64     `json:",omitempty"` // how much of the scenario time has passed: 0.5 is half of it
	Report   *sim.Report `json:",omitempty"` // only in the last answer; nil if there is an error
	Trace    []byte      `json:",omitempty"` // the run as a file: see package trace
	Messages []byte      `json:",omitempty"` // see Job.MessagesApart and messageLog
	Error    string      `json:",omitempty"` // why there is no report; "" if there was no error
}

// Serve plays one job after another, until its input ends. It also returns after a run that could
// not be finished, because such a run can leave goroutines behind.
func Serve(ctx context.Context, stdin io.Reader, stdout io.Writer) error {
	bubble.EnableSeed()
	// Under a Go that has dropped the setting, runs are still correct, and their reports say Unseeded.
	isTurnedOff := strings.Contains(os.Getenv("GODEBUG"), "randseednop=1")
	if err := bubble.CheckReplay(); err != nil && isTurnedOff {
		return err
	}
	in, out := json.NewDecoder(stdin), json.NewEncoder(stdout)
	for {
		var j Job
		if err := in.Decode(&j); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("cannot read the next job: %w", err)
		}
		r := j.play(ctx, nil, func(passed float64) {
			_ = out.Encode(answer{Passed: passed}) // if this fails, sending the report fails, too
		})
		if r.Err != nil {
			return out.Encode(answer{Trace: r.Trace, Messages: r.messages, Error: r.Err.Error()})
		}
		r.Report.Scenario = nil // the pool has the scenario
		if err := out.Encode(answer{Report: r.Report, Trace: r.Trace, Messages: r.messages}); err != nil {
			return fmt.Errorf("cannot send the report of a job: %w", err)
		}
	}
}

// play plays the job in this process. The parameter "node" is the command that starts a capital.
// Only a job on a cluster needs it.
func (j *Job) play(ctx context.Context, node []string, progress func(passed float64)) Result {
	onProgress, stop := reportProgress(progress)
	defer stop()
	o := sim.Options{On: j.On, Seed: j.Seed, Programs: j.Programs, Patience: j.Patience, World: processes.World(node), Progress: onProgress}
	var apart messageLog
	if j.Watch {
		o.Watch = apart.addEvent
	}
	if j.Text == nil {
		r, err := sim.PlayVariant(ctx, j.Scenario, o)
		return Result{Report: j.shorten(r), Err: err, messages: apart.bytes()}
	}
	run := trace.Run{File: j.Scenario.File, Text: j.Text, Seed: j.Scenario.Seed, On: string(j.On), Scenario: j.Scenario}
	if j.Seed != nil {
		run.Seed = *j.Seed
	}
	var traced bytes.Buffer
	w := trace.NewWriter(&traced, &run)
	if o.Watch, o.Trace = w.Event, w.Message; j.MessagesApart {
		o.Watch, o.Trace = apart.addEvent, apart.addMessage
	}
	if j.On == sim.Cluster {
		o.Trace = nil
	}
	r, err := sim.PlayVariant(ctx, j.Scenario, o)
	err = errors.Join(err, w.Close(r, err))
	return Result{Report: j.shorten(r), Trace: traced.Bytes(), Err: err, messages: apart.bytes()}
}

// shorten removes the timeline and the record of a report if the job is brief.
func (j *Job) shorten(r *sim.Report) *sim.Report {
	if j.Brief && r != nil {
		r.Timeline, r.Record = nil, nil
	}
	return r
}

// reportInterval is the real time between two progress reports of a worker. Most runs are shorter,
// so they report nothing before their result.
const reportInterval = 500 * time.Millisecond

// reportProgress starts a goroutine that calls report from time to time, with the part of the
// scenario time that has passed, such as 0.5. The run must call the function progress, which tells
// the goroutine how much time has passed. The function stop ends the goroutine. The run itself
// cannot choose when to report, because in virtual time it does not see how much real time passes.
func reportProgress(report func(passed float64)) (progress func(done, whole float64), stop func()) {
	var passed atomic.Uint64 // a float64: see math.Float64bits
	end := make(chan struct{})
	var all sync.WaitGroup
	all.Go(func() {
		ticker := time.NewTicker(reportInterval)
		defer ticker.Stop()
		for last := 0.0; ; {
			select {
			case <-end:
				return
			case <-ticker.C:
			}
			if now := math.Float64frombits(passed.Load()); now > last {
				last = now
				report(now)
			}
		}
	})
	return func(done, whole float64) {
			passed.Store(math.Float64bits(min(done/max(whole, 1e-9), 1)))
		}, func() {
			close(end)
			all.Wait()
		}
}
