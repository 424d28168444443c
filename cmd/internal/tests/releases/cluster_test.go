package releases

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// patience limits the wait for something that must happen. glance limits the wait for something
// that need not, such as the answer of a node that is cut off.
const patience, glance = depth.Patience, 2 * time.Second

// cluster is a conference whose nodes can run different versions.
type cluster struct {
	user
	nodes    map[string]*process
	clients  map[string]*host.Client
	moves    int      // how many moves were tried
	recorded []string // the labels of the moves that were reported as recorded
	dropped  []string // the labels of the moves that were reported as not recorded
}

// process is the node of a capital.
type process struct {
	version
	cmd *exec.Cmd // nil if the node is down
}

// ports has the ports of all clusters. A port is free while its node is down, but no other may get it.
var ports sync.Map

// newCluster lets a version found a conference.
func newCluster(t *testing.T, founder version) *cluster { return clusterOf(newUser(t, founder)) }

// clusterOf lets a user found a conference on her talks.yaml.
func clusterOf(u user) *cluster {
	t, founder := u.t, u.version
	c := &cluster{user: u, nodes: map[string]*process{}, clients: map[string]*host.Client{}}
	hosts := ""
	for _, id := range capitals {
		hosts += fmt.Sprintf("%s 127.0.0.1 raft=%s api=%s\n", id, freePort(t), freePort(t))
	}
	check(t, os.WriteFile(filepath.Join(c.folder, "hosts"), []byte(hosts), 0o600))
	command := "init talks.yaml --hosts hosts -o talks"
	if strings.Contains(c.do("init --help"), "--share-unlisted") { // releases with this flag refuse the file without it
		command += " --share-unlisted"
	}
	c.do(command)
	t.Cleanup(func() {
		for id := range c.nodes {
			c.stop(id, os.Kill)
			if log, _ := os.ReadFile(c.path(id, "log")); t.Failed() {
				t.Logf("the end of the log of %s:\n%s", id, log[max(0, len(log)-3000):])
			}
		}
	})
	for _, id := range capitals {
		config, err := host.LoadConfig(c.path(id, "config.json"))
		check(t, err)
		c.clients[id], err = config.Client()
		check(t, err)
		t.Cleanup(c.clients[id].Close)
	}
	c.replace(founder, capitals...)
	c.mustRecord("kyiv")
	return c
}

func freePort(t *testing.T) string {
	for {
		free, err := host.FreePorts(1)
		check(t, err)
		_, port, _ := strings.Cut(free[0], ":")
		if _, taken := ports.LoadOrStore(port, true); !taken {
			return port
		}
	}
}

func (c *cluster) path(id string, names ...string) string {
	return filepath.Join(append([]string{c.folder, "talks", id}, names...)...)
}

func (c *cluster) at(id string) *api.Client { return c.clients[id].OwnInterface() }

func (c *cluster) runs(id string) bool { return c.nodes[id] != nil && c.nodes[id].cmd != nil }

func (c *cluster) stop(id string, signal os.Signal) {
	if c.runs(id) {
		p := c.nodes[id]
		_ = p.cmd.Process.Signal(signal)
		_ = p.cmd.Wait()
		p.cmd = nil
		c.clients[id].Close()
	}
}

// start starts the node of a capital.
func (c *cluster) start(id string, v version) {
	c.t.Helper()
	log, err := os.OpenFile(c.path(id, "log"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	check(c.t, err)
	defer func() { _ = log.Close() }()
	cmd := user{v, c.t, c.folder}.command(context.Background(), "node", "--config", c.path(id, "config.json"))
	out, err := cmd.StdoutPipe()
	check(c.t, err)
	cmd.Stderr = log
	check(c.t, cmd.Start())
	if line, _ := bufio.NewReader(out).ReadString('\n'); !strings.Contains(line, "https://") {
		err = cmd.Wait()
		written, _ := os.ReadFile(log.Name())
		c.t.Fatalf("%s does not start (%v): %s", id, err, written[max(0, len(written)-1000):])
	}
	c.nodes[id] = &process{v, cmd}
}

// replace runs a version at some capitals, one after the other.
func (c *cluster) replace(v version, ids ...string) {
	c.t.Helper()
	for _, id := range ids {
		c.stop(id, os.Interrupt)
		c.start(id, v)
	}
}

// await calls try until it succeeds.
func (c *cluster) await(what string, try func(context.Context) error) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	for err := try(ctx); err != nil; err = try(ctx) {
		if !host.Pause(ctx, 50*time.Millisecond) {
			c.t.Fatalf("waited in vain until %s: %v", what, err)
		}
	}
}

func (c *cluster) chair(id string) {
	c.t.Helper()
	c.await(id+" leads", func(ctx context.Context) error { _, err := c.clients[id].MakeLeader(ctx, id); return err })
}

func (c *cluster) snapshot(id string) {
	c.t.Helper()
	c.await(id+" writes a snapshot", func(ctx context.Context) error { _, err := c.at(id).Snapshot(ctx); return err })
}

// submit proposes a plan with a new label, and notes the outcome.
func (c *cluster) submit(id string, limit time.Duration) error {
	c.moves++
	move := terms.Move{Verb: terms.VerbPropose, Plan: fmt.Sprint("plan-", c.moves), Draft: &terms.Draft{Procedure: "plan",
		Terms: []terms.Setting{{Term: "force", Value: terms.Value{Kind: terms.KindChoice, Choice: "un"}}}}}
	ctx, cancel := context.WithTimeout(c.t.Context(), limit)
	defer cancel()
	answer, err := c.at(id).SubmitUntilKnown(ctx, move)
	switch {
	case answer.Outcome == node.Recorded:
		c.recorded = append(c.recorded, move.Plan)
	case err == nil:
		c.t.Errorf("%s was refused, as if by the rules: %s", move.Plan, answer.Reason)
	case errors.Is(err, node.ErrNotRecorded):
		c.dropped = append(c.dropped, move.Plan)
	}
	return err
}

func (c *cluster) mustRecord(id string) {
	c.t.Helper()
	check(c.t, c.submit(id, patience))
}

// support has some capitals make a move, which the rules must accept.
func (c *cluster) support(move terms.Move, ids ...string) {
	c.t.Helper()
	for _, id := range ids {
		c.await("the move of "+id+" is recorded", func(ctx context.Context) error {
			answer, err := c.at(id).SubmitUntilKnown(ctx, move)
			if err == nil && answer.Outcome != node.Recorded {
				c.t.Fatalf("the move of %s is refused: %s", id, answer.Reason)
			}
			return err
		})
	}
}

// checkRecord checks the invariant at a node: if it serves a read, each recorded move is there once,
// and no move that was not recorded. The error says why the node serves no read.
func (c *cluster) checkRecord(ctx context.Context, id string) error {
	c.t.Helper()
	page, err := c.at(id).Record(ctx, 1, 0, node.Linearizable)
	if err != nil {
		return err
	}
	count := map[string]int{}
	for _, e := range page.Entries {
		count[e.Move.Plan]++
	}
	for i := 1; i <= c.moves; i++ {
		label := fmt.Sprint("plan-", i)
		if n := count[label]; n > 1 || n == 0 && slices.Contains(c.recorded, label) || n == 1 && slices.Contains(c.dropped, label) {
			c.t.Fatalf("%s has %s %d times; recorded: %q, not recorded: %q", id, label, n, c.recorded, c.dropped)
		}
	}
	return nil
}

// checkAll waits until all nodes serve the same state, and checks their records.
func (c *cluster) checkAll() {
	c.t.Helper()
	c.await("all nodes have one state", func(ctx context.Context) error {
		hashes := map[string]bool{}
		for _, id := range capitals {
			state, err := c.at(id).State(ctx, node.Linearizable)
			if err = errors.Join(err, c.checkRecord(ctx, id)); err != nil {
				return err
			}
			hashes[state.StateHash] = true
		}
		if len(hashes) > 1 {
			return fmt.Errorf("the hashes are %v", hashes)
		}
		return nil
	})
	if copies, _ := filepath.Glob(c.path("*", "data.forked-*")); len(copies) > 0 {
		c.t.Errorf("records have forked: %q", copies)
	}
}
