// Package processes runs each capital of a scenario as a process, with a folder, keys, TLS and a
// disk, like a real capital. The runner of package sim starts and kills the processes. It makes the
// moves of each capital through the capital's own interface (its HTTP API), and reads the capital's
// state there. The process of a capital applies faults, such as a delay, to the messages that it
// sends to other capitals. Faults do not affect the requests of the runner.
//
// Differences from simulated machines:
//   - If a capital crashes, those of its messages that a fault still holds back are lost.
//   - A capital that restarts gets the faults of its lines some milliseconds after its Raft has
//     started. Until then, its answers to others arrive even if a line is cut.
//   - A paused process loses no messages. It reads them when it resumes, and only then gets new faults of its lines.
//   - The runner cannot see the messages between machines. It does not count them or wait for them.
//   - The checks can read the log of a machine only after the machine has ended, from its disk.
package processes

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/network"
)

// World returns a function for sim.Options.World. The parameter "command" starts a capital's
// process: for example, parley node --config. The path of the capital's config.json is added to it.
func World(command []string) func(*sim.Run) sim.World { return WorldIn("", command, nil) }

// WorldIn is like [World] in a folder of [NewFolder], which one run after another can use. Each calls prepare, unless
// that is nil, when the folder is written and no process runs yet.
func WorldIn(folder string, command []string, prepare func() error) func(*sim.Run) sim.World {
	return func(r *sim.Run) sim.World {
		return &cluster{run: r, command: command, folder: folder, prepare: prepare,
			capitals: map[string]*capital{}, lines: map[line]network.Faults{}, reported: map[election]bool{}}
	}
}

// cluster is a sim.World of real processes. The comments of sim.World explain its methods.
type cluster struct {
	sim.WithNodes

	run      *sim.Run                // connects this world with the runner
	command  []string                // starts a capital's process: see World
	folder   string                  // the temporary folder of the conference
	remove   func()                  // removes the folder; nil if it is the caller's
	prepare  func() error            // see WorldIn
	capitals map[string]*capital     // by id
	lines    map[line]network.Faults // the present faults of each line
	longest  atomic.Uint64           // the largest number of moves that a mirror has had so far: see mirror

	inspect func(*terms.Entry, *terms.State) error // sees each move before the runner does; can be nil

	mu       sync.Mutex        // protects the fields below
	failure  error             // the first error, which ends the run
	reported map[election]bool // elections that were reported
}

// capital is what this package knows of a capital, whether its process runs or not.
type capital struct {
	id      string
	config  *host.Config  // the settings in the capital's folder
	number  atomic.Uint64 // highest known number of a move of this capital
	process *process      // nil while the capital is down
}

// line is the connection from one capital to another. It carries messages in one direction.
type line struct{ from, to string }

// election says which capital leads in a Raft term.
type election struct {
	capital  string
	raftTerm uint64
}

// Limits and pauses for the start of a cluster. The timeout is long, because the computer can be
// busy.
const (
	foundingTimeout = 60 * time.Second       // until the first move founds the conference
	foundingPause   = 5 * time.Millisecond   // between two checks whether the conference is founded
	startTries      = 3                      // number of tries, since a port can be in use at first
	startPause      = 500 * time.Millisecond // between two tries to start a process
)

func (w *cluster) Open() error {
	conference, err := w.makeFolder()
	if err == nil && w.prepare != nil {
		err = w.prepare()
	}
	if err != nil {
		return err
	}
	for try := 1; ; try++ { // another process may take a port that was free a moment ago
		if err = w.startAll(); err == nil {
			break
		}
		if try == startTries || !errors.Is(err, host.ErrPortInUse) {
			return err
		}
		for _, c := range w.capitals {
			if c.process != nil {
				c.process.Crash()
			}
		}
		if err := conference.AvoidBusyPorts(conference.Configs, io.Discard); err != nil {
			return err
		}
	}
	for id, c := range w.capitals {
		w.run.Started(id, c.process)
	}
	// This loop waits until the capitals have elected a leader and founded the conference.
	for deadline := time.Now().Add(foundingTimeout); w.longest.Load() == 0; {
		switch {
		case w.Err() != nil:
			return w.Err()
		case time.Now().After(deadline):
			return fmt.Errorf("the nodes did not form a cluster within %v; this computer may be too busy. Try again",
				textfile.Duration(foundingTimeout))
		case !host.Pause(w.run.Context, foundingPause):
			return context.Cause(w.run.Context)
		}
	}
	return nil
}

// startAll starts the processes of all capitals at the same time.
func (w *cluster) startAll() error {
	var all sync.WaitGroup
	errs := make(chan error, len(w.capitals))
	for id := range w.capitals {
		all.Go(func() {
			_, err := w.Start(id)
			errs <- err
		})
	}
	all.Wait()
	for range w.capitals {
		if err := <-errs; err != nil {
			return err
		}
	}
	return nil
}

// makeFolder writes the folder of the conference, with keys, certificates and settings.
func (w *cluster) makeFolder() (*host.Conference, error) {
	var ids []string
	for _, c := range w.run.Scenario.Charter.Capitals {
		ids = append(ids, c.ID)
	}
	places, err := host.Loopback(ids)
	if err != nil {
		return nil, err
	}
	if w.folder == "" {
		w.folder, w.remove, err = NewFolder()
	}
	if err == nil {
		err = empty(w.folder) // host.Init does not even accept the marker
	}
	if err != nil {
		return nil, err
	}
	if err := host.Init(w.folder, &w.run.Scenario.Charter, places, true); err != nil {
		return nil, err
	}
	if err := mark(w.folder); err != nil {
		return nil, err
	}
	c, err := host.OpenConference(w.folder)
	if err != nil {
		return nil, err
	}
	for _, config := range c.Configs {
		config.NoVouching = true
		if err := config.Save(config.Folder()); err != nil {
			return nil, err
		}
		w.capitals[config.Capital] = &capital{id: config.Capital, config: config}
	}
	return c, nil
}

// Start starts a capital's process and waits until its interface answers. It can be called for
// several capitals at the same time.
func (w *cluster) Start(id string) (sim.Machine, error) {
	for try := 1; ; try++ {
		p, err := w.start(w.capitals[id])
		if err == nil {
			return p, nil
		}
		if try == startTries || !host.Pause(w.run.Context, startPause) {
			return nil, err
		}
	}
}

// start tries once to start a capital's process, and sets the faults of its lines.
func (w *cluster) start(c *capital) (*process, error) {
	p, err := w.launch(c)
	if err != nil {
		return nil, err
	}
	if err = p.awaitReady(); err == nil {
		err = p.injectAll(nil)
	}
	if err != nil {
		p.Crash()
		return nil, err
	}
	p.begin()
	return p, nil
}

func (w *cluster) Wipe(id string) {
	c := w.capitals[id].config // as in virtual time, the capital does not even remember that the conference was founded
	if err := errors.Join(os.RemoveAll(c.DataFolder()), os.RemoveAll(filepath.Join(c.Folder(), host.FoundedFile))); err != nil {
		w.fail(fmt.Errorf("cannot delete %s's data directory: %w", id, err))
	}
}

func (w *cluster) WaitIdle() bool { return false }

func (w *cluster) InFlight() int { return 0 }

func (w *cluster) Err() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.failure
}

// fail ends the run with an error. Only the first error counts.
func (w *cluster) fail(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.failure == nil {
		w.failure = err
	}
}

// elected reports an election to the runner: a capital leads in a Raft term. It can be called
// several times for one election.
func (w *cluster) elected(id string, raftTerm uint64) {
	e := election{id, raftTerm}
	w.mu.Lock()
	known := w.reported[e]
	w.reported[e] = true
	w.mu.Unlock()
	if !known {
		w.run.Elected(id, raftTerm)
	}
}

// Stop ends all processes. While a process runs, its disk is locked, and Disk cannot open it.
func (w *cluster) Stop() {
	var all sync.WaitGroup
	for _, c := range w.capitals {
		if c.process != nil {
			all.Go(c.process.Crash)
		}
	}
	all.Wait()
}

func (w *cluster) Disk(id string) (storage.Stores, error) {
	folder := w.capitals[id].config.DataFolder()
	if _, err := os.Stat(folder); errors.Is(err, fs.ErrNotExist) {
		return storage.Memory(), nil // the folder was wiped, and the capital was not restarted
	}
	return disk.Open(folder, zap.NewNop())
}

func (w *cluster) AddStats(*sim.Report) map[string]string {
	return map[string]string{
		check.ElectionSafety:     "reported by the nodes, so an election can be missing if the new leader crashed immediately",
		check.LogMatching:        "read from the disks after the run",
		check.LeaderCompleteness: "only the last leader can be checked, because a log cannot be read while its node runs",
		check.StateMachineSafety: "Parley read the moves from each node, and applied them again",
	}
}

func (w *cluster) Close() {
	w.Stop()
	if w.remove != nil {
		w.remove()
	}
}
