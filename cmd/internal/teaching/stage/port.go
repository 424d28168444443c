package stage

import (
	"bytes"
	"errors"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

// port is a node's raft.Transport. It sends nothing by itself: each request waits until the stage
// answers or loses it. Its channels belong to the node's bubble.
type port struct {
	id     string
	inbox  chan raft.RPC
	closed chan struct{} // when the node crashes

	mu   sync.Mutex
	sent []*call // those that the stage has not taken yet

	election uint64        // the latest term in which the node has asked for votes
	outdated chan struct{} // closed when it asks in a later one
}

// call is a request whose sender waits.
type call struct {
	to      string
	address raft.ServerAddress
	request any
	answer  chan any // nil says that the request or its answer was lost

	isGivenUp bool // its sender waits no longer, although the request or its answer is still on its way
}

var errLost = errors.New("no response")

func newPort(id string) *port {
	return &port{id: id, inbox: make(chan raft.RPC), closed: make(chan struct{}), outdated: make(chan struct{})}
}

// take returns the requests since the last call.
func (p *port) take() []*call {
	p.mu.Lock()
	defer p.mu.Unlock()
	sent := p.sent
	p.sent = nil
	return sent
}

// endOfElection returns a channel that is closed once the node stands in a later term. It then reads no more votes
// of this one, and each request that still waited would hold a goroutine's stack.
func (p *port) endOfElection(term uint64) <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	if term > p.election {
		close(p.outdated)
		p.election, p.outdated = term, make(chan struct{})
	}
	return p.outdated
}

func ask[Answer any](p *port, to raft.ServerID, at raft.ServerAddress, request any, answer *Answer, outdated <-chan struct{}) error {
	c := &call{to: string(to), address: at, request: request, answer: make(chan any, 1)}
	p.mu.Lock()
	p.sent = append(p.sent, c)
	p.mu.Unlock()
	select {
	case a := <-c.answer:
		if a != nil {
			*answer = *a.(*Answer)
			return nil
		}
	case <-outdated:
	case <-p.closed:
	}
	return errLost
}

func (p *port) AppendEntries(to raft.ServerID, at raft.ServerAddress, r *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	return ask(p, to, at, new(*r), a, nil)
}

// RequestVote marks each request as one of a transfer. Otherwise a voter of hashicorp/raft refuses while
// it knows a leader, which figure 2 of the paper does not have.
func (p *port) RequestVote(to raft.ServerID, at raft.ServerAddress, r *raft.RequestVoteRequest, a *raft.RequestVoteResponse) error {
	marked := *r
	marked.LeadershipTransfer = true
	return ask(p, to, at, &marked, a, p.endOfElection(r.Term))
}

func (p *port) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (p *port) InstallSnapshot(to raft.ServerID, at raft.ServerAddress, r *raft.InstallSnapshotRequest,
	a *raft.InstallSnapshotResponse, from io.Reader) error {
	data, err := io.ReadAll(from)
	must(err)
	return ask(p, to, at, &snapshotRequest{*r, data}, a, nil)
}

func (p *port) TimeoutNow(raft.ServerID, raft.ServerAddress, *raft.TimeoutNowRequest, *raft.TimeoutNowResponse) error {
	return errors.ErrUnsupported
}

func (p *port) Consumer() <-chan raft.RPC                               { return p.inbox }
func (p *port) LocalAddr() raft.ServerAddress                           { return raft.ServerAddress(p.id) }
func (p *port) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte { return []byte(a) }
func (p *port) DecodePeer(peer []byte) raft.ServerAddress               { return raft.ServerAddress(peer) }
func (p *port) SetHeartbeatHandler(func(raft.RPC))                      {}

// snapshotRequest is an InstallSnapshot request with its data.
type snapshotRequest struct {
	raft.InstallSnapshotRequest
	data image
}

func rpcOf(request any, answers chan raft.RPCResponse) raft.RPC {
	if r, isSnapshot := request.(*snapshotRequest); isSnapshot {
		return raft.RPC{Command: &r.InstallSnapshotRequest, Reader: bytes.NewReader(r.data), RespChan: answers}
	}
	return raft.RPC{Command: request, RespChan: answers}
}
