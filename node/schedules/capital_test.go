package schedules

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/network"
)

// capital is a capital's machine: a disk, and a node while it runs.
type capital struct {
	id         string
	key        ed25519.PrivateKey
	world      *world
	wasWiped   bool // the schedule has wiped the disk
	wasRemoved bool // the schedule has removed the capital from the members

	clockError atomic.Int64 // how many nanoseconds its clock is ahead
	lostDisk   atomic.Bool  // the next start is on an empty disk, whichever step causes it

	beforeWrite atomic.Pointer[func(storage.Stores)] // if set, it gets the disk's content before each write to the data file

	starting chan struct{} // has an element while the method start runs; virtual time continues while another call waits

	// mu protects the fields below. Virtual time stops while somebody waits for mu, so never sleep
	// while you hold it.
	mu      sync.Mutex
	disk    *disk
	node    *node.Node    // nil while the machine is stopped
	handler http.Handler  // the interface of the node, with talks
	stopped chan struct{} // closed when the node that crashed last has stopped

	isRemoved bool // if true, updateMembers removes the capital from Raft's configuration
}

func newCapital(w *world, id string) *capital {
	seed := sha256.Sum256([]byte(id))
	c := &capital{id: id, key: ed25519.NewKeyFromSeed(seed[:]), world: w, starting: make(chan struct{}, 1), stopped: make(chan struct{})}
	close(c.stopped)
	c.setDisk(emptyStores())
	return c
}

// setDisk gives a stopped machine a new disk with the given content.
func (c *capital) setDisk(content storage.Stores) {
	d := newDisk(content, 200*time.Microsecond, c.crash)
	d.beforeWrite = &c.beforeWrite
	c.mu.Lock()
	defer c.mu.Unlock()
	c.disk = d
}

// current returns the capital's node and its disk. The node is nil while the machine is stopped.
func (c *capital) current() (*node.Node, *disk) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.node, c.disk
}

// config returns the settings of a capital on a real machine, but with the simulated network, the
// simulated disk and the settings of the schedule.
func (c *capital) config() (node.Config, error) {
	w := c.world
	_, d := c.current()
	cfg := node.LiveConfig()
	cfg.ID, cfg.Key = c.id, c.key
	cfg.TrailingLogs, cfg.MaxAppendEntries = w.schedule.trailing, w.schedule.batch
	cfg.BareLog = w.schedule.bare
	cfg.Founders = node.Servers(w.charter.Capitals[:len(w.founders())])
	if w.schedule.talks {
		cfg.Clock = func() time.Time { return time.Now().Add(time.Duration(c.clockError.Load())) }
	}
	cfg.Terms.Verify = w.verify
	cfg.Transport, cfg.Links = w.net.Up(c.id), &links{w.net, c.id, w.others(c.id)}
	cfg.OnApply = func(e *terms.Entry, _ func() [32]byte) {
		if !d.hasCrashed() {
			w.ledger.addApplied(c.id, e)
		}
	}
	var err error
	cfg.Stores, err = d.stores()
	return cfg, err
}

// waitStopped waits until the node that crashed last has stopped.
func (c *capital) waitStopped() {
	c.mu.Lock()
	stopped := c.stopped
	c.mu.Unlock()
	<-stopped
}

// start starts the machine after its previous node has stopped. If the machine already runs, start
// does nothing.
func (c *capital) start() error {
	c.starting <- struct{}{}
	defer func() { <-c.starting }()
	c.waitStopped()
	if n, _ := c.current(); n != nil {
		return nil
	}
	_, old := c.current()
	content := old.Stores
	if c.lostDisk.Swap(false) {
		content = emptyStores()
	}
	c.setDisk(content)
	cfg, err := c.config()
	if err != nil {
		return err
	}
	n, err := node.Start(context.Background(), cfg)
	if err != nil {
		return err
	}
	go c.runBackground(n)
	if w := c.world; w.recordsMembers() || w.count("remove") > 0 {
		go w.updateMembers(n)
	}
	c.mu.Lock()
	c.node = n
	if c.world.schedule.talks {
		c.handler = interfaceOf(n, c.handler != nil)
	}
	crashed := c.disk.hasCrashed()
	c.mu.Unlock()
	if crashed { // while the node was starting
		c.crash()
	}
	return nil
}

// runBackground calls CheckExpelled regularly. If a majority has another record than this capital,
// it restarts the capital on an empty disk.
func (c *capital) runBackground(n *node.Node) {
	for ctx := n.Context(); ctx.Err() == nil; {
		timer := time.NewTimer(3*time.Second + timerOffset)
		select {
		case <-n.Forked():
			c.world.ledger.addSetAside(n.Record())
			c.restartOn(emptyStores())
		case <-timer.C:
			n.CheckExpelled(ctx)
		case <-ctx.Done():
		}
		timer.Stop()
	}
}

// crash stops the machine: it writes and sends nothing from now on.
func (c *capital) crash() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.disk.hasCrashed() {
		close(c.disk.crashed)
		c.world.net.Down(c.id)
	}
	if c.node == nil { // the machine is stopped or still starts; in the second case, start calls crash again
		return
	}
	n, stopped := c.node, make(chan struct{})
	c.node, c.stopped = nil, stopped
	go func() {
		n.Crash()
		close(stopped)
	}()
}

// submit submits a move. If the capital reports the move as recorded and has not crashed, submit
// adds the move to the ledger and returns true.
func (c *capital) submit(text string, within time.Duration) bool {
	n, d := c.current()
	if n == nil {
		return false
	}
	ctx, cancel := context.WithTimeout(context.Background(), within)
	defer cancel()
	move, outcome := terms.Move{Verb: terms.VerbSay, Text: text}, node.Unknown
	if c.world.schedule.talks {
		outcome = c.say(ctx, move)
	} else if r, err := n.Submit(ctx, move); err == nil {
		outcome = r.Outcome
	}
	if d.hasCrashed() || outcome != node.Recorded {
		return false
	}
	c.world.ledger.addAcknowledged(text)
	return true
}

// record returns the capital's record, or nil if the machine is stopped.
func (c *capital) record() []terms.Entry {
	if n, _ := c.current(); n != nil {
		return n.Record()
	}
	return nil
}

// leaderTerm returns the Raft term in which the capital leads, or 0 if it does not lead.
func (c *capital) leaderTerm() uint64 {
	if n, _ := c.current(); n != nil {
		if s := n.Stats(); s.State == raft.Leader.String() {
			return s.RaftTerm
		}
	}
	return 0
}

// links implements node.Links over the simulated network: it sends all messages except Raft's own.
type links struct {
	net   *network.Network
	id    string
	peers []string
}

func (l *links) Peers() []string { return l.peers }

func (l *links) Call(ctx context.Context, to string, body []byte) ([]byte, error) {
	answer, err := l.net.Call(ctx, l.id, to, body)
	if errors.Is(err, network.ErrRefused) {
		err = fmt.Errorf("%w: %w", node.ErrNotDelivered, err)
	}
	return answer, err
}

func (l *links) Handle(h func(ctx context.Context, from string, body []byte) []byte) {
	l.net.Handle(l.id, func(_ context.Context, from string, body []byte) []byte {
		return h(context.Background(), from, body)
	})
}

// description returns the capital's entry in the charter.
func (c *capital) description() terms.Capital {
	return terms.Capital{ID: c.id, Role: terms.Belligerent, Key: c.key.Public().(ed25519.PublicKey)}
}

// charterOf returns the charter of a conference between these capitals.
func charterOf(capitals []*capital) *terms.Charter {
	charter := &terms.Charter{Conference: "schedules", Membership: &terms.Rule{Kind: terms.RuleYes, N: 1}}
	members := []string{}
	for _, c := range capitals {
		members = append(members, c.id)
		charter.Capitals = append(charter.Capitals, c.description())
	}
	charter.Procedures = []terms.Procedure{{Name: "plain", Stages: []terms.Stage{{Name: "all", Members: slices.Clone(members),
		Rule: terms.Rule{Kind: terms.RuleConsensus}}}}}
	return charter
}
