package stage

import (
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Flight is a message at one step.
type Flight struct {
	raftsteps.Arrow
	ID   int  `json:"id"`
	Held bool `json:"held,omitempty"`
	Late bool `json:"late,omitempty"` // the leader has given up waiting for it, or for the answer to it
	Due  int  `json:"due,omitempty"`  // when it arrives, while time runs
}

// Message is what a message carries. Only the first frame that shows a message has it.
type Message struct {
	ID      int    `json:"id"`
	Kind    string `json:"kind"`              // AppendEntries, RequestVote, InstallSnapshot or move
	Answers int    `json:"answers,omitempty"` // of an answer: the id of its request
	Fields  any    `json:"fields"`            // by the names of figures 2 and 13 of the paper, in their order
	Extra   any    `json:"extra,omitempty"`   // what only hashicorp/raft sends, by its names

	Snapshot *Snapshot `json:"snapshot,omitempty"` // of a request InstallSnapshot
}

type (
	appendFields struct {
		Term         uint64    `json:"term"`
		LeaderID     string    `json:"leaderId"`
		PrevLogIndex uint64    `json:"prevLogIndex"`
		PrevLogTerm  uint64    `json:"prevLogTerm"`
		Entries      []stretch `json:"entries"`
		LeaderCommit uint64    `json:"leaderCommit"`
	}
	appendAnswerFields struct {
		Term    uint64 `json:"term"`
		Success bool   `json:"success"`
	}
	appendAnswerExtra struct {
		LastLog        uint64
		NoRetryBackoff bool
	}
	voteFields struct {
		Term         uint64 `json:"term"`
		CandidateID  string `json:"candidateId"`
		LastLogIndex uint64 `json:"lastLogIndex"`
		LastLogTerm  uint64 `json:"lastLogTerm"`
	}
	voteExtra        struct{ LeadershipTransfer bool }
	voteAnswerFields struct {
		Term        uint64 `json:"term"`
		VoteGranted bool   `json:"voteGranted"`
	}
	snapshotFields struct {
		Term              uint64 `json:"term"`
		LeaderID          string `json:"leaderId"`
		LastIncludedIndex uint64 `json:"lastIncludedIndex"`
		LastIncludedTerm  uint64 `json:"lastIncludedTerm"`
		Data              *Truce `json:"data"`
	}
	snapshotAnswerFields struct {
		Term uint64 `json:"term"`
	}
	snapshotAnswerExtra struct{ Success bool }
	moveFields          struct {
		Move string `json:"move"`
	}
)

// stretch is entries of one term that follow each other.
type stretch struct {
	First uint64 `json:"first"`
	Last  uint64 `json:"last"`
	Term  uint64 `json:"term"`
}

func stretchesOf(entries []*raft.Log) []stretch {
	all := []stretch{}
	for i, e := range entries {
		if i == 0 || e.Term != entries[i-1].Term {
			all = append(all, stretch{First: e.Index, Term: e.Term})
		}
		all[len(all)-1].Last = e.Index
	}
	return all
}

// contentOf reads the very request or answer that the receiver gets.
func (s *Stage) contentOf(m *message) Message {
	nameIn := func(h raft.RPCHeader) string { return s.names[placeOf(string(h.ID))] }
	c := Message{ID: m.id, Answers: m.answers}
	switch b := m.body.(type) {
	case *raft.AppendEntriesRequest:
		c.Kind = "AppendEntries"
		c.Fields = appendFields{b.Term, nameIn(b.RPCHeader), b.PrevLogEntry, b.PrevLogTerm, stretchesOf(b.Entries), b.LeaderCommitIndex}
	case *raft.AppendEntriesResponse:
		c.Kind, c.Fields = "AppendEntries", appendAnswerFields{b.Term, b.Success}
		c.Extra = appendAnswerExtra{b.LastLog, b.NoRetryBackoff}
	case *raft.RequestVoteRequest:
		c.Kind, c.Fields = "RequestVote", voteFields{b.Term, nameIn(b.RPCHeader), b.LastLogIndex, b.LastLogTerm}
		c.Extra = voteExtra{b.LeadershipTransfer}
	case *raft.RequestVoteResponse:
		c.Kind, c.Fields = "RequestVote", voteAnswerFields{b.Term, b.Granted}
	case *snapshotRequest:
		c.Kind, c.Snapshot = "InstallSnapshot", s.snapshotIn(b)
		c.Fields = snapshotFields{b.Term, nameIn(b.RPCHeader), b.LastLogIndex, b.LastLogTerm, c.Snapshot.Holds}
	case *raft.InstallSnapshotResponse:
		c.Kind, c.Fields = "InstallSnapshot", snapshotAnswerFields{b.Term}
		c.Extra = snapshotAnswerExtra{b.Success}
	case move:
		c.Kind, c.Fields = "move", moveFields{b.words(s.names)}
	}
	return c
}

// number gives a message its id when it is first seen. Addresses hold these ids, so messages that no step
// shows get none, and the order of the calls must stay.
func (s *Stage) number(m *message) {
	if m.id == 0 {
		s.messages++
		m.id = s.messages
		s.fresh = append(s.fresh, s.contentOf(m))
	}
}

// end notes that a message has arrived or is lost, for the steps of the present click.
func (s *Stage) end(m *message, isLost bool) { s.ended = append(s.ended, s.flightOf(m, isLost)) }

func (s *Stage) flightOf(m *message, isLost bool) Flight {
	s.number(m)
	f := Flight{Arrow: m.arrow(), ID: m.id, Late: m.isLate(), Due: m.due}
	f.Lost = isLost
	return f
}

// addMessages gives a frame those that are on their way, and those that its click has ended.
func (s *Stage) addMessages(f *Frame) {
	if s.isUnwatched {
		for _, m := range s.queue {
			s.number(m) // later clicks name it
		}
		s.fresh = nil
		return
	}
	for i, m := range s.underWay() {
		flight := s.flightOf(m, s.obstacleOf(m) != none)
		flight.Held = i >= len(s.queue)
		f.Flying = append(f.Flying, flight)
	}
	f.Ended, f.Messages, s.fresh = slices.Clip(s.ended), s.fresh, nil
}
