package node

import (
	"context"
	"fmt"
	"sync"

	"github.com/hashicorp/raft"
)

// EventKind is the kind of a RaftEvent.
type EventKind string

// The kinds of event.
const (
	EventState   EventKind = "state"   // the capital became follower, candidate or leader, or its Raft stopped
	EventLeader  EventKind = "leader"  // the capital has a new leader, which can be itself, or has no leader now
	EventRestart EventKind = "restart" // Raft was restarted because of its faults (hashicorp/raft#696 and #697)
)

// RaftEvent says that a capital's role in Raft or its leader has changed, or that Raft was
// restarted.
type RaftEvent struct {
	Capital  string    `json:"capital"` // the capital to which it happened
	Kind     EventKind `json:"kind"`
	RaftTerm uint64    `json:"raft_term"`        // the Raft term in which it happened
	State    string    `json:"state,omitempty"`  // only for EventState: Follower, Candidate, Leader or Shutdown
	Leader   string    `json:"leader,omitempty"` // only for EventLeader: the new leader; "" if there is none
}

// watch handles Raft's events on its own goroutine. It passes them to Config.Observe, cancels
// requests to an old leader, and adjusts timeouts.
type watch struct {
	node   *Node
	events chan raft.Observation // the field Data of each event is a RaftEvent
	quit   chan struct{}         // closed by stop
	done   chan struct{}         // closed when run has returned

	mu    sync.Mutex // protects muted, and is held while Config.Observe runs
	muted bool       // true after a crash; then Config.Observe is not called

	pending pendingRequests // requests that end when the leader changes

	// Used only on the goroutine of run: see yieldAfterFailure.
	ledIn      uint64 // the Raft term in which this node leads; 0 if it does not
	ledBefore  uint64 // the last Raft term in which it has stepped down as the leader, or 0
	isYielding bool   // it waits longer than usual before it stands for election
}

// pendingRequests has the requests of the kinds "read" and "number" that wait for the leader's
// answer. They are cancelled when another capital becomes the leader. Otherwise they could wait for
// an old leader whose process hangs with open connections.
type pendingRequests struct {
	mu     sync.Mutex                     // protects the fields below
	last   uint64                         // the key that the latest request got in the map below
	cancel map[uint64]func(leader string) // by request: the function that cancels it if another capital leads
}

// withLeader returns a context for a request to the leader. The parameter "to" is the leader's id.
// The context ends when another capital is elected. Call the returned function when the request has
// ended.
func (a *pendingRequests) withLeader(ctx context.Context, to string) (context.Context, func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	a.mu.Lock()
	defer a.mu.Unlock()
	a.last++
	id := a.last
	if a.cancel == nil {
		a.cancel = map[uint64]func(string){}
	}
	a.cancel[id] = func(leader string) {
		if leader != "" && leader != to {
			cancel(fmt.Errorf("%s is now the leader, not %s", leader, to))
		}
	}
	return ctx, func() {
		cancel(nil)
		a.mu.Lock()
		defer a.mu.Unlock()
		delete(a.cancel, id)
	}
}

// leaderChanged cancels the requests to an old leader. If the parameter "leader" is "", there is no
// new leader yet, and leaderChanged cancels nothing.
func (a *pendingRequests) leaderChanged(leader string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, cancel := range a.cancel {
		cancel(leader)
	}
}

// newWatch starts the goroutine that handles Raft's events. Call register for the first Raft, and
// for each one that replaces it.
func newWatch(n *Node) *watch {
	w := &watch{node: n, events: make(chan raft.Observation, 64), quit: make(chan struct{}), done: make(chan struct{})}
	go w.run()
	return w
}

// register subscribes to the events of one Raft. Raft calls the function below at the moment of the
// event, so the event gets the right Raft term. If the channel w.events is full, Raft waits, so no
// event is lost.
func (w *watch) register(r *raft.Raft) {
	r.RegisterObserver(raft.NewObserver(w.events, true, func(o *raft.Observation) bool {
		e := RaftEvent{Capital: w.node.cfg.ID, RaftTerm: o.Raft.CurrentTerm()}
		switch data := o.Data.(type) {
		case raft.RaftState:
			e.Kind, e.State = EventState, data.String()
		case raft.LeaderObservation:
			e.Kind, e.Leader = EventLeader, string(data.LeaderID)
		default:
			return false
		}
		if w.emitsAtOnce() {
			w.emit(e)
		}
		o.Data = e
		return true
	}))
}

// emitsAtOnce reports whether Config.Observe runs on Raft's goroutine. A simulation needs that: otherwise Go's
// scheduler decides whether a new role is reported before or after the votes and entries that follow from it.
func (w *watch) emitsAtOnce() bool { return w.node.cfg.Turns != nil }

// run handles events until stop is called, and then the events that are left.
func (w *watch) run() {
	defer close(w.done)
	for {
		select {
		case o := <-w.events:
			w.handle(o)
		case <-w.quit:
			for {
				select {
				case o := <-w.events:
					w.handle(o)
				default:
					return
				}
			}
		}
	}
}

// handle passes one event to Config.Observe. Then it cancels requests to an old leader, adjusts
// timeouts, and looks for a stuck leadership transfer.
func (w *watch) handle(o raft.Observation) {
	e := o.Data.(RaftEvent) // see register
	if !w.emitsAtOnce() {
		w.emit(e)
	}
	if e.Kind == EventLeader {
		w.pending.leaderChanged(e.Leader)
	}
	w.yieldAfterFailure(o.Raft, &e)
	w.node.adjustTimeouts(o.Raft, &e)
	if e.State == raft.Leader.String() {
		w.node.watchTransfer(o.Raft)
	}
}

// emit gives an event to Config.Observe, unless the capital has crashed.
func (w *watch) emit(e RaftEvent) {
	e.Capital = w.node.cfg.ID
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.node.cfg.Observe != nil && !w.muted {
		w.node.cfg.Observe(e)
	}
}

// mute stops the calls of Config.Observe.
func (w *watch) mute() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.muted = true
}

// stop ends the goroutine of run. Stop Raft first, because Raft waits until its events are read.
func (w *watch) stop() {
	close(w.quit)
	<-w.done
}
