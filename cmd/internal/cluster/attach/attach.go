// Package attach runs a scenario on a cluster that is already running. A log cannot be undone, so the package first
// plays the file in the simulator, and refuses what would not mean the same on the cluster. It plays no step, judges
// no expectation and reads no flag.
package attach

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/launch"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/cmd/internal/cluster/processes"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// target is a cluster, with the file that is to run on it.
type target struct {
	*connect.Session
	e          *console.Env
	conference *host.Conference
	source     *inputs.Source
	seed       int64

	state       *terms.State   // before the run; nil if the record cannot be read
	rehearsed   *sim.Report    // of the simulator, with the scenario as the cluster gets it
	horizon     terms.Duration // of that scenario, without the margin
	isOpenEnded bool           // see sim.LiveCluster

	knownFaults int // how many faults the cluster's notes have, unless somebody else adds one

	reasons []string // why the file cannot run on this cluster, each with a way on
	trouble string   // why no file can run until the cluster is repaired
}

var errLocked = errors.New("another script has locked the cluster")

func open(e *console.Env, folder string, source *inputs.Source, seed int64) (*target, error) {
	if _, err := os.Stat(folder); errors.Is(err, os.ErrNotExist) {
		return nil, connect.NoCluster(folder)
	}
	conference, err := host.OpenConference(folder)
	if err != nil {
		return nil, err
	}
	session, err := connect.SessionOf(conference)
	if err != nil {
		return nil, err
	}
	session.UseKeysOf(session.Configs)
	session.StayIn(session.Configs...)
	session.Reader = session.Interfaces(session.Peers...)
	return &target{Session: session, e: e, conference: conference, source: source, seed: seed}, nil
}

// CanRun reports whether [Run] would accept a file now. It changes nothing.
func CanRun(ctx context.Context, e *console.Env, folder string, source *inputs.Source) bool {
	if unplayable(source.Scenario) != nil { // that saves the simulations
		return false
	}
	t, err := open(e, folder, source, source.Seed)
	if err != nil {
		return false
	}
	defer t.Close()
	return t.check(ctx) == nil
}

// Run plays a file on the cluster in a folder. Once it may have changed the cluster, it also says how it has left it.
func Run(ctx context.Context, e *console.Env, folder string, source *inputs.Source, seed int64) (*sim.Report, string, error) {
	t, err := open(e, folder, source, seed)
	if err != nil {
		return nil, "", fmt.Errorf("%s\n%w", cannotRun(source, folder), err)
	}
	defer t.Close()
	held, err := lock(folder)
	if errors.Is(err, errLocked) { // the record and the faults are changing, so only the file can be judged
		t.refuse("Another script is running on this cluster. Wait for it to end, or stop it with Ctrl-C.")
		t.checkFile()
		return nil, "", t.refusal()
	}
	if err != nil {
		return nil, "", fmt.Errorf("%s\nCannot lock the directory: %w", cannotRun(source, folder), err)
	}
	defer func() { _ = held.Close() }() // nothing was written to it
	bar := e.NewProgress("running", 1)
	defer bar.Done()
	err = t.check(ctx)
	if errors.Is(err, context.Canceled) {
		return nil, "", &console.Failure{
			Status: sim.StatusUnknown, Text: "interrupted before the first step. Nothing was changed.",
		}
	}
	if err != nil {
		return nil, "", err
	}
	before := host.SkippedIn(t.Configs)
	r, err := t.play(ctx, func(part float64) { bar.Set(0, part) })
	return r, t.aftermath(context.WithoutCancel(ctx), before, err == nil), err
}

// attachable is what the world of package processes offers to this package alone.
type attachable interface {
	Attach(c *host.Conference, before *terms.State, start host.StartOptions,
		note func(f *model.Fault, lost *sim.Played, length int, down, noQuorum []string)) sim.World
}

// attachedWorld is the world that Attach returns.
type attachedWorld interface {
	sim.World
	Finished() []sim.Item
}

func (t *target) play(ctx context.Context, progress func(part float64)) (*sim.Report, error) {
	start := launch.StartOptions(t.e, true, launch.LastLogLevel(t.Config))
	t.knownFaults = t.notedFaults()
	options := sim.Options{On: sim.Cluster, Seed: &t.seed}
	var world attachedWorld
	options.World = func(r *sim.Run) sim.World {
		world = processes.World(nil)(r).(attachable).Attach(t.conference, t.state, start, t.note).(attachedWorld)
		return world
	}
	// Events take real time, and days do not. Each adds about one item to the timeline, which only a pause can read.
	items := 0
	options.Progress = func(_, _ float64) {
		items++
		progress(min(0.99, float64(items)/float64(len(t.rehearsed.Timeline)+1)))
	}
	options.Pause = func(p *sim.Pause) error {
		items = max(items, len(p.Report.Timeline))
		if t.notedFaults() > t.knownFaults { // the nodes no longer show a fault that has been repaired
			return errors.New("somebody else injected a fault during the run")
		}
		return nil
	}
	r, err := sim.PlayVariant(ctx, t.rehearsed.Scenario, options)
	if err != nil {
		return nil, t.unfinished(err, world.Finished())
	}
	r.Live.Shift = int64(r.Scenario.Start - t.source.Start)
	r.Scenario.Horizon = t.horizon
	r.Live.Directory, r.Live.OpenEnded = t.Folder, t.isOpenEnded
	r.Live.EarlierPlans = console.NamesOf(t.state.Plans(), func(p terms.PlanView) string { return p.ID })
	r.Live.Differences = explainDifferences(r, t.rehearsed)
	return r, nil
}

// note keeps a fault or a lost move as the typed commands do, for parley plan and parley record --keep.
func (t *target) note(f *model.Fault, lost *sim.Played, length int, down, noQuorum []string) {
	now := connect.ClockOf(t.Config)
	n := &notes.Note{
		Time: t.stepTime(now), Ended: now, History: t.state.History(), Length: uint64(length),
		Fault: f, Down: down, NoQuorum: noQuorum,
	}
	if lost != nil {
		lost.Time = n.Time
		n.Move, n.Queued = &lost.Move, !lost.GivenUp
	}
	if err := notes.Add(t.Folder, n); err != nil {
		t.e.PrintErr(`parley: warning: cannot log this step, so "parley record --keep" will not include it: %v`, err)
	} else if isFault(f) {
		t.knownFaults++
	}
}

// stepTime returns the time of the present step, to which the run has skipped. The clocks have run on since then.
// If that was long ago, the nodes date the step's moves by their clocks, and so does stepTime.
func (t *target) stepTime(now terms.Instant) terms.Instant {
	if to := host.SkippedIn(t.Configs).To; to <= now && now.Sub(to) < notes.MaxBackdating {
		return to
	}
	return now
}

func isFault(f *model.Fault) bool { return f != nil && !f.Kind.Repairs() }

func (t *target) notedFaults() (count int) {
	all, _ := notes.Read(t.Folder) // those that can be read still count
	for _, n := range all {
		if isFault(n.Fault) {
			count++
		}
	}
	return count
}

// aftermath says how a run has left the cluster.
func (t *target) aftermath(ctx context.Context, before host.Skip, isFinished bool) (lines string) {
	skipped := host.SkippedIn(t.Configs).Seconds - before.Seconds
	switch {
	case skipped > 0 && isFinished:
		lines = fmt.Sprintf("The run set the clocks of %s ahead by %s.\n", t.Folder, report.Ahead(skipped))
	case skipped > 0: // somebody else may have skipped too
		lines = fmt.Sprintf("The clocks of %s were set ahead by %s during the run.\n", t.Folder, report.Ahead(skipped))
	}
	if isFinished && len(t.state.Plans()) > 0 {
		lines += "The report leaves out the cluster's earlier plans. For all terms in force, and any contradictions, run " +
			t.Command("terms") + ".\n"
	}
	if !isFinished {
		lines += "The run did not finish, and any moves that it made stay. To list them, run " +
			t.Command("record", "--local") + ".\n"
	}
	ctx, cancel := context.WithTimeout(ctx, connect.DefaultWait)
	defer cancel()
	return lines + t.faults(t.AwaitNetwork(ctx, (*host.Network).Settled))
}

// faults names the faults of the cluster, and their repairs.
func (t *target) faults(n *host.Network) string {
	return t.LinesText(n) + t.ImpairedText(n) + t.DownText(n)
}
