package wire

import (
	"io"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/hlog"
)

// BenchmarkTransport measures how long a log entry of 1 KiB and its answer take: over a wire, and
// over hashicorp/raft's own transport, which uses TCP without TLS. The metric "ratio" is the speed
// of the wire divided by the speed of the other transport.
func BenchmarkTransport(b *testing.B) {
	c := newConference(b, "kyiv", "moscow")
	c.answerAppends(c.wires["moscow"].Transport())
	wire := c.wires["kyiv"].Transport()

	var tcp [2]*raft.NetworkTransport
	for i := range tcp {
		t, err := raft.NewTCPTransport("127.0.0.1:0", nil, maxPool, time.Second, io.Discard)
		if err != nil {
			b.Fatal(err)
		}
		defer func() { _ = t.Close() }()
		tcp[i] = t
	}
	c.answerAppends(tcp[1])

	req := &raft.AppendEntriesRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: 3, ID: []byte("kyiv")}, Term: 1,
		Entries: []*raft.Log{{Index: 1, Data: make([]byte, 1<<10)}}}
	send := func(t raft.Transport, to raft.ServerAddress) (took time.Duration) {
		began := time.Now()
		for range 10 {
			if err := t.AppendEntries("moscow", to, req, &raft.AppendEntriesResponse{}); err != nil {
				b.Fatal(err)
			}
		}
		return time.Since(began)
	}
	send(wire, "") // opens the connection
	send(tcp[0], tcp[1].LocalAddr())
	var wireTime, tcpTime time.Duration
	messages := 0
	for b.Loop() {
		wireTime += send(wire, "")
		tcpTime += send(tcp[0], tcp[1].LocalAddr())
		messages += 10
	}
	b.ReportMetric(float64(tcpTime)/float64(wireTime), "ratio")
	b.ReportMetric(float64(wireTime.Microseconds())/float64(messages), "µs/tls-message")
	b.ReportMetric(float64(tcpTime.Microseconds())/float64(messages), "µs/plain-message")
}

func (c *conference) answerAppends(t raft.Transport) {
	stop := make(chan struct{})
	c.t.Cleanup(func() { close(stop) })
	go func() {
		for {
			select {
			case rpc := <-t.Consumer():
				rpc.Respond(&raft.AppendEntriesResponse{Success: true}, nil)
			case <-stop:
				return
			}
		}
	}()
}

// BenchmarkCommits measures how long Raft takes to commit 64 entries that are submitted together:
// over wires, and over TCP without TLS.
func BenchmarkCommits(b *testing.B) {
	ids := []string{"kyiv", "moscow", "washington"}
	c := newConference(b, ids...)
	wireCluster := newCluster(b, ids, func(id string) raft.Transport { return c.wires[id].Transport() })
	tcp := map[string]raft.Transport{}
	tcpCluster := newCluster(b, ids, func(id string) raft.Transport {
		if tcp[id] == nil {
			// A wire uses the same settings.
			config := &raft.NetworkTransportConfig{MaxPool: maxPool, MaxRPCsInFlight: 1, Timeout: time.Second, Logger: hlog.New(nil)}
			t, err := raft.NewTCPTransportWithConfig("127.0.0.1:0", nil, config)
			if err != nil {
				b.Fatal(err)
			}
			tcp[id] = t
		}
		return tcp[id]
	})
	data := make([]byte, 512)
	commit := func(k *cluster, leader string) time.Duration {
		began := time.Now()
		futures := make([]raft.ApplyFuture, 64)
		for i := range futures {
			futures[i] = k.rafts[leader].Apply(data, time.Minute)
		}
		for _, f := range futures {
			if err := f.Error(); err != nil {
				b.Fatal(err)
			}
		}
		took := time.Since(began)
		for _, m := range k.fsms {
			for len(m.events) > 0 {
				<-m.events
			}
		}
		return took
	}
	wireLeader, tcpLeader := receive(b, wireCluster.leaders, "a leader"), receive(b, tcpCluster.leaders, "a leader")
	var wireTime, tcpTime time.Duration
	commits := 0
	for b.Loop() {
		wireTime += commit(wireCluster, wireLeader)
		tcpTime += commit(tcpCluster, tcpLeader)
		commits += 64
	}
	b.ReportMetric(float64(tcpTime)/float64(wireTime), "ratio")
	b.ReportMetric(float64(commits)/wireTime.Seconds(), "commits/s")
}

// BenchmarkCall measures calls with their answers: one at a time, and many at the same time.
func BenchmarkCall(b *testing.B) {
	c := newConference(b, "kyiv", "moscow")
	c.wires["moscow"].Handle(echo)
	body := make([]byte, 512)
	b.Run("one", func(b *testing.B) {
		for b.Loop() {
			if _, err := c.wires["kyiv"].Call(b.Context(), "moscow", body); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("many", func(b *testing.B) {
		b.SetParallelism(32)
		b.RunParallel(func(p *testing.PB) {
			for p.Next() {
				if _, err := c.wires["kyiv"].Call(b.Context(), "moscow", body); err != nil {
					b.Error(err)
				}
			}
		})
	})
}

// BenchmarkConnect measures how long it takes to open a connection.
func BenchmarkConnect(b *testing.B) {
	c := newConference(b, "kyiv", "moscow")
	address := c.book.address("moscow")
	for b.Loop() {
		conn, err := c.wires["kyiv"].dial(b.Context(), "moscow", address, callProtocol)
		if err != nil {
			b.Fatal(err)
		}
		_ = conn.Close()
	}
}
