package sim

import (
	"context"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/sim/internal/core/peek"
	"github.com/parley-sim/parley/sim/network"
)

// hashicorp/raft does not report a new Raft term or commit index, so the watcher reads them. It must
// not use a timer or a goroutine for that, since either would change the run. But these numbers
// change only in an instant in which the node has just got a message, given up on a call or written
// to its disk. Each of these stirs the node. When the first thing happens in a later instant, the
// watcher reads the stirred nodes, which still are as they were at the end of their instant.

// held is a running node, with what the last EventState has said of it.
type held struct {
	node    *node.Node
	disk    storage.Stores
	said    nodeState
	stirred bool // it is in watcher.stirred
}

// nodeState is the content of an EventState.
type nodeState struct {
	raftTerm, commit uint64
	noVote           bool
}

// hold begins to watch a node that has started.
func (w *watcher) hold(n *node.Node, disk storage.Stores) {
	if !w.watching() {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.held == nil {
		w.held = map[string]*held{}
	}
	w.held[n.ID()] = &held{node: n, disk: disk}
	w.advance(n.ID())
}

// release says that a node crashes now. Its goroutines can take some Raft time to end, but it does
// nothing more. Of its state, only the Raft term is on its disk.
func (w *watcher) release(capital string) {
	if !w.watching() {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if h := w.held[capital]; h != nil {
		w.advance(capital)
		w.readStirred()
		w.forgetStirred()
		delete(w.held, capital)
		for id := range w.held { // they can still change in this instant
			w.advance(id)
		}
		w.watch(Event{At: w.instant, Kind: EventRole, Capital: capital, Role: raft.Shutdown.String(), RaftTerm: h.said.raftTerm})
		w.watch(Event{At: w.instant, Kind: EventState, Capital: capital, RaftTerm: h.said.raftTerm})
		w.watch(Event{At: w.instant, Kind: EventRestored, Capital: capital})
	}
}

// releaseAll reports the last changes of a run.
func (w *watcher) releaseAll() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.readStirred()
	w.held, w.stirred = nil, nil
}

// stir says that the state of a capital's node may change in this instant.
func (w *watcher) stir(capital string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.advance(capital)
}

// advance is stir, for a caller that holds w.mu.
func (w *watcher) advance(capital string) {
	if now := time.Since(w.began); now > w.instant {
		w.readStirred()
		w.forgetStirred()
		w.instant = now
	}
	if h := w.held[capital]; h != nil && !h.stirred {
		h.stirred, w.stirred = true, append(w.stirred, h)
	}
}

// readStirred emits an event for each stirred node that has changed. The caller holds w.mu.
func (w *watcher) readStirred() {
	for _, h := range w.stirred {
		p := h.node.Progress()
		if now := (nodeState{p.RaftTerm, p.CommitIndex, h.node.NoVoteReason() != ""}); now != h.said {
			h.said = now
			w.watch(Event{At: w.instant, Kind: EventState, Capital: h.node.ID(), RaftTerm: now.raftTerm, Index: now.commit, NoVote: now.noVote})
		}
	}
}

// forgetStirred empties w.stirred. The caller holds w.mu.
func (w *watcher) forgetStirred() {
	for _, h := range w.stirred {
		h.stirred = false
	}
	w.stirred = w.stirred[:0]
}

// messages returns the function for the network that stirs the receiver of each message, reports
// votes, and calls trace, which can be nil.
func (w *watcher) messages(trace func(network.Message)) func(network.Message) {
	if !w.watching() {
		return trace
	}
	return func(m network.Message) {
		if m.Event != network.Sent {
			w.stir(m.To)
		}
		if m.Kind == network.Vote || m.Kind == network.PreVote {
			w.poll(&m)
		}
		if trace != nil {
			trace(m)
		}
	}
}

// wrap makes the stores and the links of a node report to the watcher.
func (w *watcher) wrap(cfg *node.Config, s *shared) {
	cfg.Stores.Log = &watchedLog{cfg.Stores.Log, cfg.ID, w, s}
	cfg.Stores.Snapshots = &watchedSnapshots{cfg.Stores.Snapshots, cfg.ID, w}
	cfg.Stores.Stable = &stirringStore{cfg.Stores.Stable, cfg.ID, w}
	cfg.Links = &stirringLinks{cfg.Links, cfg.ID, w}
}

// stirringStore stirs a node before it stores a number, such as its Raft term.
type stirringStore struct {
	raft.StableStore
	capital string
	watch   *watcher
}

func (s *stirringStore) SetUint64(key []byte, value uint64) error {
	s.watch.stir(s.capital)
	return s.StableStore.SetUint64(key, value)
}

// stirringLinks stir a node when one of its calls ends, which can be at a timeout.
type stirringLinks struct {
	node.Links
	capital string
	watch   *watcher
}

func (l *stirringLinks) Call(ctx context.Context, to string, body []byte) ([]byte, error) {
	defer l.watch.stir(l.capital)
	return l.Links.Call(ctx, to, body)
}

// watchedMachines implements peek.Run.Machines. Of the watcher, it uses only the list of nodes.
func (r *runner) watchedMachines() (all []peek.Machine) {
	r.watch.mu.Lock()
	defer r.watch.mu.Unlock()
	if r.watch.held == nil {
		return nil
	}
	for _, c := range r.capitals {
		m := peek.Machine{Disk: r.world.(*nodes).stores[c.index]}
		if h := r.watch.held[c.id]; h != nil {
			m.Node = h.node
		}
		all = append(all, m)
	}
	return all
}
