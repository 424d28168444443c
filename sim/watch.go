package sim

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/core/raftsteps"
	"github.com/parley-sim/parley/sim/network"
)

// EventKind is the kind of an Event.
type EventKind string

// The kinds of event, each with the fields of [Event] that it uses.
const (
	EventTime      EventKind = "time"     // Time: the scenario time from now on
	EventUp        EventKind = "up"       // Capital: its machine starts
	EventDown      EventKind = "down"     // Capital, Text: its machine is down now, and why
	EventRole      EventKind = "role"     // Capital, Role, RaftTerm: its new role
	EventLeader    EventKind = "leader"   // Capital, Leader, RaftTerm: the leader that it follows now; "" if none
	EventStored    EventKind = "stored"   // Capital, First, Index, RaftTerm: entries First to Index are in its log
	EventTruncated EventKind = "cut"      // Capital, Index: its log now has no entries after Index
	EventApplied   EventKind = "applied"  // Capital, Index, RaftTerm: it has applied the move at Index
	EventRestored  EventKind = "restored" // Capital, Index: it has loaded the state after the log entry at Index; 0: an empty state
	EventLine      EventKind = "line"     // From, To, Line: the faults of the line from one capital to the other
	EventReach     EventKind = "reach"    // Majority, CanRecord: which capitals could lead now, and which can record moves

	// Only machines in this process have the following events, and EventStored.

	EventState     EventKind = "state"     // Capital, RaftTerm, Index, NoVote: its Raft term and its commit index, as its node holds them
	EventEntry     EventKind = "entry"     // Index, RaftTerm, Content: what an entry is; it comes once, before the first machine stores the entry
	EventSnapshot  EventKind = "snapshot"  // Capital, Index: its latest snapshot stands for the entries up to Index; 0: it has none
	EventCompacted EventKind = "compacted" // Capital, First, Index: its log no longer has the entries First to Index
	EventCampaign  EventKind = "campaign"  // Capital, RaftTerm, Vote: it asks the other voters for their votes or pre-votes in this Raft term
	EventVote      EventKind = "vote"      // Capital, To, RaftTerm, Vote: it answers such a request of the capital To
)

// Event is a change of a machine, of a line between machines, or of the scenario's clock. Its Kind
// decides which fields are set: see [EventKind].
type Event struct {
	At        time.Duration   `json:"at"` // Raft time since the run began
	Kind      EventKind       `json:"kind"`
	Capital   string          `json:"capital,omitempty"`   // the id of the capital whose machine has changed
	Time      terms.Instant   `json:"time,omitzero"`       // the scenario time from now on
	Role      string          `json:"role,omitempty"`      // Follower, Candidate, Leader or Shutdown, as in hashicorp/raft
	Leader    string          `json:"leader,omitempty"`    // the id of the leader that the capital follows now; "" if none
	RaftTerm  uint64          `json:"raft_term,omitempty"` // the Raft term of the new role, of the leader or of the log entries
	First     uint64          `json:"first,omitempty"`     // the index of the first log entry that was stored in this event; the last is Index
	Index     uint64          `json:"index,omitempty"`     // the index of a log entry; its meaning depends on Kind
	Text      string          `json:"text,omitempty"`      // why the machine is down
	From      string          `json:"from,omitempty"`      // the id of the capital at which the line begins
	To        string          `json:"to,omitempty"`        // the id of the capital at which the line ends, or that has asked for a vote
	Line      *network.Faults `json:"line,omitempty"`      // all faults that the line has now
	Majority  []string        `json:"majority,omitempty"`  // ids of the capitals that could lead: voters that are connected to a majority of the voters
	CanRecord []string        `json:"record,omitempty"`    // ids of the capitals that can record moves: those in Majority, and those connected to one of them, directly or through one other capital
	NoVote    bool            `json:"no_vote,omitempty"`   // the machine takes no part in elections yet: see MachineStatus.NoVote
	StandIn   bool            `json:"stand_in,omitempty"`  // the stored entry has the index and Raft term of a snapshot's last entry, but not its content
	Content   *Content        `json:"content,omitempty"`   // what a log entry is
	Vote      *Vote           `json:"vote,omitempty"`      // a request for a vote or a pre-vote, or the answer with its reason
}

var errWatchHangs = errors.New("the function in Options.Watch has not returned, so the run has stopped. " +
	"In virtual time it must not sleep or wait: collect the events, and use them after Play")

// watchCalls knows whether a call of Options.Watch is in progress.
type watchCalls struct{ open atomic.Int32 }

// count returns a function that calls watch, or nil for nil.
func (c *watchCalls) count(watch func(Event)) func(Event) {
	if watch == nil {
		return nil
	}
	return func(e Event) {
		c.open.Add(1)
		defer c.open.Add(-1)
		watch(e)
	}
}

// isHanging is for a run that has failed.
func (c *watchCalls) isHanging() bool { return c.open.Load() > 0 }

// watcher calls Options.Watch, never concurrently. A nil watcher does nothing.
type watcher struct {
	began time.Time   // the start of the run, from which Event.At counts
	mu    sync.Mutex  // held during each call of watch, so that two calls never overlap
	watch func(Event) // nil if nobody watches

	// mu also protects these fields.
	held    map[string]*held         // the nodes that run in this process, by capital
	stirred []*held                  // those whose state may have changed in the instant
	instant time.Duration            // the Raft time of the last event or call of stir
	entries map[entryID]raft.LogType // the entries that have had their EventEntry
	polls   polls
}

// watching reports whether Options.Watch is set.
func (w *watcher) watching() bool { return w != nil && w.watch != nil }

// emit passes an event on to Options.Watch, with the present Raft time.
func (w *watcher) emit(e Event) {
	if !w.watching() {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.advance(e.Capital)
	if e.Kind == EventTime || e.Kind == EventReach { // the next moment or fault of the scenario can come in the same instant
		w.readStirred()
	}
	e.At = w.instant
	w.watch(e)
}

// The method raft emits an event if a capital's Raft node has a new role, or another leader than
// before.
func (w *watcher) raft(e *node.RaftEvent) {
	switch e.Kind {
	case node.EventState:
		w.emit(Event{Kind: EventRole, Capital: e.Capital, Role: e.State, RaftTerm: e.RaftTerm})
	case node.EventLeader:
		w.emit(Event{Kind: EventLeader, Capital: e.Capital, Leader: e.Leader, RaftTerm: e.RaftTerm})
	case node.EventRestart: // the new Raft has become a follower before anybody could observe it
		w.emit(Event{Kind: EventRole, Capital: e.Capital, Role: raft.Follower.String(), RaftTerm: e.RaftTerm})
	}
}

// hashicorp/raft does not report a new Raft term or commit index, so the watcher reads them. It must
// not use a timer or a goroutine for that, since either would change the run. But these numbers
// change only in an instant in which the node has just got a message, given up on a call or written
// to its disk. Each of these stirs the node. When the first thing happens in a later instant, the
// watcher reads the stirred nodes, which still are as they were at the end of their instant.

// held is a running node, with what the last EventState has said of it.
type held struct {
	node    *node.Node
	disk    storage.Stores
	said    nodeState
	stirred bool // it is in watcher.stirred
}

// nodeState is the content of an EventState.
type nodeState struct {
	raftTerm, commit uint64
	noVote           bool
}

// hold begins to watch a node that has started.
func (w *watcher) hold(n *node.Node, disk storage.Stores) {
	if !w.watching() {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.held == nil {
		w.held = map[string]*held{}
	}
	w.held[n.ID()] = &held{node: n, disk: disk}
	w.advance(n.ID())
}

// release says that a node crashes now. Its goroutines can take some Raft time to end, but it does
// nothing more. Of its state, only the Raft term is on its disk.
func (w *watcher) release(capital string) {
	if !w.watching() {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if h := w.held[capital]; h != nil {
		w.advance(capital)
		w.readStirred()
		w.forgetStirred()
		delete(w.held, capital)
		for id := range w.held { // they can still change in this instant
			w.advance(id)
		}
		w.watch(Event{At: w.instant, Kind: EventRole, Capital: capital, Role: raft.Shutdown.String(), RaftTerm: h.said.raftTerm})
		w.watch(Event{At: w.instant, Kind: EventState, Capital: capital, RaftTerm: h.said.raftTerm})
		w.watch(Event{At: w.instant, Kind: EventRestored, Capital: capital})
	}
}

// releaseAll reports the last changes of a run.
func (w *watcher) releaseAll() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.readStirred()
	w.held, w.stirred = nil, nil
}

// stir says that the state of a capital's node may change in this instant.
func (w *watcher) stir(capital string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.advance(capital)
}

// advance is stir, for a caller that holds w.mu.
func (w *watcher) advance(capital string) {
	if now := time.Since(w.began); now > w.instant {
		w.readStirred()
		w.forgetStirred()
		w.instant = now
	}
	if h := w.held[capital]; h != nil && !h.stirred {
		h.stirred, w.stirred = true, append(w.stirred, h)
	}
}

// readStirred emits an event for each stirred node that has changed. The caller holds w.mu.
func (w *watcher) readStirred() {
	for _, h := range w.stirred {
		p := h.node.Progress()
		if now := (nodeState{p.RaftTerm, p.CommitIndex, h.node.NoVoteReason() != ""}); now != h.said {
			h.said = now
			w.watch(Event{At: w.instant, Kind: EventState, Capital: h.node.ID(), RaftTerm: now.raftTerm, Index: now.commit, NoVote: now.noVote})
		}
	}
}

// forgetStirred empties w.stirred. The caller holds w.mu.
func (w *watcher) forgetStirred() {
	for _, h := range w.stirred {
		h.stirred = false
	}
	w.stirred = w.stirred[:0]
}

// messages returns the function for the network that stirs the receiver of each message, reports
// votes, and calls trace, which can be nil.
func (w *watcher) messages(trace func(network.Message)) func(network.Message) {
	if !w.watching() {
		return trace
	}
	return func(m network.Message) {
		if m.Event != network.Sent {
			w.stir(m.To)
		}
		if m.Kind == network.Vote || m.Kind == network.PreVote {
			w.poll(&m)
		}
		if trace != nil {
			trace(m)
		}
	}
}

// wrap makes the stores and the links of a node report to the watcher.
func (w *watcher) wrap(cfg *node.Config, s *shared) {
	cfg.Stores.Log = &watchedLog{cfg.Stores.Log, cfg.ID, w, s}
	cfg.Stores.Snapshots = &watchedSnapshots{cfg.Stores.Snapshots, cfg.ID, w}
	cfg.Stores.Stable = &stirringStore{cfg.Stores.Stable, cfg.ID, w}
	cfg.Links = &stirringLinks{cfg.Links, cfg.ID, w}
}

// stirringStore stirs a node before it stores a number, such as its Raft term.
type stirringStore struct {
	raft.StableStore
	capital string
	watch   *watcher
}

func (s *stirringStore) SetUint64(key []byte, value uint64) error {
	s.watch.stir(s.capital)
	return s.StableStore.SetUint64(key, value)
}

// stirringLinks stir a node when one of its calls ends, which can be at a timeout.
type stirringLinks struct {
	node.Links
	capital string
	watch   *watcher
}

func (l *stirringLinks) Call(ctx context.Context, to string, body []byte) ([]byte, error) {
	defer l.watch.stir(l.capital)
	return l.Links.Call(ctx, to, body)
}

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
