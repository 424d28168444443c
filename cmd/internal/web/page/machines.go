package page

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// roleCode returns the number by which the page's JavaScript knows a role of hashicorp/raft: 1 for
// a follower, 2 for a candidate, 3 for the leader, and 0 for a machine that is down.
func roleCode(role string) float64 {
	return float64(slices.Index([]string{"Follower", "Candidate", "Leader"}, role) + 1)
}

// asksOnly is the role of a machine that hashicorp/raft calls a candidate, but that only asks for
// pre-votes. It has not begun a Raft term, so the Raft paper would not call it one.
const asksOnly = 4

// movesUpTo counts the moves whose index in Raft's log is at most the parameter index.
func movesUpTo(record []terms.Entry, index uint64) int {
	return sort.Search(len(record), func(i int) bool { return record[i].Index > index })
}

// machines converts the events of the machines into the data that the page's JavaScript draws.
type machines struct {
	capitals []filmCapital
	record   []terms.Entry   // the moves, in the order of their indexes in Raft's log
	first    []time.Duration // for each move: how long after the start of the run a machine first applied it; -1 if none has
	machines []machine       // the present state of each machine, in the order of capitals
	exact    bool            // the events include sim.EventState, which older traces and clusters lack
	voters   []int           // in Raft; nil unless the scenario changes its members
}

// machine is the state of a capital's machine.
type machine struct {
	role    float64 // follower, candidate, leader or down, as a number: see roleCode
	term    uint64  // the Raft term
	stored  int     // how many moves of the record are in the log or in a snapshot
	applied int     // how many moves of the record the machine has applied
	held    held
	paused  float64 // as in happenings.Paused
	stands  bool    // it has begun its Raft term, as a candidate

	outside float64    // expelledRole or notAdmittedRole; 0 for a member
	shown   [2]float64 // the role and the Raft term that the page has
}

// held is the content of an item of happenings.Held.
type held struct {
	commit, snapshot uint64
	noVote           float64
}

// newMachines returns the machines before the first event.
func newMachines(capitals []filmCapital, record []terms.Entry, events []sim.Event) *machines {
	m := &machines{capitals: capitals, record: slices.Clone(record), machines: make([]machine, len(capitals)), first: slices.Repeat([]time.Duration{-1}, len(record))}
	m.exact = slices.ContainsFunc(events, func(e sim.Event) bool { return e.Kind == sim.EventState })
	slices.SortStableFunc(m.record, func(a, b terms.Entry) int { return cmp.Compare(a.Index, b.Index) })
	return m
}

// take takes the next event, and writes the new values into the parameter out.
func (m *machines) take(e *sim.Event, out *happenings) {
	t := millis(e.At)
	switch e.Kind {
	case sim.EventTime:
		out.Clock = append(out.Clock, [2]float64{t, seconds(e.Time, e.Fraction)})
	case sim.EventGap:
		out.Gaps = append(out.Gaps, [2]float64{t, millis(e.Since)})
	case sim.EventLine:
		from, to := placeIn(m.capitals, e.From), placeIn(m.capitals, e.To)
		if from >= 0 && to >= 0 && e.Line != nil {
			out.Lines = append(out.Lines, filmLine{T: t, From: from, To: to, Cut: e.Line.Cut, Held: e.Line.Held, Drop: e.Line.Drop,
				Slow: millis(e.Line.Slow), Jitter: millis(e.Line.Jitter), Entries: e.Line.LosesEntries})
		}
	case sim.EventReach, sim.EventVoters:
		if e.Voters != nil {
			m.voters = placesIn(m.capitals, e.Voters)
			m.showRoles(t, out)
		}
		out.Reach = append(out.Reach, filmReach{T: t, Majority: placesIn(m.capitals, e.Majority), Record: placesIn(m.capitals, e.CanRecord), Voters: m.voters})
	}
	c := placeIn(m.capitals, e.Capital)
	if c < 0 {
		return
	}
	x, place := &m.machines[c], float64(c)
	role, term, applied, stored, now := x.role, x.term, x.applied, x.stored, x.held
	paused := x.paused
	switch e.Kind {
	case sim.EventUp:
		role = roleCode("Follower")
	case sim.EventDown:
		role, applied, paused = 0, 0, 0
	case sim.EventPaused:
		paused = 1
	case sim.EventResumed:
		paused = 0
	case sim.EventRole, sim.EventLeader:
		if e.Kind == sim.EventRole {
			role = roleCode(e.Role)
			x.stands = x.stands && e.Role == "Candidate"
		}
		if !m.exact { // Raft reports a new role before it takes the new Raft term
			term = e.RaftTerm
		}
	case sim.EventCampaign:
		x.stands = e.Vote != nil && !e.Vote.Pre
	case sim.EventState:
		if e.RaftTerm > term && role == asksOnly { // older traces have no EventCampaign
			x.stands = true
		}
		if term, now.commit, now.noVote = e.RaftTerm, e.Index, 0; e.NoVote {
			now.noVote = 1
		}
	case sim.EventSnapshot:
		now.snapshot = e.Index
		stored = max(stored, movesUpTo(m.record, e.Index))
	case sim.EventCompacted:
		if e.Index > now.snapshot {
			stored = min(stored, movesUpTo(m.record, max(now.snapshot+1, e.First)-1))
		}
		out.Logs = append(out.Logs, [5]float64{t, place, float64(e.First), float64(e.Index), 0})
	case sim.EventStored:
		// The variable stored counts only entries that are moves of the record. A log can also end
		// with entries that Raft never commits. The record can have a move with the same index as
		// such an entry, but the Raft term of the move is different.
		for last := movesUpTo(m.record, e.Index); stored < last && m.record[stored].Index >= e.First && m.record[stored].RaftTerm == e.RaftTerm; {
			stored++
		}
		out.Logs = append(out.Logs, [5]float64{t, place, float64(max(e.First, 1)), float64(e.Index), float64(e.RaftTerm)})
		if e.StandIn {
			out.StandIns = append(out.StandIns, len(out.Logs)-1)
		}
	case sim.EventTruncated:
		kept := max(x.applied, movesUpTo(m.record, now.snapshot)) // these moves are still in the log or in a snapshot
		stored = min(stored, max(kept, movesUpTo(m.record, e.Index)))
		out.Logs = append(out.Logs, [5]float64{t, place, float64(e.Index + 1), math.MaxInt32, 0})
	case sim.EventRestored, sim.EventApplied:
		applied = movesUpTo(m.record, e.Index)
		stored = max(stored, applied)
	}
	if role == asksOnly || role == roleCode("Candidate") {
		role = asksOnly
		if x.stands {
			role = roleCode("Candidate")
		}
	}
	if role != x.role || term != x.term {
		x.role, x.term = role, term
		m.showRoles(t, out)
	}
	if paused != x.paused {
		x.paused = paused
		out.Paused = append(out.Paused, [3]float64{t, place, paused})
	}
	if now != x.held {
		x.held = now
		out.Held = append(out.Held, [5]float64{t, place, float64(now.commit), float64(now.snapshot), now.noVote})
	}
	if applied != x.applied {
		for i := x.applied; i < applied; i++ {
			if m.first[i] < 0 {
				m.first[i] = e.At
				m.takeMembers(&m.record[i])
				m.showRoles(t, out)
			}
		}
		x.applied = applied
		out.Applied = append(out.Applied, [3]float64{t, place, float64(applied)})
	}
	if stored != x.stored {
		x.stored = stored
		out.Stored = append(out.Stored, [3]float64{t, place, float64(stored)})
	}
}

// addVoteless adds to the film of an older trace what only its report says: which machines had no
// vote at the end. They have had none since they last started.
func (f *filmRun) addVoteless(ids []string) {
	for _, c := range placesIn(f.Capitals, ids) {
		since := 0.0
		for _, x := range f.Roles {
			if int(x[1]) == c && x[2] == 0 {
				since = -1
			} else if int(x[1]) == c && since < 0 {
				since = x[0]
			}
		}
		f.Held = append(f.Held, [5]float64{max(since, 0), float64(c), 0, 0, 1})
	}
	slices.SortStableFunc(f.Held, func(a, b [5]float64) int { return cmp.Compare(a[0], b[0]) })
}
