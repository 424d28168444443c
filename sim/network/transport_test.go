package network_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/simtest/every"
)

// serveRaft calls the function "answer" with each Raft request to a capital, until the channel
// "stop" is closed.
func serveRaft(tr *network.Transport, stop <-chan struct{}, answer func(raft.RPC)) {
	go func() {
		for {
			select {
			case request := <-tr.Consumer():
				answer(request)
			case <-stop:
				return
			}
		}
	}()
}

// TestRequestIsCopied checks that the receiver does not see later changes of a request.
func TestRequestIsCopied(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		paris, kyiv := n.Up("paris"), n.Up("kyiv")
		stop := make(chan struct{})
		defer close(stop)
		var got *raft.AppendEntriesRequest
		serveRaft(kyiv, stop, func(request raft.RPC) {
			got = request.Command.(*raft.AppendEntriesRequest)
			request.Respond(&raft.AppendEntriesResponse{Term: 3, Success: true}, nil)
		})
		sent := &raft.AppendEntriesRequest{Term: 3, Entries: []*raft.Log{{Index: 1}}}
		var resp raft.AppendEntriesResponse
		if err := paris.AppendEntries("kyiv", "kyiv", sent, &resp); err != nil || !resp.Success || resp.Term != 3 {
			t.Fatalf("paris sent an append to kyiv: got the answer %+v and the error %v, want a success in Raft term 3", resp, err)
		}
		bubble.Wait() // until all other goroutines wait
		sent.Term, sent.Entries = 4, nil
		if got.Term != 3 || len(got.Entries) != 1 {
			t.Errorf("the sender changed its request later: the receiver sees Raft term %d and %d entries, want 3 and 1, as sent", got.Term, len(got.Entries))
		}
	})
}

func TestRPCTimeoutAndLateDelivery(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		paris, kyiv := n.Up("paris"), n.Up("kyiv")
		stop := make(chan struct{})
		defer close(stop)
		var arrived atomic.Int32
		serveRaft(kyiv, stop, func(request raft.RPC) {
			arrived.Add(1)
			request.Respond(&raft.RequestVoteResponse{Granted: true}, nil)
		})
		n.Change("paris", "kyiv", slow(2*time.Second))
		began := time.Now()
		var resp raft.RequestVoteResponse
		err := paris.RequestVote("kyiv", "kyiv", &raft.RequestVoteRequest{Term: 2}, &resp)
		if !errors.Is(err, network.ErrTimeout) || !timedOut(time.Since(began)) {
			t.Errorf("the link has a delay of 2 s: got the error %v after %v, want ErrTimeout after 500 to 504 ms", err, time.Since(began))
		}
		if n.InFlight() != 1 || arrived.Load() != 0 {
			t.Errorf("after the timeout, the request has arrived %d times, and %d requests are in flight; want 0 and 1", arrived.Load(), n.InFlight())
		}
		time.Sleep(2 * time.Second)
		if arrived.Load() != 1 || n.InFlight() != 0 {
			t.Errorf("2 s after the timeout, the request has arrived %d times, and %d requests are in flight; want 1 and 0", arrived.Load(), n.InFlight())
		}
	})
}

func TestBusyPeerTimesOut(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		paris := n.Up("paris")
		n.Up("kyiv") // kyiv reads no requests
		began := time.Now()
		var resp raft.RequestPreVoteResponse
		err := paris.RequestPreVote("kyiv", "kyiv", &raft.RequestPreVoteRequest{Term: 2}, &resp)
		if !errors.Is(err, network.ErrTimeout) || !timedOut(time.Since(began)) {
			t.Errorf("kyiv reads no requests: got the error %v after %v, want ErrTimeout after 500 to 504 ms", err, time.Since(began))
		}
	})
}

func TestSnapshotAndRaftError(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		paris, kyiv := n.Up("paris"), n.Up("kyiv")
		stop := make(chan struct{})
		defer close(stop)
		content := strings.Repeat("x", 1<<20)
		var got bytes.Buffer
		serveRaft(kyiv, stop, func(request raft.RPC) {
			_, _ = got.ReadFrom(request.Reader)
			request.Respond(&raft.InstallSnapshotResponse{Term: 4}, errors.New("disk full"))
		})
		var resp raft.InstallSnapshotResponse
		err := paris.InstallSnapshot("kyiv", "kyiv", &raft.InstallSnapshotRequest{Term: 4}, &resp, strings.NewReader(content))
		if err == nil || err.Error() != "disk full" || resp.Term != 4 || got.String() != content {
			t.Errorf("kyiv answered a snapshot with an error: got the error %v, Raft term %d and %d bytes of the snapshot; want the error \"disk full\", 4 and the %d bytes that were sent", err, resp.Term, got.Len(), len(content))
		}
	})
}

// TestEveryFaultChangesMessages fails for a field of Faults that the network ignores.
func TestEveryFaultChangesMessages(t *testing.T) {
	traceWith := func(faults network.Faults) (trace []network.Message) {
		inBubble(t, func() {
			n := network.New(network.Config{Trace: func(m network.Message) { trace = append(trace, m) }})
			defer n.Close()
			paris, kyiv := n.Up("paris"), n.Up("kyiv")
			stop := make(chan struct{})
			defer close(stop)
			serveRaft(kyiv, stop, func(request raft.RPC) { request.Respond(&raft.AppendEntriesResponse{}, nil) })
			n.Change("paris", "kyiv", func(f *network.Faults) { *f = faults })
			request := &raft.AppendEntriesRequest{Term: 3, Entries: []*raft.Log{{Index: 1}}}
			_ = paris.AppendEntries("kyiv", "kyiv", request, &raft.AppendEntriesResponse{}) // some faults make it fail
		})
		return trace
	}
	working := traceWith(network.Faults{})
	if again := traceWith(network.Faults{}); !slices.Equal(again, working) {
		t.Fatalf("two runs without faults differ:\n%v\n%v", working, again)
	}
	for name, faults := range every.LinkFault(t) {
		if slices.Equal(traceWith(faults), working) {
			t.Errorf("%s: messages travel as on a link that works", name)
		}
	}
}
