package page

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// mostStored is more than hashicorp/raft stores at once. Only a trace that somebody has edited has more.
const mostStored = 1 << 12

// replication is what a detailFinder remembers of the logs and the leaders.
type replication struct {
	replicas  []replica
	voters    []int             // by the charter: see detailFinder.votersFor
	committed map[uint64]uint64 // by index: the term of the entry that the first machine to commit it had
	highest   uint64            // of these indexes
	oldEntry  raftsteps.End     // the last one that a leader may not count: its index, and the leader's term

	requests map[requestID]*network.Message // with entries or without, until they are answered
	refusals map[[2]int]*refusal            // by leader and follower: the last one since entries were accepted
	notices  map[raftsteps.End]*notice      // by commit index and the leader's term
}

// replica is a machine, as the events so far have it.
type replica struct {
	log    map[uint64]uint64 // the term of each entry
	last   uint64
	commit uint64
	leads  uint64                // the term in which it leads; 0 if it does not
	heard  map[int]time.Duration // as a leader: when each machine has last answered
}

type refusal struct {
	facts  raftsteps.Refusal
	isOpen bool // the leader has not sent again yet
}

// notice is the step of the followers that learn of one commit.
type notice struct {
	step      int // in detailFinder.found
	followers []int
}

func newReplication(capitals []filmCapital) replication {
	r := replication{committed: map[uint64]uint64{}, requests: map[requestID]*network.Message{}, refusals: map[[2]int]*refusal{},
		notices: map[raftsteps.End]*notice{}}
	for i, c := range capitals {
		r.replicas = append(r.replicas, replica{log: map[uint64]uint64{}})
		if c.Votes {
			r.voters = append(r.voters, i)
		}
	}
	return r
}

// replicate takes the event with the index i, which is of the machine c.
func (f *detailFinder) replicate(i, c int) {
	e, r := &f.events[i], &f.replicas[c]
	switch e.Kind {
	case sim.EventRole:
		f.takeRole(i, c)
	case sim.EventState:
		if e.Index > r.commit { // it falls only when the machine stops
			f.commit(i, c)
		}
		r.commit = e.Index
	case sim.EventStored:
		for n := range min(e.Index-e.First+1, mostStored) {
			r.log[e.First+n] = e.RaftTerm
		}
		r.last = max(r.last, e.Index)
		if m, leader := f.cause(e); m.Kind == network.Append && !m.Answer && e.Index == m.Index { // all of the message is stored
			f.findOldEntry(i, leader)
		}
	case sim.EventCompacted:
		maps.DeleteFunc(r.log, func(index, _ uint64) bool { return e.First <= index && index <= e.Index })
	case sim.EventTruncated:
		f.deletion(i, c)
		maps.DeleteFunc(r.log, func(index, _ uint64) bool { return index > e.Index })
		r.last = min(r.last, e.Index)
	}
}

func (f *detailFinder) takeRole(i, c int) {
	e, r := &f.events[i], &f.replicas[c]
	led := r.leads
	r.leads = 0
	switch m, sender := f.cause(e); {
	case e.Role == "Leader":
		r.leads, r.heard = e.RaftTerm, map[int]time.Duration{}
		for voter := range f.replicas { // also those that become voters later
			r.heard[voter] = e.At
		}
		f.findOldEntry(i, c)
	case e.Role != "Follower" || led == 0:
	case m.Term > led:
		f.add(i, f.names.Deposed(c, led, sender, m.Term))
	default:
		f.add(i, f.names.GivesUp(c, f.silence(c, e.At)))
	}
}

// silence returns for how long no majority has answered a leader, or 0 if that is too short to end its
// leadership.
func (f *detailFinder) silence(leader int, now time.Duration) time.Duration {
	var since []time.Duration
	for _, voter := range f.votersFor(leader) {
		if voter == leader {
			since = append(since, 0)
		} else {
			since = append(since, now-f.replicas[leader].heard[voter])
		}
	}
	slices.Sort(since)
	if len(since) == 0 || since[len(since)/2] < node.DefaultConfig().LeaderLeaseTimeout {
		return 0
	}
	return since[len(since)/2]
}

// commit finds the message that has raised a commit index: for a leader an answer, for a follower a
// request.
func (f *detailFinder) commit(i, c int) {
	e, r := &f.events[i], &f.replicas[c]
	for index := max(f.highest+1, e.Index-min(e.Index, mostStored)); index <= e.Index && r.log[index] != 0; index++ {
		f.committed[index] = r.log[index]
	}
	f.highest = max(f.highest, e.Index)
	m, sender := f.cause(e)
	if m.Answer != (r.leads != 0) {
		sender = raftsteps.Nobody
	}
	if r.leads != 0 {
		f.add(i, f.names.Commits(c, sender, e.Index, e.RaftTerm))
		return
	}
	id := raftsteps.End{Index: e.Index, Term: e.RaftTerm}
	n := f.notices[id]
	if n == nil {
		n = &notice{step: len(f.found)}
		f.notices[id], f.found = n, append(f.found, detail{})
	}
	n.followers = append(n.followers, c)
	f.found[n.step] = detail{stopAfter(f.events, i), f.names.Learn(n.followers, sender, e.Index), true}
}

// findOldEntry adds a step when a majority first has an entry that a leader may not count.
func (f *detailFinder) findOldEntry(i, leader int) {
	l := &f.replicas[leader]
	if l.leads == 0 || l.log[f.highest+1] >= l.leads { // it has no old entry that is not committed
		return
	}
	logs := raftsteps.Logs{Voters: f.votersFor(leader), Committed: f.highest, TermAt: func(c int, index uint64) uint64 { return f.replicas[c].log[index] }}
	entry, found := logs.OldEntry(leader, l.leads, l.last)
	if told := (raftsteps.End{Index: entry.Index, Term: l.leads}); found && told != f.oldEntry {
		f.oldEntry = told
		f.add(i, f.names.MayNotCount(leader, l.leads, entry))
	}
}

// deletion adds a step if a leader's message has made a machine cut off the end of its log.
func (f *detailFinder) deletion(i, c int) {
	e, r := &f.events[i], &f.replicas[c]
	m, leader := f.cause(e)
	first := e.Index + 1
	switch {
	case m.Answer || r.log[first] == 0:
	case m.Kind == network.Snapshot:
		f.add(f.lastOfInstant(i), f.names.DeletesForSnapshot(c, leader, first, r.last))
	case m.Kind == network.Append:
		conflict := raftsteps.Conflict{Follower: c, Leader: leader, First: first, Last: r.last, Term: r.log[first], LeadersTerm: f.nextStored(i),
			Sent: raftsteps.Entries(m.Index+1-uint64(m.Entries), m.Index)}
		step := f.names.Deletes(conflict)
		if f.committed[first] != conflict.Term { // it can have been, if disks were lost
			step = step.And("%s.", conflict.NeverCommitted())
		}
		f.add(f.lastOfInstant(i), step)
	}
}

// lastOfInstant returns the last event of the same machine and message. Only then do the events have its
// new role and term, which the node has taken first.
func (f *detailFinder) lastOfInstant(i int) int {
	last := i
	for j := i + 1; j < len(f.events) && f.events[j].At == f.events[i].At; j++ {
		e := &f.events[j]
		if e.Kind == sim.EventTime || isFault(e) {
			break
		}
		if e.Capital == f.events[i].Capital {
			last = j
		}
	}
	return last
}

// nextStored returns the term of the next entry that the machine of an event stores, or 0.
func (f *detailFinder) nextStored(i int) uint64 {
	for j := i + 1; j < len(f.events); j++ {
		if e := &f.events[j]; e.Kind == sim.EventStored && e.Capital == f.events[i].Capital {
			return e.RaftTerm
		}
	}
	return 0
}

// takeMessage takes what happens to a message after so many events.
func (f *detailFinder) takeMessage(m *network.Message, after int) {
	from, to := f.place(m.From), f.place(m.To)
	replicates := m.Kind <= network.Append || m.Kind == network.Snapshot
	if !replicates || m.Failure != "" || from == raftsteps.Nobody || to == raftsteps.Nobody {
		return
	}
	var step raftsteps.Step
	switch {
	case m.Event == network.Delivered && !m.Answer:
		f.requests[requestID{m.From, m.To, m.Kind, m.Number}] = m
	case m.Event == network.Delivered && f.replicas[to].leads != 0:
		f.replicas[to].heard[from] = m.At
	case m.Event == network.Sent && m.Answer:
		step = f.refusal(m, to, from)
	case m.Event == network.Sent:
		step = f.goingBack(m, from, to)
	}
	if step.Head != "" {
		f.found = append(f.found, detail{stop: stop{after, m.At}, Step: step})
	}
}

// refusal returns the step of a follower's answer if that is a no, and not the same as its last.
func (f *detailFinder) refusal(answer *network.Message, leader, follower int) (step raftsteps.Step) {
	request, line := f.requests[requestOf(answer)], [2]int{leader, follower}
	delete(f.requests, requestOf(answer))
	if answer.OK && answer.Kind == network.Append {
		delete(f.refusals, line)
	}
	if answer.OK || request == nil || answer.Kind == network.Snapshot {
		return step
	}
	before := request.Index - uint64(request.Entries)
	facts := raftsteps.Refusal{Follower: follower, Leader: leader, Entries: uint64(request.Entries), Term: request.Term, OwnTerm: answer.Term,
		Before: raftsteps.End{Index: before}, Has: f.replicas[follower].log[before]}
	if f.replicas[leader].leads == request.Term { // so its log is still that of the request
		facts.Before.Term = cmp.Or(f.replicas[leader].log[before], f.committed[before]) // the second for the end of its snapshot
	}
	if last := f.refusals[line]; last != nil && last.facts == facts {
		return step
	}
	f.refusals[line] = &refusal{facts, true}
	return f.names.Refuses(facts)
}

// goingBack returns the step of a leader's request if that begins earlier than the one that was refused.
func (f *detailFinder) goingBack(m *network.Message, leader, follower int) (step raftsteps.Step) {
	r := f.refusals[[2]int{leader, follower}]
	if r == nil || !r.isOpen || r.facts.Term != m.Term {
		return step
	}
	switch first := m.Index + 1 - uint64(m.Entries); {
	case m.Kind == network.Snapshot:
		step = f.names.SendsSnapshot(leader, follower, m.Index)
	case m.Kind == network.Append && first <= r.facts.Before.Index:
		step = f.names.GoesBack(leader, follower, first, m.Index)
	}
	r.isOpen = step.Head == ""
	return step
}
