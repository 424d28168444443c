package bench_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

// load is a cluster whose clients send moves to the leader's API, each on its own connection.
type load struct {
	nodes, clients int
	moves          int // of each client, in a round
}

// BenchmarkAPI measures the processor time that a move costs all nodes together, without that of the clients.
// If PARLEY_BASELINE is the full path of another parley, x-cpu and x-rate compare with that one, in alternate rounds.
func BenchmarkAPI(b *testing.B) {
	all := programs(b)
	for _, nodes := range []int{3, 5} {
		for _, l := range []load{{nodes, 64, 20}, {nodes, 1, 150}} {
			name := fmt.Sprintf("nodes=%d/clients=%d", l.nodes, l.clients)
			b.Run(name, func(b *testing.B) { l.measure(b, all) })
		}
	}
}

// programs builds parley, and returns its path. PARLEY_BASELINE follows, if it is set.
func programs(b *testing.B) []string {
	program := filepath.Join(b.TempDir(), "parley.exe") // Windows needs the ending
	if out, err := exec.Command("go", "build", "-o", program, "../../cmd/parley").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	if baseline := os.Getenv("PARLEY_BASELINE"); baseline != "" {
		return []string{program, baseline}
	}
	return []string{program}
}

func (l load) measure(b *testing.B, programs []string) {
	var clusters []*cluster
	for _, program := range programs {
		clusters = append(clusters, l.start(b, program))
	}
	for b.Loop() {
		for _, c := range clusters {
			used, began := processorTime(b, c.pids()), time.Now()
			c.send(b, l.moves)
			c.wall += time.Since(began)
			c.cpu += processorTime(b, c.pids()) - used
		}
	}
	now, moves := clusters[0], float64(b.N*l.clients*l.moves)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(float64(now.cpu.Microseconds())/moves, "cpu-µs/move")
	b.ReportMetric(moves/now.wall.Seconds(), "moves/s")
	for _, old := range clusters[1:] {
		b.ReportMetric(now.cpu.Seconds()/old.cpu.Seconds(), "x-cpu")
		b.ReportMetric(old.wall.Seconds()/now.wall.Seconds(), "x-rate")
	}
}

// cluster has the processes of one program, their clients, and the time of all rounds so far.
type cluster struct {
	program   string
	configs   []*host.Config
	processes []*exec.Cmd
	clients   []*api.Client
	cpu, wall time.Duration
}

func startCluster(b *testing.B, program string, nodes int) *cluster {
	c := &cluster{program: program, configs: liveConference(b, nodes), processes: make([]*exec.Cmd, nodes)}
	b.Cleanup(func() {
		for i := range nodes {
			c.kill(i)
		}
	})
	for i := range nodes {
		c.run(b, program, i)
	}
	return c
}

// run starts the process of a node.
func (c *cluster) run(b *testing.B, program string, i int) {
	cmd := exec.Command(program, "node", "--config", filepath.Join(c.configs[i].IdentityFolder(), host.ConfigFile))
	must(b, cmd.Start())
	c.processes[i] = cmd
}

func (c *cluster) kill(i int) {
	if cmd := c.processes[i]; cmd != nil {
		_ = cmd.Process.Kill() // it may have ended
		_ = cmd.Wait()
	}
}

func (c *cluster) pids() (pids []int) {
	for _, cmd := range c.processes {
		pids = append(pids, cmd.Process.Pid)
	}
	return pids
}

func (l load) start(b *testing.B, program string) *cluster {
	c := startCluster(b, program, l.nodes)
	leader := c.configs[0]
	makeLeader(b, leader)
	id, err := identity.Open(leader.IdentityFolder(), nil)
	must(b, err)
	for range l.clients {
		transport := &http.Transport{TLSClientConfig: id.Client(leader.Capital)}
		b.Cleanup(transport.CloseIdleConnections)
		client := api.NewClient(&http.Client{Transport: transport}, "https://"+leader.API.Address())
		c.clients = append(c.clients, client)
	}
	c.send(b, 2) // the handshakes are not measured
	return c
}

var statement = terms.Move{Verb: terms.VerbSay, Text: "We are still here."}

// makeLeader waits until a node records moves, and leads.
func makeLeader(b *testing.B, config *host.Config) {
	client, err := config.Client()
	must(b, err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(b.Context(), time.Minute)
	defer cancel()
	for {
		_, err := client.OwnInterface().SubmitUntilKnown(ctx, statement)
		if err == nil {
			_, err = client.MakeLeader(ctx, config.Capital)
		}
		if err == nil || ctx.Err() != nil {
			must(b, err)
			return
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// send lets all clients at once send some moves each.
func (c *cluster) send(b *testing.B, moves int) {
	var all sync.WaitGroup
	for _, client := range c.clients {
		all.Go(func() {
			for range moves {
				answer, err := client.Submit(b.Context(), statement)
				if err != nil || answer.Outcome != node.Recorded {
					b.Errorf("got %+v, %v, want the move recorded", answer, err)
					return
				}
			}
		})
	}
	all.Wait()
}

func must(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}
