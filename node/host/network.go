package host

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/internal/format"
)

// probeTime is how long a capital waits for another one before it calls it unreachable.
const probeTime = 1500 * time.Millisecond

// raftPatience is the round trip from which a link is too slow for elections and heartbeats, here as in a scenario.
const raftPatience = 500 * time.Millisecond

// leasePatience is the round trip from which a leader steps down before any answer arrives. The margin allows
// for timers that fire late. Between raftPatience and this, leaders change often, but moves are still committed.
var leasePatience = node.LiveConfig().LeaderLeaseTimeout + 50*time.Millisecond

// forwardPatience is the round trip from which a link cannot even pass a move to the leader.
var forwardPatience = node.DefaultConfig().AttemptTimeout

// reach tries the lines to some capitals. It also lists all lines that a simulated fault blocks or impairs.
func (h *Host) reach(ctx context.Context, capitals []string) (r api.Reach) {
	ctx, cancel := context.WithTimeout(ctx, probeTime)
	defer cancel()
	peers := h.wire.Peers()
	failed := make([]bool, len(peers))
	var work sync.WaitGroup
	for i, id := range peers {
		if slices.Contains(capitals, id) {
			work.Go(func() { failed[i] = !h.wire.Reaches(ctx, id) })
		}
	}
	work.Wait()
	for i, id := range peers {
		if failed[i] {
			r.Unreachable = append(r.Unreachable, id)
		}
		if h.wire.Faults().Blocks(id) {
			r.Blocked = append(r.Blocked, id)
		}
		line := h.wire.Faults().Line(id)
		if line.Delay > 0 {
			r.Impaired = append(r.Impaired, api.Fault{Do: api.FaultSlow, To: []string{id}, By: line.Delay.String()})
		}
		if line.Drop > 0 {
			r.Impaired = append(r.Impaired, api.Fault{Do: api.FaultDrop, To: []string{id}, Rate: line.Drop})
		}
	}
	return r
}

// Network says who reaches whom at one moment, and so who can record a move. It applies the rules
// of a simulated run: a line counts only if it works both ways, and a move can pass one relay.
type Network struct {
	Members  []string // ids of the members, and of expelled capitals whose nodes still vote in Raft
	Running  []string // those of Members that have answered, in the order of the machines
	Down     []string // those of Members that have not answered
	Paused   []string // those of Down that are paused
	Voters   []string // ids of the capitals that vote in Raft; none if no capital knows them
	Expelled []string // ids of the expelled capitals, whether they run or not
	TooOld   []string // those of Running whose release is so old that this one refuses to connect to it
	Leader   string   // id of the capital that leads and reaches a quorum; "" if there is none

	BlockedElection *BlockedElection // nil unless old configurations keep a quorum from electing a leader

	broken    map[[2]string]bool // pairs of capitals, in both orders, between which messages do not arrive
	slow      map[[2]string]bool // such pairs between which moves arrive, but Raft gets no answer in time
	blocked   map[[2]string]bool // those of broken that a simulated fault blocks
	simulated bool
	impaired  map[string][]api.Fault // see Impaired
	machines  map[string]Machine     // of the capitals in Running

	recordFormat int // the highest format in the records of those capitals
}

// Network asks all capitals for their status, and makes them try their lines to each other.
func (c *Client) Network(ctx context.Context) *Network {
	return c.probe(ctx, c.members(ctx))
}

// probe makes the members that have answered try their lines to each other. A capital of an
// earlier release cannot, so its lines are known only from their other ends.
func (c *Client) probe(ctx context.Context, m *members) *Network {
	n := networkOf(m)
	ctx, cancel := context.WithTimeout(ctx, probeTime+lateTime)
	defer cancel()
	answers := make([]api.Reach, len(n.Running))
	var work sync.WaitGroup
	for i, id := range n.Running {
		work.Go(func() { answers[i], _ = c.Interfaces(m.peers[id]).Reach(ctx, n.Running) }) // without an answer, no line counts as broken
	}
	work.Wait()
	n.judgeLinks(answers)
	raftTerm := uint64(0)
	for _, id := range n.Running {
		if x := n.machines[id]; x.isLeader() && x.RaftTerm >= raftTerm && n.CanLead(id) {
			n.Leader, raftTerm = id, x.RaftTerm
		}
	}
	c.findBlockedElection(ctx, n, m)
	return n
}

// networkOf returns the members as a network without broken lines.
func networkOf(m *members) *Network {
	n := &Network{Voters: m.voters, Expelled: slices.Clone(m.expelled),
		broken: map[[2]string]bool{}, impaired: map[string][]api.Fault{}, machines: map[string]Machine{}}
	for _, x := range m.machines {
		if x.State == Expelled && !slices.Contains(n.Expelled, x.ID) { // the others have told it so
			n.Expelled = append(n.Expelled, x.ID)
		}
		if !m.counts(&x) {
			continue
		}
		n.Members = append(n.Members, x.ID)
		if x.Answered() {
			n.Running, n.machines[x.ID] = append(n.Running, x.ID), x
			n.recordFormat = max(n.recordFormat, x.recordFormat)
			if x.programFormat < format.Required {
				n.TooOld = append(n.TooOld, x.ID)
			}
		} else {
			n.Down = append(n.Down, x.ID)
		}
		if x.State == Paused {
			n.Paused = append(n.Paused, x.ID)
		}
	}
	return n
}

// judgeLinks finds the broken and the slow links, from the answers of the capitals in n.Running.
func (n *Network) judgeLinks(answers []api.Reach) {
	for i, id := range n.Running {
		n.impaired[id] = answers[i].Impaired
	}
	n.slow, n.blocked = map[[2]string]bool{}, map[[2]string]bool{}
	for link, roundTrip := range n.roundTrips() {
		if roundTrip >= forwardPatience {
			n.broken[link], n.simulated = true, true
		} else if roundTrip >= raftPatience {
			n.slow[link] = true
		}
	}
	for i, id := range n.Running {
		n.simulated = n.simulated || len(answers[i].Blocked) > 0
		for _, other := range answers[i].Blocked {
			n.blocked[[2]string{id, other}] = true
			n.blocked[[2]string{other, id}] = true
		}
		isUnexplained := func(other string) bool { return !n.slow[[2]string{id, other}] } // a probe gives up sooner than a move
		for _, other := range slices.Concat(those(answers[i].Unreachable, isUnexplained), answers[i].Blocked) {
			n.broken[[2]string{id, other}] = true
			n.broken[[2]string{other, id}] = true
		}
	}
}

// roundTrips returns the simulated delay of each impaired link, there and back, for both orders of its capitals.
func (n *Network) roundTrips() map[[2]string]time.Duration {
	all := map[[2]string]time.Duration{}
	for from, faults := range n.impaired {
		for _, f := range faults {
			delay, _ := time.ParseDuration(f.By) // 0 for a lossy link
			for _, to := range f.To {
				all[[2]string{from, to}] += delay
				all[[2]string{to, from}] += delay
			}
		}
	}
	return all
}

func (n *Network) runs(id string) bool { return slices.Contains(n.Running, id) }

// IsPaused reports whether a capital is in Paused.
func (n *Network) IsPaused(id string) bool { return slices.Contains(n.Paused, id) }

// isLeader reports whether the machine leads. An expelled one does until it has handed that over.
func (x *Machine) isLeader() bool { return x.State == leader || x.State == Expelled && x.leads }

// Broken reports whether messages between two capitals are known not to arrive, in one direction or both.
func (n *Network) Broken(a, b string) bool { return n.broken[[2]string{a, b}] }

// Refused reports whether a link is broken because only one of its capitals is TooOld. Mending the network would not help.
func (n *Network) Refused(a, b string) bool {
	return n.Broken(a, b) && slices.Contains(n.TooOld, a) != slices.Contains(n.TooOld, b)
}

// Simulated reports whether a simulated fault blocks a line, which healing would end.
func (n *Network) Simulated() bool { return n.simulated }

// Impaired returns the simulated faults that delay or lose the messages of a running capital.
func (n *Network) Impaired(id string) []api.Fault { return n.impaired[id] }

// HasImpairedLink reports whether a simulated fault delays or loses messages from or to a capital.
func (n *Network) HasImpairedLink(id string) bool {
	for link := range n.roundTrips() {
		if link[0] == id {
			return true
		}
	}
	return false
}

// Machines returns the status of the capitals in Running.
func (n *Network) Machines() (all []Machine) {
	for _, id := range n.Running {
		all = append(all, n.machines[id])
	}
	return all
}

// connected reports whether two capitals run and reach each other. A running capital reaches itself.
func (n *Network) connected(a, b string) bool { return n.runs(a) && n.runs(b) && !n.Broken(a, b) }

// timely reports whether two capitals are connected, and fast enough for elections and heartbeats.
func (n *Network) timely(a, b string) bool { return n.connected(a, b) && !n.slow[[2]string{a, b}] }

// TooSlow returns the capitals that a capital reaches, but too slowly for elections and heartbeats.
// Such a link still passes moves to the leader.
func (n *Network) TooSlow(id string) []string {
	return those(n.Running, func(other string) bool { return n.connected(id, other) && !n.timely(id, other) })
}

// TimesOut reports whether a capital has a link that is not cut, but too slow for Raft or even for moves.
func (n *Network) TimesOut(id string) bool {
	roundTrips := n.roundTrips()
	return slices.ContainsFunc(n.Running, func(other string) bool {
		link := [2]string{id, other}
		return roundTrips[link] >= raftPatience && !n.blocked[link]
	})
}

// atBest returns the network as it is if Raft gets its answers in time on all links that are near the limit.
func (n *Network) atBest() *Network {
	best := *n
	best.slow = maps.Clone(n.slow)
	for link, roundTrip := range n.roundTrips() {
		if roundTrip < leasePatience {
			delete(best.slow, link)
		}
	}
	return &best
}

// IsNearLimit reports whether a leader needs links that are only just too slow. Moves may then be committed, or fail.
func (n *Network) IsNearLimit() bool { return !n.CanElect() && n.atBest().CanElect() }

// whyWaiting returns x.Why, corrected by what the network shows. A capital that lacks its record and
// hears no leader cannot know that there is one: it reports a time-out, or advises a restore.
func (n *Network) whyWaiting(x *Machine) string {
	broken := n.Broken(x.ID, n.Leader)
	refused := those(n.TooOld, func(id string) bool { return n.Refused(x.ID, id) })
	switch {
	case x.State != Waiting:
	case len(refused) > 0:
		return "the node refuses to connect to " + strings.Join(refused, " and ") + ", whose release is too old."
	case n.Leader == "":
	case broken && (x.lost || !slices.Contains(n.Voters, x.ID)):
		return "the node is still waiting for the record or its Raft vote from the leader, " + n.Leader +
			". The link between them is down."
	case x.lost:
		return "the node has lost its record or part of it, and is waiting for the leader, " + n.Leader + ", to send it again."
	}
	return x.Why
}

// Settled reports whether Raft has adapted to the network: if a leader is possible, all who reach the
// leader follow it and have its entries; and no other capital takes itself for the leader.
func (n *Network) Settled() bool {
	if n.IsNearLimit() { // leaders come and go, so waiting would not help
		return true
	}
	if n.Leader == "" && n.CanElect() {
		return false
	}
	heartbeating := those(n.Voters, func(id string) bool { return n.machines[id].State != Waiting })
	for id, x := range n.machines {
		follows := x.Leader == n.Leader && x.State != Waiting && x.AppliedIndex >= n.machines[n.Leader].AppliedIndex
		switch {
		case id == n.Leader, n.Hindrance(id) == NeedsUpgrade:
		case x.State == leader && n.Leader == "" && n.surplus(id, heartbeating) >= 0: // it stays, but commits nothing
		case x.State == leader, slices.Contains(n.Down, x.Leader), n.timely(id, n.Leader) && !follows:
			return false
		}
	}
	return true
}
