package node

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/terms"
)

// This file keeps a node whose stores may have forgotten a write from helping to elect a leader that lacks that
// write: see "A node that may have forgotten a write" in DESIGN.md.

// voteFloor has upper bounds for what a node may have forgotten.
type voteFloor struct {
	log      voterView // the latest reported log
	holder   string    // the node that has reported it
	raftTerm uint64    // the highest reported Raft term
	reason   string    // for people: what the node waits for
}

var errBelowFloor = errors.New("a node that may have forgotten a write does not vote for a candidate that may lack it; " +
	`run "parley status" to see what it is waiting for`)

// allows returns an error for a request for votes that the node may neither grant nor send. A nil floor allows all.
func (f *voteFloor) allows(message any) error {
	if f == nil {
		return nil
	}
	isBelow := false
	switch m := message.(type) {
	case *raft.RequestVoteRequest:
		isBelow = m.Term <= f.raftTerm || f.log.isLaterThan(voterView{raftTerm: m.LastLogTerm, index: m.LastLogIndex})
	case *raft.RequestPreVoteRequest: // in any Raft term, because a candidate gets to a higher one only through the response
		isBelow = f.log.isLaterThan(voterView{raftTerm: m.LastLogTerm, index: m.LastLogIndex})
	}
	if isBelow {
		return errBelowFloor
	}
	return nil
}

// isReachedBy reports whether Raft's own rules, on a node with this log, refuse all that the floor does.
// A candidate in a Raft term up to f.raftTerm has no entry of that term.
func (f *voteFloor) isReachedBy(log voterView) bool {
	return log.raftTerm >= f.raftTerm && !f.log.isLaterThan(log)
}

// allows returns an error if this node may neither send nor answer a message of Raft now.
func (j *joinState) allows(message any) error {
	if err := j.currentRole().allows(message); err != nil {
		return err
	}
	return j.floor.Load().allows(message)
}

// reportedLogs has the ends of some nodes' logs, by the nodes' ids.
type reportedLogs map[string]voterView

// latestOf returns the one of these nodes that has reported the latest log.
func (l reportedLogs) latestOf(ids []string) (latest string) {
	for _, id := range ids {
		if log, reported := l[id]; reported && (latest == "" || log.isLaterThan(l[latest])) {
			latest = id
		}
	}
	return latest
}

func (l reportedLogs) ids() []string { return slices.Sorted(maps.Keys(l)) }

// voters returns the voters of the latest log.
func (l reportedLogs) voters() []string { return l[l.latestOf(l.ids())].voters }

// missing returns the voters that have reported no log.
func (l reportedLogs) missing() []string {
	return slices.DeleteFunc(slices.Clone(l.voters()), func(id string) bool {
		_, reported := l[id]
		return reported
	})
}

// hasAllOf reports whether all nodes in Raft's configuration have reported a log, also the non-voters.
func (l reportedLogs) hasAllOf(r *raft.Raft) bool {
	return !slices.ContainsFunc(r.GetConfiguration().Configuration().Servers, func(s raft.Server) bool {
		_, reported := l[string(s.ID)]
		return !reported
	})
}

// holder returns the node whose log is the floor. Of three or more voters, another one has each committed entry.
// What only a non-voter has was then never committed, and no candidate could show it.
func (l reportedLogs) holder() string {
	voters := l.voters()
	if len(voters) >= 3 {
		return l.latestOf(voters)
	}
	return l.latestOf(slices.Concat(voters, l.ids())) // of equal logs, a voter's
}

// nonVoterTime is how long a sole voter waits for the non-voters, which may be starting at the same time.
// It does not wait for ever, because a cluster must work without them.
const nonVoterTime = 5 * time.Second

func (n *Node) isSoleVoter(r *raft.Raft) bool { return slices.Equal(votersOf(r), []string{n.cfg.ID}) }

// holdElections keeps Raft from starting elections, or lets it again. Refusing its messages is not enough,
// because a sole voter wins without any.
func (n *Node) holdElections(r *raft.Raft, hold bool) {
	if n.joining.holdsElections.Swap(hold) == hold {
		return
	}
	c := raft.Config{HeartbeatTimeout: n.cfg.HeartbeatTimeout, ElectionTimeout: n.cfg.ElectionTimeout}
	if n.Leader() == "" {
		n.startupTimeouts(&c)
	}
	n.setTimeouts(r, c.HeartbeatTimeout, c.ElectionTimeout)
}

// setFloor waits until a current leader or every voter has reported its log, and then limits this node's votes.
// It returns false if the node has stopped, or has no log and so must rejoin as after a lost disk.
func (n *Node) setFloor(sign string) bool {
	cause := "the node may have forgotten a write, because " + sign
	n.log.Warn(cause + ". It checks with the other nodes before it votes in Raft")
	defer n.joining.unheard.Store(nil)
	var logs reportedLogs
	leader, began := "", time.Now()
	for pause := minPause; ; pause = min(2*pause, maxJoinPause) {
		r, err := n.currentRaft()
		if err != nil || r.LastIndex() == 0 {
			return false
		}
		logs = n.askForLogs(r, logs.voters())
		missing := logs.missing()
		_, heardLeader := logs[leader]
		awaitsNonVoters := n.isSoleVoter(r) && !logs.hasAllOf(r) && time.Since(began) < nonVoterTime
		hasEnough := heardLeader || len(missing) == 0 && !awaitsNonVoters
		if _, readOwn := logs[n.cfg.ID]; readOwn && hasEnough {
			if floor := n.floorOf(r, logs); floor != nil && n.enterTerm(r, floor.raftTerm) {
				floor.reason = cause + ". " + floor.waitText(logs[n.cfg.ID])
				n.joining.floor.Store(floor)
				return true
			}
		}
		if leader = n.confirmedLeader(n.others(logs.ids())); leader == "" && len(missing) > 0 {
			n.joining.unheard.Store(&missing)
			n.setWaitReason(fmt.Sprintf("%s. It is waiting to hear from a leader, or from %s. Start all nodes, and check the network. %s",
				cause, strings.Join(missing, " and "), ifGoneForGood(missing...)), pause)
		}
		if n.pause(n.ctx, pause) != nil {
			return false
		}
	}
}

// enterTerm reports whether Raft has reached a Raft term. From then on it refuses earlier leaders, against which this
// node may have voted, and candidates learn from it in which term they can get its vote.
func (n *Node) enterTerm(r *raft.Raft, raftTerm uint64) bool {
	return r.CurrentTerm() >= raftTerm || n.peers.RaiseTerm(n.ctx, raftTerm) == nil
}

// waitText says what a node with this log waits for.
func (f *voteFloor) waitText(own voterView) string {
	if !f.log.isLaterThan(own) {
		return "It is waiting for a leader to bring it up to date"
	}
	advice := ifGoneForGood(f.holder)
	if !slices.Contains(f.log.voters, f.holder) { // no candidate may have its log
		advice = fmt.Sprintf("If no leader is elected, stop all nodes, and restore them from the data directory of %s; "+
			`see "parley restore --help"`, f.holder)
	}
	return fmt.Sprintf("It is waiting for a leader to bring it up to date, and votes for no node that is behind %s. %s", f.holder, advice)
}

func ifGoneForGood(ids ...string) string {
	return fmt.Sprintf("If no leader is elected because the data of %s is gone for good, stop all nodes, "+
		`and restore them with --without %s; see "parley restore --help"`, strings.Join(ids, " and "), strings.Join(ids, ","))
}

// askForLogs returns this node's log and those of all nodes that respond with one. It also asks the given nodes,
// which this one may not know yet.
func (n *Node) askForLogs(r *raft.Raft, more []string) reportedLogs {
	logs := reportedLogs{}
	if own, known := n.ownVoterView(r); known {
		logs[n.cfg.ID] = own
	}
	all := slices.Concat(votersOf(r), more, n.cfg.Links.Peers())
	slices.Sort(all)
	others := n.others(slices.Compact(all))
	for i, a := range n.askAll(n.ctx, others, request{Kind: kindRecall, Entries: wantsLog}, recallTimeout) {
		var log voterView
		if a.Fate == answered && terms.Decode(a.Hash, log.fields) == nil {
			logs[others[i]] = log
		}
	}
	return logs
}

// confirmedLeader returns the one of these nodes that a majority confirms as its leader, or "".
func (n *Node) confirmedLeader(ids []string) string {
	for i, a := range n.askAll(n.ctx, ids, request{Kind: kindRead}, recallTimeout) {
		if a.Fate == answered {
			return ids[i]
		}
	}
	return ""
}

// floorOf asks the nodes that have reported these logs for their Raft terms. It returns nil if a voter among
// them no longer responds.
func (n *Node) floorOf(r *raft.Raft, logs reportedLogs) *voteFloor {
	holder := logs.holder()
	floor := &voteFloor{log: logs[holder], holder: holder, raftTerm: r.CurrentTerm()}
	others := n.others(logs.ids())
	for i, a := range n.askAll(n.ctx, others, request{Kind: kindCompare}, recallTimeout) {
		if a.Fate != answered && slices.Contains(logs.voters(), others[i]) {
			return nil
		}
		floor.raftTerm = max(floor.raftTerm, a.RaftTerm)
	}
	return floor
}

// removeFloor waits until this node has caught up, and then clears the stored sign.
func (n *Node) removeFloor() {
	floor := n.joining.floor.Load()
	defer n.joining.unheard.Store(nil)
	for pause := minPause; ; pause = min(2*pause, maxPause) {
		r, err := n.currentRaft()
		if err != nil {
			return
		}
		own, known := n.ownVoterView(r)
		isBehind := !known || floor.log.isLaterThan(own)
		n.holdElections(r, isBehind && n.isSoleVoter(r))
		if known && floor.isReachedBy(own) && n.stores.SetForgotten("") == nil {
			n.joining.floor.Store(nil)
			n.log.Info("this node has all writes that it may have forgotten", zap.Uint64("index", own.index))
			return
		}
		if isBehind && n.Leader() == "" && !n.hasCandidateFor(r, floor) {
			n.joining.unheard.Store(&[]string{floor.holder})
		} else {
			n.joining.unheard.Store(nil)
		}
		if n.pause(n.ctx, pause) != nil {
			return
		}
	}
}

// hasCandidateFor reports whether a voter responds whose log is late enough to get this node's vote.
func (n *Node) hasCandidateFor(r *raft.Raft, floor *voteFloor) bool {
	logs := n.askForLogs(r, floor.log.voters)
	latest := logs.latestOf(logs.voters())
	return latest != "" && !floor.log.isLaterThan(logs[latest])
}

// clearSign clears the stored sign of a node that begins a history or has lost its vote, so that nobody relies on
// its earlier writes.
func (n *Node) clearSign() error {
	if sign, err := n.stores.Forgotten(); sign == "" {
		return err
	}
	return n.stores.SetForgotten("")
}
