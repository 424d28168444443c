package contrast

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// choose returns the pairs that get a row: see the comment of the package.
func (x *comparison) choose() []*pair {
	if i := slices.IndexFunc(x.pairs, func(p *pair) bool { return x.isRelevant(p) && x.isDirect(p) }); i >= 0 {
		x.pick(x.pairs[i])
	} else if i := slices.IndexFunc(x.pairs, x.isIndirectCause); i >= 0 {
		x.pick(x.pairs[i])
	}
	var counted []*pair // in the votes of both runs
	for _, p := range x.pairs {
		if !x.isRelevant(p) {
			continue
		}
		a, b := p.moves[Base], p.moves[Changed]
		countsInBoth := a.state() == Counted && b.state() == Counted
		if x.changesResult(p) || countsInBoth && makesText(&a.Move) && p.differs() {
			x.pick(p)
		}
		if countsInBoth {
			counted = append(counted, p)
		}
	}
	for i, p := range counted {
		for _, q := range counted[:i] {
			x.pickIfSwapped(p, q)
		}
	}
	return slices.DeleteFunc(slices.Clone(x.pairs), func(p *pair) bool { return !p.isChosen })
}

// isIndirectCause reports whether the change edits a move, or a fault delays one that the plan can depend on.
func (x *comparison) isIndirectCause(p *pair) bool {
	return p.isEdited || x.isDirect(p) && x.dependsOn(p.either().Plan)
}

// pick chooses a pair, and the moves that trigger it if they differ.
func (x *comparison) pick(p *pair) {
	if p.isChosen {
		return
	}
	p.isChosen = true
	for side, m := range p.moves {
		if m == nil {
			continue
		}
		if trigger := x.runs[side].triggers[m.step]; trigger != nil && trigger.pair.differs() {
			x.pick(trigger.pair)
		}
	}
}

func (x *comparison) pickIfSwapped(p, q *pair) {
	comesAfter := func(side int) bool { return p.moves[side].order > q.moves[side].order }
	a, b := p.either(), q.either()
	orderMatters := makesText(&a.Move) || makesText(&b.Move) || a.Capital == b.Capital
	if !orderMatters || comesAfter(Base) == comesAfter(Changed) {
		return
	}
	x.pick(p)
	x.pick(q)
	for side := range x.runs {
		later, earlier := p, q
		if !comesAfter(side) {
			later, earlier = q, p
		}
		if later.moves[side].at() > later.moves[1-side].at() {
			later.overtook[side] = append(later.overtook[side], &earlier.moves[side].Move)
		}
	}
}

// isRelevant reports whether a move can bear on the plan. Any plan can depend on a pledge or a departure.
func (x *comparison) isRelevant(p *pair) bool {
	m := p.either()
	if p.isIdle || isUnderAgreement(&m.Move) && !x.bothAdopt() {
		return false
	}
	if m.Plan == "" {
		return m.Verb != terms.VerbSay
	}
	return m.Plan == x.plan || slices.Contains(x.successors, m.Plan)
}

// otherSuccessors returns what replaces the plan's agreement in each run, or nil if the runs agree on that.
func (x *comparison) otherSuccessors() []string {
	a := account.Successor(x.runs[Base].outcome.View.Agreement)
	b := account.Successor(x.runs[Changed].outcome.View.Agreement)
	if a == b || !x.bothAdopt() {
		return nil
	}
	return []string{a, b}
}

func (x *comparison) bothAdopt() bool {
	return x.runs[Base].outcome.View.Agreement != nil && x.runs[Changed].outcome.View.Agreement != nil
}

func (p *pair) differs() bool {
	a, b := p.moves[Base], p.moves[Changed]
	return a.state() != b.state() || a.at() != b.at() || a.committedAt() != b.committedAt()
}

func (x *comparison) isDirect(p *pair) bool {
	if p.isEdited {
		return true
	}
	isHindered := func(side int) bool { return p.moves[side].isStalled() || x.hindranceOf(p, side) != NoRemark }
	return p.differs() && (isHindered(Base) || isHindered(Changed))
}

// result is what a move has achieved.
type result struct {
	counts, isAfterVote, isLate bool
}

func (x *comparison) changesResult(p *pair) bool {
	resultOf := func(m *move) result {
		// An objection after the adoption still counts against a renewal, and a consent still binds.
		if m.state() == Counted || m.state() == AfterVote && x.bothAdopt() {
			return result{counts: true, isAfterVote: m.state() == AfterVote, isLate: m.closing != nil}
		}
		return result{}
	}
	return resultOf(p.moves[Base]) != resultOf(p.moves[Changed]) || p.changesVersion()
}

func (p *pair) changesVersion() bool {
	a, b := p.moves[Base].answered(), p.moves[Changed].answered()
	return a != 0 && b != 0 && a != b
}
