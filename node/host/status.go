package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
)

// The time limits of Client.Status and Client.Machines.
const (
	// statusTime limits how long Machines waits for the first answer. It is also the limit when
	// Status reads the plans from the capital that has applied the most log entries.
	statusTime = 2 * time.Second

	// After a capital has answered, Machines waits lateTime for the next answer. If the answers are
	// slow, Machines waits longer.
	lateTime = 700 * time.Millisecond

	// electionTime limits how long Status waits for a leader. If no majority of the voters in Raft
	// has answered, the limit is lateTime.
	electionTime = 5 * time.Second

	noLimit time.Duration = math.MaxInt64
)

// The states of a capital. If none of the first eight applies, the state is that of the capital's
// Raft node, in lower case.
const (
	Down     = "down"     // the capital does not answer
	Paused   = "paused"   // the capital does not answer, because Config.Pause has stopped its process
	Unknown  = "unknown"  // the address of the capital's interface is not known, or wrong; or it refuses the client
	Waiting  = "waiting"  // the capital cannot vote in Raft yet, for example because it waits for the record
	Expelled = "expelled" // the capital runs, but is no longer a member
	Forked   = "forked"   // the capital's record differs from that of others
	Unsaved  = "unsaved"  // the capital's data file is gone, so it cannot start again with its data
	Outdated = "outdated" // the capital's program cannot read the latest entries

	leader    = "leader"
	follower  = "follower"
	candidate = "candidate"
)

// Answered reports whether the capital has answered.
func (x *Machine) Answered() bool { return x.State != Down && x.State != Paused && x.State != Unknown }

// ConferenceStatus is the status of a conference. The command parley status --json prints the
// fields that have a JSON key, and also the plans.
type ConferenceStatus struct {
	Conference  string        `json:"conference"`        // the name of the conference
	Leader      string        `json:"leader"`            // id of the leader; "" if none is known
	RaftTerm    uint64        `json:"raft_term"`         // the latest Raft term of any capital; capitals with another history do not count
	History     string        `json:"history,omitempty"` // id of the history to which the leader's record belongs; without a leader, that of most records
	Now         terms.Instant `json:"now"`               // the time that the record has reached
	Consistency string        `json:"consistency"`       // linearizable or local, or "" if ReadAt is ""; if it is local, the latest changes of the plans may be missing
	ReadAt      string        `json:"read_at"`           // id of the capital that has sent the plans; "" if none has
	Capitals    []Machine     `json:"capitals"`

	Edition     terms.Edition `json:"edition,omitempty"`      // the edition of the rules under which the conference is held; 0 if it is not known
	NotUpgraded []string      `json:"not_upgraded,omitempty"` // ids of the members that run an earlier version than others, or are not known to run a later one
	NotVouching string        `json:"not_vouching,omitempty"` // why moves do not vouch for the record; "" if they do, or if no capital has answered

	SkippedSeconds int64 `json:"skipped_seconds,omitempty"` // how far parley skip has set the clocks ahead: the most of the nodes that answer

	ClocksOff node.ClocksOff `json:"clocks_off,omitzero"` // the clocks that differ from the time of the conference

	BlockedElection *BlockedElection `json:"blocked_election,omitempty"` // see Network.BlockedElection

	Voters   int `json:"-"` // how many capitals vote in Raft; all capitals, if no node knows it
	Answered int `json:"-"` // how many of them have answered

	VotersKnown bool `json:"-"` // whether the record says who votes; false before the conference is founded

	Network *Network `json:"-"` // who reaches whom

	Plans   []terms.PlanView   `json:"-"` // the plans in the record of ReadAt
	Pledges []terms.PledgeView `json:"-"` // the pledges in the record of ReadAt
}

// Machine is the status of a capital's machine.
type Machine struct {
	ID           string     `json:"id"`                // the capital's id
	Name         string     `json:"name"`              // the capital's name, for people
	Role         terms.Role `json:"role"`              // the capital's role in the negotiation, such as mediator; for its role in Raft, see State
	PID          int        `json:"pid"`               // the id of the capital's process; 0 if the capital has not answered
	API          string     `json:"api"`               // base URL of its interface
	Raft         string     `json:"raft"`              // host:port for the other capitals
	Data         string     `json:"data"`              // its data folder
	State        string     `json:"state"`             // leader, follower, candidate, shutdown, waiting, expelled, forked, unsaved, outdated, down, paused or unknown
	AppliedIndex uint64     `json:"applied_index"`     // log index of the last entry that it has applied
	Sequence     uint64     `json:"sequence"`          // number of moves in its record
	StateHash    string     `json:"state_hash"`        // hash of the state to which its record leads
	History      string     `json:"history,omitempty"` // id of its record's history; a restore of the conference begins a new one
	Why          string     `json:"why,omitempty"`     // the reason, if it is down, paused, unknown, waiting, forked, unsaved or outdated, or if it knows that it is expelled
	Version      string     `json:"version,omitempty"` // the version of Parley that it runs; "" if it has not answered

	Votes       bool   `json:"votes"`        // its node counts for Raft's quorum
	RaftTerm    uint64 `json:"raft_term"`    // the latest Raft term that it knows
	LastIndex   uint64 `json:"last_index"`   // index of the last entry in its log
	CommitIndex uint64 `json:"commit_index"` // index of the last entry that it knows to be committed

	StorageError   string        `json:"storage_error,omitempty"`   // see node.Stats.StorageError
	StorageErrorAt terms.Instant `json:"storage_error_at,omitzero"` // when that write has failed

	CertificateUntil terms.Instant `json:"certificate_until,omitzero"` // when the capital's certificate expires
	Certificate      string        `json:"certificate,omitempty"`      // what to do, because the certificate ends soon or has ended; "" otherwise

	SkippedSeconds int64 `json:"skipped_seconds,omitempty"` // how far parley skip has set its clock ahead

	CutOff      bool     `json:"cut_off,omitempty"`     // it runs, but broken or slow lines keep it from recording a move
	Unreachable []string `json:"unreachable,omitempty"` // ids of the running capitals between which and this one messages do not arrive
	Slow        []string `json:"slow,omitempty"`        // see Network.TooSlow

	SetAside       []api.SetAside `json:"-"` // see api.Status.SetAside
	SetAsideUnread []string       `json:"-"` // see api.Status.SetAsideUnread

	Refuses  bool     `json:"-"` // it runs, but refuses the client's certificate, whose capital was expelled
	Hangs    bool     `json:"-"` // it did not answer in time
	Leader   string   `json:"-"` // id of the leader that this capital knows; "" if it knows none
	leads    bool     // its Raft node leads, whatever State says
	address  string   // host:port at which the client has asked it
	unsaved  string   // see api.Status.Unsaved
	lost     bool     // see node.Stats.Lost
	waitsFor []string // see node.Stats.WaitsFor
	lastTerm uint64   // Raft term of the entry at LastIndex; 0 unless findBlockedElection has read it
	lastMove uint64   // log index of the last move in the state that has StateHash
	voters   []string // ids of the capitals that vote in Raft, as far as this capital knows

	edition       terms.Edition // 0 if the capital does not say it
	programFormat int           // see node.Stats.ProgramFormat; 0 if the capital does not say it
	notUpgraded   []string      // see node.Stats.NotUpgraded
	recordFormat  int           // see node.Stats.RecordFormat
	vouched       bool          // see node.Stats.Vouched
	noVouching    bool          // see node.Stats.NoVouching

	clocksOff node.ClocksOff // as this capital sees them
}

// Status asks all capitals for their status. It reads the plans with the client in the parameter
// reader. If that client is nil or gets no answer, Status reads the plans from the capital that has
// applied the most log entries.
func (c *Client) Status(ctx context.Context, reader *api.Client, consistency node.Consistency) *ConferenceStatus {
	st := &ConferenceStatus{Conference: c.identity.Conference()}
	m := c.members(ctx)
	c.remember(m)
	st.count(m, c.probe(ctx, m))
	var newest *api.Client // for the capital that has applied the most log entries
	answered := m.readable()
	if len(answered) > 0 {
		x := slices.MaxFunc(answered, func(a, b Machine) int { return cmp.Compare(a.AppliedIndex, b.AppliedIndex) })
		newest = c.Interfaces(m.peers[x.ID])
	}
	limit := electionTime
	if !st.HasMajority() || st.VotersKnown && !st.Network.CanElect() { // then no leader can be elected
		limit = lateTime
	}
	state, err := readState(ctx, reader, consistency, limit)
	if err != nil {
		state, err = readState(ctx, newest, node.Local, statusTime)
	}
	if err == nil {
		st.RaftTerm, st.Leader = state.RaftTerm, state.Leader
		st.Now, st.Consistency, st.ReadAt = state.Now, state.Consistency, state.Capital
		st.Plans, st.Pledges = state.Plans, state.Pledges
	}
	elected := err == nil && !slices.ContainsFunc(st.Capitals, func(x Machine) bool { return x.RaftTerm >= state.RaftTerm })
	founded := len(state.Capitals) > 0 && !m.inRecord
	if elected || founded { // during the read, so the machines would show an earlier Raft term than the leader's
		m = c.members(ctx)
		c.remember(m)
		st.count(m, c.probe(ctx, m))
	}
	for i := range st.Capitals {
		x := &st.Capitals[i]
		x.CutOff, x.Unreachable = st.Network.CutOff(x.ID), st.Network.Unreachable(x.ID)
		x.Slow = st.Network.TooSlow(x.ID)
		x.Why = st.Network.whyWaiting(x)
	}
	st.findHistory(c.ClusterFlags...)
	st.findLeader()
	st.compareStates()
	st.findUpgrades()
	st.NotUpgraded = append(without(st.NotUpgraded, st.Network.TooOld...), st.Network.TooOld...)
	st.findVouching()
	st.findClocks()
	for i := range st.Capitals { // not earlier, because findHistory and findLeader need the state in Raft
		if x := &st.Capitals[i]; x.unsaved != "" && x.State != Forked && x.State != Expelled && x.State != Outdated {
			x.State, x.Why = Unsaved, unsavedAdvice(x.Data, c.ClusterFlags...)
		}
	}
	return st
}

// findHistory sets st.History, and marks the capitals whose records belong to another history as
// forked. The right history is that of the leader. Two capitals can lead at the same time if their
// records belong to different histories. Then the one with the higher Raft term counts, because
// each restore raises the term.
func (st *ConferenceStatus) findHistory(clusterFlags ...string) {
	leaderTerms, records := map[string]uint64{}, map[string]int{} // both by history
	for i := range st.Capitals {
		x := &st.Capitals[i]
		if records[x.History]++; x.State == leader {
			leaderTerms[x.History] = max(leaderTerms[x.History], x.RaftTerm)
		}
	}
	delete(records, "")
	delete(leaderTerms, "")
	for id, n := range records {
		if order := cmp.Or(cmp.Compare(leaderTerms[id], leaderTerms[st.History]), n-records[st.History], strings.Compare(id, st.History)); order > 0 {
			st.History = id
		}
	}
	for i := range st.Capitals {
		x := &st.Capitals[i]
		if x.History == "" || x.History == st.History {
			continue
		}
		x.State, x.Why = Forked, fmt.Sprintf("its record belongs to another history, %s, "+
			"because the node was not restored together with the others. ", x.History)
		switch {
		case leaderTerms[x.History] > 0:
			x.Why += fmt.Sprintf("But this history has a leader, too, so moves are recorded in both. First save this record: "+
				"%s. Then stop the node, rename its data directory (%s), "+
				"and start the node again to fetch the other nodes' record",
				advice.CommandOn("backup", "", append([]string{"--at", x.ID, "-o", "FILE"}, clusterFlags...)...), x.Data)
		case leaderTerms[st.History] > 0:
			x.Why += fmt.Sprintf("Stop the node, rename its data directory (%s), "+
				"and start the node again to fetch the other nodes' record", x.Data)
		default:
			x.Why += "There is no leader, so it is not certain which record is right. Start the nodes that are down, " +
				"and run " + advice.CommandOn("status", "", clusterFlags...) + " again. " +
				"If none is down, stop all nodes, and restore all of them from the same record; " +
				`see "parley restore --help"`
		}
	}
}

// compareStates marks capitals as forked if they have applied the same log entries as others, but
// have another state. Capitals that have the state of a majority are not marked.
func (st *ConferenceStatus) compareStates() {
	for i := range st.Capitals {
		x := &st.Capitals[i]
		same, others := 0, []string(nil)
		for _, y := range st.Capitals {
			switch {
			case y.lastMove == 0 || y.lastMove != x.lastMove || y.History != x.History:
			case y.StateHash == x.StateHash:
				same++
			default:
				others = append(others, y.ID)
			}
		}
		if len(others) > 0 && 2*same <= st.Voters && x.State != Forked {
			x.State, x.Why = Forked, fmt.Sprintf("its record differs from the one on %s: the same log entries have led to a different "+
				"state hash. If a quorum agrees on one state hash, stop this node, rename its data directory (%s), "+
				`and start it again. Otherwise, choose the correct record; see "parley restore --help"`,
				strings.Join(others, " and "), x.Data)
		}
	}
}

// findUpgrades sets st.Edition and st.NotUpgraded. A member counts as not upgraded if all capitals
// with the latest program say so: one that has just started may not have met it yet.
func (st *ConferenceStatus) findUpgrades() {
	latest := 0
	for i := range st.Capitals {
		x := &st.Capitals[i]
		st.Edition = cmp.Or(st.Edition, x.edition)
		knowsMembers := x.edition != 0 && x.State != Expelled
		if !knowsMembers || x.programFormat < latest {
			continue
		}
		if x.programFormat > latest {
			latest, st.NotUpgraded = x.programFormat, slices.Clone(x.notUpgraded)
		}
		st.NotUpgraded = slices.DeleteFunc(st.NotUpgraded, func(id string) bool { return !slices.Contains(x.notUpgraded, id) })
	}
}

// findVouching sets st.NotVouching. Once a move has vouched, all later ones do.
func (st *ConferenceStatus) findVouching() {
	var off []string
	for i := range st.Capitals {
		switch x := &st.Capitals[i]; {
		case x.State == Expelled:
		case x.vouched:
			return
		case x.noVouching:
			off = append(off, x.ID)
		}
	}
	if len(off) > 0 {
		st.NotVouching = `"no_vouching" is true in config.json for ` + strings.Join(off, ", ")
	}
}

// readState reads the state with the client in the parameter "reader", within a time limit. If the
// client is nil, readState returns an error.
func readState(ctx context.Context, reader *api.Client, consistency node.Consistency, limit time.Duration) (api.State, error) {
	if reader == nil {
		return api.State{}, errors.New("no node is available to read from")
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return reader.State(ctx, consistency)
}

// HasMajority reports whether a majority of the capitals that vote in Raft runs: more than half of
// them have answered, or a leader with a majority has. Whether they can commit is for Network to say.
func (st *ConferenceStatus) HasMajority() bool {
	return 2*st.Answered > st.Voters || st.Consistency == "linearizable"
}

// count takes the capitals and the numbers of the voters from the list of members.
func (st *ConferenceStatus) count(m *members, n *Network) {
	st.Capitals, st.Network, st.VotersKnown = m.machines, n, m.inRecord
	st.BlockedElection = n.BlockedElection
	voters := n.Voters
	if len(voters) == 0 {
		voters = n.Members
	}
	st.Voters, st.Answered = len(voters), 0
	for _, id := range voters {
		if n.runs(id) {
			st.Answered++
		}
	}
}

// Machines asks capitals for their status, all at the same time. A capital that answers much later
// than the others counts as down.
func (c *Client) Machines(ctx context.Context, peers []Peer) []Machine {
	return c.machinesWithin(ctx, peers, statusTime, noLimit)
}

// machinesWithin is like Machines, with a limit for the first answer and an upper limit for each later one.
func (c *Client) machinesWithin(ctx context.Context, peers []Peer, first, later time.Duration) []Machine {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	began, late := time.Now(), time.AfterFunc(first, cancel)
	defer late.Stop()
	all := make([]Machine, len(peers))
	var work sync.WaitGroup
	for i, p := range peers {
		work.Go(func() {
			if all[i] = c.askMachine(ctx, p); all[i].Answered() {
				late.Reset(min(max(lateTime, 2*time.Since(began)), later))
			}
		})
	}
	work.Wait()
	return all
}

// askMachine asks one capital for its status.
func (c *Client) askMachine(ctx context.Context, p Peer) Machine {
	x := Machine{ID: p.Capital, API: "https://" + p.API, Raft: p.Raft, State: Down, address: p.API}
	if c.IsPaused(p.Capital) {
		x.State, x.Why = Paused, errPaused.Error()
		return x
	}
	a, err := c.Interfaces(p).Status(ctx)
	if err != nil {
		if x.Why = err.Error(); ctx.Err() != nil {
			x.Hangs, x.Why = true, "the node is not responding: its process has hung, or its machine is unreachable"
		} else if p := (*api.Problem)(nil); errors.As(err, &p) && p.Code == api.CodeClientExpelled {
			x.State, x.Refuses, x.Why = Unknown, true, p.Detail
		} else if expired := (*identity.ExpiredError)(nil); errors.As(err, &expired) {
			x.Certificate = expired.Cause.Error()
		}
		return x
	}
	x.Name, x.Role, x.PID, x.Data, x.History = a.Name, a.Role, a.PID, a.Data, a.History
	x.State, x.AppliedIndex, x.Sequence, x.StateHash = strings.ToLower(a.State), a.AppliedIndex, a.Sequence, a.StateHash
	x.SetAside, x.SetAsideUnread = a.SetAside, a.SetAsideUnread
	x.API, x.Raft, x.Leader, x.RaftTerm, x.voters, x.unsaved = a.API, a.Raft, a.Leader, a.RaftTerm, a.Voters, a.Unsaved
	x.Version, x.CertificateUntil = a.Version, a.CertificateUntil
	if a.CertificateUntil != 0 { // the first release does not say when its certificate ends
		x.Certificate = identity.ExpiryNotice(x.ID, a.CertificateUntil.Time(), time.Now())
	}
	x.lost, x.lastMove, x.leads = a.Lost, a.LastMoveIndex, x.State == leader
	x.LastIndex, x.CommitIndex, x.waitsFor = a.LastIndex, a.CommitIndex, a.WaitsFor
	x.StorageError, x.StorageErrorAt = a.StorageError, a.StorageErrorAt
	x.edition, x.programFormat, x.notUpgraded = a.Edition, a.ProgramFormat, a.NotUpgraded
	x.recordFormat, x.noVouching, x.vouched = a.RecordFormat, a.NoVouching, a.Vouched
	x.clocksOff, x.SkippedSeconds = a.ClocksOff, a.SkippedSeconds
	for _, problem := range []struct{ state, why string }{{Waiting, a.NoVoteReason}, {Expelled, a.Expelled}, {Outdated, a.Outdated}, {Forked, a.Forked}} {
		if problem.why != "" {
			x.State, x.Why = problem.state, problem.why
		}
	}
	return x
}

// findLeader sets st.Leader and st.RaftTerm. It believes the capitals with the highest Raft term,
// because the others may still name an earlier leader. If the leader changed after a capital had
// answered, findLeader corrects the State of this capital. Capitals with a record of another
// history do not count.
func (st *ConferenceStatus) findLeader() {
	if slices.ContainsFunc(st.Capitals, func(x Machine) bool { return x.ID == st.ReadAt && x.State == Forked }) {
		st.Leader, st.RaftTerm = "", 0 // Status has set them from a forked record
	}
	for i := range st.Capitals {
		x := &st.Capitals[i]
		if x.Answered() && (x.History == "" || x.History == st.History) && (x.RaftTerm > st.RaftTerm || x.RaftTerm == st.RaftTerm && x.Leader != "") {
			st.RaftTerm, st.Leader = x.RaftTerm, x.Leader
		}
	}
	for i := range st.Capitals {
		x := &st.Capitals[i]
		switch {
		case x.ID == st.Leader && (x.State == Down || x.State == Paused): // followers still name a leader that has just failed
			st.Leader = ""
		case x.ID == st.Leader && (x.State == follower || x.State == candidate): // it was elected after it had answered
			x.State = leader
		case x.ID != st.Leader && x.State == leader: // another capital knows a later Raft term, so this one no longer leads
			x.State = follower
		}
	}
}
