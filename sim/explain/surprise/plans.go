package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// plan is what the timeline has shown of a plan so far.
type plan struct {
	votes     []*vote
	isAdopted bool
	extending bool // somebody has asked for an extension that is not granted yet
	lastMove  terms.Instant
}

// vote is a stage of a plan, from one opening on.
type vote struct {
	opened, ended *terms.Event
	closing       terms.Closing // "" while it is open, or if the plan was withdrawn
}

func (f *finder) plan(id string) *plan {
	if f.plans[id] == nil {
		f.plans[id] = &plan{}
	}
	return f.plans[id]
}

func (p *plan) follow(e *terms.Event) {
	switch v := p.latest(); {
	case e.Kind == terms.EventStageOpened:
		p.votes = append(p.votes, &vote{opened: e})
	case v == nil:
	case e.Kind == terms.EventStagePassed:
		v.ended, v.closing = e, terms.Closing(e.Detail)
	case e.Kind == terms.EventDecided && e.Detail == string(terms.Adopted): // its stage has just passed
		p.isAdopted = true
	case e.Kind == terms.EventDecided:
		v.ended = e
		for _, r := range e.Reasons {
			if r.Kind == terms.ReasonWindow && r.Facts != nil {
				v.closing = r.Facts.Closed
			}
		}
	case e.Kind == terms.EventExtended:
		p.extending = false
	}
}

func (p *plan) noteMove(item *sim.Item) {
	p.lastMove = item.At
	if m := item.Move; m.Verb == terms.VerbExtend && m.Step == "" && !m.ExtendsVote() && m.Code == "" {
		p.extending = !hasEvent(item, terms.EventExtended)
	}
}

func hasEvent(item *sim.Item, kind terms.EventKind) bool {
	return slices.ContainsFunc(item.Events, func(e terms.Event) bool { return e.Kind == kind })
}

// latest returns the last vote, or nil.
func (p *plan) latest() *vote {
	if len(p.votes) == 0 {
		return nil
	}
	return p.votes[len(p.votes)-1]
}

// voteFor returns the vote that a move is about, or nil. For an answer, that is the last one that asked its capital.
func (p *plan) voteFor(m *terms.Move) *vote {
	for _, v := range slices.Backward(p.votes) {
		if !m.IsAnswer() || slices.Contains(v.opened.Capitals, m.Capital) {
			return v
		}
	}
	return nil
}

// hadTimeFor reports whether a move was made before the deadline of a vote.
func (v *vote) hadTimeFor(m *sim.Played) bool {
	return v.opened.Until == 0 || m.Fate.Made <= v.opened.Until
}

// outran reports whether a vote passed without a capital's answer, before that was made.
func (v *vote) outran(m *sim.Played) bool {
	if v.closing != terms.ClosedWon || v.ended.Tally == nil || !v.hadTimeFor(m) {
		return false
	}
	return slices.Contains(v.ended.Tally.Absent, m.Capital) && m.Fate.Made >= v.ended.Time
}
