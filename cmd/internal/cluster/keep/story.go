package keep

import (
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// act is a move or a fault, with its time in the script.
type act struct {
	at    terms.Instant
	fault *model.Fault
	move  *terms.Move
	entry *terms.Entry // nil if the move was not recorded

	isQueued  bool // it was due at its time, but its entry came only after a repair
	isLeftOut bool // it changed nothing, and would in a script
}

func (a *act) counted() bool { return a.entry != nil && !a.entry.Result.Refused }

// story puts the record and the notes into one order. On a cluster, a move can follow a deadline within the
// same second, but a script would put it first. So it gets the next second, and the deadlines that it sets lag as much.
type story struct {
	acts     []act
	earliest terms.Instant             // for the next act
	end      terms.Instant             // of the last act or deadline
	lags     map[string]terms.Duration // by plan
	lostAt   terms.Instant             // when the last move failed
	crashed  []string
	expelled map[string]bool // in a script, their nodes would not reach the record
	refused  []*terms.Move   // without an entry; the simulator would accept them
	stopped  []*terms.Move   // they failed because nodes were stopped, which is no fault
	hasLost  map[seat]bool   // the capital's last vote on the plan was lost
	members  []string
	voters   []string
	cut      map[[2]string]bool // by sender and receiver

	retries map[*terms.Entry]bool // the entries of queued moves, which have their acts already
}

// seat is a capital in the vote on a plan.
type seat struct{ plan, capital string }

// storyOf takes notes that [notes.Place] has returned.
func storyOf(record []terms.Entry, noted []notes.Note) *story {
	s := &story{lags: map[string]terms.Duration{}, expelled: map[string]bool{}, hasLost: map[seat]bool{}}
	s.cut, s.retries = map[[2]string]bool{}, map[*terms.Entry]bool{}
	for _, c := range record[0].Move.Charter.Capitals {
		s.admit(&c)
	}
	for i := range record {
		for ; len(noted) > 0 && noted[0].Length <= uint64(i); noted = noted[1:] {
			at := noted[0].Time
			if !s.retries[&record[i]] { // a move that has waited in a log is dated before its repair
				at = min(at, record[i].Move.Time)
			}
			s.takeNote(&noted[0], at)
		}
		s.takeEntry(&record[i])
	}
	for i := range noted {
		s.takeNote(&noted[i], noted[i].Time)
	}
	return s
}

func (s *story) admit(c *terms.Capital) {
	s.members = append(s.members, c.ID)
	if c.VotesInRaft() {
		s.voters = append(s.voters, c.ID)
	}
}

func (s *story) expel(id string) {
	isIt := func(other string) bool { return other == id }
	s.members, s.voters = slices.DeleteFunc(s.members, isIt), slices.DeleteFunc(s.voters, isIt)
}

func (s *story) add(a act) {
	a.at = max(a.at, s.earliest)
	s.acts = append(s.acts, a)
	s.earliest, s.end = a.at, max(s.end, a.at)
}

func (s *story) takeEntry(e *terms.Entry) {
	m := &e.Move
	s.end = max(s.end, m.Time)
	var lag terms.Duration // what one plan does at a deadline can begin the time of another
	for _, event := range e.Result.Events {
		if m.Verb == terms.VerbClock || event.Time < m.Time {
			lag = max(lag, s.lags[event.Plan])
			s.lags[event.Plan] = lag
			due := event.Time.Add(lag)
			s.earliest, s.end = max(s.earliest, due+1), max(s.end, due)
		}
	}
	if m.Verb.HasNoCapital() || m.Verb == terms.VerbClock || m.Verb == terms.VerbRekey {
		return
	}
	if s.retries[e] {
		s.earliest = max(s.earliest, m.Time)
	} else {
		s.add(act{at: m.Time, move: m, entry: e, isLeftOut: s.expelled[m.Capital]})
	}
	if m.IsAnswer() && !e.Result.Refused {
		delete(s.hasLost, seat{m.Plan, m.Capital})
	}
	for _, event := range e.Result.Events {
		if event.Kind == terms.EventExpelled || event.Kind == terms.EventAdmitted {
			s.expelled[event.Capitals[0]] = event.Kind == terms.EventExpelled
		}
		if event.Kind == terms.EventExpelled {
			s.expel(event.Capitals[0])
		} else if event.Kind == terms.EventAdmitted && m.Admit != nil {
			s.admit(m.Admit)
		}
		s.lags[event.Plan] = max(s.lags[event.Plan], s.earliest.Sub(m.Time))
	}
}

func (s *story) takeNote(n *notes.Note, at terms.Instant) {
	if n.Fault != nil {
		s.addFault(n.Fault, at)
		return
	}
	if e := n.Retry; e != nil {
		s.add(act{at: at, move: &e.Move, entry: e, isQueued: true, isLeftOut: s.expelled[e.Move.Capital]})
		s.retries[e] = true
		return
	}
	if n.IsRefused() || s.expelled[n.Move.Capital] {
		s.refused = append(s.refused, n.Move)
		return
	}
	voter := seat{n.Move.Plan, n.Move.Capital}
	if n.IsRepeat && !s.hasLost[voter] { // otherwise it takes the lost vote back, which matters in a run without faults
		return
	}
	killed := slices.DeleteFunc(slices.Clone(n.Down), func(id string) bool {
		return slices.Contains(s.crashed, id) || slices.Contains(n.Stopped, id)
	})
	if s.isDueToStop(n, slices.Concat(s.crashed, killed)) {
		s.stopped = append(s.stopped, n.Move)
		return
	}
	if n.Move.IsAnswer() {
		s.hasLost[voter] = !n.IsRepeat
	}
	// Of a node that has ended otherwise than by parley crash, only this moment is known.
	if len(killed) > 0 {
		s.addFault(&model.Fault{Kind: model.FaultCrash, Capitals: killed}, at)
	}
	s.add(act{at: at, move: n.Move})
	s.lostAt = s.earliest
	if len(killed) > 0 {
		s.addFault(&model.Fault{Kind: model.FaultRestart, Capitals: killed}, at)
	}
}

// isDueToStop reports whether the stopped nodes explain why a move has failed, and the crashed ones do not.
func (s *story) isDueToStop(n *notes.Note, crashed []string) bool {
	if slices.Contains(crashed, n.Move.Capital) {
		return false
	}
	endsQuorum := func(down []string) bool {
		return !host.AssumeNetwork(s.members, s.voters, down, s.cut).CanRecord(n.Move.Capital)
	}
	lacksStopped := len(n.Stopped) > 0 && endsQuorum(n.Down) && !endsQuorum(crashed)
	return slices.Contains(n.Stopped, n.Move.Capital) || lacksStopped
}

func (s *story) addFault(f *model.Fault, at terms.Instant) {
	if f.Kind.Repairs() {
		at = max(at, s.lostAt+1) // a fault that is over in the second of a move would not be told as its cause
	}
	switch t := f.Kind.Traits(); {
	case t.Cuts, f.Kind.Ends(model.FaultCut):
		for _, link := range f.AffectedLinks(s.members) {
			s.cut[[2]string{link.From, link.To}] = t.Cuts
		}
	case t.StopsNode:
		s.crashed = append(s.crashed, f.Capitals...)
	case f.Kind.RepairsNodes():
		s.crashed = slices.DeleteFunc(s.crashed, func(id string) bool { return slices.Contains(f.Capitals, id) })
	}
	s.add(act{at: at, fault: f})
}
