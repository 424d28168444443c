package turns

// Users' files rest on the leaders that their seeds elect. So numbers are dealt as Go's scheduler
// deals them on an idle computer, which is what releases up to 0.6.0 relied on: the goroutine that
// was started last runs first, and then the others in their order. Do not change this order.

// drawn waits until the goroutines that were started or released have drawn so many numbers.
func (t *Turns) drawn(numbers int) {
	t.await(rankDeal, 0)
	t.stream.at += numbers
}

// start deals to nodes that start in one instant. Each draws for its snapshot timer at once, and
// for its follower timer after the logger has let it go.
type start struct {
	nodes     int
	base      int             // the position of the first number
	lastFirst bool            // the snapshot timer of the last node gets the first number
	followers []chan struct{} // closing one lets a node draw for its follower timer
}

// Start calls f, which starts a number of nodes. lastJoins says that the last of them must ask the
// others for the record: it then starts one more goroutine, which draws nothing.
func (t *Turns) Start(nodes int, lastJoins bool, f func()) {
	t.await(rankQuestion, 0)
	inOrder := nodes == 0 || nodes == 1 && !lastJoins // as the stream gives the numbers
	if t == nil || inOrder {
		f()
		return
	}
	s := &start{nodes: nodes, base: t.stream.locate(), lastFirst: !lastJoins}
	t.start.Store(s)
	f()
	t.start.Store(nil)
	for i, follower := range s.followers {
		t.stream.seek(s.followerAt(i))
		close(follower)
		t.drawn(1)
	}
	t.stream.seek(s.base + 2*nodes)
}

func (s *start) followerAt(node int) int {
	if s.lastFirst {
		return s.base + 2*node + 1
	}
	return s.base + 2*node
}

func (s *start) snapshotAt(node int) int {
	if s.lastFirst && node == s.nodes-1 {
		return s.base
	}
	return s.followerAt(node) + 1
}

// election deals to the goroutines that a new leader starts. Each peer has one for replication,
// whose first number is never used, and one for heartbeats, which calls EncodePeer before it draws.
//
// The leader has to wait after each peer, so it stores its no-op entry late. Meanwhile each
// replication sends an empty append, which the transport answers itself, and draws once more.
type election struct {
	heartbeats []int // by peer: the position of its heartbeat's first number
	dealt      int   // how many peers have their numbers
	end        int   // the position after the last number
}

// newElection deals from a position on. If the first append to a peer is detained, the network
// starts a goroutine for it. That one ran next, so the peer's heartbeat came after all others.
func newElection(position int, peers []string, detains func(to string) bool) *election {
	e := &election{heartbeats: make([]int, len(peers)), end: position + 2*len(peers)}
	var late []int
	for i := range peers {
		peer := (i + len(peers) - 1) % len(peers) // the last one first
		position++                                // its replication
		if detains(peers[peer]) {
			late = append(late, peer)
			continue
		}
		e.heartbeats[peer] = position
		position++
	}
	for i, peer := range late {
		e.heartbeats[peer] = position + i
	}
	return e
}

// beginElection is called before a new leader starts its goroutines.
func (n *Node) beginElection(peers []string) {
	n.turns.await(rankRaft, n.key)
	if len(peers) > 0 {
		n.election = newElection(n.turns.stream.locate(), peers, n.detains)
		n.early.shut()
	}
}

// dealToPeer is called when a leader has started the goroutines for a peer, with n.encode shut.
func (n *Node) dealToPeer() {
	t, e := n.turns, n.election
	t.drawn(1)
	if e == nil { // an admitted peer: its replication has drawn, and now its heartbeat may
		n.encode.open()
		t.drawn(1)
		return
	}
	t.stream.seek(e.heartbeats[e.dealt])
	e.dealt++
	if e.dealt < len(e.heartbeats) {
		n.encode.open()
		t.drawn(1)
		return
	}
	n.election = nil
	others := n.early.take()
	n.early.shut()
	n.encode.open()
	t.drawn(1)
	n.early.open()
	t.drawn(1)
	go func() { // the first append to the other peers has all entries that the leader stores in this instant
		t.await(rankFirstAppend, n.key)
		close(others)
		t.drawn(e.dealt - 1)
		t.stream.seek(e.end)
	}()
}
