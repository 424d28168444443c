package contrast

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/internal/deadline"
)

// This file reads the facts of one run.

// run is one of the two runs.
type run struct {
	*sim.Report
	known     *account.Run
	outcome   *account.Plan
	outcomeOf func(plan string) *account.Plan
	stepsOn   map[string][]int         // the steps with moves, by plan
	stepsAt   map[model.Position][]int // the same, by position
	moves     []*move
	deadlines []terms.Event // what happened because time passed, and not because of a move
	triggers  map[int]*move // by the index of the step that the move triggers
}

// move is a move of one run.
type move struct {
	*sim.Played
	order   int          // in its run
	step    int          // in the script; -1 for the move of a policy
	version int          // of its plan, when it was committed
	stage   string       // that was open when it was committed; "" unless it counts in a vote
	closing *terms.Event // the last event that it had to come before, and did not
	pair    *pair

	lateCommit   terms.Instant // when a text was committed, if that was after the time of its entry; otherwise 0
	lateFraction model.Millis
}

func read(r *sim.Report) *run {
	x := &run{Report: r, known: account.RunOf(r.Scenario, r), outcomeOf: account.ReadRecord(r), triggers: map[int]*move{}}
	x.stepsOn, x.stepsAt = map[string][]int{}, map[model.Position][]int{}
	for i := range r.Scenario.Script {
		s := &r.Scenario.Script[i]
		if s.Move != nil {
			x.stepsOn[s.Move.Plan] = append(x.stepsOn[s.Move.Plan], i)
			x.stepsAt[s.Pos] = append(x.stepsAt[s.Pos], i)
		}
	}
	for i := range r.Record {
		e := &r.Record[i]
		before, _ := e.SplitEvents()
		if e.Move.Verb == terms.VerbClock {
			before = e.Result.Events
		}
		for _, event := range before {
			endsForRival := event.Kind == terms.EventDecided && event.Detail == string(terms.Withdrawn) // the deadline was the rival's
			if !endsForRival {
				x.deadlines = append(x.deadlines, event)
			}
		}
	}
	versions := map[string]int{}
	var events []terms.Event
	for i := range r.Timeline {
		it := &r.Timeline[i]
		events = append(events, it.Events...) // after a lost quorum, a deadline is in the item of the next move
		if it.Kind == sim.ItemMove && it.Move.Code == "" && makesText(&it.Move.Move) {
			versions[it.Move.Plan]++
		}
		if it.Kind == sim.ItemMove || it.Kind == sim.ItemWaiting && !it.Move.Fate.HasEnded() {
			x.add(it, versions[it.Move.Plan], events)
		}
	}
	x.addStages()
	return x
}

// addStages gives each answer that counts the stage in which the record has it.
func (r *run) addStages() {
	type number struct {
		capital string
		n       uint64
	}
	open, stages := map[string]string{}, map[number]string{} // open is by plan
	take := func(events []terms.Event) {
		for _, e := range events {
			if e.Kind == terms.EventStageOpened {
				open[e.Plan] = e.Stage
			}
		}
	}
	for i := range r.Record {
		e := &r.Record[i]
		before, after := e.SplitEvents()
		take(before)
		stages[number{e.Move.Capital, e.Move.Number}] = open[e.Move.Plan]
		take(after)
	}
	for _, m := range r.moves {
		if m.IsAnswer() && m.state() == Counted {
			m.stage = stages[number{m.Capital, m.Number}]
		}
	}
}

func (r *run) add(it *sim.Item, version int, events []terms.Event) {
	played := it.Move
	m := &move{Played: played, order: len(r.moves), step: r.stepOf(played), version: version}
	if m.Fate.HasEnded() {
		m.closing = closingOf(played, events)
	}
	if makesText(&m.Move) && m.state() == Counted {
		m.lateCommit, m.lateFraction = it.CommittedAt, it.CommittedFraction
	}
	for _, step := range m.SetsOff {
		r.triggers[step] = m
	}
	r.moves = append(r.moves, m)
}

// closingOf returns the event that a move came too late for, or nil.
func closingOf(m *sim.Played, events []terms.Event) *terms.Event {
	isNoClosing := func(e terms.Event) bool { return e.Kind == terms.EventVersion || e.Plan != m.Plan }
	if missed := slices.DeleteFunc(slices.Clone(m.Fate.Missed), isNoClosing); len(missed) > 0 {
		return &missed[0]
	}
	isRenewal := func(e terms.Event) bool {
		return e.Kind == terms.EventExtended && e.Plan == m.Plan && e.Time >= m.Fate.Made
	}
	if m.Late {
		i := slices.IndexFunc(events, isRenewal)
		if i >= 0 {
			return new(events[i])
		}
	}
	if m.Code != terms.RefusedState && !m.Fate.AfterVote {
		return nil
	}
	for i := len(events) - 1; i >= 0; i-- {
		e := &events[i]
		if e.Plan == m.Plan && e.Kind == terms.EventStageOpened { // the plan is open again
			return nil
		}
		isEnd := e.Plan == m.Plan && (e.Kind == terms.EventDecided || !m.Fate.AfterVote && isUnderAgreement(&m.Move))
		if isEnd && deadline.Missed(&m.Move, e.Time, events[i:i+1]) != nil {
			return new(*e)
		}
	}
	return nil
}

// stepOf returns the index of the step that made a move, or -1. Steps that a change adds all have the same position.
func (r *run) stepOf(m *sim.Played) int {
	if m.Policy {
		return -1
	}
	for _, i := range r.stepsAt[m.Pos] {
		s := &r.Scenario.Script[i]
		hasVerb := s.Move.Verb == m.Verb || s.Others != nil && s.Others.Verb == m.Verb
		if hasVerb && slices.Contains(s.By, m.Capital) {
			return i
		}
	}
	return -1
}

func (r *run) isDeadline(e *terms.Event) bool {
	return slices.ContainsFunc(r.deadlines, func(d terms.Event) bool { return d.Time == e.Time && d.Kind == e.Kind && d.Plan == e.Plan })
}

// lastDeadline returns the last deadline that closed a vote on a plan, or nil.
func (r *run) lastDeadline(plan string) *terms.Event {
	for i, e := range slices.Backward(r.deadlines) {
		if e.Plan == plan && (e.Kind == terms.EventDecided || e.Kind == terms.EventStagePassed) {
			return &r.deadlines[i]
		}
	}
	return nil
}

// dropped returns the item of a policy's move like m that was due while its node was stopped, after a time, or nil.
func (r *run) dropped(m *move, after terms.Instant) *sim.Item {
	i := slices.IndexFunc(r.Timeline, func(it sim.Item) bool {
		if it.Kind != sim.ItemDropped || it.At < after {
			return false
		}
		return it.Move.Capital == m.Capital && it.Move.Plan == m.Plan && (it.Move.Verb == m.Verb || it.Move.Verb == "")
	})
	if i < 0 {
		return nil
	}
	return &r.Timeline[i]
}

// opened returns when a version of a plan was committed. It reports false if the run lacks that version.
func (r *run) opened(plan string, version int) (terms.Instant, bool) {
	for _, m := range r.moves {
		if m.Plan == plan && m.version == version && makesText(&m.Move) && m.state() == Counted {
			return m.at(), true
		}
	}
	return 0, false
}

// unheard returns how the node of a capital missed the text that was committed at a time, or nil.
func (r *run) unheard(m *move, opened terms.Instant) *sim.Unheard {
	i := slices.IndexFunc(r.Unheard, func(u sim.Unheard) bool { return u.Capital == m.Capital && u.Plan == m.Plan && u.Opened == opened })
	if i < 0 {
		return nil
	}
	return &r.Unheard[i]
}

// hasFault reports whether the run has played a fault of another run.
func (r *run) hasFault(f *account.Failure, in *run) bool {
	return slices.ContainsFunc(r.known.Failures(), func(own *account.Failure) bool {
		a, b := r.faultStep(own), in.faultStep(f)
		return a != nil && b != nil && a.Text == b.Text && hasSameTime(a, b)
	})
}

func (r *run) faultStep(f *account.Failure) *model.Step {
	script := r.Scenario.Script
	i := slices.IndexFunc(script, func(s model.Step) bool { return s.Fault != nil && s.Pos == f.Pos })
	if i < 0 {
		return nil
	}
	return &script[i]
}

// state accepts nil, for a move that the run lacks.
func (m *move) state() State {
	switch {
	case m == nil || m.Fate.Is == sim.FateNotMade:
		return NotMade
	case !m.Fate.HasEnded():
		return Uncommitted
	case m.Fate.Is == sim.FateVoid:
		return Refused
	case m.Fate.AfterVote:
		return AfterVote
	}
	return Counted
}

func (m *move) at() terms.Instant {
	switch {
	case m == nil:
		return 0
	case m.Fate.HasEnded():
		return m.Fate.Ended
	}
	return m.Fate.Due
}

// committedAt is like at, except for a text that waited in a log. Nobody could answer that text before its commit.
func (m *move) committedAt() terms.Instant {
	if m != nil && m.lateCommit != 0 {
		return m.lateCommit
	}
	return m.at()
}

// fraction returns the fraction of a second that committedAt leaves out.
func (m *move) fraction() model.Millis {
	switch {
	case m == nil:
		return 0
	case m.lateCommit != 0:
		return m.lateFraction
	case m.Fate.HasEnded():
		return m.Fate.EndedFraction
	}
	return m.Fate.DueFraction
}

func (m *move) isStalled() bool { return m != nil && (m.Fate.Stalled || m.lateCommit != 0) }

// delaying returns the faults that held up a move until its commit.
func (r *run) delaying(m *move) []*account.Failure {
	played := *m.Played
	played.Fate.Ended = cmp.Or(m.lateCommit, played.Fate.Ended)
	return r.known.Delaying(&played)
}

// deadlineBeforeCommit returns the deadline that ended the vote on a text while the text waited in a log, or nil.
func (r *run) deadlineBeforeCommit(m *move) *terms.Event {
	for i := range r.deadlines {
		e := &r.deadlines[i]
		endsVote := e.Kind == terms.EventDecided && e.Plan == m.Plan
		if endsVote && m.at() < e.Time && e.Time < m.committedAt() {
			return e
		}
	}
	return nil
}

// answered returns the version that a move counts for, or 0 if it is no such answer.
func (m *move) answered() int {
	isBinding := m.state() == AfterVote && m.Verb == terms.VerbConsent
	if (m.state() == Counted || isBinding) && m.IsAnswer() {
		return m.version
	}
	return 0
}

func makesText(m *terms.Move) bool { return m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend }

func isUnderAgreement(m *terms.Move) bool {
	isOfAgreement := m.Verb == terms.VerbExtend && !m.ExtendsVote() || m.Verb == terms.VerbDenounce || m.Verb == terms.VerbReport
	return isOfAgreement || m.Step != "" || m.Incident != ""
}
