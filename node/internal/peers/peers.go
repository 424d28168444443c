// Package peers carries Raft's messages between this capital and the others. It works around faults
// of hashicorp/raft v1.8.0, and remembers, only in memory, what the others have answered.
package peers

import (
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// Transport carries Raft's messages.
type Transport interface {
	raft.Transport
	raft.WithPreVote
	raft.WithClose
}

// Peers gives Raft its transport, and remembers what the other capitals have answered.
type Peers struct {
	// Resend, if it is set, is asked when entries could not be sent to a capital that answers no
	// heartbeats either. It waits, and reports whether to send them again.
	Resend func(to raft.ServerID, at raft.ServerAddress, raftTerm uint64, sent time.Time) bool

	silent sync.Map // has the raft.ServerID of each capital whose last heartbeat has failed

	transport Transport
	allows    func(message any) error // returns an error if this capital may neither send nor answer the message now

	own chan ownMessage // see RaiseTerm and StandIf

	mu    sync.Mutex             // protects known
	known map[raft.ServerID]peer // by capital: what its answers have shown
}

// ownMessage is a message that this capital sends to its own Raft.
type ownMessage struct {
	raft.RPC
	onlyIf func() bool // nil: always
}

// peer is what is known about a capital from its answers in one Raft term.
type peer struct {
	raftTerm uint64    // the latest Raft term in which the capital has answered
	index    uint64    // index of the last log entry that the capital is known to have stored in this Raft term
	accepted time.Time // when this capital sent the latest message that the other one has accepted; zero if there is none
}

// New returns Peers for the capitals that a transport connects. allows returns an error for a
// message of Raft that this capital may neither send nor answer now.
func New(t Transport, allows func(message any) error) *Peers {
	return &Peers{transport: t, allows: allows, own: make(chan ownMessage), known: map[raft.ServerID]peer{}}
}

// remember adds an answer of a capital to what is known about the capital.
func (p *Peers) remember(id raft.ServerID, answer peer) {
	p.mu.Lock()
	defer p.mu.Unlock()
	k := p.known[id]
	if answer.raftTerm < k.raftTerm {
		return
	}
	if answer.raftTerm == k.raftTerm {
		answer.index = max(answer.index, k.index)
		if k.accepted.After(answer.accepted) {
			answer.accepted = k.accepted
		}
	}
	p.known[id] = answer
}

// Position returns the latest Raft term in which another capital has answered, and the index of the
// last log entry that the capital is known to have stored in that term.
//
// A capital cannot notice by itself that its disk was set back to an older copy. So when it starts,
// it asks the others for these two numbers.
func (p *Peers) Position(capital string) (raftTerm, index uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	k := p.known[raft.ServerID(capital)]
	return k.raftTerm, k.index
}

// AcceptedSince reports whether another capital has accepted a message of this Raft term that was
// sent at the given time or later.
func (p *Peers) AcceptedSince(began time.Time, raftTerm uint64, capital string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.known[raft.ServerID(capital)].acceptedSince(began, raftTerm)
}

func (k peer) acceptedSince(began time.Time, raftTerm uint64) bool {
	return k.raftTerm == raftTerm && !k.accepted.Before(began)
}

// MajoritySince reports whether a majority of the voters has accepted messages of this Raft term
// that were sent at the given time or later. The parameter "own" is the id of this capital. If this
// capital is a voter, it always counts towards the majority.
//
// Raft's VerifyLeader does not prove this, because it also counts answers to earlier heartbeats if
// they arrive after the call. If this machine was suspended, such answers may be waiting, although
// the others have a new leader by now.
func (p *Peers) MajoritySince(began time.Time, raftTerm uint64, own string, servers []raft.Server) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	voters, accepted := 0, 0
	for _, s := range servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		if string(s.ID) == own || p.known[s.ID].acceptedSince(began, raftTerm) {
			accepted++
		}
	}
	return accepted > voters/2
}

// Transport returns a transport for a new Raft. If filter is true, the transport refuses received
// messages that this capital may not answer now. The caller must call stop when this Raft has
// stopped.
func (p *Peers) Transport(filter bool) (t raft.Transport, stop func()) {
	if !filter {
		return &guardedTransport{p.transport, p, p.transport.Consumer()}, func() {}
	}
	quit, allowed := make(chan struct{}), make(chan raft.RPC)
	go p.filter(allowed, quit)
	return &guardedTransport{p.transport, p, allowed}, func() { close(quit) }
}

// filter passes received messages on to Raft until quit is closed. It refuses messages that this
// capital may not answer now.
func (p *Peers) filter(allowed chan<- raft.RPC, quit <-chan struct{}) {
	pass := func(rpc raft.RPC) bool {
		select {
		case allowed <- rpc:
			return true
		case <-quit:
			rpc.Respond(nil, raft.ErrRaftShutdown)
			return false
		}
	}
	for {
		select {
		case own := <-p.own:
			if own.onlyIf != nil {
				// Raft ignores this one, but takes it only when it has dealt with all earlier messages.
				pass(raft.RPC{Command: heartbeatIn(0), RespChan: make(chan raft.RPCResponse, 1)})
				if !own.onlyIf() {
					own.Respond(nil, errTooLate)
					continue
				}
			}
			if !pass(own.RPC) {
				return
			}
		case rpc := <-p.transport.Consumer():
			if err := p.allows(rpc.Command); err != nil {
				// Read the rest of a snapshot, because the next message comes on the same
				// connection.
				if rpc.Reader != nil {
					_, _ = io.Copy(io.Discard, rpc.Reader)
				}
				rpc.Respond(nil, err)
				continue
			}
			if snapshot, ok := rpc.Command.(*raft.InstallSnapshotRequest); ok {
				pass(heartbeatBefore(snapshot))
			}
			if !pass(rpc) {
				return
			}
		case <-quit:
			return
		}
	}
}

// RaiseTerm makes this capital's Raft go to a Raft term, unless it is there already. Raft has no call for that, so
// it gets a heartbeat that names no leader. The transport must have a filter.
func (p *Peers) RaiseTerm(ctx context.Context, raftTerm uint64) error {
	return p.tellRaft(ctx, heartbeatIn(raftTerm), nil)
}

func heartbeatIn(raftTerm uint64) *raft.AppendEntriesRequest {
	return &raft.AppendEntriesRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}, Term: raftTerm}
}

var errTooLate = errors.New("the election is no longer needed")

// StandIf makes this capital's Raft stand for election without a pre-vote. That message has no Raft term, and would
// depose any later leader, so isNeeded is asked when Raft is ready to take it. The transport must have a filter.
func (p *Peers) StandIf(ctx context.Context, isNeeded func() bool) error {
	stand := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	if err := p.allows(stand); err != nil {
		return err
	}
	return p.tellRaft(ctx, stand, isNeeded)
}

func (p *Peers) tellRaft(ctx context.Context, message any, onlyIf func() bool) error {
	done := make(chan raft.RPCResponse, 1)
	select {
	case p.own <- ownMessage{raft.RPC{Command: message, RespChan: done}, onlyIf}:
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case response := <-done:
		return response.Error
	case <-ctx.Done():
		return ctx.Err()
	}
}

// heartbeatBefore makes a heartbeat that looks as if the sender of a snapshot had sent it. Raft
// must receive this heartbeat before the snapshot, because a heartbeat turns a candidate into a
// follower.
//
// Without this heartbeat, a candidate could receive a snapshot and stay a candidate, but remember
// the leader. If the leader failed before its next heartbeat, the candidate would vote for no other
// capital.
func heartbeatBefore(s *raft.InstallSnapshotRequest) raft.RPC {
	return raft.RPC{Command: &raft.AppendEntriesRequest{RPCHeader: s.RPCHeader, Term: s.Term},
		RespChan: make(chan raft.RPCResponse, 1)}
}
