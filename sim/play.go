package sim

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/agent"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/observe/peek"
)

// Backend is where the capitals' machines run.
type Backend string

// The back ends. The comments say where the machines run.
const (
	Virtual Backend = "virtual" // in this process, in virtual time: a month takes milliseconds
	Wall    Backend = "wall"    // in this process, in real time: after a crash, an election takes one to two seconds
	Direct  Backend = "direct"  // nowhere: only the rules are played, without machines and without their faults
	Cluster Backend = "cluster" // each machine in a process of its own, with a disk and TLS, as with the command parley up
)

// Options say how a scenario is played. The zero value can play any scenario in which no program
// plays a capital.
//
// In virtual time, Watch, Trace and Progress must not sleep, and must not wait for a timer or for
// the run: the nodes wait for them, and the clock waits for the nodes. To show a run slowly, collect
// its events, and show them afterwards. If Watch hangs, [Play] gives up after a minute without
// progress, even if its context has ended before, and the error names Watch.
type Options struct {
	On       Backend                   // where the machines run; by default Virtual
	Seed     *int64                    // seed of the random numbers; nil: the seed of the scenario
	Trace    func(network.Message)     // called when a message between machines is sent, held, delivered or lost; never with Cluster or Direct
	Watch    func(Event)               // called for every change of machines, lines and scenario time, never concurrently; never with Direct
	Progress func(done, total float64) // called after each event with the days of scenario time that have passed, and the days of the whole run
	Programs bool                      // allows the scenario's programs to play capitals
	World    func(*Run) World          // makes the machines of a Cluster; only the parley command has such a world

	// Pause is called between two instants of scenario time, and never with Direct. An error ends the run.
	// It may wait only in real time.
	Pause func(*Pause) error

	// Patience is the real time that a program has for each answer, with no limit for all of them
	// together. If it is 0, the limits are those of [agent.DefaultLimits].
	Patience time.Duration

	// Silent reports whether a capital's policy must leave a vote to the script. It can be nil.
	// It does not apply to programs.
	Silent func(capital, plan string, version int, stage string) bool
}

// stuckAfter is the real time without progress after which a run in virtual time is given up. A test shortens it.
var stuckAfter = bubble.DefaultWatchdog

// virtualTurn is full while a call of Play runs in virtual time. Package bubble also lets only one
// such run happen at a time, but a context cannot end that wait.
var virtualTurn = make(chan struct{}, 1)

// runInTurn is [bubble.Run] after all earlier runs in virtual time, unless ctx ends before.
// It asks whether the seed works during its turn, since that question also waits for the run of another call.
func runInTurn(ctx context.Context, o bubble.Options, f func()) (unseeded bool, err error) {
	select {
	case virtualTurn <- struct{}{}:
		defer func() { <-virtualTurn }()
		return !bubble.SeedWorks(), bubble.Run(o, f)
	case <-ctx.Done():
		return false, ctx.Err()
	}
}

// Play plays a scenario. Calls in virtual time wait for each other, since Play changes GOMAXPROCS
// and the random numbers for the whole process while it runs; afterwards, math/rand has a random seed.
// Such a call also adds a setting to GODEBUG, so that the seed reaches Raft: see [bubble.EnableSeed].
// If ctx ends, Play stops playing or waiting, and returns the error of ctx. No process and no folder of
// a cluster is left when it returns. If Play returns an error, the outcome is unknown.
//
// Get the scenario from [scenarios.Parse]. Play returns an error for one that lacks what a run needs,
// and for one that [CheckFormat] or [CheckVetoes] refuses.
func Play(ctx context.Context, s *model.Scenario, o Options) (*Report, error) {
	if checkComplete(s, o.On) == nil {
		onNodes := func(x *model.Scenario) (*Report, error) { return PlayVariant(ctx, x, o.forChecks()) }
		if err := CheckVetoes(ctx, s, onNodes); err != nil {
			return nil, err
		}
	}
	return PlayVariant(ctx, s, o)
}

// forChecks returns the options of the runs that check a file. A run without nodes starts none for its checks.
func (o Options) forChecks() Options {
	if o.On == Direct {
		return Options{On: Direct}
	}
	return Options{}
}

// PlayVariant is [Play] without [CheckVetoes]. It is for a file that has passed that check, and for the changed
// copies that an analysis plays, in which a veto can lose its power.
func PlayVariant(ctx context.Context, s *model.Scenario, o Options) (*Report, error) {
	if err := checkComplete(s, o.On); err != nil {
		return nil, fmt.Errorf("the scenario is incomplete: %w; use scenarios.Parse to get a complete one", err)
	}
	if err := Unsupported(s, o.On); err != nil {
		return nil, err
	}
	if s.Format1 != nil {
		return playChecked(ctx, s, o)
	}
	seed := s.Seed
	if o.Seed != nil {
		seed = *o.Seed
	}
	if o.On == "" {
		o.On = Virtual
	}
	began := time.Now()
	agents, err := startPrograms(s, o)
	if err != nil {
		return nil, err
	}
	defer func() {
		for _, a := range agents {
			a.Close()
		}
	}()
	watchdog := stuckAfter + time.Duration(len(agents))*max(agent.DefaultLimits().Total, o.limits().Answer)
	var report *Report
	var failed error
	var unseeded bool
	stop := ctx.Done() // Done is called here, since a channel that is created in virtual time cannot be used outside
	var alive atomic.Uint64
	var calls watchCalls
	o.Watch = calls.count(o.Watch)
	play := func(inside context.Context) {
		r := newRunner(inside, s, seed, o)
		r.stop, r.alive = stop, &alive
		r.players.assignPrograms(agents)
		peek.Offer(ctx, peek.Run{RaftTime: r.raftTime, Machines: r.machines.watchedMachines})
		report, failed = r.run()
	}
	switch {
	case o.On == Virtual:
		bubble.EnableSeed()
		unseeded, err = runInTurn(ctx, bubble.Options{Seed: seed, Deterministic: true, Watchdog: watchdog, Alive: &alive, MemoryLimit: memoryLimit(o),
			Linger: bubble.DefaultLinger + 2*maxDelay(s)}, func() { play(context.Background()) })
	case o.On == Wall:
		play(ctx)
	case o.On == Direct:
		report, failed = playDirect(ctx, s, seed, o, agents)
	case o.On == Cluster && o.World == nil:
		return nil, errors.New("a run on a cluster needs Options.World; to play on real processes, use parley run --on cluster")
	case o.On == Cluster:
		play(ctx)
	default:
		return nil, fmt.Errorf("unknown back end %q (available: %q, %q, %q, %q)", o.On, Virtual, Wall, Direct, Cluster)
	}
	switch {
	case err != nil && calls.isHanging():
		return nil, errors.Join(errWatchHangs, ctx.Err())
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil:
		return nil, err
	case failed != nil:
		return nil, failed
	}
	report.WallTime = time.Since(began)
	addLogs(report, agents)
	report.Unseeded = unseeded
	return report, nil
}

// maxDelay returns the longest delay that the script of a scenario gives to messages. Messages can
// still be on their way for this long after the end of the run.
func maxDelay(s *model.Scenario) (by time.Duration) {
	for i := range s.Script {
		if f := s.Script[i].Fault; f != nil {
			by = max(by, f.By)
		}
	}
	return by
}

// memoryLimit returns how much memory a run in virtual time fills before it collects garbage, which
// can change the order of its messages. A traced run collects sooner, since its page needs memory, too.
func memoryLimit(o Options) int64 {
	if o.Trace != nil {
		return 384 << 20
	}
	return 0 // the default
}
