package class

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// incident is something that happened to the machines of a room. It is in no record, so the state
// of the class keeps it.
type incident struct {
	Room     int
	At       int        // how many seconds the rooms had talked
	After    uint64     // how many moves the room's record had
	Kind     string     // see room.fault, or one of the kinds below
	Capitals []string   `json:",omitempty"` // whose machine, or the two ends of a line
	RaftTerm uint64     `json:",omitempty"` // of an election
	Move     terms.Move `json:",omitzero"`  // the move that was not recorded, with its number
	Person   string     `json:",omitempty"` // who made that move; "" for the computer
	Down     bool       `json:",omitempty"` // that move was never sent, because the capital's machine was down
	Unsent   bool       `json:",omitempty"` // that move was never sent, because the vote had gone on without the capital's machine
	Stopped  bool       `json:",omitempty"` // the clock was paused or had run out, so nobody could vote

	Automatic bool `json:",omitempty"` // see moveOrigin
}

// isAttemptAt reports whether the incident is about a move that the record has, whoever has made it there.
func (x *incident) isAttemptAt(e *terms.Entry) bool {
	return e.Move.Capital == x.Move.Capital && e.Move.Number == x.Move.Number && isSameMove(&e.Move, &x.Move)
}

// The kinds of incident that are no faults. Each is also its word in the table of moves.
const (
	elected     = "election"
	notRecorded = "not recorded"
	continued   = "continued" // the class was stopped and continued, which ends all faults
	notKept     = "not kept"  // the room has had mostIncidents
)

// mostIncidents is how many incidents of a room are kept. Each change of the class stores them all.
const mostIncidents = 300

// machineSign is the sign of an incident in a story.
const machineSign recap.Symbol = "machine"

// addIncident adds an incident of the present moment, after the elections before it. The caller is
// in c.change.
func (c *Class) addIncident(r *room, x incident) {
	c.addElections(r)
	x.Room, x.At, x.After = r.number, c.elapsed(), r.table("").State.Sequence()
	x.Stopped = c.state.Phase == Paused || c.state.Phase == Over || x.At >= c.state.Total
	c.state.add(x)
}

// addElections adds the elections that a room has had since the last call. The caller is in
// c.change.
func (c *Class) addElections(r *room) {
	for _, x := range r.takeElections() {
		x.Room, x.At = r.number, c.elapsed()
		// The moves that the new leader has recorded meanwhile come after its election.
		r.table("")
		for _, e := range r.record() {
			if e.RaftTerm < x.RaftTerm {
				x.After++
			}
		}
		c.state.add(x)
	}
}

// add keeps an incident. The computer tries a move again and again, and that counts once until
// something else happens to the machines.
func (s *state) add(x incident) {
	all := s.incidentsIn(x.Room)
	for _, y := range slices.Backward(all) {
		if x.Kind != notRecorded || y.Kind != notRecorded || x.Person != "" {
			break
		}
		if y.Person == "" && y.Move.Digest() == x.Move.Digest() {
			return
		}
	}
	if len(all) == mostIncidents {
		x = incident{Room: x.Room, At: x.At, After: x.After, Kind: notKept}
	}
	if len(all) <= mostIncidents {
		s.Incidents = append(s.Incidents, x)
	}
}

// incidentsIn returns the incidents of a room, in order.
func (s *state) incidentsIn(room int) []incident {
	return slices.DeleteFunc(slices.Clone(s.Incidents), func(x incident) bool { return x.Room != room })
}

// incidentWords describes an incident. The caller holds c.mu.
func (c *Class) incidentWords(r *room, x *incident) Message {
	m := Message{Minute: x.At / 60, Symbol: machineSign, Person: x.Person, verb: terms.Verb(x.Kind)}
	if len(x.Capitals) == 1 {
		m.Seat = x.Capitals[0]
	}
	who, whose := c.words.ListAll(x.Capitals), ""
	if len(x.Capitals) > 0 {
		whose = c.words.Whose(x.Capitals[0])
	}
	switch x.Kind {
	case "crash":
		m.Text = whose + " node crashes."
	case "restart":
		m.Text = whose + " node restarts."
	case "cut":
		m.Text = "The link between " + who + " is cut."
	case "heal":
		m.Text = "The link between " + who + " works again."
	case elected:
		m.Text = fmt.Sprintf("%s node is elected leader in Raft term %d.", whose, x.RaftTerm)
	case continued:
		m.Text = "Parley restarts, with all nodes running and all links working."
	case notKept:
		m.Text = "Later node events were not saved."
	case notRecorded:
		does := "proposes a new version"
		if x.Automatic {
			does = acceptsAutomatically
		} else if a, is := c.answerIn(&x.Move); is {
			does = a.words(false)
		} else if x.Move.Verb == terms.VerbPledge {
			does = "makes a pledge"
		}
		why := "its node times out waiting for a quorum"
		if x.Down {
			why = "its node is down"
		} else if x.Unsent {
			why = "its node cannot reach a quorum"
		}
		m.Computer = x.Person == ""
		if m.Text = fmt.Sprintf("%s %s, but the move is not recorded: %s.",
			c.player(m.Seat, m.Computer), does, why); c.recordedLate(r, x) {
			m.Text = fmt.Sprintf("%s %s, but %s. The move is recorded later.", c.player(m.Seat, m.Computer), does, why)
		}
		if x.Unsent && x.Move.Version > 0 {
			m.Text += fmt.Sprintf(" The phone still showed the vote on version %d.", x.Move.Version)
		}
		proposed := x.Move.Set
		if x.Move.Draft != nil {
			proposed = x.Move.Draft.Terms
		}
		m.Text += c.proposedTerms(proposed)
	}
	return m
}

// recordedLate reports whether the record has a move whose sender was told that it had failed. The
// move may have been committed late, or sent again by the same sender. The caller holds c.mu.
func (c *Class) recordedLate(r *room, x *incident) bool {
	if x.Unsent || x.Down && x.Move.Verb == terms.VerbPropose { // it never left the phone
		return false
	}
	return slices.ContainsFunc(r.record(), func(e terms.Entry) bool {
		origin := c.madeBy(r, &e)
		return x.isAttemptAt(&e) && origin.Person == x.Person && origin.Automatic == x.Automatic
	})
}

// withIncidents returns the story of a room with its incidents in their places. The story has one
// message for each event of t. The caller holds c.mu.
func (c *Class) withIncidents(r *room, t *recap.Table, story []Message, names bool) (all []Message) {
	next := 0
	for _, x := range c.state.incidentsIn(r.number) {
		for ; next < len(story) && t.Story[next].Entry.Result.Sequence <= x.After; next++ {
			all = append(all, story[next])
		}
		m := c.incidentWords(r, &x)
		if !names {
			m.Person = ""
		}
		all = append(all, m)
	}
	return append(all, story[next:]...)
}

// machineFact returns what the machines have done to a room, and false if nothing has happened to
// them. lost is true if that may explain how the vote on the last text has ended. The caller holds
// c.mu.
func (c *Class) machineFact(r *room, t *recap.Table, hindered []hindrance) (f fact, lost, had bool) {
	count := map[string]int{}
	for _, x := range c.state.incidentsIn(r.number) {
		if x.Kind != notRecorded || !c.recordedLate(r, &x) {
			count[x.Kind]++
		}
	}
	var parts []string
	for _, kind := range [][3]string{{"crash", "crash", "crashes"}, {"cut", "cut link", "cut links"}, {elected, "election", "elections"},
		{notRecorded, "move that was not recorded", "moves that were not recorded"}} {
		if n := count[kind[0]]; n > 0 {
			parts = append(parts, fmt.Sprint(n, " ", kind[min(n, 2)]))
		}
	}
	f = fact{headline: fmt.Sprintf("Room %d had %s.", r.number, text.Join(parts, "and")), question: "When could the room's nodes " +
		"commit moves, and when could they not?"}
	canStillVote := t.Plan.Outcome == terms.Open && !c.state.Ended && c.state.Phase != Over
	hasLostVote := slices.ContainsFunc(hindered, func(h hindrance) bool { return h.lost != nil })
	if lost = couldHaveDecided(t, hindered, canStillVote); lost {
		f.reason = c.hindranceWords(t, hindered) + " This was a technical failure, not a political decision. " + f.headline
		f.headline = fmt.Sprintf("In room %d, not every capital could vote at the end.", r.number)
		if hasLostVote {
			f.headline = fmt.Sprintf("In room %d, the nodes did not record every vote.", r.number)
		}
	} else if hasLostVote {
		f.reason = c.hindranceWords(t, hindered) + " " + harmlessLoss(t, hindered)
	}
	return f, lost, len(parts) > 0
}

// wallMachines returns the machines of a room for the wall. It has the last things that happened to
// them, but no moves: an answer that is not recorded is not public. The caller holds c.mu.
func (c *Class) wallMachines(r *room) WallMachines {
	const most = 3
	w := WallMachines{Room: r.number, Story: []Message{}}
	w.Machines, w.Lines = r.machines()
	w.Lines = slices.DeleteFunc(w.Lines, func(l Line) bool { return !l.Cut })
	all := slices.DeleteFunc(c.state.incidentsIn(r.number), func(x incident) bool { return x.Kind == notRecorded })
	for _, x := range all[max(0, len(all)-most):] {
		w.Story = append(w.Story, c.incidentWords(r, &x))
	}
	running, voters := 0, 0
	var leader Machine
	for _, m := range w.Machines {
		if m.Votes {
			voters++
		}
		if m.Votes && m.Up {
			running++
		}
		if m.Leader && m.RaftTerm >= leader.RaftTerm {
			leader = m
		}
	}
	if w.Headline = "There is no leader."; leader.Leader {
		w.Headline = c.words.Whose(leader.ID) + " node is leader."
	}
	w.Reason = fmt.Sprintf("Voting nodes running: %d of %d. The quorum is %d.", running, voters, voters/2+1)
	return w
}
