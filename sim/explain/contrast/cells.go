package contrast

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// This file fills the row of one move.

func (x *comparison) rowOf(p *pair) Row {
	r := Row{Moves: []*terms.Move{&p.either().Move}, IsDirect: x.isDirect(p), IsEdited: p.isEdited, Trigger: x.triggerOf(p)}
	r.Stage = x.stageToName(p)
	for side := range x.runs {
		r.Cells[side] = x.cellOf(p, side)
	}
	if m := p.moves[Base]; m.isStalled() && r.Cells[Base].Remark != Delayed {
		isOwn := func(f *account.Failure) bool { return !x.runs[Changed].hasFault(f, x.runs[Base]) }
		r.Shared = slices.DeleteFunc(x.runs[Base].delaying(m), isOwn)
		if len(r.Shared) > 0 {
			r.Due = m.Fate.Due
		}
	}
	if m := p.moves[Changed]; m.isStalled() && !m.Fate.IsWithheld() {
		r.Delay = &Delay{From: max(m.Fate.Due, m.Fate.Made), Fraction: m.Fate.MadeFraction, By: x.runs[Changed].delaying(m)}
	}
	return r
}

// stageToName returns the stage of an answer, if its capital has a row with the same answer in another stage.
func (x *comparison) stageToName(p *pair) string {
	m := p.either()
	isTwin := func(q *pair) bool {
		other := q.either()
		isAlike := other.Capital == m.Capital && other.Verb == m.Verb && other.Plan == m.Plan
		return q.isChosen && isAlike && q.stage() != "" && q.stage() != p.stage()
	}
	if slices.ContainsFunc(x.pairs, isTwin) {
		return p.stage()
	}
	return ""
}

// stage returns the stage in which an answer counts in the base run, or else in the changed run. It can be "".
func (p *pair) stage() string {
	for _, m := range p.moves {
		if m != nil && m.stage != "" {
			return m.stage
		}
	}
	return ""
}

func (x *comparison) cellOf(p *pair, side int) Cell {
	r, m, other := x.runs[side], p.moves[side], p.moves[1-side]
	c := Cell{State: m.state(), At: m.committedAt(), Fraction: m.fraction(), Version: m.answered()}
	if m == nil {
		c.Remark = x.hindranceOf(p, side)
		return c
	}
	awaited, passed := m.Fate.Awaited, r.deadlineBeforeCommit(m)
	switch {
	case !c.counts() && awaited != nil && awaited.InVain && awaited.Verb != "" && awaited.ForVersion == 0 && !awaited.OtherText:
		c.Remark, c.Others = Needed, []*terms.Move{{Capital: awaited.Capital, Verb: awaited.Verb, Plan: m.Plan}}
		isAwaited := func(a *move) bool { return a.Pos == awaited.Pos && a.Capital == awaited.Capital && !a.Policy }
		if i := slices.IndexFunc(r.moves, isAwaited); i >= 0 {
			c.Stage = x.stageToName(r.moves[i].pair)
		}
	case c.State == NotMade || c.State == Uncommitted:
	case passed != nil:
		c.Remark, c.Late = PastDeadline, c.At.Sub(passed.Time)
	case p.changesVersion():
		c.Remark = ForVersion
	case c.State == AfterVote && other.state() != Counted && len(m.Fate.Missed) == 0: // it was never meant for the vote
	case m.closing != nil && r.isDeadline(m.closing):
		c.Remark, c.Late = PastDeadline, c.At.Sub(m.closing.Time)
	case m.closing != nil && m.closing.Kind == terms.EventDecided:
		c.Remark = VoteOver
	case c.State != Counted:
	case other != nil && other.closing != nil && x.isJustInTime(side, m):
		c.Remark = JustInTime
	case p.overtook[side] != nil:
		c.Remark, c.Others = After, p.overtook[side]
	case m.isStalled():
		c.Remark, c.By = Delayed, r.delaying(m)
		c.IsOwn = slices.ContainsFunc(c.By, func(f *account.Failure) bool { return !x.runs[1-side].hasFault(f, r) })
	case x.hindranceOf(p, side) == HeardLate:
		c.Remark = HeardLate
	}
	return c
}

func (x *comparison) isJustInTime(side int, m *move) bool {
	d := x.runs[side].lastDeadline(m.Plan)
	return d != nil && m.at() <= d.Time && d.Time.Sub(m.at()) <= terms.Minute
}

// hindranceOf says what kept a policy from making the move of a pair sooner in one run, or from making it at all.
func (x *comparison) hindranceOf(p *pair, side int) Remark {
	r, m := x.runs[side], p.either()
	if !m.Policy {
		return NoRemark
	}
	answers := m.version
	if makesText(&m.Move) && m.state() == Counted {
		answers--
	}
	opened, hasText := r.opened(m.Plan, answers)
	if !hasText {
		return NoRemark
	}
	isMade, unheard, dropped := p.moves[side] != nil, r.unheard(m, opened), r.dropped(m, opened)
	switch {
	case !isMade && unheard != nil && !unheard.Heard:
		return Unheard
	case !isMade && dropped != nil && dropped.Paused:
		return NodePaused
	case !isMade && dropped != nil:
		return NodeDown
	case isMade && unheard != nil && unheard.Heard:
		return HeardLate
	}
	return NoRemark
}

// hasTwoTriggers reports whether different moves set off a step in the two runs, as when it waits for an adoption.
func (x *comparison) hasTwoTriggers(p *pair) bool {
	if p.moves[Base] == nil || p.moves[Changed] == nil {
		return false
	}
	a, b := x.runs[Base].triggers[p.moves[Base].step], x.runs[Changed].triggers[p.moves[Changed].step]
	if a == nil || b == nil { // a deadline can set it off, too
		return a != b
	}
	return a.pair != b.pair
}

// triggerOf returns nil unless one move explains the times of a pair in both runs.
func (x *comparison) triggerOf(p *pair) *Trigger {
	if x.hasTwoTriggers(p) {
		return nil
	}
	for side, m := range p.moves {
		if m == nil {
			continue
		}
		r := x.runs[side]
		trigger := r.triggers[m.step]
		if trigger == nil || !trigger.pair.differs() {
			continue
		}
		t := &Trigger{Move: &trigger.Move}
		if after := r.Scenario.Script[m.step].After; after.Min == after.Max && m.Fate.Due.Sub(trigger.at()) == after.Min {
			t.After = after.Min
		}
		return t
	}
	return nil
}
