package network_test

import (
	"fmt"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/network"
)

// cluster is a group of real Raft nodes that are connected by a simulated network.
type cluster struct {
	tb    testing.TB
	net   *network.Network
	ids   []string
	nodes map[string]*node
}

type node struct {
	raft      *raft.Raft
	transport *network.Transport
	store     *raft.InmemStore // survives a restart
	snapshots *raft.InmemSnapshotStore
	fsm       *recorder
}

// recorder is a state machine that stores all moves.
type recorder struct{ moves []string }

func (r *recorder) Apply(l *raft.Log) any { r.moves = append(r.moves, string(l.Data)); return nil }

func (r *recorder) Snapshot() (raft.FSMSnapshot, error) {
	return snapshot(fmt.Sprintln(len(r.moves))), nil
}

func (r *recorder) Restore(from io.ReadCloser) error {
	var n int
	if _, err := fmt.Fscanln(from, &n); err != nil {
		return err
	}
	r.moves = make([]string, n)
	return from.Close()
}

// snapshot has only the number of moves.
type snapshot string

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	_, _ = io.WriteString(sink, string(s))
	return sink.Close()
}

func (s snapshot) Release() {}

// raftConfig returns Raft's default settings, but without log messages and legacy metrics.
func raftConfig(id string) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(id)
	config.Logger = hclog.NewNullLogger()
	config.NoLegacyTelemetry = true
	return config
}

// newCluster starts a cluster. The function configure changes the settings of each node.
func newCluster(tb testing.TB, n *network.Network, size int, configure func(*raft.Config)) *cluster {
	c := &cluster{tb: tb, net: n, nodes: make(map[string]*node)}
	var servers []raft.Server
	for i := range size {
		id := fmt.Sprintf("c%03d", i)
		c.ids = append(c.ids, id)
		servers = append(servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)})
	}
	for _, id := range c.ids {
		c.nodes[id] = &node{store: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()}
		config := raftConfig(id)
		configure(config)
		x := c.nodes[id]
		err := raft.BootstrapCluster(config, x.store, x.store, x.snapshots, n.Up(id), raft.Configuration{Servers: servers})
		if err != nil {
			tb.Fatal(err)
		}
	}
	for _, id := range c.ids {
		c.start(id, configure)
	}
	return c
}

// start starts or restarts a node.
func (c *cluster) start(id string, configure func(*raft.Config)) {
	config := raftConfig(id)
	configure(config)
	x := c.nodes[id]
	x.fsm = &recorder{}
	var err error
	x.transport = c.net.Up(id)
	if x.raft, err = raft.NewRaft(config, x.fsm, x.store, x.store, x.snapshots, x.transport); err != nil {
		c.tb.Fatal(err)
	}
}

// crash disconnects a node from the network, and stops it.
func (c *cluster) crash(id string) {
	c.net.Down(id)
	if err := c.nodes[id].raft.Shutdown().Error(); err != nil {
		c.tb.Fatal(err)
	}
}

func (c *cluster) stop() {
	for _, id := range c.ids {
		c.net.Down(id)
	}
	var ends []raft.Future // kept, because a second Shutdown would return a future that does not wait
	for _, id := range c.ids {
		ends = append(ends, c.nodes[id].raft.Shutdown())
	}
	for _, end := range ends {
		if err := end.Error(); err != nil {
			c.tb.Fatal(err)
		}
	}
}

// elect makes a node of a new cluster the leader: another node tells it to start an election at
// once.
func (c *cluster) elect(id, from string) {
	req := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	var resp raft.TimeoutNowResponse
	err := c.nodes[from].transport.TimeoutNow(raft.ServerID(id), raft.ServerAddress(id), req, &resp)
	if err != nil {
		c.tb.Fatal(err)
	}
}

// pollPause is the time between two checks of the cluster. Because of the extra 137 ns, a check
// almost never happens at the same instant as a timer of Raft.
const pollPause = 1*time.Millisecond + 137*time.Nanosecond

// waitForLeader waits until all given nodes (by default all) follow one leader, and returns it.
func (c *cluster) waitForLeader(ids ...string) string {
	if ids == nil {
		ids = c.ids
	}
	for range 60_000 {
		for _, id := range ids {
			r := c.nodes[id].raft
			if r.State() != raft.Leader {
				continue
			}
			if _, lead := r.LeaderWithID(); lead == raft.ServerID(id) && c.allFollow(id, ids) {
				return id
			}
		}
		time.Sleep(pollPause)
	}
	c.tb.Fatalf("within a minute, the nodes %v did not all follow one leader", ids)
	return ""
}

func (c *cluster) allFollow(leader string, ids []string) bool {
	for _, id := range ids {
		if _, lead := c.nodes[id].raft.LeaderWithID(); lead != raft.ServerID(leader) {
			return false
		}
	}
	return true
}

// apply sends a move to the leader, and waits until it is committed and applied there.
func (c *cluster) apply(leader, move string) {
	if err := c.nodes[leader].raft.Apply([]byte(move), 0).Error(); err != nil {
		c.tb.Fatalf("applying the move %q at the leader %s returned the error %v", move, leader, err)
	}
}

// settle waits until the given nodes (by default all) have applied the whole log of the leader, and
// Network.InFlight returns 0.
func (c *cluster) settle(leader string, ids ...string) {
	if ids == nil {
		ids = c.ids
	}
	for range 60_000 {
		last := c.nodes[leader].raft.LastIndex()
		if c.net.InFlight() == 0 && !slices.ContainsFunc(ids, func(id string) bool {
			return c.nodes[id].raft.AppliedIndex() < last
		}) {
			return
		}
		time.Sleep(pollPause)
	}
	c.tb.Fatal("the nodes were not idle within a minute")
}

// without returns the ids of all other nodes.
func (c *cluster) without(ids ...string) []string {
	return slices.DeleteFunc(slices.Clone(c.ids), func(id string) bool { return slices.Contains(ids, id) })
}

// cut cuts all links between the given nodes and the others.
func (c *cluster) cut(ids ...string) {
	for _, a := range ids {
		for _, b := range c.without(ids...) {
			c.net.Change(a, b, cut)
			c.net.Change(b, a, cut)
		}
	}
}

func keepDefaults(*raft.Config) {}

// playFaults runs a cluster with elections, moves, a crash, a restart and cut links. It returns
// lines that say who led at what time, and which moves each node has at the end.
func playFaults(tb testing.TB, n *network.Network) (lines []string) {
	start := time.Now()
	addLine := func(format string, args ...any) {
		lines = append(lines, fmt.Sprintf("%v ", time.Since(start))+fmt.Sprintf(format, args...))
	}
	c := newCluster(tb, n, 5, keepDefaults)
	first := c.waitForLeader()
	addLine("%s leads", first)
	for i := range 5 {
		c.apply(first, fmt.Sprintf("first %d", i))
		c.settle(first)
	}
	c.crash(first)
	rest := c.without(first)
	second := c.waitForLeader(rest...)
	addLine("%s leads after a crash", second)
	c.apply(second, "second")
	c.settle(second, rest...)

	c.start(first, keepDefaults)
	c.waitForLeader()
	c.settle(second)
	addLine("%s is back", first)

	c.cut(second, first)
	rest = c.without(first, second)
	third := c.waitForLeader(rest...)
	addLine("%s leads after the cut", third)
	c.apply(third, "third")
	c.settle(third, rest...)

	healAll(n, c.without()...)
	lead := c.waitForLeader()
	c.settle(lead)
	addLine("%s leads after the links were healed", lead)
	c.apply(lead, "last")
	c.settle(lead)
	c.stop()
	for _, id := range c.ids {
		addLine("%s has %q", id, c.nodes[id].fsm.moves)
	}
	return lines
}

func TestClusterSurvivesCrashAndCut(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{Seed: 1})
		defer n.Close()
		playFaults(t, n)
		if f := n.InFlight(); f != 0 {
			t.Errorf("%d requests are in flight at the end, want 0", f)
		}
	})
}

func TestLaggingNodeGetsSnapshot(t *testing.T) {
	inBubble(t, func() {
		events := counts{}
		n := network.New(network.Config{Seed: 1, Trace: events.trace})
		defer n.Close()
		shortLog := func(c *raft.Config) { c.TrailingLogs = 1 }
		c := newCluster(t, n, 3, shortLog)
		leader := c.waitForLeader()
		lagging := c.without(leader)[0]
		c.crash(lagging)
		for i := range 10 {
			c.apply(leader, fmt.Sprint(i))
		}
		if err := c.nodes[leader].raft.Snapshot().Error(); err != nil {
			t.Fatal(err)
		}
		c.start(lagging, shortLog)
		c.waitForLeader()
		c.settle(leader)
		if events["delivered snapshot"] == 0 {
			t.Error("the lagging node got no snapshot")
		}
		c.stop()
		if got := len(c.nodes[lagging].fsm.moves); got != 10 {
			t.Errorf("the lagging node has %d moves, want 10", got)
		}
	})
}
