package page

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
)

// parting is the first difference between two runs that concerns a plan which ends differently.
// If all plans end the same way, it is the first difference between their records.
type parting struct {
	Same    bool   `json:"same"`    // the runs do not part
	Parting string `json:"parting"` // where the runs part, in words

	// The numbers are for the first and the second run, and 0 stands for none.
	Moves [2]int `json:"moves"` // the number of the move at which the runs part, from 1
	Steps [2]int `json:"steps"` // if they part at a fault: the ID of its filmStep
}

// occurrence is a move, a change of a plan's state, or the beginning or the end of a fault.
type occurrence struct {
	gist
	run   int // 0 or 1
	turn  int // its place among the occurrences of its run at the same time
	move  int // the number of its entry in the record, from 1; 0 for a fault
	entry *terms.Entry
	event *terms.Event // nil for a move
	fault *filmStep
}

// gist is what must be equal for two runs to have the same occurrence.
type gist struct {
	at      terms.Instant
	what    string // the same for an occurrence that merely has another time, content or result
	content string
	result  terms.Refusal // of a move
}

// partingOf finds where two runs part, as far as that concerns some plans. Without plans, it compares the whole records.
func partingOf(sides [2]*side, plans []*pair, withFaults bool) parting {
	var all [2][]occurrence
	for run, s := range sides {
		all[run] = s.recorded(run)
	}
	isAllRecorded := !sides[0].hasHinderedMoves() && !sides[1].hasHinderedMoves()
	hasSameMoves := isAllRecorded && firstUnmatched(onlyMoves(all[0]), onlyMoves(all[1])) == nil
	if len(plans) > 0 {
		for run := range sides {
			all[run] = concerning(all[run], plans)
			if withFaults {
				all[run] = append(sides[run].faults(run, sides, plans), all[run]...)
			}
		}
	}
	for run := range all {
		putInOrder(all[run])
	}
	first := firstUnmatched(all[0], all[1])
	if first == nil {
		return orderOf(sides, all, len(plans) > 0)
	}
	other := counterpartOf(first, all)
	p := parting{Parting: tellParting(sides, first, other)}
	if hasSameMoves && first.fault == nil {
		p.Parting = "The capitals make the same moves. " + p.Parting
	}
	p.pointAt(first)
	if other != nil && other.at == first.at {
		p.pointAt(other)
	}
	return p
}

// hasHinderedMoves reports whether the record can lack a move that a capital made, or have it at a later time.
func (s *side) hasHinderedMoves() bool {
	isHindered := func(it sim.Item) bool { return it.Kind == sim.ItemWaiting || it.Kind == sim.ItemDropped }
	return slices.ContainsFunc(s.Report.Timeline, isHindered)
}

func (p *parting) pointAt(x *occurrence) {
	p.Moves[x.run] = x.move
	if x.fault != nil {
		p.Steps[x.run] = x.fault.ID
	}
}

// orderOf compares two runs that have the same occurrences, perhaps in another order.
func orderOf(sides [2]*side, all [2][]occurrence, endDifferently bool) parting {
	for i := range all[0] {
		a, b := &all[0][i], &all[1][i]
		if a.gist != b.gist && a.entry != nil && b.entry != nil {
			return parting{Parting: tellOrder(sides[0], a), Moves: [2]int{a.move, b.move}}
		}
	}
	if endDifferently {
		return parting{Parting: tellEnds(sides)}
	}
	return parting{Same: true, Parting: "Both runs record the same moves, at the same times, with the same results."}
}

// recorded returns the moves of the capitals in a record, and the changes of the plans' states.
func (s *side) recorded(run int) (all []occurrence) {
	record, versions := s.Report.Record, map[string]int{}
	for i := range record {
		e := &record[i]
		if m := &e.Move; !m.Verb.HasNoCapital() && m.Verb != terms.VerbClock {
			all = append(all, occurrence{gist: s.gistOfMove(e, versions[m.Plan]), run: run, move: i + 1, entry: e})
		}
		for j := range e.Result.Events {
			event := &e.Result.Events[j]
			versions[event.Plan] = max(versions[event.Plan], event.Version)
			if changes[event.Kind] != "" && event.Plan != "" {
				all = append(all, occurrence{gist: gistOfEvent(event), run: run, move: i + 1, entry: e, event: event})
			}
		}
	}
	return all
}

// gistOfMove leaves out what depends on the run's other moves, such as the move's number. The plan has the given version.
func (s *side) gistOfMove(e *terms.Entry, version int) gist {
	m := s.read.move(e.Move)
	m.Conference, m.Number, m.Version = "", 0, cmp.Or(m.Version, version)
	return gist{at: m.Time, what: fmt.Sprintln("move", m.Capital, m.Verb, m.Plan), content: fmt.Sprint(m.Digest()), result: e.Result.Code}
}

func gistOfEvent(e *terms.Event) gist {
	g := gist{at: e.Time, what: fmt.Sprintln("event", e.Kind, e.Plan), content: fmt.Sprintln(e.Until, e.Stage)}
	switch e.Kind {
	case terms.EventDecided:
		g.what += e.Detail
	case terms.EventStep:
		if e.Facts != nil {
			g.what += fmt.Sprintln(e.Facts.Step, e.Facts.Is, e.Capitals)
		}
	case terms.EventExtended: // the capitals are those that had voted, which the moves show
	default:
		g.content += fmt.Sprint(slices.Sorted(slices.Values(e.Capitals)))
	}
	return g
}

// onlyMoves returns the moves among some occurrences, without their results.
func onlyMoves(all []occurrence) (moves []occurrence) {
	for _, x := range all {
		if x.event == nil {
			x.result = ""
			moves = append(moves, x)
		}
	}
	return moves
}

// concerning keeps the occurrences of some plans, and the moves that can matter to any plan.
func concerning(all []occurrence, plans []*pair) []occurrence {
	isWanted := map[string]bool{}
	for _, p := range plans {
		isWanted[p.id] = true
	}
	return slices.DeleteFunc(all, func(x occurrence) bool {
		if x.event != nil {
			return !isWanted[x.event.Plan]
		}
		return !isWanted[x.entry.Move.Plan] && !mayConcernAnyPlan(&x.entry.Move)
	})
}

// faults returns the beginnings and the ends of the faults that have affected some plans in either run.
func (s *side) faults(run int, sides [2]*side, plans []*pair) (all []occurrence) {
	matters := map[string]bool{}
	for i, x := range sides {
		for _, f := range failuresBehind(plans, i) {
			if step := x.stepOf(f); step != nil {
				matters[gistOfFault(step).what] = true
			}
		}
	}
	own := failuresBehind(plans, run)
	for i := range s.film.Steps {
		step := &s.film.Steps[i]
		if step.item.Kind != sim.ItemFault || step.item.Fault == nil {
			continue
		}
		g := gistOfFault(step)
		if matters[g.what] || step.repairs(own) {
			all = append(all, occurrence{gist: g, run: run, fault: step})
		}
	}
	return all
}

// failuresBehind returns the failures that have changed or hindered some plans in one run.
func failuresBehind(plans []*pair, run int) (all []*account.Failure) {
	for _, p := range plans {
		told := p.end(run)
		all = append(all, told.Culprits...)
		for _, h := range told.Hindrances {
			all = append(all, h.By...)
		}
	}
	return all
}

// stepOf returns the step with which a failure began, or nil.
func (s *side) stepOf(f *account.Failure) *filmStep {
	for i := range s.film.Steps {
		it := s.film.Steps[i].item
		if it.Kind == sim.ItemFault && it.Fault != nil && it.Pos == f.Pos && it.At == f.From {
			return &s.film.Steps[i]
		}
	}
	return nil
}

// repairs reports whether a step is a repair at the time when one of some failures ended.
func (s *filmStep) repairs(failures []*account.Failure) bool {
	endsThen := func(f *account.Failure) bool { return f.Until == s.item.At }
	return s.item.Fault.Kind.Repairs() && slices.ContainsFunc(failures, endsThen)
}

func gistOfFault(s *filmStep) gist {
	f := s.item.Fault
	return gist{at: s.item.At, what: fmt.Sprintln("fault", s.item.At, f.Kind, f.Capitals, f.Links, f.By, f.Rate, f.LosesEntries)}
}

// putInOrder sorts occurrences by time, and numbers those that have the same time.
func putInOrder(all []occurrence) {
	slices.SortStableFunc(all, func(a, b occurrence) int { return cmp.Compare(a.at, b.at) })
	for i := range all {
		if i > 0 && all[i].at == all[i-1].at {
			all[i].turn = all[i-1].turn + 1
		}
	}
}

// unmatched returns the occurrences of one run that another run lacks.
func unmatched(own, other []occurrence) (all []*occurrence) {
	left := map[gist]int{}
	for _, x := range other {
		left[x.gist]++
	}
	for i := range own {
		if left[own[i].gist] == 0 {
			all = append(all, &own[i])
		} else {
			left[own[i].gist]--
		}
	}
	return all
}

// firstUnmatched returns the first occurrence that only one of two runs has, or nil.
func firstUnmatched(a, b []occurrence) *occurrence {
	all := append(unmatched(a, b), unmatched(b, a)...)
	if len(all) == 0 {
		return nil
	}
	return slices.MinFunc(all, func(x, y *occurrence) int {
		return cmp.Or(cmp.Compare(x.at, y.at), cmp.Compare(x.turn, y.turn), cmp.Compare(x.depth(), y.depth()))
	})
}

// depth puts causes before their effects: a fault, then a move, then a change of state.
func (x *occurrence) depth() int {
	switch {
	case x.fault != nil:
		return 0
	case x.event == nil:
		return 1
	}
	return 2
}

// counterpartOf returns what the other run has in place of an occurrence, or nil: the same with another
// time, content or result, or else another move of the same capital on the same plan at the same time.
func counterpartOf(x *occurrence, all [2][]occurrence) (found *occurrence) {
	for _, y := range unmatched(all[1-x.run], all[x.run]) {
		isSimultaneous := y.at == x.at
		switch {
		case y.what == x.what && isSimultaneous:
			return y
		case found != nil:
		case isSimultaneous && x.isRivalOf(y), y.what == x.what && y.isMerelyLater(x):
			found = y
		}
	}
	return found
}

func (x *occurrence) isRivalOf(y *occurrence) bool {
	if x.depth() != y.depth() || x.fault != nil {
		return false
	}
	if x.event != nil {
		return x.event.Plan == y.event.Plan && x.event.Kind == terms.EventDecided && y.event.Kind == terms.EventDecided
	}
	return x.entry.Move.Capital == y.entry.Move.Capital && x.entry.Move.Plan == y.entry.Move.Plan
}

// isMerelyLater reports whether an occurrence repeats an earlier one of the same kind. A later event has later dates, too.
func (x *occurrence) isMerelyLater(earlier *occurrence) bool {
	return x.event != nil || x.content == earlier.content
}
