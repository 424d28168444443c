package sim

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/internal/core/instant"
	"github.com/parley-sim/parley/sim/network"
)

// World is where the capitals' machines run. There are three worlds. In the type [nodes], all
// machines run in this process, on a simulated network. In package cluster, each machine is a
// process of its own. The type [direct] runs no machines, but computes what they would record. The
// runner calls all methods from one goroutine.
type World interface {
	// Open starts all machines and founds the conference: it records the first move, which has the
	// charter. If the world is in another package, Open must call Run.Started for each machine, so
	// that the runner knows the machine.
	Open() error

	// Start starts the machine of a capital that is down, with the data on its disk.
	Start(capital string) (Machine, error)

	// Wipe deletes the disk of a capital that is down.
	Wipe(capital string)

	// SetLine sets the faults of the line from one capital to another, such as a delay.
	SetLine(from, to string, faults network.Faults)

	// WaitIdle lets the machines finish all work that does not wait for a timer, if the world can
	// do that. It returns true if the machines are certainly idle then. If it returns false, the
	// runner checks whether they are idle.
	WaitIdle() bool

	// InFlight returns how many requests between machines have no answer yet. Some do not count,
	// such as heartbeats: see [network.Network.InFlight]. If the world cannot see requests,
	// InFlight returns 0.
	InFlight() int

	// Err returns an error that prevents the run from continuing, such as a process that ended.
	Err() error

	// Stop is called at the end of the run, before the disks are read. In a world where a disk
	// cannot be read while its machine runs, Stop stops the machines. In the other worlds it does
	// nothing. After Stop, only Disk, AddStats, Err and Close are called.
	Stop()

	// Disk opens a capital's disk to read its log.
	Disk(capital string) (storage.Stores, error)

	// AddStats adds to the report what only the world knows, such as the number of messages. It
	// returns notes on how checks got their data, such as "read from the disks after the run". The
	// key of a note is the name of the check.
	AddStats(rep *Report) (notes map[string]string)

	// Close stops everything that runs, and removes its files.
	Close()
}

// Machine is a capital's machine while it runs. Submit can be called from any goroutine. The other
// methods can be called only from the runner's goroutine.
type Machine interface {
	// Submit records a move of the capital, like [node.Node.Submit]. It gives up after the timeout.
	Submit(ctx context.Context, m terms.Move, timeout time.Duration) (node.Receipt, error)

	// View calls f with the state of the machine, which can be older than the states of others.
	View(f func(*terms.State))

	// Status returns the present status of the machine.
	Status() MachineStatus

	// TransferLeadership makes another capital the Raft leader, if the machine leads.
	TransferLeadership(ctx context.Context, to string) error

	// Crash ends the machine like a power cut. Its disk stays.
	Crash()
}

// MachineStatus is the status of a machine.
type MachineStatus struct {
	Silent  bool   // it did not answer, so nothing else is known
	Leads   bool   // it is the leader, or believes that it is
	Leader  string // the id of the leader that it knows; "" if none
	Last    uint64 // index of the last entry in its log
	Applied uint64 // index of the last log entry that it has applied; package cluster leaves out entries that the runner has not received yet
	NoVote  string // why it cannot vote in Raft yet, for example because it has lost its disk; "" if it is ready
}

// Run connects a [World] outside this package with the runner: the world calls the methods of Run
// to report what the machines do. All methods except Started are safe for concurrent use.
type Run struct {
	Context  context.Context // ends when the run is cancelled
	Scenario *scenarios.Scenario

	runner *runner
}

// Started gives the runner the machine of a capital. World.Open calls it for each machine that it
// has started.
func (r *Run) Started(capital string, m Machine) { r.runner.byID[capital].machine = m }

// Applied reports that a capital has applied a move. The parameter "hash" is the hash of the state
// after the move, as the world has computed it.
func (r *Run) Applied(capital string, e *terms.Entry, hash [32]byte) error {
	encoded, err := e.Move.AsSubmission().Encode() // as it is in the log
	if err != nil {
		return fmt.Errorf("move %d in %s's record cannot be encoded: %w", e.Result.Sequence, capital, err)
	}
	r.runner.journal.addApplied(r.runner.byID[capital], e, &check.Application{Index: e.Index, RaftTerm: e.RaftTerm,
		Digest: sha256.Sum256(encoded), Hash: hash, Sequence: e.Result.Sequence})
	return nil
}

// Hashed reports the hash that a capital itself has computed for its state after the move at a log
// index. The checks compare this hash with the one from Applied.
func (r *Run) Hashed(capital string, index uint64, hash [32]byte) {
	r.runner.journal.checker.Reported(capital, index, hash)
}

// Elected reports that a capital leads in a Raft term.
func (r *Run) Elected(capital string, raftTerm uint64) {
	r.runner.journal.addElection(election{capital, raftTerm, r.runner.raftTime()}, nil)
}

// Observed reports an event of a capital's Raft node, for Options.Watch.
func (r *Run) Observed(e *node.RaftEvent) { r.runner.watch.raft(e) }

// journal collects what the machines report from their own goroutines.
type journal struct {
	checker check.Run // compares what the machines report
	watch   *watcher  // passes changes on to Options.Watch

	mu        sync.Mutex    // protects the fields below
	last      uint64        // log index of the last move that any capital has applied
	applied   []uint64      // by capital.index: the log index of the last move that the capital has applied
	entries   []terms.Entry // moves that the runner has not read yet
	elections []election    // elections that the runner has not read yet
}

// election says which capital was elected leader, and when.
type election struct {
	capital  string
	raftTerm uint64
	at       time.Duration // Raft time since the run began
}

// lastMove returns the log index of the last move that any capital has applied.
func (j *journal) lastMove() uint64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.last
}

// appliedBy returns the log index of the last move that the capital c has applied.
func (j *journal) appliedBy(c *capital) uint64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.applied[c.index]
}

// addApplied notes that a capital has applied a move.
func (j *journal) addApplied(c *capital, e *terms.Entry, a *check.Application) {
	j.checker.Applied(c.id, *a)
	j.watch.emit(Event{Kind: EventApplied, Capital: c.id, Index: e.Index, RaftTerm: e.RaftTerm})
	j.mu.Lock()
	defer j.mu.Unlock()
	j.applied[c.index] = e.Index
	if e.Index > j.last {
		j.last = e.Index
		j.entries = append(j.entries, *e)
	}
}

// addRestored notes that a capital has loaded a snapshot, which has the state after the log entry
// with this index. Index 0 means that the capital has started with an empty state.
func (j *journal) addRestored(c *capital, index uint64, hash [32]byte) {
	j.checker.Restored(c.id, index, hash)
	j.watch.emit(Event{Kind: EventRestored, Capital: c.id, Index: index})
	j.mu.Lock()
	defer j.mu.Unlock()
	j.applied[c.index] = index
}

// addElection adds an election. The parameter "log" is the new leader's Raft log, or nil if this
// log cannot be read.
func (j *journal) addElection(e election, log *check.Log) {
	j.checker.Leader(e.raftTerm, e.capital, log)
	j.mu.Lock()
	defer j.mu.Unlock()
	j.elections = append(j.elections, e)
}

// digestAt returns the digest of one entry of a capital's log. It reads the entry into l. The
// caller can pass the same l again, so that not every call needs new memory.
func (s *shared) digestAt(store raft.LogStore, index uint64, l *raft.Log) [32]byte {
	if err := store.GetLog(index, l); err != nil {
		return [32]byte{} // the checks will find that this digest differs from those of other capitals
	}
	return s.digest(l.Data)
}

// readLog reads all entries that a capital's Raft log still has, and the index of its last
// snapshot.
func (s *shared) readLog(stores storage.Stores) check.Log {
	var log check.Log
	if snapshots, err := stores.Snapshots.List(); err == nil && len(snapshots) > 0 {
		log.Snapshot = snapshots[0].Index
	}
	store := stores.Log
	first, err := store.FirstIndex()
	if err != nil || first == 0 {
		return log
	}
	last, err := store.LastIndex()
	if err != nil {
		return log
	}
	log.Snapshot = max(log.Snapshot, first-1)
	log.Entries = make([]check.LogEntry, 0, max(last+1, first)-first)
	var l raft.Log
	for i := first; i <= last; i++ {
		err := store.GetLog(i, &l)
		if err != nil && i <= log.Snapshot {
			continue // the snapshot has replaced it, and the log goes on after that
		}
		if err != nil {
			break // for example, a new leader truncated the log meanwhile
		}
		log.Entries = append(log.Entries, check.LogEntry{Index: l.Index, RaftTerm: l.Term, Digest: s.digest(l.Data)})
	}
	return log
}

// collect reads the journal. It applies new moves to the runner's own state, and adds new moves and
// elections to the report.
func (r *runner) collect() {
	r.journal.mu.Lock()
	entries, elections := r.journal.entries, r.journal.elections
	r.journal.entries, r.journal.elections = nil, nil
	r.journal.mu.Unlock()
	for _, e := range elections {
		r.report.Raft.Elections++
		r.report.Timeline = append(r.report.Timeline, Item{Kind: ItemElection, At: r.now, RaftAt: e.at, Capital: e.capital,
			RaftTerm: e.raftTerm})
	}
	for i := range entries {
		result := r.state.Apply(&entries[i].Move)
		r.addEntry(&entries[i], &result)
	}
}

// addEntry adds an entry to the record and to the timeline. The timeline leaves out the founding
// move, moves that begin a new history, and clock moves without events. If the move was refused and
// does not get into the record, or if the record has the move already, addEntry does nothing. The
// parameter "result" is what the runner's own state returned when it applied the move.
func (r *runner) addEntry(e *terms.Entry, result *terms.Result) {
	if result.Sequence == 0 || result.Repeat {
		return
	}
	r.report.Record = append(r.report.Record, *e)
	r.confirmEarly()
	before, after := e.SplitEvents()
	r.witness(before)
	defer r.witness(after)
	switch e.Move.Verb {
	case terms.VerbCharter, terms.VerbHistory:
		return
	case terms.VerbClock:
		if len(result.Events) > 0 {
			r.report.Timeline = append(r.report.Timeline, Item{Kind: ItemEvents, At: e.Move.Time, RaftAt: r.raftTime(), Events: result.Events})
		}
		r.noteCauses(nil, true)
		return
	}
	if p := r.byID[e.Move.Capital].sentOnce(&e.Move); p != nil {
		r.addToTimeline(p, e)
		return
	}
	// The moves of a capital are recorded in order, so this entry is the first move in the
	// capital's queue that the timeline does not have yet.
	for _, p := range r.byID[e.Move.Capital].queue {
		if !p.inTimeline {
			r.addToTimeline(p, e)
			return
		}
	}
}

// addToTimeline adds a move with its result to the timeline. The parameter e is the move's entry in
// the record, or nil if the record does not have the move.
func (r *runner) addToTimeline(p *pending, e *terms.Entry) {
	p.inTimeline, p.ended = true, r.now
	item := Item{Kind: ItemMove, At: r.now, RaftAt: r.raftTime(), Move: p.played, Capital: p.played.Capital}
	var atDeadlines []terms.Event
	if e != nil {
		atDeadlines, _ = e.SplitEvents()
		p.played.Move, p.played.Index = e.Move, e.Index
		p.played.Outcome = string(node.Recorded)
		p.played.Code, p.played.Reason, p.played.Facts = e.Result.Code, e.Result.Reason, e.Result.Facts
		if e.Result.Refused {
			p.played.Outcome = string(node.Refused)
		}
		item.At, item.Events = e.Move.Time, e.Result.Events
		if p.wait != nil && r.now > item.At {
			item.CommittedAt = instant.Set(r.now)
		}
		if p.mayBeEarly {
			r.followEarly(p, e)
		}
	}
	r.endMove(p, item.At)
	r.report.Timeline = append(r.report.Timeline, item)
	r.noteCauses(p.played, len(atDeadlines) > 0)
}

const (
	// settleTimeout is how long the method settle waits at most, in Raft time, if the scenario sets
	// no other limit. An election takes one to two seconds with Raft's default settings, and may
	// have to be repeated.
	settleTimeout = 60 * time.Second

	// settlePause is the time between two checks whether the machines are idle. It is long enough
	// for the followers to learn that a move is committed: usually, the leader tells them within
	// twice commitTimeout, and the message takes up to 3 ms. Because of the extra 137 ns, a check
	// hardly ever happens at the same instant as a timer of the machines.
	settlePause = 2*commitTimeout + 4_000_137*time.Nanosecond
)

// settle waits until the machines are idle. If a majority is connected, they are idle when:
//   - one machine leads, and is connected to a majority
//   - all machines that are connected to the leader follow it, have applied its whole log, and
//     are ready for their role in Raft: see MachineStatus.NoVote
//   - every request between machines has its answer, unless a link is known to be too slow for that
//
// If no majority is connected, they are idle when no machine leads. If the machines take too long,
// settle adds this to the report and returns.
func (r *runner) settle() {
	if r.options.On == Direct { // there is nothing to wait for
		return
	}
	timeout := settleTimeout
	if d := r.scenario.Machines.SettleWithin; d > 0 {
		timeout = d
	}
	end := time.Now().Add(timeout)
	r.gaveUpSettling = false
	for !r.world.WaitIdle() {
		r.progressed()
		why := r.whyNotSettled()
		if why == "" || r.ctx.Err() != nil || r.world.Err() != nil {
			break
		}
		if time.Now().After(end) {
			r.giveUpOnLogs()
			r.gaveUpSettling = true
			r.report.Unsettled++
			r.report.Timeline = append(r.report.Timeline, Item{Kind: ItemUnsettled, At: r.now, RaftAt: r.raftTime(),
				Text: fmt.Sprintf("%s (Parley waited %v)", why, timeout)})
			break
		}
		time.Sleep(settlePause)
	}
	r.collect()
}

// whyNotSettled returns why the machines are not idle, or "" if they are.
func (r *runner) whyNotSettled() string {
	statuses := make([]MachineStatus, len(r.capitals))
	name := r.scenario.Charter.Name
	var leader *capital
	for _, c := range r.capitals {
		if c.machine == nil {
			continue
		}
		s := c.machine.Status()
		statuses[c.index] = s
		if s.Silent {
			return name(c.id) + " is not responding"
		}
		if s.Leads {
			if leader != nil {
				return "both " + name(leader.id) + " and " + name(c.id) + " claim to be leader"
			}
			leader = c
		}
	}
	if !r.majorityConnected() {
		if leader != nil {
			return name(leader.id) + " is still leader without a quorum"
		}
		return ""
	}
	if leader == nil {
		return "there is no leader"
	}
	if !r.reachesMajority(leader) {
		return name(leader.id) + " is leader but cannot reach a quorum"
	}
	lastEntry := statuses[leader.index].Last
	lastMove := r.journal.lastMove()
	for _, c := range r.capitals {
		if c.machine == nil || c != leader && !r.connected(leader, c) {
			continue
		}
		if c != leader && slices.Contains(r.inVain.log, c) {
			continue
		}
		if c == leader && statuses[c.index].Applied < lastEntry {
			return name(c.id) + " is leader but has not committed its whole log"
		}
		if statuses[c.index].Applied < lastEntry || r.journal.appliedBy(c) < lastMove {
			return name(c.id) + " has not applied all of " + name(leader.id) + "'s log"
		}
		if statuses[c.index].Leader != leader.id {
			return name(c.id) + " is not following " + name(leader.id)
		}
		if why := statuses[c.index].NoVote; why != "" {
			return name(c.id) + " cannot vote in Raft yet: " + why
		}
	}
	if n := r.world.InFlight(); n > 0 && r.awaitsReplies() {
		return fmt.Sprintf("some requests between nodes are still pending (%d)", n)
	}
	return ""
}
