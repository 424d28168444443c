package turns

import (
	"io"
	"math/rand"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

type preVoter interface {
	raft.Transport
	raft.WithPreVote
}

// transport takes the chance out of a leader's goroutines for replication and heartbeats.
type transport struct {
	preVoter
	node *Node

	mu         sync.Mutex // protects the fields below
	noted      moment     // when commit was noted
	commit     uint64
	peers      map[raft.ServerID]progress
	removed    map[raft.ServerID]uint64 // the Raft term in which each peer was removed, until its replication ends
	lastFailed time.Time                // when the last failed heartbeat returned, or will return
}

// progress is what the transport has seen of the replication for one peer.
type progress struct {
	taken    uint64 // it has taken Raft's signal for the entries up to this index
	stored   uint64 // the peer has confirmed the entries up to this index
	returned int    // how many of its requests have ended
	exits    int    // how often exitIfRemoved has ended it
}

func (t *transport) progress(id raft.ServerID) progress {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.peers[id]
}

// note changes the progress of a peer, unless the replication is from an earlier leadership.
func (t *transport) note(id raft.ServerID, term uint64, change func(*progress)) {
	if t.deposed(term) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.peers[id]
	change(&p)
	t.peers[id] = p
}

// moment is a turn. It has the time, too, since Raft's timers end without a turn.
type moment struct {
	turn uint64
	time time.Time
}

func (t *transport) now() moment { return moment{t.node.turns.given.Load(), time.Now()} }

// EncodePeer is the last call of a heartbeat's goroutine before its first draw.
func (t *transport) EncodePeer(id raft.ServerID, address raft.ServerAddress) []byte {
	t.node.encode.pass()
	return t.preVoter.EncodePeer(id, address)
}

func (t *transport) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if early := t.node.early.pass(); early && len(req.Entries) == 0 { // its success changes no log: see election
		*resp = raft.AppendEntriesResponse{Term: req.Term, Success: true}
		return nil
	}
	if req.PrevLogEntry == 0 && req.LeaderCommitIndex == 0 && len(req.Entries) == 0 {
		return t.heartbeat(id, to, req, resp)
	}
	t.limitCommit(req)
	last := req.PrevLogEntry + uint64(len(req.Entries))
	t.note(id, req.Term, func(p *progress) { p.taken = last })
	err := t.preVoter.AppendEntries(id, to, req, resp)
	if err == nil && resp.Success {
		t.note(id, req.Term, func(p *progress) { p.stored = last })
	}
	return t.replicated(id, req.Term, &resp.Term, err)
}

func (t *transport) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	err := t.preVoter.InstallSnapshot(id, to, req, resp, data)
	return t.replicated(id, req.Term, &resp.Term, err)
}

// noteCommit is called at the start of a turn in which the leader may commit entries and send an
// append, on two goroutines. limitCommit then gives that append the commit index from before.
func (t *transport) noteCommit() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.noted, t.commit = t.now(), t.node.raft.Load().CommitIndex()
}

func (t *transport) limitCommit(req *raft.AppendEntriesRequest) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.noted == t.now() {
		req.LeaderCommitIndex = min(req.LeaderCommitIndex, t.commit)
	}
}

// deposed reports whether the node no longer leads in a Raft term.
func (t *transport) deposed(term uint64) bool {
	r := t.node.raft.Load()
	return r.State() != raft.Leader || r.CurrentTerm() != term
}

// replicated returns the result of an append or a snapshot. After an error, the replication of a
// deposed leader would draw, and then select between its end and entries that wait. An answer with
// a later Raft term ends it for certain.
func (t *transport) replicated(id raft.ServerID, term uint64, answerTerm *uint64, err error) error {
	t.noteCommit()
	t.note(id, term, func(p *progress) { p.returned++ })
	t.exitIfRemoved(id, term)
	if err == nil {
		return nil
	}
	if !t.deposed(term) {
		last := t.node.raft.Load().LastIndex()
		t.note(id, term, func(p *progress) { p.taken = last }) // it selects next
		return err
	}
	rand.Int63() // the draw that is left out, so that all later ones keep their numbers
	*answerTerm = term + 1
	return nil
}

func (t *transport) heartbeat(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	questions, exits := t.node.questions.Load(), t.progress(id).exits
	err := t.preVoter.AppendEntries(id, to, req, resp)
	if err != nil {
		t.spreadFailures()
		return err
	}
	// If the leader was asked to verify itself meanwhile, and then was deposed or removed the peer, the goroutine
	// would select between its end and another heartbeat. After an error it looks for its end first.
	wasDeposed := t.node.questions.Load() != questions && t.deposed(req.Term)
	if wasDeposed || t.progress(id).exits != exits {
		rand.Int63()
		return raft.ErrLeadershipLost
	}
	return nil
}

// spreadFailures lets no two heartbeats fail in the same nanosecond, as those do that were sent
// together and time out. They would pause equally long, and then draw without a turn.
func (t *transport) spreadFailures() {
	t.mu.Lock()
	free := time.Now()
	if !free.After(t.lastFailed) {
		free = t.lastFailed.Add(time.Nanosecond)
	}
	t.lastFailed = free
	t.mu.Unlock()
	if wait := time.Until(free); wait > 0 {
		time.Sleep(wait)
		t.node.turns.await(rankRaft, t.node.key)
	}
}
