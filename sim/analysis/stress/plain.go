package stress

import (
	"cmp"
	"errors"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

// The plain search has the starts and lengths of the full one, in another order. First it leaves out all that is longer than
// the shortest harmful fault so far. Then it tries the rest, as far as its budget goes. It plays one run after the other.

// findPlainly is like find, for [Options.Plain]. The result can have suspects.
func (t *tester) findPlainly(r *Result, work *share) error {
	t.budget.allow(t.forShortest / 3)
	if err := t.findElections(r, work.first(10)); err != nil {
		return err
	}
	elections := slices.Clone(r.Findings)
	var targets []*search
	targets, r.NotTried.Capitals = t.targets()
	defer t.noteLimits(r, targets)
	inOrder := t.byUrgency(targets)
	for isSettled := false; !isSettled; {
		t.bound = t.boundOf(elections, targets)
		if err := t.searchShortest(inOrder, work.first(2)); err != nil {
			return err
		}
		if err := t.gather(r, elections, targets); err != nil {
			return err
		}
		var err error
		if isSettled, err = t.confirmFirst(r); err != nil {
			return err
		}
	}
	if r.chooseFirst() == nil {
		return t.findUnbound(targets)
	}
	return t.findOthers(r, elections, targets, work)
}

// unbounded is the bound of a search for the shortest fault that has found none.
const unbounded terms.Duration = 1 << 50

// boundOf returns the length of the shortest fault that is known to do harm.
func (t *tester) boundOf(elections []*Finding, targets []*search) terms.Duration {
	bound := unbounded
	for _, f := range elections {
		if f.Kind != Draw || !f.OnlyHorizon { // see chooseFirst
			bound = min(bound, max(f.For, t.precision()))
		}
	}
	for _, s := range targets {
		for _, x := range s.shortest {
			bound = min(bound, x.fault.For)
		}
	}
	return bound
}

// isBeaten reports whether the faults above a length need not be tried.
func (t *tester) isBeaten(length terms.Duration) bool { return t.bound != 0 && length >= t.bound }

// searchShortest searches the targets up to the bound. Those that need Raft come last, and are skimmed before they are searched.
func (t *tester) searchShortest(targets []*search, work *share) error {
	defer work.finish()
	var cheap, costly []*search
	for _, s := range targets {
		if _, onRaft := s.chosenStarts(); onRaft {
			costly = append(costly, s)
		} else {
			cheap = append(cheap, s)
		}
	}
	t.budget.allow(t.forShortest - t.budget.used)
	if err := t.searchEach(cheap, (*search).tryStarts, work.first(2)); err != nil {
		return err
	}
	for _, atOwnMoves := range []bool{true, false} {
		skim := func(s *search, _ *share) error {
			t.allowForShortest()
			return s.skim(atOwnMoves)
		}
		if err := t.searchEach(costly, skim, work.first(3)); err != nil {
			return err
		}
	}
	t.allowForShortest()
	return t.searchEach(costly, (*search).tryStarts, work)
}

// allowForShortest sets the budget. Until a harmful fault is known, it has some runs for each capital, however slow they are.
func (t *tester) allowForShortest() {
	total := t.forShortest
	if t.bound == unbounded {
		total = max(total, runsOfCapital*len(t.base.Scenario.Parties)*workOf(t.base))
	}
	t.budget.allow(total - t.budget.used)
}

// searchEach searches some targets in one way, and marks those that the budget leaves unfinished.
func (t *tester) searchEach(targets []*search, try func(*search, *share) error, work *share) error {
	t.ofTwins.Clear()
	parts := work.split(len(targets))
	for i, s := range targets {
		err := errSpent
		if t.failed.Store(nil); !t.budget.stopsModel() {
			err = try(s, parts[i])
		}
		if s.unfinished = errors.Is(err, errSpent); unlessSpent(err) != nil {
			return err
		}
		parts[i].finish()
	}
	return nil
}

// skim plays one fault, as long as the bound, from each start at which the target moves, or from each other.
// It misses harm that only a shorter fault does.
func (s *search) skim(atOwnMoves bool) error {
	starts, _ := s.chosenStarts()
	isOwn := func(it *sim.Item) bool { return it.Kind == sim.ItemMove && s.hits(it.Capital) }
	own := s.moments(s.base, isOwn)
	for _, start := range starts {
		if slices.Contains(own, start) != atOwnMoves {
			continue
		}
		f, _ := s.fault(start)
		if err := s.shortenIfHarmful(f.Lasting(min(f.For, s.bound))); err != nil {
			return err
		}
	}
	return nil
}

// shortenIfHarmful plays a fault and, if it changes an outcome, bisects it and lowers the bound.
func (s *search) shortenIfHarmful(f faultfile.Fault) error {
	run, _, err := s.play(f)
	if err != nil || len(s.changesIn(run)) == 0 {
		return err
	}
	own := &sampler{search: *s, part: s.whole(), sampled: map[terms.Duration]sample{}}
	shortest := own.sampleOf(f, run)
	harms := func(length terms.Duration) (bool, error) {
		if length == 0 {
			return false, nil
		}
		found, err := own.sample(f.Lasting(length))
		if len(found.changes) > 0 {
			shortest = found
		}
		return len(found.changes) > 0, err
	}
	// Harm mostly begins at one of the usual lengths, which are far fewer than the minutes.
	usual := append([]terms.Duration{0}, s.lengths(f, run)...)
	_, err = faultfile.Shortest(terms.Duration(len(usual)-1), 1, func(i terms.Duration) (bool, error) { return harms(usual[i]) })
	if err == nil {
		_, err = faultfile.Shortest(shortest.length, s.precision(), harms)
	}
	s.note(f, []sample{shortest})
	s.bound = min(s.bound, shortest.length)
	return err
}

// findOthers searches the longer faults of the targets whose shorter ones are known, and has Raft confirm those that the text names.
func (t *tester) findOthers(r *Result, elections []*Finding, targets []*search, work *share) error {
	first := r.chooseFirst()
	isShortest := first.For <= t.bound // otherwise the fault that set the bound was no finding
	finished := slices.DeleteFunc(t.byUrgency(targets), func(s *search) bool { return s.unfinished })
	t.bound, t.budget.ofModel = 0, t.limit.ofModel
	t.budget.allow(t.forOthers)
	if err := t.searchEach(finished, (*search).tryStarts, work); err != nil {
		return err
	}
	for _, s := range finished {
		r.mayHaveMore = r.mayHaveMore || s.unfinished
		s.unfinished = s.unfinished && !isShortest
	}
	if err := t.gather(r, elections, targets); err != nil {
		return err
	}
	return t.confirmNamed(r)
}

// findUnbound looks for the exception that the text makes if there is no finding: see [Result.UnboundIfDown].
func (t *tester) findUnbound(targets []*search) error {
	if !t.file.Scenario.RunsOn { // see canDoWithout
		return nil
	}
	t.budget.ofModel = t.limit.ofModel
	t.budget.allow(t.forOthers)
	for _, s := range targets {
		err := errSpent
		if s.kind != Crash || !t.budget.isOut() {
			err = s.playThroughout()
		}
		if s.unfinished = s.unfinished || errors.Is(err, errSpent); unlessSpent(err) != nil {
			return err
		}
	}
	return nil
}

// beginPlainly puts the rest of the search on the budget of [Options.Plain].
func (t *tester) beginPlainly() {
	t.forShortest = cmp.Or(t.forShortest, workForShortest)
	t.forOthers, t.budget.ofStart = cmp.Or(t.forOthers, workForOthers), workOfStart
	t.Play, t.cores = t.budget.charge(t.Play), make(cores, 1)
}
