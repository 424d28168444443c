package peers

import (
	"time"

	"github.com/hashicorp/raft"
)

// guardedTransport is the transport that Raft uses. It works around faults of Raft, and remembers
// the answers of other capitals. It has no method Close, which Raft would call when it stops: a
// restarted Raft uses the same connections.
type guardedTransport struct {
	raft.Transport
	peers    *Peers
	received <-chan raft.RPC // the messages that Raft may read
}

// Consumer returns the channel of received messages.
func (t *guardedTransport) Consumer() <-chan raft.RPC { return t.received }

// AppendEntries sends log entries to another capital.
//
// A leader may send a commit index that is beyond the entries of this message. The receiver would
// then apply its own entries up to that index. But these may come from an earlier leader, and may
// never have been committed. So the commit index is limited to the last entry of the message, or to
// the entry before the message if the message has none.
func (t *guardedTransport) AppendEntries(id raft.ServerID, at raft.ServerAddress,
	req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	heartbeat := req.PrevLogEntry == 0 && req.LeaderCommitIndex == 0 && len(req.Entries) == 0
	if covered := req.PrevLogEntry + uint64(len(req.Entries)); req.LeaderCommitIndex > covered {
		// A heartbeat must not be changed, because another goroutine may be reading it. Heartbeats
		// have no commit index, so they never come to this line.
		req.LeaderCommitIndex = covered
	}
	send := t.sendEntries
	if heartbeat {
		send = t.sendHeartbeat
	}
	sent, err := send(id, at, req, resp)
	if err != nil {
		return err
	}
	answer := peer{raftTerm: resp.Term}
	if resp.Success {
		answer = peer{raftTerm: req.Term, accepted: sent}
		if n := len(req.Entries); n > 0 {
			answer.index = req.Entries[n-1].Index
		}
	}
	t.peers.remember(id, answer)
	return nil
}

// sendHeartbeat sends a heartbeat, and notes whether the capital is silent.
func (t *guardedTransport) sendHeartbeat(id raft.ServerID, at raft.ServerAddress,
	req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (sent time.Time, err error) {
	sent = time.Now()
	if err = t.Transport.AppendEntries(id, at, req, resp); err != nil {
		t.peers.silent.Store(id, true)
	} else {
		t.peers.silent.Delete(id)
	}
	return sent, err
}

// sendEntries sends entries, and tries again while the capital is silent. Raft would double its
// pause after each failure, up to 10.24 s, and sleep on when the capital is back.
func (t *guardedTransport) sendEntries(id raft.ServerID, at raft.ServerAddress,
	req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (sent time.Time, err error) {
	for {
		sent = time.Now()
		err = t.Transport.AppendEntries(id, at, req, resp)
		if err == nil || t.peers.Resend == nil {
			return sent, err
		}
		if _, silent := t.peers.silent.Load(id); !silent || !t.peers.Resend(id, at, req.Term, sent) {
			return sent, err
		}
	}
}

// RequestVote asks another capital for its vote. It returns an error if this capital is not
// allowed to ask now.
func (t *guardedTransport) RequestVote(id raft.ServerID, at raft.ServerAddress,
	req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	if err := t.peers.allows(req); err != nil {
		return err
	}
	err := t.Transport.RequestVote(id, at, req, resp)
	if err == nil {
		t.peers.remember(id, peer{raftTerm: resp.Term})
	}
	return err
}

// RequestPreVote asks whether another capital would vote for this one. It returns an error if this
// capital is not allowed to ask now.
func (t *guardedTransport) RequestPreVote(id raft.ServerID, at raft.ServerAddress,
	req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	if err := t.peers.allows(req); err != nil {
		return err
	}
	return t.peers.transport.RequestPreVote(id, at, req, resp)
}

// TimeoutNow makes another capital start an election. It returns an error if this capital is not
// allowed to do so now.
func (t *guardedTransport) TimeoutNow(id raft.ServerID, at raft.ServerAddress,
	req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	if err := t.peers.allows(req); err != nil {
		return err
	}
	return t.Transport.TimeoutNow(id, at, req, resp)
}

// SetHeartbeatHandler ignores the handler, so heartbeats wait in the same queue as all other
// messages. If Raft handled both at the same time, logs could differ for ever (hashicorp/raft#695).
func (*guardedTransport) SetHeartbeatHandler(func(raft.RPC)) {}

// AppendEntriesPipeline always returns an error. So Raft waits for a capital's answer before it
// sends the capital more entries. Otherwise the capital could get stuck (hashicorp/raft#612).
func (*guardedTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}
