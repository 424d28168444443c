package report

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/wording"
)

// This file finds the rounds of a repeated proposal that went alike. A party's copy has no positions in the
// file, and so no rounds.

// round is what the timeline has about one proposed plan.
type round struct {
	plan  string
	pos   model.Position // of the step that proposed the plan
	spell int            // how many rows about nodes precede the proposal
	moves []roundMove

	course     []string // its moves and events without their times, to compare rounds; sorted at the end
	needsRows  bool     // something happened that a shared row cannot say
	yes        string   // the count of the vote that adopted the plan
	silent     []string // the capitals whose silence counted as consent
	isInForce  bool     // at any time
	adoptedAt  terms.Instant
	expiredAt  terms.Instant
	hasExpired bool
}

// roundMove is a move with the index of its row.
type roundMove struct {
	*sim.Played
	row int
}

// roundFinder sorts the rows of a run by their plans.
type roundFinder struct {
	*runTeller
	table   []rows.Row
	plans   [][]string        // for each row, the plans that it is about
	rounds  map[string]*round // by plan
	spell   int
	prompts []promptRow
}

// allWithSharedRounds is like [runTeller.all], but rounds that went alike share a row. Their other rows are
// marked [rows.Shared].
func (t *runTeller) allWithSharedRounds() []rows.Row {
	timeline := t.run.Report.Timeline
	isRepeated := func(it sim.Item) bool { return it.Pos.Round > 0 || it.Move != nil && it.Move.Pos.Round > 0 }
	if !slices.ContainsFunc(timeline, isRepeated) {
		return t.all()
	}
	f := &roundFinder{runTeller: t, rounds: map[string]*round{}}
	for i := range timeline {
		f.takeItem(&timeline[i])
	}
	if !t.run.NoMachines {
		for _, x := range t.run.Report.Unheard {
			f.roundOf(x.Plan).needsRows = true
		}
	}
	f.share(f.series())
	f.sharePrompts()
	return append(f.table, t.unended()...)
}

func (f *roundFinder) roundOf(plan string) *round {
	if f.rounds[plan] == nil {
		f.rounds[plan] = &round{plan: plan}
	}
	return f.rounds[plan]
}

// takeItem adds the rows of an item. An item that the reader is not told of has none, and changes nothing.
func (f *roundFinder) takeItem(it *sim.Item) {
	for _, row := range f.item(it) {
		var plans []string
		for i := range row.Events {
			f.takeEventOf(&row, &row.Events[i])
			plans = append(plans, row.Events[i].Plan)
		}
		switch {
		case row.Kind == rows.Nodes && (it.Kind == sim.ItemRead || it.Kind == sim.ItemSnapshot || it.Kind == sim.ItemSkipped):
			f.prompts = append(f.prompts, promptRow{it, len(f.table), f.spell})
		case row.Kind == rows.Nodes:
			f.spell++
			if it.Entry != nil {
				f.roundOf(it.Entry.Move.Plan).needsRows = true
			}
			if it.Move != nil {
				f.roundOf(it.Move.Plan).needsRows = true
			}
		case row.Kind == rows.Move:
			plans = append(plans, it.Move.Plan)
			f.takeMoveOf(&row, it, plans)
		}
		f.table, f.plans = append(f.table, row), append(f.plans, plans)
	}
}

// takeMoveOf notes the move of the next row, which is about some plans.
func (f *roundFinder) takeMoveOf(row *rows.Row, it *sim.Item, plans []string) {
	m, r := it.Move, f.roundOf(it.Move.Plan)
	changesOthers := len(wording.Without(plans, []string{m.Plan})) > 0
	if changesOthers || row.Hint != "" || !isRoutine(m) || !f.isPunctual(it) {
		for _, plan := range plans {
			f.roundOf(plan).needsRows = true
		}
		return
	}
	if m.Verb == terms.VerbPropose {
		r.pos, r.spell = m.Pos, f.spell
	}
	r.moves = append(r.moves, roundMove{m, len(f.table)})
	step := m.Pos
	step.Round = 0
	r.course = append(r.course, fmt.Sprint(step, m.Verb, m.Capital, m.Fate.Is, m.Set, m.Drop))
}

// isRoutine reports whether a move is part of a vote, and its noun tells enough of it.
func isRoutine(m *sim.Played) bool {
	isOfVote := wording.MakesText(&m.Move) || m.IsAnswer() || m.Verb == terms.VerbCall || m.Verb == terms.VerbLift
	hasWeight := m.Fate.Is == sim.FateCounted || m.Verb == terms.VerbConsent // a second consent does no harm
	return isOfVote && hasWeight && m.If == nil && m.Outcome == "recorded"
}

// isPunctual reports whether a move got its result when it was due, as far as the reader is told.
func (f *roundFinder) isPunctual(it *sim.Item) bool {
	m := it.Move
	wasHindered := m.Fate.Stalled || it.CommittedAt != 0 || len(m.Via) > 0
	return it.Kind == sim.ItemMove && it.At == m.Fate.Due && (f.run.NoMachines || !wasHindered)
}

// takeEventOf notes an event of the next row.
func (f *roundFinder) takeEventOf(row *rows.Row, e *terms.Event) {
	r := f.roundOf(e.Plan)
	r.course = append(r.course, fmt.Sprint(e.Kind, e.Version, e.Stage))
	r.needsRows = r.needsRows || row.Due < row.Reached
	switch e.Kind {
	case terms.EventStageOpened, terms.EventVersion, terms.EventVetoKept, terms.EventVetoCleared, terms.EventJoined:
	case terms.EventStagePassed:
		if e.Tally != nil {
			silent := account.Who(f.Book.Closed(e).Answers, account.Answer.BySilence)
			r.silent = append(r.silent, wording.Without(silent, r.silent)...)
		}
	case terms.EventDecided:
		r.adoptedAt, r.yes = e.Time, row.Yes
	case terms.EventInForce:
		r.isInForce = true
	case terms.EventExpired:
		r.expiredAt, r.hasExpired = e.Time, true
		r.needsRows = r.needsRows || account.SuccessorIn(e) != ""
	default:
		r.needsRows = true
	}
}

// series returns the series of two or more consecutive rounds that went alike.
func (f *roundFinder) series() (all [][]*round) {
	var plain []*round
	for _, r := range f.rounds {
		if r.isInForce && !r.needsRows && r.pos.Line > 0 {
			slices.Sort(r.course) // random times change the order of the votes
			plain = append(plain, r)
		}
	}
	slices.SortFunc(plain, func(a, b *round) int {
		return cmp.Or(a.pos.Line-b.pos.Line, a.pos.Column-b.pos.Column, a.pos.Round-b.pos.Round)
	})
	for len(plain) > 0 {
		n := 1
		for n < len(plain) && plain[n].continues(plain[n-1]) {
			n++
		}
		if n > 1 {
			all = append(all, plain[:n])
		}
		plain = plain[n:]
	}
	return all
}

// continues reports whether a round is the next of the same step, with no row about nodes in between, and went alike.
func (r *round) continues(before *round) bool {
	next := before.pos
	next.Round++
	hasSameVote := r.yes == before.yes && slices.Equal(r.silent, before.silent)
	return r.pos == next && r.spell == before.spell && hasSameVote && slices.Equal(r.course, before.course)
}
