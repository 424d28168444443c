package account

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// difference compares the record of a run with that of a replay in which a plan has another fate.
type difference struct {
	book          *Book
	run           *Run
	replay        *sim.Report
	with, without *terms.PlanView // the plan at their ends
}

// loss is a move that counts in the replay, with what a fault did to it in the run.
type loss struct {
	Hindrance
	entry *terms.Entry // of the replay
}

// takesPosition reports whether a vote counts the move.
func (x loss) takesPosition() bool {
	return x.entry.Move.IsAnswer() || x.entry.Move.Verb == terms.VerbLift
}

// losses returns the moves that make the difference.
func (d *difference) losses() []loss {
	ours, theirs := roundsOf(d.run.report, d.with.ID), roundsOf(d.replay, d.with.ID)
	if d.with.Agreement != nil && d.without.Agreement != nil && !OtherText(d.with, d.without) {
		return d.ofAgreement(ours, theirs)
	}
	for i := range min(len(ours), len(theirs)) {
		if ours[i].end != theirs[i].end {
			counting := append(standingIn(theirs[:i+1]), joining(theirs[i+1:])...)
			lost := d.hindered(lacking(counting, standingIn(ours[:i+1])), ours[i])
			found := append(d.ofRound(lost, ours[i], theirs[i]), d.needed(d.ofMembers(ours[i].closed))...)
			if len(found) == 0 && i > 0 {
				return d.lateText(ours[i-1], ours[i])
			}
			return found
		}
	}
	return nil
}

// ofRound returns those of the losses in a round that its end depends on.
func (d *difference) ofRound(lost []loss, ours, theirs *round) []loss {
	answers := terse.Filter(lost, loss.takesPosition)
	if ends := terse.Filter(lost, func(x loss) bool { return endsRound(&x.entry.Move) }); len(ends) > 0 {
		if ours.end.event != terms.EventStagePassed {
			return ends
		}
		// The old text has passed, and a lost no would have stopped it even without the move that replaces it.
		noes := terse.Filter(answers, func(x loss) bool { return positions[x.entry.Move.Verb] == terms.Object })
		return append(d.counted(noes, ours, theirs), ends...)
	}
	others := d.needed(terse.Filter(lost, func(x loss) bool { return !x.takesPosition() }))
	if counted := d.counted(answers, ours, theirs); len(counted)+len(others) > 0 {
		return append(counted, others...)
	}
	return d.needed(answers) // they can still decide when the vote ends
}

// ofAgreement returns the losses of a plan that both runs adopt with the same text.
func (d *difference) ofAgreement(ours, theirs []*round) []loss {
	ties := OtherTies(d.with, d.without)
	signing := terse.Filter(d.ofSigning(ours, theirs), func(x loss) bool {
		return slices.ContainsFunc(ties, func(c TieChange) bool {
			return c.Capital == x.Move.Capital && (c.With == NeverBound || c.Without == NeverBound)
		})
	})
	later := append(d.ofMembers(d.run.report.EndedAt), d.afterAdoption(theirs)...)
	if Compare(d.with, d.without) == ChangedBound {
		return append(signing, d.needed(later)...)
	}
	return d.needed(append(signing, later...))
}

// ofMembers returns the votes on admissions and expulsions that faults held up, from an instant or earlier, while
// the replay proposes the plan or has a move on it by the capital concerned. A plan keeps the voters of its proposal.
func (d *difference) ofMembers(madeBy terms.Instant) (all []loss) {
	record := d.replay.Record
	for _, x := range d.run.held {
		i := slices.IndexFunc(record, func(e terms.Entry) bool { return !e.Result.Refused && isAlike(&e.Move, &x.Move) })
		if x.Subject() == "" || x.from > madeBy || i < 0 {
			continue
		}
		overtakes := func(e terms.Entry) bool {
			m := &e.Move
			isAffected := m.Plan == d.with.ID && (m.Verb == terms.VerbPropose || m.Capital == x.Subject())
			return isAffected && (x.lastsAt(m.Time) || x.refused)
		}
		if j := slices.IndexFunc(record[i:], overtakes); j >= 0 {
			all = append(all, loss{d.book.machines.lost(x, record[i+j].Move.Time+1, d.run.report.EndedAt), &record[i]})
		}
	}
	return all
}

// ofSigning returns the answers to the adopted text that only the votes of the replay have.
func (d *difference) ofSigning(ours, theirs []*round) (all []loss) {
	for _, x := range theirs {
		i := slices.IndexFunc(ours, func(y *round) bool { return y.version == d.with.Version && y.stage == x.stage })
		if i >= 0 && x.version == d.without.Version && x.stage != "" {
			all = append(all, d.hindered(lacking(x.moves, ours[i].moves), ours[i])...)
		}
	}
	return terse.Filter(all, loss.takesPosition)
}

// afterAdoption returns the moves that count for the agreement of the replay, and came too late or never in the run.
func (d *difference) afterAdoption(theirs []*round) (all []loss) {
	m, free, end := &d.book.machines, standingIn(theirs), d.run.report.EndedAt
	add := func(h Hindrance, made terms.Instant) {
		if isOver(d.with) && made > d.with.Agreement.Until { // it was too late without any delay
			return
		}
		if e := nearest(free, &h.Move, made); e != nil {
			all = append(all, loss{h, e})
			free = slices.DeleteFunc(free, func(x *terms.Entry) bool { return x == e })
		}
	}
	for _, x := range d.run.held {
		switch at := x.firstMissed(d.with.ID, isOfAgreement); {
		case x.isRepeat:
		case at != 0:
			add(m.lost(x, at, end), x.from)
		case x.refused || x.until == 0:
			h := m.lost(x, end, end)
			h.Pending = x.until == 0 && canChange(d.with)
			add(h, x.from)
		}
	}
	for _, x := range d.run.dropped {
		isMade := func(e terms.Entry) bool { return !e.Result.Refused && isAlike(&e.Move, &x.Move) }
		if !slices.ContainsFunc(d.run.report.Record, isMade) {
			add(m.hindrance(Dropped, &x.Move, x.First), x.First)
		}
	}
	return all
}

// nearest returns the entry that is alike to a move, and nearest to an instant, or nil.
func nearest(all []*terms.Entry, m *terms.Move, at terms.Instant) (found *terms.Entry) {
	distance := func(e *terms.Entry) terms.Instant { return max(e.Move.Time-at, at-e.Move.Time) }
	for _, e := range all {
		if isAlike(&e.Move, m) && (found == nil || distance(e) < distance(found)) {
			found = e
		}
	}
	return found
}

// hindered returns those of some moves of the replay that a round of the run lacks because a fault hit them.
// The others were never made, or came before what they answer.
func (d *difference) hindered(missing []*terms.Entry, in *round) (all []loss) {
	for _, e := range missing {
		h := d.heldBack(&e.Move, in)
		if h == nil || h.OldVersion != 0 && h.OldVersion < in.version { // a policy answers each text anew
			h = cmp.Or(d.prevented(&e.Move, in), h)
		}
		if h != nil {
			h.Pending = in.end == ending{} && canChange(d.with) && h.OldVersion == 0
			all = append(all, loss{*h, e})
		}
	}
	return all
}

// heldBack returns the hindrance of a move that was made in time for a round, or nil.
func (d *difference) heldBack(m *terms.Move, in *round) *Hindrance {
	for _, x := range slices.Backward(d.run.heldBy[m.Capital]) {
		isTaken := x.until != 0 && !x.refused
		if !isAlike(&x.Move, m) || x.isRepeat || x.from > in.closed || isTaken && x.until < in.closed {
			continue
		}
		if x.precedesText(m, in) {
			continue
		}
		if isTaken && d.countsLater(x) {
			return new(d.book.machines.delayed(x, in.closed))
		}
		h := d.book.machines.lost(x, in.closed, d.run.report.EndedAt)
		h.OldVersion = oldVersion(&x.Move, d.with.Version)
		return &h
	}
	return nil
}

// precedesText reports whether an answer was made before the text that its like in the replay answers.
// It would not have counted for that text if it had arrived at once.
func (x *heldMove) precedesText(like *terms.Move, in *round) bool {
	isOfOlderText := x.IsAnswer() && x.Version != 0 && x.Version < cmp.Or(like.Version, in.version)
	return isOfOlderText && x.from < in.opened
}

// countsLater reports whether a recorded move, which has missed its vote, is part of a later one.
func (d *difference) countsLater(x *heldMove) bool {
	isOwn := func(e *terms.Entry) bool { return e.Move.Capital == x.Capital && e.Move.Number == x.Number }
	return slices.ContainsFunc(roundsOf(d.run.report, d.with.ID), func(r *round) bool {
		return r.stage != "" && slices.ContainsFunc(r.moves, isOwn)
	})
}

// prevented returns the fault that kept a policy from making a move in a round, or nil.
func (d *difference) prevented(m *terms.Move, in *round) *Hindrance {
	machines := &d.book.machines
	if d.run.isScripted(m.Capital) || in.stage == "" {
		return nil
	}
	if m.IsAnswer() || m.Verb == terms.VerbAmend {
		last := max(in.opened, in.closed-1)
		return machines.silenced(m.Capital, m.Plan, &stage{version: in.version, opened: in.opened}, last)
	}
	for _, x := range d.run.dropped {
		if isAlike(&x.Move, m) && x.First <= in.closed {
			return new(machines.hindrance(Dropped, &x.Move, x.First))
		}
	}
	return nil
}
