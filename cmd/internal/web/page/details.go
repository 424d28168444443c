package page

import (
	"cmp"
	"slices"
	"time"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// mostDetails limits the details of a run, so that the page stays small and its slider usable.
const mostDetails = 2000

// details are the small steps that the page shows behind a switch: those of elections and of replication.
type details struct {
	LeftOut int          `json:"left_out,omitempty"` // how many are not in the page
	List    []filmDetail `json:"list"`
}

type filmDetail struct {
	T      float64           `json:"t"` // Raft time in ms
	Text   string            `json:"text"`
	Arrows []raftsteps.Arrow `json:"arrows,omitempty"`
}

// detail is a small step, before its time is known.
type detail struct {
	stop
	raftsteps.Step
	isNotice bool // followers learn of a commit
}

// findDetails returns the details of a run in their order, and how many it has left out. If they
// are too many, the commits of followers go first, and then the last details.
func findDetails(events []sim.Event, traffic []network.Message, capitals []filmCapital) (all []detail, leftOut int) {
	if !slices.ContainsFunc(events, func(e sim.Event) bool { return e.Kind == sim.EventState }) {
		return nil, 0 // an older trace, or a cluster
	}
	f := newDetailFinder(events, traffic, capitals)
	for i := range events {
		for ; len(traffic) > 0 && traffic[0].At < events[i].At; traffic = traffic[1:] {
			f.takeMessage(&traffic[0], i)
		}
		f.takeEvent(i)
	}
	for i := range traffic {
		f.takeMessage(&traffic[i], len(events))
	}
	all = f.found
	slices.SortStableFunc(all, func(a, b detail) int { return cmp.Compare(a.after, b.after) }) // a notice has the place of its last follower
	if len(all) > mostDetails {
		all = slices.DeleteFunc(all, func(d detail) bool { return d.isNotice })
	}
	all = all[:min(len(all), mostDetails)]
	return all, len(f.found) - len(all)
}

// detailsOf returns the details for the page, or nil if there are none.
func detailsOf(all []detail, leftOut int) *details {
	if len(all) == 0 {
		return nil
	}
	out := &details{LeftOut: leftOut}
	for _, d := range all {
		out.List = append(out.List, filmDetail{millis(d.at), d.Text(), d.Arrows})
	}
	return out
}

// detailFinder follows the events and the messages of a run, and finds the facts of its small steps.
type detailFinder struct {
	events []sim.Event
	names  raftsteps.Names
	places map[string]int
	found  []detail

	arrived map[arrival]*network.Message // the messages of Raft
	fates   map[requestID]int64          // of the answers to requests for votes that were lost or held back

	replication
	configurations []configuration // in the order in which they were first stored
}

type arrival struct {
	to string
	at time.Duration
}

// requestID identifies a request: see network.Message.
type requestID struct {
	from, to string
	kind     network.Kind
	number   uint64
}

// requestOf returns the request to which a message is the answer.
func requestOf(answer *network.Message) requestID {
	return requestID{answer.To, answer.From, answer.Kind, answer.Request}
}

func newDetailFinder(events []sim.Event, traffic []network.Message, capitals []filmCapital) *detailFinder {
	f := &detailFinder{events: events, places: map[string]int{}, arrived: map[arrival]*network.Message{}, fates: map[requestID]int64{},
		replication: newReplication(capitals), configurations: configurationsIn(events, capitals)}
	for i, c := range capitals {
		f.places[c.ID], f.names = i, append(f.names, c.Name)
	}
	for i := range traffic {
		m := &traffic[i]
		answersVote := m.Answer && (m.Kind == network.PreVote || m.Kind == network.Vote)
		switch {
		case m.Event == network.Delivered && m.Kind != network.Call && m.Kind != network.PreVote:
			f.arrived[arrival{m.To, m.At}] = m
		case m.Event == network.Lost && answersVote:
			f.fates[requestOf(m)] |= fateLost
		case m.Event == network.Held && answersVote:
			f.fates[requestOf(m)] |= fateHeld
		}
	}
	return f
}

// place returns the index of a capital, or raftsteps.Nobody.
func (f *detailFinder) place(id string) int {
	if i, known := f.places[id]; known {
		return i
	}
	return raftsteps.Nobody
}

// add adds the step of the event with this index.
func (f *detailFinder) add(event int, step raftsteps.Step) {
	f.found = append(f.found, detail{stop: stopAfter(f.events, event), Step: step})
}

// cause returns the message that has reached an event's machine in the same instant, and its sender.
// Without one, it returns an empty message.
func (f *detailFinder) cause(e *sim.Event) (m *network.Message, sender int) {
	if m := f.arrived[arrival{e.Capital, e.At}]; m != nil && f.place(m.From) != raftsteps.Nobody {
		return m, f.place(m.From)
	}
	return &network.Message{Kind: network.Call}, raftsteps.Nobody
}

func (f *detailFinder) takeEvent(i int) {
	e := &f.events[i]
	if e.Kind == sim.EventTime || isFault(e) { // who learns of a commit after this has a step of its own
		clear(f.notices)
	}
	c := f.place(e.Capital)
	switch {
	case c == raftsteps.Nobody:
	case e.Kind == sim.EventCampaign && e.Vote != nil:
		f.add(i, f.campaign(c, e))
	case e.Kind == sim.EventVote && e.Vote != nil && f.place(e.To) != raftsteps.Nobody:
		f.add(i, f.vote(c, e))
	default:
		f.replicate(i, c)
	}
}

func (f *detailFinder) campaign(c int, e *sim.Event) raftsteps.Step {
	switch {
	case e.Vote.Pre:
		return f.names.AsksForPreVotes(c, e.RaftTerm)
	case e.Vote.Transfer:
		return f.names.Stands(c, e.RaftTerm, raftsteps.WasTold)
	}
	return f.names.Stands(c, e.RaftTerm, raftsteps.HasPreVotes)
}

func (f *detailFinder) vote(c int, e *sim.Event) raftsteps.Step {
	v, kind := e.Vote, network.Vote
	if v.Pre {
		kind = network.PreVote
	}
	step := f.names.Votes(raftsteps.Vote{Voter: c, Asker: f.place(e.To), Pre: v.Pre, Granted: v.Granted, Reason: raftsteps.Reason(v.Reason),
		Other: f.place(v.Other), Term: e.RaftTerm, VoterTerm: v.Term, AskerEnd: raftsteps.End(v.Asker), VoterEnd: raftsteps.End(v.Voter)})
	switch fate := f.fates[requestID{e.To, e.Capital, kind, v.Request}]; {
	case fate&fateLost != 0:
		return step.And("The response is lost.")
	case fate&fateHeld != 0:
		return step.And("The response is held on the link.")
	}
	return step
}
