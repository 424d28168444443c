package class

import (
	"iter"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
)

// outage is why a capital's node cannot record moves. It is "" if the node can.
type outage string

const (
	nodeDown outage = "down"
	noQuorum outage = "no-quorum"
)

// words writes an outage for the place after "its node".
func (o outage) words(past bool) string {
	switch {
	case o == nodeDown && past:
		return "was down"
	case o == nodeDown:
		return "is down"
	case past:
		return "could not reach a quorum"
	}
	return "cannot reach a quorum"
}

// outagesOf returns the outages that follow from crashes and cuts, by capital. A node can record a
// move if it reaches a leader, directly or through one relay, and that leader has links to a quorum.
// During an election, each node with such links counts as a leader.
func outagesOf(machines []Machine, lines []Line) map[string]outage {
	all, cut, voters := map[string]outage{}, map[[2]string]bool{}, 0
	for _, l := range lines {
		if l.Cut {
			cut[[2]string{l.A, l.B}], cut[[2]string{l.B, l.A}] = true, true
		}
	}
	for _, m := range machines {
		if m.Votes {
			voters++
		}
	}
	linked := func(a, b Machine) bool { return a.Up && b.Up && !cut[[2]string{a.ID, b.ID}] }
	var leaders []Machine
	for _, m := range machines {
		reached := 0
		for _, other := range machines {
			if other.Votes && linked(m, other) {
				reached++
			}
		}
		if m.Votes && reached > voters/2 {
			leaders = append(leaders, m)
		}
	}
	if slices.ContainsFunc(leaders, func(m Machine) bool { return m.Leader }) {
		leaders = slices.DeleteFunc(leaders, func(m Machine) bool { return !m.Leader })
	}
	for _, m := range machines {
		leadsToLeader := func(relay Machine) bool {
			return linked(m, relay) && slices.ContainsFunc(leaders, func(leader Machine) bool { return linked(relay, leader) })
		}
		if !m.Up {
			all[m.ID] = nodeDown
		} else if !slices.ContainsFunc(machines, leadsToLeader) {
			all[m.ID] = noQuorum
		}
	}
	return all
}

// outages returns the present outages of a room, by capital.
func (r *room) outages() map[string]outage {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.outagesLocked()
}

// outagesLocked is outages, for a caller that holds r.mu.
func (r *room) outagesLocked() map[string]outage {
	if len(r.nodes) == len(r.capitals) && !slices.ContainsFunc(r.lines, func(l Line) bool { return l.Cut }) {
		return nil
	}
	return outagesOf(r.machinesLocked(), r.lines)
}

// pastOutages yields each incident that has changed the nodes or links of a room, with the outages
// after it. There are none once incidents are no longer kept. The caller holds c.mu.
func (c *Class) pastOutages(r *room) iter.Seq2[incident, map[string]outage] {
	return func(yield func(incident, map[string]outage) bool) {
		machines, _ := r.machines()
		down, cut := map[string]bool{}, map[Line]bool{}
		for _, x := range c.state.incidentsIn(r.number) {
			switch x.Kind {
			case "crash", "restart":
				down[x.Capitals[0]] = x.Kind == "crash"
			case "cut", "heal":
				cut[Line{A: slices.Min(x.Capitals), B: slices.Max(x.Capitals)}] = x.Kind == "cut"
			case continued, notKept:
				clear(down)
				clear(cut)
			default:
				continue
			}
			for i := range machines {
				machines[i].Up, machines[i].Leader = !down[machines[i].ID], false
			}
			var lines []Line
			for l, isCut := range cut {
				lines = append(lines, Line{l.A, l.B, isCut})
			}
			if !yield(x, outagesOf(machines, lines)) {
				return
			}
		}
	}
}

// outagesInVote returns a room's outages at the last moment at which its students could vote on the
// last text. While the vote goes on, those are the present ones. The caller holds c.mu.
func (c *Class) outagesInVote(r *room, t *recap.Table) (outages map[string]outage) {
	closing, end := closingOf(t), c.elapsed()
	if closing != nil {
		end = c.madeBy(r, closing.Entry).At
	} else if c.state.Phase != Over {
		return r.outages()
	}
	for x, after := range c.pastOutages(r) {
		isAfterClosing := closing != nil && x.After >= closing.Entry.Result.Sequence
		isAfterLastStop := x.Stopped && x.At >= end
		if !isAfterClosing && !isAfterLastStop {
			outages = after
		}
	}
	return outages
}

// repairTimes returns when the last outage of each capital ended, in seconds of the talk. The caller
// holds c.mu.
func (c *Class) repairTimes(r *room) map[string]int {
	times := map[string]int{}
	var before map[string]outage
	for x, after := range c.pastOutages(r) {
		for id := range before {
			if after[id] == "" {
				times[id] = x.At
			}
		}
		before = after
	}
	return times
}

// outageNotice returns what the phones of a seat say during an outage, or "" if there is none.
func (c *Class) outageNotice(r *room, capital string) string {
	switch r.outages()[capital] {
	case nodeDown:
		return c.words.Whose(capital) + " node is down. You cannot vote or make proposals until it restarts."
	case noQuorum:
		return c.words.Whose(capital) + " node cannot reach a quorum. Your votes and proposals cannot be recorded until it can."
	}
	return ""
}

const checkLater = "Check whether it is recorded later, or try again."

// notRecordedError returns the error for a move that a node did not record. A phone still shows the
// error after the repair, so it speaks of the past.
func notRecordedError(whose string, why outage) error {
	switch why {
	case nodeDown:
		return refusef(503, "The move was not recorded because %s node was down. Try again.", whose)
	case noQuorum:
		return refusef(503, "%s node could not confirm the move: it was unable to reach a quorum. %s", whose, checkLater)
	}
	return refusef(503, "%s node could not confirm the move. It may have been unable to reach a quorum. %s", whose, checkLater)
}
