package wire

import (
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// TestNodesOverWires checks that three nodes record moves over wires. Two of the nodes must send
// their moves to the leader.
func TestNodesOverWires(t *testing.T) {
	ids := []string{"kyiv", "moscow", "washington"}
	c := newConference(t)
	capitals := map[string]*identity.Capital{}
	c.change = func(o *Options) {
		id := o.Identity.Capital()
		capital, err := identity.NewCapital(c.authority, id, nil, identity.ValidFor(time.Hour))
		if err != nil {
			t.Fatal(err)
		}
		o.Identity, capitals[id] = openIdentity(t, capital), capital
	}
	c.open(ids...)
	charter := &terms.Charter{Conference: "truce", Procedures: []terms.Procedure{{Name: "plain",
		Stages: []terms.Stage{{Name: "all", Members: ids, Rule: terms.Rule{Kind: terms.RuleConsensus}}}}}}
	var servers []node.RaftServer
	for _, id := range ids {
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: id, Role: terms.Belligerent, Key: capitals[id].PublicSigningKey()})
		servers = append(servers, node.RaftServer{ID: id, Address: c.wires[id].Address(), Votes: true})
	}
	nodes := map[string]*node.Node{}
	for _, id := range ids {
		cfg := node.DefaultConfig()
		cfg.ID, cfg.Key, cfg.Stores = id, capitals[id].Signing.Ed25519(), storage.Memory()
		cfg.Transport, cfg.Links = c.wires[id].Transport(), c.wires[id]
		if err := node.Bootstrap(cfg, servers); err != nil {
			t.Fatal(err)
		}
		n, err := node.Start(t.Context(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer func() {
			if err := n.Close(withTimeout(t, undertest.Patience)); err != nil {
				t.Error(err)
			}
		}()
		nodes[id] = n
	}
	submit := func(id string, m terms.Move) {
		t.Helper()
		if r, err := nodes[id].Submit(withTimeout(t, undertest.Patience), m); err != nil || r.Outcome != node.Recorded {
			t.Fatalf("a move of %s: got %+v, %v; want it recorded", id, r, err)
		}
	}
	submit("moscow", terms.Move{Verb: terms.VerbCharter, Charter: charter})
	for range 10 {
		for _, id := range ids {
			submit(id, terms.Move{Verb: terms.VerbSay, Text: "hello"})
		}
	}
	for _, id := range ids {
		var last uint64
		_, err := nodes[id].Read(withTimeout(t, undertest.Patience), node.Linearizable, func(s *terms.State) { last = s.LastNumber("kyiv") })
		if err != nil || last != 10 {
			t.Errorf("%s reads %d as the number of kyiv's last move (error %v), want 10", id, last, err)
		}
	}
}
