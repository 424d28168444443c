package stress

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

// The search is of the file as it is written. This file says what answers_wait would change in its result.

// LostAnswer is a fault that makes a change only because answers do not wait.
type LostAnswer struct {
	Kind    Kind           `json:"fault"`
	Capital string         `json:"capital"` // "" for Quorum and Partition
	From    terms.Instant  `json:"from"`
	For     terms.Duration `json:"for"`
	Change  Change         `json:"change"`
	Line    int            `json:"line,omitempty"` // of the step that then comes too early; 0 if none does, and policies only draw other delays

	move    *earlyMove // of that step; behind a pointer, so that LostAnswer is comparable
	finding *Finding   // the same fault
}

// earlyMove is a move that comes before what it answers.
type earlyMove struct {
	*terms.Move
	capitals []string // all that make it there too early
	refused  bool     // otherwise the move counts, such as for an older text
}

// compareWithWaiting sets WithoutWaiting and LostAnswer. It plays each finding once more, and searches nothing.
func (t *tester) compareWithWaiting(r *Result) error {
	if r.scenario.AnswersWait {
		return nil
	}
	play := func(faults ...faultfile.Fault) (*sim.Report, error) {
		waiting := *t.file.Scenario
		waiting.AnswersWait, waiting.Script = true, faultfile.Script(waiting.Script, faults...)
		return t.replays.Play(t.ctx, &waiting)
	}
	base, err := play()
	if err != nil {
		return err
	}
	r.WithoutWaiting = changesBetween(t.base, base)
	rest := slices.Concat(ofKind(r.Findings, Crash), ofKind(r.Findings, Isolate))
	for f := shortestOf(rest); f != nil; f = shortestOf(rest) {
		run, err := play(f.faults...)
		if err != nil {
			return err
		}
		if !slices.Contains(changesBetween(run, base), f.Changes[0]) {
			r.LostAnswer = r.lostAnswerOf(f)
			break
		}
		rest = slices.DeleteFunc(rest, func(x *Finding) bool { return x == f })
	}
	return nil
}

// ownLine returns the line of the user's file for a move in the file of a finding.
func (r *Result) ownLine(f *Finding, pos model.Position) int {
	moves := func(s *model.Scenario) []model.Step {
		return slices.DeleteFunc(slices.Clone(s.Script), func(x model.Step) bool { return x.Move == nil })
	}
	i := slices.IndexFunc(moves(f.run.file.Scenario), func(x model.Step) bool { return x.Pos == pos })
	return r.scenario.LineInFile(moves(r.scenario)[i].Pos.Line)
}

// lostAnswerOf returns a finding with the move that its fault makes too early.
func (r *Result) lostAnswerOf(f *Finding) *LostAnswer {
	lost := &LostAnswer{Kind: f.Kind, Capital: f.Capital, From: f.From, For: f.For, Change: f.Changes[0], finding: f}
	if early := lastEarly(f.run.Report, lost.Change.ID, f.From.Add(f.For)); early != nil {
		lost.Line = r.ownLine(f, early.Pos)
		if early.Stale { // the reason of the finding says what is late: the text
			return lost
		}
		lost.move = &earlyMove{Move: &early.Move, capitals: earlyWith(f.run.Report, early), refused: early.Code != ""}
	}
	return lost
}

// earlyWith returns the capitals whose moves of one step have come too early, with the same result.
func earlyWith(r *sim.Report, early *sim.Played) (capitals []string) {
	for _, it := range r.Timeline {
		isAlike := it.Kind == sim.ItemMove && it.Move.Early && it.Move.Pos == early.Pos && it.Move.Code == early.Code
		if isAlike && !slices.Contains(capitals, it.Move.Capital) {
			capitals = append(capitals, it.Move.Capital)
		}
	}
	return capitals
}

// lastEarly returns the move that the last minute of a fault has made too early, as far as a run shows
// it: the last early one up to the fault's end or, without that, the first one after it. A move on the plan goes first.
func lastEarly(r *sim.Report, plan string, end terms.Instant) (found *sim.Played) {
	var all, onPlan []*sim.Played
	for _, it := range r.Timeline {
		if it.Kind != sim.ItemMove || !it.Move.Early {
			continue
		}
		if all = append(all, it.Move); it.Move.Plan == plan {
			onPlan = append(onPlan, it.Move)
		}
	}
	if len(onPlan) > 0 {
		all = onPlan
	}
	for _, m := range all {
		if found == nil || m.First <= end {
			found = m
		}
	}
	return found
}
