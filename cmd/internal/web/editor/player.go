package editor

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/trace"
)

// Player plays a scenario on real Raft in virtual time, and returns all that has happened.
type Player func(ctx context.Context, s *model.Scenario, text []byte) (*trace.Run, error)

// LocalPlayer returns a player that plays one scenario at a time in this process. During a run, the
// process can use only one processor, so a program with other work uses package worker instead.
func LocalPlayer() Player {
	var virtual sync.Mutex // held during a run, since only one run at a time can use virtual time
	return func(ctx context.Context, s *model.Scenario, text []byte) (*trace.Run, error) {
		virtual.Lock()
		defer virtual.Unlock()
		run := &trace.Run{File: s.File, Text: text, Seed: s.Seed, On: string(sim.Virtual), Scenario: s}
		pause, paused := make(chan struct{}), make(chan struct{})
		defer close(pause)
		go func() { // the clock of the run is virtual, so only a goroutine outside the run can really wait
			for range pause {
				time.Sleep(time.Nanosecond)
				paused <- struct{}{}
			}
		}()
		var sending sync.Mutex // protects run.Messages
		calls := 0
		r, err := sim.PlayVariant(ctx, s, sim.Options{
			Trace: func(m network.Message) {
				sending.Lock()
				defer sending.Unlock()
				run.Messages = append(run.Messages, m)
			},
			Watch: func(e sim.Event) { run.Events = append(run.Events, e) },
			Progress: func(float64, float64) {
				if calls++; calls%4 == 0 { // a browser can deliver a request to stop only during a pause
					pause <- struct{}{}
					<-paused
				}
			},
		})
		if err != nil {
			return nil, fmt.Errorf("%s did not run to completion: %w", s.File, err)
		}
		run.Report = r
		return run, nil
	}
}

// Run is a run on simulated machines with real Raft.
type Run struct {
	Film    recap.Film     `json:"film"`              // for the page that shows the run
	Moments []recap.Moment `json:"moments,omitempty"` // like Outcome.Moments, but on these machines; nil if the outcome is the same as without machines
	Board   any            `json:"board,omitempty"`   // the same for the page, which draws it instead of the answer to "board"
}

// play plays the scenario of a question on machines.
func (e *Engine) play(ctx context.Context, q *question) (*trace.Run, error) {
	if q.Seed != nil {
		q.s.Seed = *q.Seed
	}
	run, err := e.player(ctx, q.s, []byte(q.Text))
	if err != nil {
		return nil, fmt.Errorf("the simulation failed: %w", err)
	}
	return run, nil
}

// page plays a scenario on machines, and returns the page that shows this run, as one HTML file.
func (e *Engine) page(ctx context.Context, q *question) (map[string]string, error) {
	run, err := e.onNodes(ctx, q)
	if err != nil {
		return nil, err
	}
	var b strings.Builder
	err = e.film(run).Write(&b)
	return map[string]string{"html": b.String()}, err
}

// onNodes returns the run of a question's file, with its expectations, as `parley run` plays it. It is shared, and
// must not be changed.
func (e *Engine) onNodes(ctx context.Context, q *question) (*trace.Run, error) {
	r := q.reading
	s := *r.scenario
	if !r.hasPrograms {
		s.Expect = r.whole.Expect
	}
	whole := &question{Text: q.Text, Seed: q.Seed, s: &s}
	if q.Seed != nil {
		return e.play(ctx, whole)
	}
	r.playing.Lock()
	defer r.playing.Unlock()
	if r.run != nil {
		return r.run, nil
	}
	var err error
	r.run, err = e.play(ctx, whole)
	return r.run, err
}
