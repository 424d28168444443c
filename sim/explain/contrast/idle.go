package contrast

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// This file finds the moves that differ between two runs, but affect neither outcome.

// markIdle marks the pairs that both records can do without. If either of two kinds of move is enough for an outcome,
// the earlier one stays.
func (x *comparison) markIdle() {
	if slices.ContainsFunc(x.pairs, isOtherCounteroffer) {
		return
	}
	endings := [2]*terms.PlanView{x.endingWithout(Base, nil), x.endingWithout(Changed, nil)}
	boundMatters := account.Compare(endings[Changed], endings[Base]) == account.ChangedBound
	endsAlike := func(side int, omitted []*pair) bool {
		was, now := endings[side], x.endingWithout(side, omitted)
		change := account.Compare(now, was)
		isAlike := change == account.Unchanged || change == account.ChangedBound && !boundMatters
		return isAlike && was.Outcome == now.Outcome
	}
	var idle []*pair
	canOmit := func(some ...*pair) bool {
		all := slices.Concat(idle, some)
		return endsAlike(Base, all) && endsAlike(Changed, all)
	}
	for _, group := range slices.Backward(x.differingGroups()) {
		if !slices.ContainsFunc(group, x.leadsToOthers) {
			idle = append(idle, idlePart(group, canOmit)...)
		}
	}
	isDirectCause := func(p *pair) bool { return x.isRelevant(p) && x.isDirect(p) && !slices.Contains(idle, p) }
	hasDirectCause := slices.ContainsFunc(x.pairs, isDirectCause)
	for _, p := range idle {
		// If the fault delays nothing else, the move matters through a reaction, which a record cannot show.
		p.isIdle = hasDirectCause || !x.isDirect(p)
	}
}

// markRepeats marks the answers that only repeat one which has counted. Even as the only direct difference, they explain nothing.
func (x *comparison) markRepeats() {
	for _, p := range x.pairs {
		m := p.moves[Changed]
		if m != nil && !p.isEdited && m.isStalled() && x.isRelevant(p) && account.IsRepeat(x.runs[Changed].Report, m.Played) && !x.leadsToOthers(p) {
			p.isIdle = true
		}
	}
}

// mostWeighed is the size up to which each move of a group is also judged alone.
const mostWeighed = 12

// idlePart returns the pairs of a group that affect no outcome. If a vote needs any two of three late consents,
// it returns none of them.
func idlePart(group []*pair, canOmit func(...*pair) bool) []*pair {
	if canOmit(group...) {
		return group
	}
	if len(group) == 1 || len(group) > mostWeighed {
		return nil
	}
	spare := slices.DeleteFunc(slices.Clone(group), func(p *pair) bool { return !canOmit(p) })
	if len(spare) > 0 && canOmit(spare...) {
		return spare
	}
	return nil
}

// differingGroups returns the pairs that differ, grouped by their kind of move.
func (x *comparison) differingGroups() (groups [][]*pair) {
	type kind struct {
		verb          terms.Verb
		term, step    string
		subject       string
		changesResult bool
	}
	places := map[kind]int{}
	for _, p := range x.pairs {
		m := p.either()
		k := kind{m.Verb, m.Term, m.Step, m.Subject(), x.changesResult(p)}
		if !x.isRelevant(p) || !p.differs() && !k.changesResult {
			continue
		}
		if _, isKnown := places[k]; !isKnown {
			places[k] = len(groups)
			groups = append(groups, nil)
		}
		groups[places[k]] = append(groups[places[k]], p)
	}
	return groups
}

// isOtherCounteroffer reports whether a policy's text differs between the runs. Any earlier move can be the reason.
func isOtherCounteroffer(p *pair) bool {
	m := p.either()
	return m.Policy && makesText(&m.Move) && p.differs()
}

// leadsToOthers reports whether other moves answer the move of a pair, or wait for it.
func (x *comparison) leadsToOthers(p *pair) bool {
	for side, m := range p.moves {
		if m == nil {
			continue
		}
		dependsOnIt := func(other *move) bool {
			a := other.Fate.Awaited
			waits := a != nil && a.Pos == m.Pos && a.Capital == m.Capital
			isTriggered := x.runs[side].triggers[other.step] == m && x.isRelevant(other.pair)
			return waits || isTriggered
		}
		if makesText(&m.Move) || slices.ContainsFunc(x.runs[side].moves, dependsOnIt) {
			return true
		}
	}
	return false
}

// endingWithout returns how the plan ends if the record of one run lacks the moves of some pairs.
func (x *comparison) endingWithout(side int, omitted []*pair) *terms.PlanView {
	r := x.runs[side]
	omits := func(e *terms.Entry) bool {
		return slices.ContainsFunc(omitted, func(p *pair) bool {
			m := p.moves[side]
			return m != nil && m.Capital == e.Move.Capital && m.Number == e.Move.Number && m.Verb == e.Move.Verb
		})
	}
	state := account.StateWithout(&r.Scenario.Charter, r.Record, omits, r.EndedAt)
	view, _ := state.Plan(x.plan) // it is empty if nobody has proposed the plan
	return &view
}
