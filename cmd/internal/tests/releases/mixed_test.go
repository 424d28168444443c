package releases

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// testRolling upgrades a cluster of a release node by node: once in order, and then in random orders.
func testRolling(t *testing.T, release, present version, seeds uint64) {
	t.Run("one by one", func(t *testing.T) {
		t.Parallel()
		testOneByOne(t, release, present)
	})
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			testSequence(t, seed, release, present)
		})
	}
}

func testOneByOne(t *testing.T, release, present version) {
	c := newCluster(t, release)
	for _, upgraded := range capitals[:2] {
		c.replace(present, upgraded)
		for _, leader := range []string{"kyiv", "london"} {
			c.chair(leader)
			c.mustRecord("london")
			c.mustRecord("kyiv")
		}
		c.checkAll()
		for _, id := range capitals {
			c.snapshot(id)
		}
	}
	c.replace(release, "moscow") // the way back is open
	c.checkAll()

	c.replace(present, "moscow")
	c.stop("london", os.Kill)
	c.replace(present, "kyiv", "london")
	c.mustRecord("london")
	c.checkAll()
	c.restartAll(release)
	c.checkAll()
}

// testRivalWaits checks that a proposal with a rival is held back while a node of 0.21.0 could not read it.
func testRivalWaits(t *testing.T, release, present version) {
	c := newCluster(t, release)
	c.replace(present, "kyiv", "london")
	c.mustRecord("kyiv")
	rival := terms.Move{Verb: terms.VerbPropose, Plan: "rival", Draft: &terms.Draft{Procedure: "plan", RivalOf: []string{"other"}}}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	if _, err := c.at("kyiv").Submit(ctx, rival); !errors.Is(err, node.ErrMustUpgrade) {
		t.Fatalf("with an old node, the proposal of a rival returns %v", err)
	}
	c.replace(present, "moscow")
	c.support(rival, "kyiv")
	c.checkAll()
	c.stop("london", os.Interrupt)
	c.mustRefuse("node --config talks/london/config.json", "its format is 9")
}

// testStopped begins a rolling upgrade from a release that is refused, and then follows the advice of status.
func testStopped(t *testing.T, release, present version) {
	c := newCluster(t, release)
	c.checkAll()
	c.replace(present, "kyiv")
	c.mustRecord("moscow") // the old nodes are still a quorum
	c.wantRefusal(present, "moscow and london")
	out, errs, _ := user{present, t, c.folder}.try(strings.Fields("say hello --as kyiv --wait 1s --data talks")...)
	if said := strings.Join(strings.Fields(out+errs), " "); !strings.Contains(said, "Must be upgraded: moscow and london.") {
		t.Errorf("a move at the upgraded node: %s", said)
	}
	c.replace(present, "moscow")
	c.wantRefusal(present, "london")

	c.restartAll(present)
	c.mustRecord("london")
	c.checkAll()
	if out := (user{present, t, c.folder}).do("status --data talks"); strings.Contains(out, "upgrade") {
		t.Errorf("after the upgrade, the status says:\n%s", out)
	}
	c.stop("london", os.Interrupt)
	c.mustRefuse("node --config talks/london/config.json", "its format is 7")
}

// restartAll stops all nodes, and then starts them with a version.
func (c *cluster) restartAll(v version) {
	c.t.Helper()
	for _, id := range capitals {
		c.stop(id, os.Interrupt)
	}
	c.replace(v, capitals...)
}

// wantRefusal checks that the status names the nodes that are too old, and does not blame the network.
func (c *cluster) wantRefusal(present version, who string) {
	c.t.Helper()
	out := user{present, c.t, c.folder}.do("status --data talks")
	c.t.Log(out)
	out = strings.Join(strings.Fields(out), " ")
	for text, want := range map[string]bool{
		"Must be upgraded: " + who + ".": true, "Stop all nodes": true,
		"network": false, "Broken links": false, "No node can reach a quorum": false,
	} {
		if strings.Contains(out, text) != want {
			c.t.Errorf("the status has %q: %t, want %t", text, !want, want)
		}
	}
}

// testSequence replaces nodes in random order, forward and back, between random moves.
func testSequence(t *testing.T, seed uint64, release, present version) {
	random, c := rand.New(rand.NewPCG(seed, 0)), newCluster(t, release)
	down := ""
	for range 16 {
		id, step := capitals[random.IntN(len(capitals))], random.IntN(10)
		next, signal := []version{present, present, release}[random.IntN(3)], []os.Signal{os.Interrupt, os.Kill}[random.IntN(2)]
		ctx, cancel := context.WithTimeout(t.Context(), glance)
		switch {
		case id == down || step < 4:
			t.Logf("%s runs the present version: %t", id, next == present)
			c.stop(id, signal)
			if c.start(id, next); id == down {
				down = ""
			}
		case step < 7:
			err := c.submit(id, 2*glance)
			t.Logf("%s makes move %d: %v", id, c.moves, err)
			for _, id := range capitals {
				if c.runs(id) {
					_ = c.checkRecord(ctx, id) // a node need not serve reads
				}
			}
		case step == 7:
			_, err := c.clients[id].MakeLeader(ctx, id)
			t.Logf("%s leads: %v", id, err)
		case step == 8:
			_, err := c.at(id).Snapshot(ctx)
			t.Logf("%s writes a snapshot: %v", id, err)
		case down == "":
			t.Logf("%s is down", id)
			c.stop(id, signal)
			down = id
		}
		cancel()
	}
	for _, id := range capitals {
		if !c.runs(id) || c.nodes[id].version != present {
			c.replace(present, id)
		}
	}
	c.mustRecord("kyiv")
	c.checkAll()
}
