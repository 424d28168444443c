package processes

import (
	"context"
	"maps"

	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
)

// standstill is what a paused process had at its pause. It cannot be asked meanwhile.
type standstill struct {
	raft  raftlogs.State
	lines map[line]network.Faults
}

// Pause stops the process with a signal.
func (p *process) Pause() error {
	before := &standstill{raft: p.RaftState(), lines: maps.Clone(p.cluster.lines)}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(p.cluster.run.Context), answerTimeout)
	defer cancel()
	if err := p.capital.config.Pause(ctx); err != nil {
		p.cluster.fail(err)
		return err
	}
	p.paused = before
	p.awake.Load().end()
	return nil
}

// Resume continues the process, and gives it the faults that its lines got meanwhile.
func (p *process) Resume() error {
	before := p.paused
	if err := p.wake(); err != nil {
		return err
	}
	err := p.injectAll(before.lines)
	if err != nil {
		p.cluster.fail(err)
	}
	return err
}

// Resume leaves the lines to package host, through which an attached world changes them.
func (j joined) Resume() error { return j.wake() }

func (p *process) wake() error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(p.cluster.run.Context), answerTimeout)
	defer cancel()
	if err := p.capital.config.Resume(ctx); err != nil {
		p.cluster.fail(err)
		return err
	}
	p.paused = nil
	p.awake.Store(newWakingTime())
	return nil
}

// wakingTime lasts until the next pause. A move under way then loses its answer, as at a crash, and does not hold up the run.
type wakingTime struct {
	context.Context
	end context.CancelFunc
}

func newWakingTime() *wakingTime {
	ctx, end := context.WithCancel(context.Background())
	return &wakingTime{ctx, end}
}
