package processes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
)

// Attach turns a world that is not open yet into one for a cluster that is already running. That cluster must have
// no faults, and the given state. The script must not wipe a disk or hold messages.
//
// Attach is no part of the package's API: only the parley command checks these conditions, and it reaches the method
// through an interface of its own.
func (w *cluster) Attach(c *host.Conference, before *terms.State, start host.StartOptions, note noteFunc) sim.World {
	a := &attached{cluster: w, conference: c, startOptions: start, skip: host.SkippedIn(c.Configs)}
	a.own, a.note = newOwnMoves(before.Sequence()), note
	a.earlierDeadline, _ = before.NextDeadline()
	a.pids = map[string]int{}
	w.inspect = a.own.admit
	return a
}

// attached does what the commands skip, crash, restart, pause and cut do, so the other commands can repair its faults.
// It leaves the cluster as the script has left it.
type attached struct {
	*cluster
	noting
	conference   *host.Conference
	startOptions host.StartOptions
	own          *ownMoves
	skip         host.Skip      // as this run has left it
	pids         map[string]int // by capital: the process that the run has joined

	earlierDeadline terms.Instant // the first of the plans from before the run; 0 if there is none
}

func (w *attached) Open() error {
	for _, config := range w.conference.Configs {
		w.capitals[config.Capital] = &capital{id: config.Capital, config: config}
	}
	for id, c := range w.capitals {
		m, err := w.join(c)
		if err != nil {
			return err
		}
		w.run.Started(id, m)
	}
	return nil
}

func (w *attached) join(c *capital) (sim.Machine, error) {
	p, err := w.connect(c)
	if err != nil {
		return nil, err
	}
	if w.pids[c.id], err = c.config.PID(); err != nil {
		return nil, err
	}
	c.process = p
	p.startFollowing()
	return joined{p, w}, nil
}

// hasEnded reports whether the run must change nothing more. The runner notices that only after the whole step.
func (w *attached) hasEnded() bool { return w.Err() != nil || w.run.Context.Err() != nil }

// change makes a change to the cluster, and finishes it even after Ctrl-C.
func (w *attached) change(do func(context.Context) error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(w.run.Context), startTimeout)
	defer cancel()
	if err := do(ctx); err != nil {
		w.fail(err)
	}
}

// MayReach reports whether the clocks can go to a time without passing a deadline of an earlier plan.
func (w *attached) MayReach(at terms.Instant) bool {
	return w.earlierDeadline == 0 || at < w.earlierDeadline
}

// Advance sets the clocks ahead to a scenario time.
func (w *attached) Advance(to terms.Instant) {
	if !w.MayReach(to) { // the run lasts longer than its simulation did
		w.fail(errors.New("the next step would skip past the deadline of a plan that is not in the file"))
	}
	// Skips are whole seconds. Late in a real second, the leader would record the next one, and delay the step's move.
	untilNextSecond := time.Second - time.Duration(time.Now().Nanosecond())
	if untilNextSecond < time.Second/2 {
		host.Pause(w.run.Context, untilNextSecond)
	}
	w.checkUndisturbed()
	if w.hasEnded() {
		return
	}
	w.change(func(ctx context.Context) (err error) {
		w.skip, err = w.conference.Skip(ctx, func(now terms.Instant) terms.Instant {
			if err := w.checkClocks(); err != nil { // again, now that other skips are locked out
				w.fail(err)
				return now
			}
			return to
		})
		return err
	})
}

func (w *attached) Start(id string) (sim.Machine, error) {
	c := w.capitals[id]
	w.change(func(ctx context.Context) error { return w.conference.Restart(ctx, c.config, w.startOptions) })
	if err := w.Err(); err != nil {
		return nil, err
	}
	return w.join(c)
}

func (w *attached) SetLine(from, to string, faults network.Faults) {
	for _, f := range requests(w.lines[line{from, to}], faults) {
		f.To = []string{to}
		w.change(func(ctx context.Context) error { return w.capitals[from].config.ChangeLines(ctx, f) })
	}
	w.lines[line{from, to}] = faults
}

func (w *attached) Wipe(id string) { w.fail(fmt.Errorf("a script cannot delete %s's data", id)) }

// WaitIdle is called after each step, so it looks for what somebody else has done meanwhile.
func (w *attached) WaitIdle() bool {
	w.checkUndisturbed()
	return false
}

// checkUndisturbed ends the run if the clocks, the nodes or the links are not as the script has left them.
func (w *attached) checkUndisturbed() {
	if w.hasEnded() {
		return
	}
	err := w.checkClocks()
	for _, config := range w.conference.Configs {
		if err == nil {
			err = w.checkNode(w.capitals[config.Capital])
		}
	}
	if err != nil {
		w.fail(err)
	}
}

func (w *attached) checkClocks() error {
	if host.SkippedIn(w.conference.Configs) != w.skip {
		return errors.New("somebody else set the clocks ahead during the run")
	}
	return nil
}

func (w *attached) checkNode(c *capital) error {
	pid, err := c.config.PID()
	if pid != 0 && pid != w.pids[c.id] {
		return fmt.Errorf("somebody else restarted %s's node during the run", c.id)
	}
	if err != nil || c.process == nil {
		return err
	}
	switch isPaused, shouldBe := c.config.Paused(), c.process.paused != nil; {
	case isPaused != shouldBe:
		return fmt.Errorf("somebody else paused, resumed or stopped %s's node during the run", c.id)
	case isPaused:
		return nil
	}
	ctx, cancel := context.WithTimeout(w.run.Context, answerTimeout)
	defer cancel()
	reach, err := c.process.client.Reach(ctx, []string{c.id}) // this lists the faults, and probes no link
	if err != nil {
		return fmt.Errorf("%s's node stopped responding, and the script did not crash it", c.id)
	}
	for _, other := range w.conference.Configs {
		if faultsIn(&reach, other.Capital) != w.lines[line{c.id, other.Capital}] {
			return fmt.Errorf("somebody else changed the link from %s to %s during the run", c.id, other.Capital)
		}
	}
	return nil
}

// faultsIn returns the faults that a node reports for its line to a capital.
func faultsIn(reach *api.Reach, to string) network.Faults {
	faults := network.Faults{Cut: slices.Contains(reach.Blocked, to)}
	for _, f := range reach.Impaired {
		if slices.Contains(f.To, to) {
			delay, _ := time.ParseDuration(f.By) // 0 for a lossy link
			faults.Slow += delay
			faults.Drop += f.Rate
		}
	}
	return faults
}

// Disk returns an empty disk, because a running node locks its own. The report omits the checks that need disks.
func (w *attached) Disk(string) (storage.Stores, error) { return storage.Memory(), nil }

func (w *attached) Stop() {
	w.checkUndisturbed()
	w.Close()
}

func (w *attached) Close() {
	for _, c := range w.capitals {
		if c.process != nil {
			c.process.release()
		}
	}
}

// joined is a process that the run does not own.
type joined struct {
	*process
	w *attached
}

func (j joined) Crash() {
	j.release()
	delete(j.w.pids, j.capital.id)
	j.w.change(func(ctx context.Context) error { return j.w.conference.Crash(ctx, j.capital.config) })
}

// oldestTimestamp is a second less than the age at which a leader refuses the time of a move.
const oldestTimestamp = 4 * time.Second

// Submit gives a move its scenario time. If the clocks have run on too far for that, the node dates the move.
func (j joined) Submit(ctx context.Context, m terms.Move, timeout time.Duration) (node.Receipt, error) {
	version, recordTime := j.w.own.latest(m.Plan)
	if api.LacksVersion(&m) { // the node would take the version that a person last read
		m.Version = version
	}
	m.Time = max(m.Time, recordTime)
	if host.SkippedIn(j.w.conference.Configs).Now().Sub(m.Time.Time()) > oldestTimestamp {
		m.Time = 0
	}
	receipt, err := j.sendOwn(ctx, m, timeout)
	if receipt.Result.Code == terms.RefusedTime && m.Time != 0 {
		m.Time = 0
		return j.sendOwn(ctx, m, timeout)
	}
	return receipt, err
}

func (j joined) sendOwn(ctx context.Context, m terms.Move, timeout time.Duration) (node.Receipt, error) {
	if j.w.hasEnded() {
		return node.Receipt{Outcome: node.Unknown}, node.ErrNotRecorded
	}
	next := j.capital.number.Load() + 1
	j.w.own.begin(&m)
	receipt, err := j.send(ctx, m, timeout)
	if isUnanswered(&receipt, err) {
		receipt.Number = cmp.Or(j.w.own.finishUnanswered(&m), next)
	} else if err := j.w.own.finish(&m, &receipt); err != nil {
		j.w.fail(err)
	}
	return receipt, err
}
