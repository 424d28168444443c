package node

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// cluster is a Raft cluster of capitals in memory. The connections between them can be cut.
type cluster struct {
	t            testing.TB
	ids          []string
	charter      *terms.Charter
	keys         map[string]ed25519.PrivateKey
	stores       map[string]storage.Stores
	nodes        map[string]*Node // the running capitals
	changeConfig func(*Config)    // if set, changes the configuration of each capital before its start

	mu          sync.Mutex
	transports  map[string]*raft.InmemTransport // of the running capitals
	links       map[string]*testLinks           // of the running capitals
	cuts        map[[2]string]bool              // the connections that are cut: sender and receiver
	losesAnswer func(from, to string) bool      // if set, reports whether the answer to a request is lost; from is the capital that asks
	hashes      map[string]map[uint64][32]byte  // hashes of the state by capital and log index
}

// foundedCluster starts capitals and founds their conference. The first capital is the leader.
func foundedCluster(t testing.TB, ids ...string) *cluster {
	t.Helper()
	c := newCluster(t, ids...)
	c.start()
	c.makeLeader(ids[0])
	c.foundConference()
	return c
}

// newCluster returns capitals that are not started. Ids that begin with "o" belong to observers.
func newCluster(t testing.TB, ids ...string) *cluster {
	c := &cluster{t: t, ids: ids, keys: map[string]ed25519.PrivateKey{}, stores: map[string]storage.Stores{}, nodes: map[string]*Node{},
		transports: map[string]*raft.InmemTransport{}, links: map[string]*testLinks{}, cuts: map[[2]string]bool{},
		hashes: map[string]map[uint64][32]byte{}}
	c.charter = &terms.Charter{Conference: "test"}
	for _, id := range ids {
		seed := sha256.Sum256([]byte(id))
		c.keys[id] = ed25519.NewKeyFromSeed(seed[:])
		c.stores[id] = storage.Memory()
		role := terms.Belligerent
		if id[0] == 'o' {
			role = terms.Observer
		}
		c.charter.Capitals = append(c.charter.Capitals, terms.Capital{ID: id, Role: role,
			Key: c.keys[id].Public().(ed25519.PublicKey)})
	}
	members := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return id[0] == 'o' })
	c.charter.Procedures = []terms.Procedure{{Name: "plain", Stages: []terms.Stage{{Name: "all", Members: members,
		Rule: terms.Rule{Kind: terms.RuleConsensus}}}}}
	return c
}

func (c *cluster) config(id string) Config {
	cfg := DefaultConfig()
	cfg.ID, cfg.Key, cfg.Stores = id, c.keys[id], c.stores[id]
	cfg.CompareInterval = 2 * time.Second // as on real machines, the capitals compare their records
	cfg.Vouch = true
	c.mu.Lock()
	_, transport := raft.NewInmemTransportWithTimeout(raft.ServerAddress(id), 500*time.Millisecond)
	c.transports[id] = transport
	links := &testLinks{cluster: c, id: id}
	c.links[id] = links
	if c.hashes[id] == nil {
		c.hashes[id] = map[uint64][32]byte{}
	}
	c.mu.Unlock()
	c.reconnect()
	cfg.Transport, cfg.Links = transport, links
	cfg.OnApply = func(e *terms.Entry, hash func() [32]byte) { c.checkHash(id, e.Index, hash()) }
	if c.changeConfig != nil {
		c.changeConfig(&cfg)
	}
	return cfg
}

// checkHash checks that all capitals have the same state after the same log entry.
func (c *cluster) checkHash(id string, index uint64, hash [32]byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for other, hashes := range c.hashes {
		if h, ok := hashes[index]; ok && h != hash {
			c.t.Errorf("%s and %s have different states after log entry %d", id, other, index)
		}
	}
	c.hashes[id][index] = hash
}

// start starts the given capitals, or all if none is given. If the stores of a capital are empty,
// start calls Bootstrap first.
func (c *cluster) start(ids ...string) {
	c.t.Helper()
	if len(ids) == 0 {
		ids = c.ids
	}
	for _, id := range ids {
		cfg := c.config(id)
		if used, err := cfg.Stores.Used(); err != nil {
			c.t.Fatal(err)
		} else if !used {
			if err := Bootstrap(cfg, Servers(c.charter.Capitals)); err != nil {
				c.t.Fatal(err)
			}
		}
		n, err := Start(context.Background(), cfg)
		if err != nil {
			c.t.Fatal(err)
		}
		c.nodes[id] = n
	}
}

func (c *cluster) crash(id string) {
	c.nodes[id].Crash()
	c.remove(id)
}

// remove removes a stopped capital from the running ones.
func (c *cluster) remove(id string) {
	delete(c.nodes, id)
	c.mu.Lock()
	delete(c.links, id)
	delete(c.transports, id)
	c.mu.Unlock()
	c.reconnect()
}

func (c *cluster) stop() {
	c.t.Helper()
	for _, id := range c.ids {
		if n := c.nodes[id]; n != nil {
			if err := n.Close(context.Background()); err != nil {
				c.t.Error(err)
			}
			c.remove(id)
		}
	}
}

// reconnect connects the running capitals, except where a connection is cut. A Raft message that
// cannot be delivered fails at once.
func (c *cluster) reconnect() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for a, from := range c.transports {
		from.DisconnectAll()
		for b, to := range c.transports {
			if !c.cuts[[2]string{a, b}] {
				from.Connect(raft.ServerAddress(b), to)
			}
		}
	}
}

// cut cuts the connection between two capitals in both directions, or restores it if cut is false.
func (c *cluster) cut(a, b string, cut bool) {
	c.mu.Lock()
	c.cuts[[2]string{a, b}], c.cuts[[2]string{b, a}] = cut, cut
	c.mu.Unlock()
	c.reconnect()
}

// isolate cuts all connections of a capital, or restores them if cut is false.
func (c *cluster) isolate(id string, cut bool) {
	for _, other := range c.ids {
		if other != id {
			c.cut(id, other, cut)
		}
	}
}

// await waits until ok returns true. The pause between two calls of ok is not a round number, so
// that the pause and a timer of Raft do not end at the same moment. Otherwise, their order could
// change from run to run.
func (c *cluster) await(what string, ok func() bool) {
	c.t.Helper()
	for end := time.Now().Add(time.Minute); !ok(); time.Sleep(1_000_019 * time.Nanosecond) {
		if time.Now().After(end) {
			for _, n := range c.nodes {
				c.t.Logf("%+v", n.Stats())
			}
			c.t.Fatalf("after a minute, the test still waits for %s", what)
		}
	}
}

// makeLeader waits until there is a leader, and transfers the leadership to the given capital.
func (c *cluster) makeLeader(id string) {
	c.t.Helper()
	for range 20 {
		c.await("a leader", func() bool { return c.leader() != "" })
		if c.leader() == id {
			return
		}
		from := c.nodes[c.leader()]
		_ = from.commit(context.Background())
		if err := from.TransferLeadership(context.Background(), id); err != nil {
			time.Sleep(time.Second)
		}
		time.Sleep(50 * time.Millisecond)
	}
	c.t.Fatalf("%s has not become the leader", id)
}

// leader returns the leader with the highest Raft term, or "" if there is no leader.
func (c *cluster) leader() (id string) {
	var best uint64
	for _, n := range c.nodes {
		if s := n.Stats(); s.State == "Leader" && s.RaftTerm > best {
			id, best = s.Capital, s.RaftTerm
		}
	}
	return id
}

func (c *cluster) foundConference() {
	c.t.Helper()
	first := c.nodes[c.ids[0]]
	r, err := first.Submit(withTimeout(c.t, time.Minute), terms.Move{Verb: terms.VerbCharter, Charter: c.charter})
	if err != nil || r.Outcome != Recorded {
		c.t.Fatalf("Submit returned %+v, %v for the charter, want it recorded", r, err)
	}
}

// submit submits a move of a capital. If Submit returns an error, the test fails.
func (c *cluster) submit(id string, m terms.Move) Receipt {
	c.t.Helper()
	r, err := c.nodes[id].Submit(withTimeout(c.t, time.Minute), m)
	if err != nil {
		c.t.Fatalf("Submit at %s returned %+v, %v, want no error", id, r, err)
	}
	return r
}

// say submits statements of a capital, one after the other. Each must be recorded.
func (c *cluster) say(id string, texts ...string) {
	c.t.Helper()
	for _, text := range texts {
		if r := c.submit(id, statement(text)); r.Outcome != Recorded {
			c.t.Fatalf("Submit at %s returned %+v for %q, want it recorded", id, r, text)
		}
	}
}

// waitSynced waits until there is a leader and all running capitals have applied the same entries.
func (c *cluster) waitSynced() {
	c.t.Helper()
	c.await("all capitals to apply the same entries", func() bool {
		var last, moves []uint64
		for _, n := range c.nodes {
			s := n.Stats()
			last, moves = append(last, s.LastIndex, s.AppliedIndex), append(moves, s.LastMoveIndex)
		}
		return slices.Min(last) == slices.Max(last) && slices.Min(moves) == slices.Max(moves) && c.leader() != ""
	})
}

// checkStatements checks that all running capitals have the same record, with these statements.
func (c *cluster) checkStatements(want ...string) {
	c.t.Helper()
	if got := c.checkRecords(); !slices.Equal(got, want) {
		c.t.Errorf("the record has the statements %q, want %q", got, want)
	}
}

// checkRecords checks that all running capitals have the same record. It returns the texts of the
// statements in the record.
func (c *cluster) checkRecords() (statements []string) {
	c.t.Helper()
	c.waitSynced()
	var first []terms.Entry
	for _, id := range c.ids {
		n := c.nodes[id]
		if n == nil {
			continue
		}
		record := n.Record()
		if first == nil {
			first = record
		}
		if got, want := asJSON(c.t, record), asJSON(c.t, first); got != want {
			c.t.Errorf("%s has the record\n%s\nwant the same as the first capital:\n%s", id, got, want)
		}
	}
	for _, e := range first {
		if e.Move.Verb == terms.VerbSay {
			statements = append(statements, e.Move.Text)
		}
	}
	return statements
}

func asJSON(t testing.TB, v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// recordOldCopy makes the leader record a statement of a capital whose own node does not know the
// statement. This can happen after a crash, if the leader receives an old copy of the move.
func (c *cluster) recordOldCopy(id string, number uint64, text string) {
	c.t.Helper()
	m, encoded := c.signedStatement(id, number, text)
	if _, _, err := c.nodes[c.leader()].apply(withTimeout(c.t, time.Minute), &m, encoded); err != nil {
		c.t.Fatal(err)
	}
}

// signedStatement returns a signed statement, and the same statement as an encoded submission.
func (c *cluster) signedStatement(id string, number uint64, text string) (terms.Move, []byte) {
	c.t.Helper()
	m := statement(text)
	m.Capital, m.Number, m.Conference = id, number, c.charter.Conference
	m.Sign(c.keys[id])
	encoded, err := m.AsSubmission().Encode()
	if err != nil {
		c.t.Fatal(err)
	}
	return m, encoded
}

func statement(text string) terms.Move { return terms.Move{Verb: terms.VerbSay, Text: text} }

// withTimeout returns a context that ends after the given time.
func withTimeout(t testing.TB, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), d)
	t.Cleanup(cancel)
	return ctx
}

// testLinks implements Links. Each request and each answer takes a millisecond.
type testLinks struct {
	cluster *cluster
	id      string
	handler func(context.Context, string, []byte) []byte
}

// loseAnswers sets losesAnswer while the capitals run.
func (c *cluster) loseAnswers(which func(from, to string) bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.losesAnswer = which
}

func (l *testLinks) Handle(h func(context.Context, string, []byte) []byte) {
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	l.handler = h
}

func (l *testLinks) Peers() []string {
	return slices.DeleteFunc(slices.Clone(l.cluster.ids), func(id string) bool { return id == l.id })
}

func (l *testLinks) Call(ctx context.Context, to string, body []byte) ([]byte, error) {
	c := l.cluster
	time.Sleep(time.Millisecond)
	c.mu.Lock()
	peer, cut := c.links[to], c.cuts[[2]string{l.id, to}]
	lost := c.losesAnswer != nil && c.losesAnswer(l.id, to)
	var handler func(context.Context, string, []byte) []byte
	if peer != nil {
		handler = peer.handler
	}
	c.mu.Unlock()
	if cut { // as in a real network, the call fails only when the caller stops waiting
		<-ctx.Done()
		return nil, ctx.Err()
	}
	if handler == nil {
		return nil, fmt.Errorf("%s is down: %w", to, ErrNotDelivered)
	}
	answer := make(chan []byte, 1)
	go func() { answer <- handler(context.Background(), l.id, slices.Clone(body)) }()
	select {
	case b := <-answer:
		time.Sleep(time.Millisecond)
		if lost {
			return nil, errors.New("the answer was lost")
		}
		return b, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// commit commits an empty entry. If the node is not the leader, it returns an error.
func (n *Node) commit(ctx context.Context) error {
	r, err := n.currentRaft()
	if err != nil {
		return err
	}
	return n.barrier(ctx, r)
}
