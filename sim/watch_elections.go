package sim

import (
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Vote is a request for a vote in Raft's election of a leader, or the answer to it. It has nothing
// to do with a vote on a plan. An [EventCampaign] has only Pre, Transfer and Asker.
type Vote struct {
	Pre      bool   `json:"pre,omitempty"`      // it is a pre-vote: the question whether the voter would vote, which binds nobody
	Transfer bool   `json:"transfer,omitempty"` // the asker was told to start the election, so a voter that has a leader votes too
	Asker    LogEnd `json:"asker"`              // where the asker's log ends, as its request says

	Request uint64     `json:"request,omitempty"` // the [network.Message.Number] of the request
	Granted bool       `json:"granted,omitempty"`
	Reason  VoteReason `json:"reason,omitempty"` // "" if the voter has changed again in the same instant, so that its reason is not known
	Voter   LogEnd     `json:"voter,omitzero"`   // where the voter's log ends
	Term    uint64     `json:"term,omitempty"`   // the voter's Raft term after its answer
	Other   string     `json:"other,omitempty"`  // the id of a capital: see VoteHasLeader and VoteGiven
}

// LogEnd is the last entry of a Raft log or, if a snapshot reaches further, of that snapshot.
type LogEnd struct {
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
}

// VoteReason says why a machine has granted or refused a vote.
type VoteReason string

// The reasons, in the order in which a voter looks at them. Only the last one grants the vote.
const (
	VoteNotYet    = VoteReason(raftsteps.NotYet)    // the voter takes no part in elections yet: see MachineStatus.NoVote
	VoteHasLeader = VoteReason(raftsteps.HasLeader) // the voter still has a leader: Vote.Other, which can be the voter itself
	VoteOldTerm   = VoteReason(raftsteps.OldTerm)   // the voter is in a later Raft term
	VoteNoVoter   = VoteReason(raftsteps.NoVoter)   // in the voter's configuration, the asker has no vote
	VoteGiven     = VoteReason(raftsteps.Given)     // the voter has voted for Vote.Other in this Raft term
	VoteLogBehind = VoteReason(raftsteps.LogBehind) // the asker's log is less up to date than the voter's (§5.4.1 of the Raft paper)
	VoteLogFits   = VoteReason(raftsteps.LogFits)   // the asker's log is at least as up to date
)

// polls is what the watcher remembers of requests for votes.
type polls struct {
	rounds map[string]*round             // the latest of each capital
	open   map[requestID]network.Message // requests that have arrived, until they are answered
}

// round is the requests that a machine sends to all other voters at once.
type round struct {
	kind  network.Kind
	term  uint64
	asked map[string]bool
}

type requestID struct {
	from, to string
	kind     network.Kind
	number   uint64
}

// poll takes an event of a message about a vote or a pre-vote.
func (w *watcher) poll(m *network.Message) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.polls.open == nil {
		w.polls = polls{map[string]*round{}, map[requestID]network.Message{}}
	}
	switch {
	case m.Event == network.Sent && m.Answer:
		w.answered(m)
	case m.Event == network.Sent:
		w.asked(m)
	case m.Event == network.Delivered && !m.Answer:
		w.polls.open[requestID{m.From, m.To, m.Kind, m.Number}] = *m
	}
}

// asked emits an EventCampaign for the first request of a round. The caller holds w.mu.
func (w *watcher) asked(m *network.Message) {
	r := w.polls.rounds[m.From]
	if r == nil || r.kind != m.Kind || r.term != m.Term || r.asked[m.To] {
		r = &round{m.Kind, m.Term, map[string]bool{}}
		w.polls.rounds[m.From] = r
		w.emitAfterState(Event{Kind: EventCampaign, Capital: m.From, RaftTerm: m.Term, Vote: requestOf(m)})
	}
	r.asked[m.To] = true
}

// answered emits an EventVote, unless the answer is only an error of the network. The caller holds
// w.mu.
func (w *watcher) answered(m *network.Message) {
	id := requestID{m.To, m.From, m.Kind, m.Request}
	request, arrived := w.polls.open[id]
	delete(w.polls.open, id)
	voter := w.held[m.From]
	if !arrived || voter == nil || m.Failure != "" && m.Failure != network.Declined {
		return
	}
	v := requestOf(&request)
	v.Request, v.Granted = m.Request, m.OK
	v.Voter, v.Term = logEnd(voter.disk), voter.node.Progress().RaftTerm
	if m.Failure == "" {
		v.Reason, v.Other = voter.reasonFor(&request, v)
	} else if voter.node.NoVoteReason() != "" {
		v.Reason = VoteNotYet
	}
	if v.Granted != (v.Reason == VoteLogFits) {
		v.Reason, v.Other = "", ""
	}
	w.emitAfterState(Event{Kind: EventVote, Capital: m.From, To: m.To, RaftTerm: request.Term, Vote: v})
}

// emitAfterState emits an event after the Raft term that its machine has just taken. The caller
// holds w.mu.
func (w *watcher) emitAfterState(e Event) {
	if w.held[e.Capital] == nil { // it has crashed, and its goroutines are ending
		return
	}
	w.advance(e.Capital)
	w.readStirred()
	e.At = w.instant
	w.watch(e)
}

func requestOf(m *network.Message) *Vote {
	return &Vote{Pre: m.Kind == network.PreVote, Transfer: m.Transfer, Asker: LogEnd{m.Index, m.LastTerm}}
}

// reasonFor returns the reason for an answer that the node has just given.
func (h *held) reasonFor(request *network.Message, v *Vote) (VoteReason, string) {
	asked := raftsteps.Request{Asker: request.From, Pre: v.Pre, Term: request.Term, VoterTerm: v.Term, AskerEnd: raftsteps.End(v.Asker),
		VoterEnd: raftsteps.End(v.Voter), LacksVote: !v.Granted && lacksVote(h.disk, request.From), Disk: h.disk.Stable}
	if !v.Transfer {
		asked.Leader = h.node.Progress().Leader
	}
	reason, other := asked.Reason()
	return VoteReason(reason), other
}

// logEnd returns where the log on a disk ends. Disks in memory fail only for what they do not have.
func logEnd(disk storage.Stores) LogEnd {
	var last raft.Log
	index, _ := disk.Log.LastIndex()
	_ = disk.Log.GetLog(index, &last)
	if snapshot, _ := disk.LatestSnapshot(); snapshot != nil && snapshot.Index > last.Index {
		return LogEnd{snapshot.Index, snapshot.Term}
	}
	return LogEnd{last.Index, last.Term}
}

// lacksVote reports whether the latest configuration on a disk gives a capital no vote.
func lacksVote(disk storage.Stores, capital string) bool {
	var servers []raft.Server
	var covered uint64
	if snapshot, _ := disk.LatestSnapshot(); snapshot != nil {
		servers, covered = snapshot.Configuration.Servers, snapshot.Index
	}
	var entry raft.Log
	for i := logEnd(disk).Index; i > covered && disk.Log.GetLog(i, &entry) == nil; i-- {
		if entry.Type == raft.LogConfiguration {
			servers = raft.DecodeConfiguration(entry.Data).Servers
			break
		}
	}
	votes := func(s raft.Server) bool { return string(s.ID) == capital && s.Suffrage == raft.Voter }
	return len(servers) > 0 && !slices.ContainsFunc(servers, votes)
}
