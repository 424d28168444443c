// Package turns makes a run in virtual time depend on its seed alone, and not on the order in which
// Go runs its goroutines.
//
// hashicorp/raft draws all timeouts from the global stream of math/rand. If two goroutines draw in
// one instant, the scheduler decides who gets which number, and so who wins the next election. The
// library has no setting for this, but it calls its logger, observers, stores and transport at the
// right places. There a goroutine can wait for its turn. A turn takes no virtual time.
//
//   - Whatever the simulator wakes waits until all other goroutines are blocked: a message that
//     arrives, a request that ends, the script. So each of them acts alone: see [Turns].
//   - Nodes that start draw two numbers each, and so do a new leader's goroutines for each peer.
//     These numbers are dealt one by one: see deal.go.
//   - A few of Raft's goroutines race with each other, or reach a select with two ready cases, of
//     which Go picks one at random. See node.go, transport.go and removal.go.
//
// To end those races, the transport changes three things. It answers the empty appends that a new
// leader sends before its no-op. It gives an append the commit index from the start of its instant.
// And it tells a leader that has already stepped down of a later Raft term, or of an error. None of
// this stores, deletes or commits an entry, or gives a vote. So it cannot hide a fault from the
// checks of package check, which read the nodes' own logs and states.
//
// Only Raft's own timers take no turn: they run before all that waits. So the scheduler still
// decides if two of them end in the same nanosecond by chance, and both draw.
package turns

import (
	"math"
	"slices"
	"sort"
	"sync"
	"sync/atomic"

	"github.com/parley-sim/parley/sim/bubble"
)

// rank orders the goroutines that wait in one instant. The lowest goes first.
type rank uint8

const (
	rankDeal        rank = iota // nobody else may draw while numbers are dealt
	rankRaft                    // a node's main goroutine, which must be free before the node gets more work
	rankAnswer                  // Raft has answered its node
	rankQuestion                // a node calls its Raft
	rankFirstAppend             // of a new leader: see election
	rankMessage
	rankMove
	rankScript
)

// waiter is a goroutine that waits for its turn. The key orders those of one rank.
type waiter struct {
	rank  rank
	key   uint64
	ready chan struct{}
}

func (w waiter) before(other waiter) bool {
	if w.rank != other.rank {
		return w.rank < other.rank
	}
	return w.key < other.key
}

// Turns lets the goroutines of one bubble go on one at a time, each when all others are blocked.
// It calls [bubble.Wait], so nothing else in the bubble may. A nil Turns never waits: it is for
// runs in real time.
type Turns struct {
	stream *stream
	start  atomic.Pointer[start] // the nodes that are starting; nil if there are none
	given  atomic.Uint64         // the number of turns so far

	mu      sync.Mutex // protects the fields below
	serving bool       // a goroutine is in charge of bubble.Wait
	waiting []waiter
}

// New returns the turns of a bubble with the given seed, in which nothing has drawn yet.
func New(seed int64) *Turns { return &Turns{stream: newStream(seed)} }

// Message waits for the turn of a message. The key must be the same in every run.
func (t *Turns) Message(key uint64) { t.await(rankMessage, key) }

// Disconnected waits until the requests of a node that has lost its connections have failed.
func (t *Turns) Disconnected() { t.await(rankMessage, math.MaxUint64) }

// Move waits until the capital with the given index may begin or finish a move.
func (t *Turns) Move(capital int) { t.await(rankMove, uint64(capital)) }

// Script waits until all else that can happen in this instant has happened.
func (t *Turns) Script() { t.await(rankScript, 0) }

// await returns when all other goroutines are blocked, and none waits with a lower rank or key.
func (t *Turns) await(r rank, key uint64) {
	if t == nil {
		return
	}
	t.mu.Lock()
	if !t.serving {
		// Nearly always a goroutine is alone in its instant, and needs no other to serve it.
		t.serving = true
		t.mu.Unlock()
		bubble.Wait()
		t.mu.Lock()
		if len(t.waiting) == 0 {
			t.serving = false
			t.given.Add(1)
			t.mu.Unlock()
			return
		}
		go t.serve()
	}
	w := waiter{r, key, make(chan struct{})}
	place := sort.Search(len(t.waiting), func(i int) bool { return w.before(t.waiting[i]) })
	t.waiting = slices.Insert(t.waiting, place, w)
	t.mu.Unlock()
	<-w.ready
}

// serve gives turns until nobody waits.
func (t *Turns) serve() {
	for more := true; more; {
		bubble.Wait()
		t.mu.Lock()
		next := t.waiting[0]
		t.waiting = t.waiting[1:]
		more = len(t.waiting) > 0
		t.serving = more
		t.given.Add(1)
		t.mu.Unlock()
		close(next.ready)
	}
}
