package stress

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/faultfile"
)

// The search lets answers wait, so that no finding rests on a consent that came before its proposal.
// A file without answers_wait is another file, and a fault can do other harm to it. So it is searched
// again as it is written, for all that a text says outside its table.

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

// searchWritten fills in the result of the file as it is written. Its findings are only the elections and
// the shortest faults. The given targets have been searched with answers that wait.
func (t *tester) searchWritten(waiting []*search, r *Result, work *share) error {
	defer work.finish()
	if r.own == r {
		return nil
	}
	written, err := t.asWritten(r)
	if err != nil {
		return err
	}
	elections, err := written.otherLeaders(work.first(20))
	if err != nil {
		return err
	}
	written.file, t.fixesWinners = r.withOwnLines(written.file), t.fixesWinners || written.fixesWinners
	targets, _ := written.targets()
	parts := work.split(len(targets))
	err = inParallel(len(targets), func(i int) error {
		s := targets[i]
		if err := s.playThroughout(); err != nil {
			return err
		}
		s.onlyRaft = s.onlyRaft || s.twinIn(waiting).onlyRaft
		return s.tryStarts(parts[i])
	})
	if err != nil {
		return err
	}
	if err := r.own.addWeakest(elections, targets); err != nil {
		return err
	}
	for _, s := range targets {
		if r.noteThinning(s); s.harmlessThroughout {
			r.own.CanBeDown = append(r.own.CanBeDown, s.capital)
		}
	}
	r.NotTried.OtherWinners = r.NotTried.OtherWinners || written.drawn.Load()
	r.NotTried.Unrepeatable = r.NotTried.Unrepeatable || written.unrepeatable.Load()
	r.own.NotTried = r.NotTried
	r.markWaiting(waiting, targets)
	return r.findLostAnswer(waiting, written.byUrgency(targets))
}

// twinIn returns the search of the same target in another file, or an empty one.
func (s *search) twinIn(others []*search) *search {
	for _, x := range others {
		if x.kind == s.kind && x.capital == s.capital && slices.Equal(x.side, s.side) {
			return x
		}
	}
	return &search{}
}

// addWeakest confirms the candidates of some targets, the shortest first, until one of them makes a row.
func (r *Result) addWeakest(elections []*Finding, targets []*search) error {
	var lengths []terms.Duration
	for _, s := range targets {
		for _, x := range s.shortest {
			lengths = append(lengths, x.fault.For)
		}
	}
	slices.Sort(lengths)
	r.Findings = elections
	for _, length := range slices.Compact(lengths) {
		for _, s := range targets {
			s.alone = findingsOf(targets)
			due := slices.DeleteFunc(slices.Clone(s.shortest), func(x candidate) bool { return x.fault.For != length })
			confirmed, err := s.confirm(due, newShare(nil))
			if err != nil {
				return err
			}
			if !confirmed {
				s.unrepeatable.Store(true)
			}
		}
		r.Findings = slices.Concat(elections, findingsOf(targets))
		if slices.SortStableFunc(r.Findings, worstFirst); r.weakest() != nil {
			break
		}
	}
	return nil
}

// markWaiting marks the findings that the search of the file as it is written has not made, too.
func (r *Result) markWaiting(waiting, written []*search) {
	for _, f := range r.Findings {
		f.needsWaiting = f.isElection() && !slices.ContainsFunc(r.own.Findings, func(g *Finding) bool {
			return f.hasTargetOf(g) && f.isLike(g)
		})
	}
	for _, s := range waiting {
		for _, x := range s.shortest {
			isShared := slices.ContainsFunc(s.twinIn(written).shortest, func(y candidate) bool {
				return x.change == y.change && x.fault.At == y.fault.At && x.fault.For == y.fault.For && x.upTo == y.upTo
			})
			for _, f := range s.findings {
				f.needsWaiting = f.needsWaiting || !isShared && slices.Contains(f.Changes, x.change)
			}
		}
	}
}

// findLostAnswer sets LostAnswer to the shortest of all crashes and isolations.
func (r *Result) findLostAnswer(waiting, written []*search) error {
	for _, s := range written {
		if s.kind != Crash && s.kind != Isolate {
			continue
		}
		f, err := s.shortestBeside(s.twinIn(waiting).findings, r.LostAnswer)
		if err != nil {
			return err
		}
		if f != nil {
			r.LostAnswer = lostAnswerOf(f)
		}
	}
	return nil
}

// noteThinning owns up to a search that tried only some of its moments.
func (r *Result) noteThinning(s *search) {
	if s.thinned && !slices.Contains(r.NotTried.SomeMoments, s.kind) {
		r.NotTried.SomeMoments = append(r.NotTried.SomeMoments, s.kind)
	}
}

// asWritten returns a tester for a file whose answers wait only if those of the user's file do.
func (t *tester) asWritten(r *Result) (*tester, error) {
	written := &tester{Options: t.Options, ctx: t.ctx, file: r.withOwnLines(t.fixed), base: r.written,
		limit: t.limit, longest: t.longest}
	return written, written.prepareReplays()
}

// withOwnLines returns a file whose moves have their lines in the user's file.
func (r *Result) withOwnLines(file *faultfile.File) *faultfile.File {
	s := *file.Scenario
	s.Added, s.Script = r.scenario.Added, slices.Clone(s.Script)
	moves := slices.DeleteFunc(slices.Clone(r.scenario.Script), func(x scenarios.Step) bool { return x.Move == nil })
	for i := range s.Script {
		if s.Script[i].Move != nil {
			s.Script[i].Pos, moves = moves[0].Pos, moves[1:]
		}
	}
	return &faultfile.File{Text: file.Text, Scenario: &s}
}

// shortestBeside returns the shortest candidate that real Raft confirms, with a change that no finding has
// already. It returns nil if there is none, or none that is shorter than a known fault, which can be nil.
func (s *search) shortestBeside(findings []*Finding, known *LostAnswer) (*Finding, error) {
	for _, x := range s.shortest {
		if known != nil && x.fault.For >= known.For {
			break
		}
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
