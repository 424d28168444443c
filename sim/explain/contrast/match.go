package contrast

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// This file finds which moves of two runs belong together.

type comparison struct {
	plan  string
	runs  [2]*run
	pairs []*pair // in the order in which they were due

	successors []string // the plans that replace it in only one of the runs
}

// pair is a move in both runs. One of the two can be nil.
type pair struct {
	moves    [2]*move
	isEdited bool
	isChosen bool
	isIdle   bool             // see markIdle
	overtook [2][]*terms.Move // the moves that come before it only in that run
}

// either returns the move of the base run, or else that of the changed run.
func (p *pair) either() *move { return cmp.Or(p.moves[Base], p.moves[Changed]) }

// identity is the same for the two moves of a pair.
type identity struct {
	capital, plan, subject string
	verb                   terms.Verb
	steps                  [2]int // of a scripted move in the two scripts, or -1
	version                int    // that a policy answers
	repeat                 int    // how many such moves came before it
}

func compare(base, changed *sim.Report, plan string) *comparison {
	return match(base, changed).about(plan)
}

// about turns a comparison to a plan, and forgets what was chosen for another.
func (x *comparison) about(plan string) *comparison {
	for _, r := range x.runs {
		r.outcome = r.outcomeOf(plan)
		for _, m := range r.moves {
			m.pair.isChosen, m.pair.isIdle, m.pair.overtook = false, false, [2][]*terms.Move{}
		}
	}
	x.plan = plan
	x.successors = x.otherSuccessors()
	return x
}

// match pairs the moves of two runs, which does not depend on the plan.
func match(base, changed *sim.Report) *comparison {
	x := &comparison{runs: [2]*run{read(base), read(changed)}}
	known := map[identity]*pair{}
	for side, r := range x.runs {
		repeats := map[identity]int{}
		for _, m := range r.moves {
			first := x.identify(side, m)
			id := first
			id.repeat = repeats[first]
			repeats[first]++
			if known[id] == nil {
				known[id] = &pair{isEdited: m.step >= 0 && x.isEdited(id.steps)}
				x.pairs = append(x.pairs, known[id])
			}
			m.pair = known[id]
			m.pair.moves[side] = m
		}
	}
	for _, p := range slices.Clone(x.pairs) {
		if p.isEdited && p.moves[Base] == nil {
			x.pairWithOriginal(p)
		}
	}
	slices.SortStableFunc(x.pairs, func(a, b *pair) int { return cmp.Compare(a.either().Fate.Due, b.either().Fate.Due) })
	return x
}

// pairWithOriginal pairs a move that the change adds with the same move in the base run, if that was late or lost.
func (x *comparison) pairWithOriginal(p *pair) {
	added := p.moves[Changed]
	i := slices.IndexFunc(x.pairs, func(q *pair) bool {
		m := q.moves[Base]
		if m.state() == NotMade || q.isEdited || m.Capital != added.Capital || !isAlike(&m.Move, &added.Move) {
			return false
		}
		isForSameText := !m.IsAnswer() || m.answered() == added.answered()
		return m.state() != Counted || isForSameText && m.at() > added.at()
	})
	if i < 0 {
		return
	}
	original, repeat := x.pairs[i].moves[Base], x.pairs[i].moves[Changed]
	p.moves[Base] = original
	if repeat.state() == Counted { // it can still matter, so it keeps its own row
		return
	}
	original.pair, x.pairs = p, slices.Delete(x.pairs, i, i+1)
}

func isAlike(a, b *terms.Move) bool {
	return a.Verb == b.Verb && a.Plan == b.Plan && a.Term == b.Term && a.Step == b.Step && a.Subject() == b.Subject()
}

func (x *comparison) identify(side int, m *move) identity {
	id := identity{capital: m.Capital, verb: m.Verb, steps: [2]int{-1, -1}}
	if m.step >= 0 {
		id.steps[side], id.steps[1-side] = m.step, x.otherStep(side, m)
		return id
	}
	id.plan, id.subject = m.Plan, m.Term+m.Step+m.Subject()
	if m.IsAnswer() {
		id.version = cmp.Or(m.Version, m.version)
	}
	return id
}

// otherStep returns the index of a move's step in the other script, or -1. Lines cannot tell, since an added step
// shifts them. So it pairs the steps in which the capital makes such a move: first those at the same time, then the rest in order.
func (x *comparison) otherStep(side int, m *move) int {
	own, other := x.runs[side].Scenario.Script, x.runs[1-side].Scenario.Script
	like := own[m.step].Move
	free := x.runs[1-side].stepsLike(like, m.Capital)
	var unpaired []int
	for _, i := range x.runs[side].stepsLike(like, m.Capital) {
		k := slices.IndexFunc(free, func(k int) bool { return hasSameTime(&own[i], &other[k]) })
		switch {
		case k < 0:
			unpaired = append(unpaired, i)
		case i == m.step:
			return free[k]
		default:
			free = slices.Delete(free, k, k+1)
		}
	}
	if k := slices.Index(unpaired, m.step); k < len(free) {
		return free[k]
	}
	return -1
}

func (r *run) stepsLike(like *terms.Move, capital string) (all []int) {
	script := r.Scenario.Script
	for _, i := range r.stepsOn[like.Plan] {
		m := script[i].Move
		if m != nil && isAlike(m, like) && slices.Contains(script[i].By, capital) {
			all = append(all, i)
		}
	}
	return all
}

func hasSameTime(a, b *model.Step) bool {
	isSameStart := a.At == b.At || a.At != nil && b.At != nil && *a.At == *b.At
	return isSameStart && a.After == b.After && (a.When == nil) == (b.When == nil)
}

func (x *comparison) isEdited(steps [2]int) bool {
	if steps[Base] < 0 || steps[Changed] < 0 {
		return true
	}
	a, b := &x.runs[Base].Scenario.Script[steps[Base]], &x.runs[Changed].Scenario.Script[steps[Changed]]
	return !hasSameTime(a, b) || !reflect.DeepEqual(a.Move, b.Move)
}
