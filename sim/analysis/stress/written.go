package stress

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/faultfile"
)

// The search lets answers wait, so that no finding rests on a consent that came before its proposal.
// A file without answers_wait is another file, and a fault can do other harm to it. So the targets
// that made an answer wait are searched again, in the file as it is written.

// LostAnswer is a fault that makes a change only because answers do not wait.
type LostAnswer struct {
	Kind    Kind           `json:"fault"`
	Capital string         `json:"capital"` // "" for Quorum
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

// findLostAnswer sets the result's LostAnswer to the shortest of all crashes and isolations.
func (t *tester) findLostAnswer(targets []*search, r *Result, work *share) error {
	defer work.finish()
	if r.scenario.AnswersWait {
		return nil
	}
	written, err := t.asWritten(r, t.file)
	if err != nil {
		return err
	}
	targets = slices.DeleteFunc(t.byUrgency(targets), func(s *search) bool {
		return !s.holdsUpOthers || s.kind != Crash && s.kind != Isolate
	})
	for i, waiting := range targets {
		s := &search{tester: written, kind: waiting.kind, capital: waiting.capital, onlyRaft: waiting.onlyRaft}
		f, err := s.shortestBeside(waiting.findings, work.first(len(targets)-i))
		if err != nil {
			return err
		}
		if r.noteThinning(s); f == nil {
			continue
		}
		r.LostAnswer = lostAnswerOf(f)
		if f.For == terms.Minute {
			break
		}
		written.longest = f.For - terms.Minute
	}
	return nil
}

// noteThinning owns up to a search that tried only some of its moments.
func (r *Result) noteThinning(s *search) {
	if s.thinned && !slices.Contains(r.NotTried.SomeMoments, s.kind) {
		r.NotTried.SomeMoments = append(r.NotTried.SomeMoments, s.kind)
	}
}

// asWritten returns a tester for a file whose answers wait only if those of the user's file do. Its
// moves have their lines in the user's file.
func (t *tester) asWritten(r *Result, file *faultfile.File) (*tester, error) {
	s := *file.Scenario
	s.AnswersWait, s.Added, s.Script = r.scenario.AnswersWait, r.scenario.Added, slices.Clone(s.Script)
	moves := slices.DeleteFunc(slices.Clone(r.scenario.Script), func(x scenarios.Step) bool { return x.Move == nil })
	for i := range s.Script {
		if s.Script[i].Move != nil {
			s.Script[i].Pos, moves = moves[0].Pos, moves[1:]
		}
	}
	written := &tester{Options: t.Options, ctx: t.ctx, file: &faultfile.File{Scenario: &s}, base: r.written, limit: t.limit, longest: t.longest}
	return written, written.prepareReplays()
}

// shortestBeside returns the target's shortest fault that real Raft confirms, with a change that no finding
// has already. It returns nil if there is none.
func (s *search) shortestBeside(findings []*Finding, work *share) (*Finding, error) {
	if err := s.tryStarts(work); err != nil {
		return nil, err
	}
	s.sortCandidates()
	for _, x := range s.shortest {
		isKnown := func(f *Finding) bool { return f.For <= x.fault.For && slices.Contains(f.Changes, x.change) }
		if slices.ContainsFunc(findings, isKnown) {
			continue
		}
		run, err := s.tryUnwritten(x.fault)
		if err != nil {
			return nil, err
		}
		if slices.Contains(s.changesIn(run.Report), x.change) {
			return s.finding(run, []Change{x.change}, x.fault), nil
		}
	}
	return nil, nil
}

// lostAnswerOf returns a finding in the file as it is written, with the move that its fault makes too early.
func lostAnswerOf(f *Finding) *LostAnswer {
	lost := &LostAnswer{Kind: f.Kind, Capital: f.Capital, From: f.From, For: f.For, Change: f.Changes[0], finding: f}
	if early := lastEarly(f.run.Report, lost.Change.ID, f.From.Add(f.For)); early != nil {
		lost.Line = f.run.Scenario.LineInFile(early.Pos.Line)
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
