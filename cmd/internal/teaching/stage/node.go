package stage

import (
	"math"
	"time"

	hclog "github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/bubble"
)

// The times on a node's own clock. It moves only while the stage waits for one of the node's timers.
const (
	// patience is the election timeout, and how long a leader stays without answers. It is so long that
	// heartbeats do not use it up: the paper's leader stays until it meets a later term.
	patience = 24 * time.Hour

	// beat is the pause after which a leader sends AppendEntries unasked: the paper's heartbeat.
	beat = time.Second

	// longestPause also covers hashicorp/raft's pause after many lost messages, which is 10.24 s.
	longestPause = 2*beat + 11*time.Second

	// firstPause covers its pause after one lost message, which is 10 ms.
	firstPause = 20 * time.Millisecond
)

// process is one life of a node, from its start to its crash: hashicorp/raft in a bubble of its own.
// So each node has its own clock, and one timer can run out while the others stand still.
type process struct {
	raft    *raft.Raft
	port    *port
	machine *machine

	// These channels are from outside the bubble. While it waits on one, its clock stands still.
	work  chan func()
	done  chan struct{}
	ended chan error
}

// startProcess starts a node on its disk.
func startProcess(id string, d *disk, conference *model.Scenario) *process {
	p := &process{work: make(chan func()), done: make(chan struct{}), ended: make(chan error, 1)}
	p.machine = &machine{plan: newPlan(conference)}
	go func() {
		p.ended <- bubble.Run(bubble.Options{Watchdog: -1}, func() {
			for f := range p.work {
				f()
				bubble.Wait()
				p.done <- struct{}{}
			}
		})
	}()
	p.open(id, d)
	return p
}

// reopen makes the library read its disk again. To the stage, the node has not crashed.
func (p *process) reopen(d *disk) {
	p.do(p.shutDown)
	p.open(p.port.id, d)
}

func (p *process) open(id string, d *disk) {
	p.do(func() {
		var err error
		p.port = newPort(id)
		p.raft, err = raft.NewRaft(configOf(id), p.machine, d, d, d.snapshots, p.port)
		must(err)
		d.owner.Store(p.raft)
	})
	p.commitSnapshot()
}

// commitSnapshot raises the commit index to the end of the loaded snapshot, which hashicorp/raft does not do.
// The request has no sender, so the node learns of no leader.
func (p *process) commitSnapshot() {
	if index := p.raft.AppliedIndex(); index > 0 {
		header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}
		p.receive(&raft.AppendEntriesRequest{RPCHeader: header, Term: p.raft.CurrentTerm(), LeaderCommitIndex: index})
	}
}

func configOf(id string) *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID, c.Logger, c.PreVoteDisabled = raft.ServerID(id), hclog.NewNullLogger(), true
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout, c.CommitTimeout = patience, patience, patience, beat
	c.ShutdownOnRemove = false
	c.TrailingLogs = 0        // a snapshot replaces all entries that it covers, as in figure 12
	c.MaxAppendEntries = 1024 // the most that it allows
	c.SnapshotInterval, c.SnapshotThreshold = 100*patience, math.MaxUint64
	return c
}

// do runs f in the bubble, and returns when the node has done all that follows from it.
func (p *process) do(f func()) {
	p.work <- f
	select {
	case <-p.done:
	case err := <-p.ended:
		close(p.ended)
		panic(err)
	}
}

// wait moves the node's clock.
func (p *process) wait(d time.Duration) { p.do(func() { time.Sleep(d) }) }

// timeOut moves the clock of a follower or a candidate until it has begun the next term.
func (p *process) timeOut() {
	for term := p.raft.CurrentTerm(); p.raft.CurrentTerm() == term; {
		p.wait(patience / 2) // too short for two elections
	}
}

// receive gives the node a request, and returns its answer.
func (p *process) receive(request any) (answer any) {
	p.do(func() {
		answers := make(chan raft.RPCResponse, 1)
		p.port.inbox <- rpcOf(request, answers)
		answer = (<-answers).Response
	})
	return answer
}

func (p *process) shutDown() {
	close(p.port.closed)
	must(p.raft.Shutdown().Error())
}

// stop ends the node. Only its disk stays.
func (p *process) stop() {
	select {
	case p.work <- p.shutDown:
		<-p.done
		close(p.work)
		must(<-p.ended)
	case <-p.ended: // it has failed before
	}
}

// must is for errors that disks in memory and a constant configuration do not have. [House.Ask]
// reports the panic.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
