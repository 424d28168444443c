// Package stage plays two to seven hashicorp/raft nodes for a lecture or a [Puzzle], one click at a time.
//
// The nodes stay alive between clicks. No clock runs and no message travels until a click says so. So the
// same clicks give the same steps, and the list of clicks is the whole state: to go back, new nodes replay it.
// A step is worded from what a node held before and after it.
//
// The nodes follow figure 2 of the Raft paper as far as the library allows, so they are bare nodes and not
// those of package node. The package knows nothing of the page: it returns a [Frame] for each step.
package stage

import (
	"cmp"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Stage is some nodes and the links between them. It is not safe for concurrent use.
type Stage struct {
	names raftsteps.Names
	nodes []*node
	cut   [mostNodes][mostNodes]bool
	queue []*message // on their way, the oldest first
	held  []*message // on their way until the lecturer delivers or loses them
	plan  *plan      // all that is committed, which no node need know

	amendments int    // how many the clients have made
	retried    []move // those that they have sent more than once

	lossTold [mostNodes][mostNodes]raftsteps.End // by sender and receiver: see Stage.isLostAgain
	oldEntry struct{ term, index uint64 }        // the last one that a leader may not count
	timeouts int                                 // how many there have been
	resting  bool                                // the last step was a heartbeat that changed nothing
	cues     []cue                               // what the scene has still to do
	scene    string                              // the one that is being played, or ""

	clock clock

	puzzle  *Puzzle  // or nil
	verdict *Verdict // on the puzzle, after the last click

	off    Rule    // the one that the nodes lack, or ""
	safety *safety // only while they lack one

	keepsPlayed bool          // the clicks will be repeated under other rules
	played      []playedClick // only then

	columns uint64  // of a frame
	shown   []state // the nodes as of the last step
	frames  []Frame // the steps of the present click

	isUnwatched bool // only the verdict is wanted, so frames need not list the messages, which can be thousands

	messages int       // how many have a number
	fresh    []Message // those that have got theirs since the last step
	ended    []Flight  // those that have arrived or were lost in the present click

	began     string  // the scene with which it was opened, or ""
	clicks    []Press // all since then
	steps     int     // how many they have made, with the first frame
	lastClick int     // the first step of the last click that has made any
	isStill   bool    // the very last click has made none
}

// node is a capital's Raft node.
type node struct {
	disk     *disk
	process  *process          // nil while it is down
	votes    int               // how many it has got in its last election
	acked    [mostNodes]uint64 // as a leader, its matchIndex: up to which index each node has confirmed its log
	next     [mostNodes]uint64 // as a leader, its nextIndex, which the library shows only in its requests
	timedOut int               // the number of its last timeout
	saved    uint64            // without entryStorage: how many entries it had saved at its last crash
	wonEmpty bool              // as a leader: its log had no entries when it was elected
}

// state is what a node holds.
type state struct {
	role    raft.RaftState
	term    uint64
	commit  uint64
	applied uint64
	leader  int // whom it takes for the leader, or raftsteps.Nobody
	vote    int // for whom it has voted in its term, or raftsteps.Nobody
	log     []entry
	Local

	snapshot Snapshot // log still has the entries that it replaces: see state.kept
}

func (s state) last() uint64 { return uint64(len(s.log)) }

// termAt returns the term of an entry, or 0 if the log has none at the index.
func (s state) termAt(index uint64) uint64 {
	if index == 0 || index > s.last() {
		return 0
	}
	return s.log[index-1].term
}

func (s state) end() raftsteps.End { return raftsteps.End{Index: s.last(), Term: s.termAt(s.last())} }

// isAheadOf reports whether the node's log is more up-to-date than another (§5.4.1).
func (s state) isAheadOf(other raftsteps.End) bool {
	return cmp.Or(cmp.Compare(s.end().Term, other.Term), cmp.Compare(s.last(), other.Index)) > 0
}

// is reports whether the node has a role in a term.
func (s state) is(role raft.RaftState, term uint64) bool { return s.role == role && s.term == term }

// newStage starts some followers. The caller must call Close.
func newStage(conference *model.Scenario) *Stage {
	size := len(conference.Charter.Capitals)
	s := &Stage{plan: newPlan(conference), nodes: make([]*node, size), shown: make([]state, size)}
	s.columns = Columns
	var members raft.Configuration
	for c := range s.nodes {
		s.names = append(s.names, s.plan.conference.Charter.Name(idOf(c)))
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(idOf(c)), Address: raft.ServerAddress(idOf(c))})
	}
	for c := range s.nodes {
		d := &disk{InmemStore: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()}
		must(raft.BootstrapCluster(configOf(idOf(c)), d, d, raft.NewDiscardSnapshotStore(), nil, members))
		s.nodes[c] = &node{disk: d, process: startProcess(idOf(c), d, conference)}
		s.look(c)
	}
	return s
}

// Close ends the nodes.
func (s *Stage) Close() {
	for _, n := range s.nodes {
		if n.process != nil {
			n.process.stop()
			n.process = nil
		}
	}
}

// look reads a node that has acted, and returns what it held before and what it holds now.
func (s *Stage) look(c int) (before, now state) {
	n, before := s.nodes[c], s.shown[c]
	now = state{role: raft.Shutdown, term: before.term, leader: raftsteps.Nobody, log: n.disk.entries()}
	if n.process != nil {
		r := n.process.raft
		_, leader := r.LeaderWithID()
		now.role, now.term, now.commit, now.leader = r.State(), r.CurrentTerm(), r.CommitIndex(), placeOf(string(leader))
		now.applied = r.AppliedIndex()
	}
	now.vote = placeOf(raftsteps.VotedFor(n.disk, now.term))
	now.Local = n.localAfter(before, now)
	now.snapshot = n.snapshotAfter(before, now)
	s.shown[c] = now
	if now.role != before.role && (before.role != raft.Candidate || now.role != raft.Follower) {
		s.wind(c) // a candidate that gives up keeps its timer
	}
	return before, now
}

func (s *Stage) runs(c int) bool { return s.nodes[c].process != nil }

// connected reports whether messages between two running nodes arrive.
func (s *Stage) connected(a, b int) bool { return s.runs(a) && s.runs(b) && !s.cut[a][b] }

// reachesMajority reports whether a node and those that it is connected to include a majority of its members.
func (s *Stage) reachesMajority(c int) bool {
	return s.shown[c].members().isMajority(func(other int) bool { return s.connected(c, other) })
}

func (s *Stage) leaders() []int {
	return s.those(func(c int) bool { return s.shown[c].role == raft.Leader })
}

// those returns the capitals of which something is true.
func (s *Stage) those(is func(capital int) bool) (some []int) {
	for c := range s.nodes {
		if is(c) {
			some = append(some, c)
		}
	}
	return some
}
