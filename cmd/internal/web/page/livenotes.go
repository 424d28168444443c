package page

import (
	"math"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// Typed is what the commands of a local cluster know beyond its record. It serves the parley command.
type Typed struct {
	Flags     []string                          // with which a command in any shell reaches the cluster
	FirstMove string                            // a command, for the page before the first proposal
	Notes     func(record []terms.Entry) []Note // returns those up to the end of a record, in order; can be nil
	InDays    bool                              // it plays a scenario without dates
	Seconds   bool                              // it plays a scenario that uses seconds
}

// Note is a fault that was typed, or a move that was not recorded.
type Note struct {
	After          int           // how many entries of the record come before it
	At, Ended      terms.Instant // when its command began and ended; Ended is 0 if the nodes keep no time
	Fault          *model.Fault
	Move           *terms.Move
	Down, NoQuorum []string // the nodes that could not record at its end
	Waits          bool     // the move will be tried again
}

// isOut reports whether a capital's node could not record at the end of the note's command.
func (n *Note) isOut(capital string) bool {
	return slices.Contains(n.Down, capital) || slices.Contains(n.NoQuorum, capital)
}

// SetTyped gives the page the notes. It takes the time of a fault from there, since a skip can come before it sees the fault.
func (l *Live) SetTyped(t Typed) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.typed = t
	l.begin()
}

// ReadNotes shows the notes that are new, and returns how many the page has.
// It also puts the moves that have reached the page late in their place.
func (l *Live) ReadNotes() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.hasLateMoves {
		l.rebuild()
	}
	l.readNotes()
	return len(l.notes)
}

func (l *Live) allNotes() []Note {
	if l.typed.Notes == nil {
		return nil
	}
	return l.typed.Notes(l.entries)
}

// readNotes rebuilds the page if the past has changed, as when a move has got into the record after all.
func (l *Live) readNotes() {
	all := l.allNotes()
	known := min(len(l.notes), len(all))
	isSame := func(a, b Note) bool { return reflect.DeepEqual(a, b) }
	if !slices.EqualFunc(l.notes, all[:known], isSame) || known < len(all) && all[known].After < len(l.entries) {
		l.rebuild()
		return
	}
	l.takeNotes(all, len(l.entries))
}

// takeNotes adds those of all notes that the page lacks, up to a length of the record.
func (l *Live) takeNotes(all []Note, length int) {
	for _, n := range all[len(l.notes):] {
		if n.After > length {
			return
		}
		l.notes = append(l.notes, n)
		item := &sim.Item{Kind: sim.ItemFault, At: n.At, RaftAt: l.raftTime(n.At.Time()), Fault: n.Fault}
		if n.Fault != nil {
			l.takeFault(&n)
		} else {
			l.takeLost(&n, item)
		}
		l.politics.book().Reach(n.At)
		l.add(item.RaftAt, item, &happenings{Plans: l.politics.changed()})
	}
}

func (l *Live) takeFault(n *Note) {
	l.faultSteps[l.steps] = *n
	for _, c := range l.capitals {
		isOut := n.isOut(c.ID)
		if isOut != l.notedOut[c.ID] {
			l.notedOut[c.ID] = isOut
		}
	}
}

func (l *Live) takeLost(n *Note, item *sim.Item) {
	m := n.Move
	item.Kind, item.Capital, item.Sent = sim.ItemWaiting, m.Capital, m.Number != 0
	item.Move = &sim.Played{Move: *m, Outcome: "unknown", First: n.At, GivenUp: !n.Waits}
	item.Move.Fate = sim.Fate{Is: sim.FateLost, Due: n.At, Made: n.At, Stalled: true}
	switch {
	case slices.Contains(n.Down, m.Capital) && l.lastStopOf(m.Capital) == model.FaultPause:
		item.Text = "its node is paused"
	case slices.Contains(n.Down, m.Capital):
		item.Text = "its node is down"
	case l.notedOut[m.Capital]:
		item.Text = "its node has no quorum"
	case n.Waits:
		item.Text = "its node is not getting a response"
	default:
		item.Text = "its command failed"
	}
	if n.Waits {
		l.waiting = append(l.waiting, item.Move)
	}
}

// lastStopOf returns the kind of the last noted fault that stopped a capital's node, unless the node has run since.
func (l *Live) lastStopOf(capital string) model.FaultKind {
	for _, n := range slices.Backward(l.notes) {
		if !slices.Contains(n.Down, capital) {
			break
		}
		if n.Fault != nil && n.Fault.Kind.Traits().StopsNode && slices.Contains(n.Fault.Capitals, capital) {
			return n.Fault.Kind
		}
	}
	return ""
}

// endWait ties a move of the record to the note which said that it waits. A node submits its moves in order.
func (l *Live) endWait(item *sim.Item) {
	m := item.Move
	isIt := func(x *sim.Played) bool { return x.Capital == m.Capital && x.Verb == m.Verb && x.Plan == m.Plan }
	if i := slices.IndexFunc(l.waiting, isIt); i >= 0 {
		m.First, l.waiting[i].Index = l.waiting[i].First, m.Index
		m.Fate.Due = m.First
		if repairedAt := l.notes[len(l.notes)-1].At; repairedAt > item.At { // the entry has the time when it was sent
			item.CommittedAt = repairedAt
		}
		l.waiting = slices.Delete(l.waiting, i, i+1)
	}
}

// isNoted reports whether the notes have told already that a capital's node is out, or that it is back.
func (l *Live) isNoted(capital string, isOut bool) bool {
	noted, has := l.notedOut[capital]
	return has && noted == isOut
}

// notedSpans draws the typed faults like those of a script. Its Raft time is the number of the note's step.
// It keeps the positions of the page's steps, since these give the order.
func (l *Live) notedSpans(page *filmRun) []span {
	run := &filmRun{StartsAt: float64(l.charter.Start), Capitals: l.capitals}
	run.EndsAt = page.EndsAt
	var ids []string
	for _, c := range l.capitals {
		ids = append(ids, c.ID)
	}
	run.Steps = slices.Repeat([]filmStep{{item: &sim.Item{}}}, len(page.Steps))
	var notStalled []filmReach // also has the nodes that do not run, such as a new one before its first start
	for i := range run.Steps {
		t := float64(i)
		run.Steps[i].T = t
		n, isNoted := l.faultSteps[i]
		if !isNoted {
			continue
		}
		able := append([]int{}, l.placesOf(slices.DeleteFunc(slices.Clone(ids), n.isOut))...)
		run.Clock = append(run.Clock, [2]float64{t, float64(n.At)})
		run.Reach = append(run.Reach, filmReach{T: t, Record: able})
		notStalled = append(notStalled, filmReach{T: t, Record: append(slices.Clone(able), l.placesOf(n.Down)...)})
		pos := model.Position{Line: i + 1} // tells the repairs of one second apart
		run.Steps[i].At, run.Steps[i].item = float64(n.At), &sim.Item{Kind: sim.ItemFault, At: n.At, Fault: n.Fault, Pos: pos}
	}
	p := newPlotter(run, nil)
	p.addFaults(&model.Scenario{Charter: *l.charter})
	run.Reach = notStalled
	p.addStalls()
	for i, s := range p.Spans {
		if l.blocked != "" && s.Kind == spanStalled && s.Open { // a note does not say why a node could not record
			p.Spans[i].Words = []string{"no leader"}
		}
	}
	return p.Spans
}

// watchedSince returns when the page first heard of a node.
func (l *Live) watchedSince() float64 {
	for i := range l.parts {
		if l.parts[i].Roles != nil {
			return l.parts[i].EndsAt
		}
	}
	return math.Inf(1)
}

// withNoted replaces what the page has seen of the typed faults, and of the elections after them, by what is noted.
func (l *Live) withNoted(observed []span, page *filmRun) []span {
	noted := l.notedSpans(page)
	for i := range observed {
		observed[i].SeenBy = observed[i].From + 1 // From is rounded down to a second
	}
	for i := range noted {
		if first := slices.IndexFunc(observed, noted[i].explains); first >= 0 {
			noted[i].SeenBy = observed[first].SeenBy
		}
	}
	if slices.ContainsFunc(l.notes, func(n Note) bool { return n.Ended == 0 }) {
		// Such a note has only the time of the move before it. What the page saw has the clock of the copies.
		return append(observed, slices.DeleteFunc(noted, func(s span) bool { return s.Open || s.To >= l.watchedSince() })...)
	}
	isExplained := func(seen span) bool {
		duringCommand := func(n Note) bool {
			return n.Fault != nil && float64(n.At) <= seen.From && seen.From <= float64(n.Ended)
		}
		duringFault := func(s span) bool { return s.explains(seen) || l.isSeenEarly(seen, s) }
		return l.isSettling(seen) || slices.ContainsFunc(l.notes, duringCommand) || slices.ContainsFunc(noted, duringFault)
	}
	return append(slices.DeleteFunc(observed, isExplained), noted...)
}

// explains reports whether an observation began during a noted fault, on one of its nodes.
func (s span) explains(seen span) bool {
	return s.sharesLane(seen) && s.From <= seen.From && seen.From <= s.To
}

func (s span) sharesLane(other span) bool {
	return slices.ContainsFunc(s.Lanes, func(c int) bool { return slices.Contains(other.Lanes, c) })
}
