package stress

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/faultfile"
)

// search finds, for one target, the shortest fault that makes each change.
type search struct {
	*tester
	kind    Kind
	capital string // "" for Quorum

	onlyRaft bool // the runs without messages have been wrong about this target
	shortest []candidate

	findings           []*Finding
	harmlessThroughout bool
	restarted          bool // a step of the file ends its crash, so it cannot be down throughout
	thinned            bool // only some of its moments were tried
}

// candidate is the shortest fault so far that makes a change.
type candidate struct {
	change Change
	fault  faultfile.Fault
	upTo   terms.Duration // from the same start, a fault that is a minute longer than this does not make the change; 0: all do
}

// run fills in the findings.
func (s *search) run() error {
	if err := s.playThroughout(); err != nil {
		return err
	}
	for {
		if err := s.tryStarts(); err != nil {
			return err
		}
		confirmed, err := s.confirm()
		if err != nil || confirmed {
			return err
		}
		if s.onlyRaft {
			s.unrepeatable.Store(true)
			return nil
		}
		s.onlyRaft, s.shortest, s.findings = true, nil, nil
	}
}

// playThroughout plays the fault from the start to the end, on real Raft.
func (s *search) playThroughout() error {
	f, possible := s.fault(0)
	if !possible {
		return nil
	}
	run, err := s.try(f)
	if err != nil {
		return err
	}
	changes, modelled := s.changesIn(run.Report), s.modelled(f)
	s.onlyRaft = modelled != nil && !slices.Equal(changes, s.changesIn(modelled))
	s.restarted = s.kind == Crash && slices.ContainsFunc(run.Timeline, func(it sim.Item) bool {
		return it.Kind == sim.ItemFault && it.Fault.Kind == scenarios.FaultRestart && slices.Contains(it.Fault.Capitals, s.capital)
	})
	if s.harmlessThroughout = len(changes) == 0 && !s.restarted; s.harmlessThroughout && s.kind == Crash && modelled == nil {
		matters, err := s.winnerMatters(run, f, func(r *sim.Report) bool { return len(s.changesIn(r)) == 0 })
		s.harmlessThroughout = !matters
		return err
	}
	return nil
}

// tryStarts tries the target's fault at each moment at which it can begin to matter.
func (s *search) tryStarts() error {
	likely, others := s.starts()
	starts := slices.Concat(likely, others)
	if len(starts) == 0 {
		return nil
	}
	runs := s.limit.without
	if first, _ := s.fault(starts[0]); s.onlyRaft || s.modelled(first) == nil {
		runs = s.limit.onRaft
	}
	n, _ := shape(runs, len(starts))
	likely = s.spread(likely, n)
	starts = slices.Concat(likely, s.spread(others, n-len(likely)))
	slices.Sort(starts)
	for _, start := range starts {
		f, _ := s.fault(start)
		if err := s.tryLengths(f, len(starts)); err != nil {
			return err
		}
	}
	return nil
}

// sample is what a fault of some length changes.
type sample struct {
	length  terms.Duration
	changes []Change
}

// tryLengths tries a fault, which is as long as it can be, with all lengths that can matter.
func (s *search) tryLengths(f faultfile.Fault, starts int) error {
	longest, onRaft, err := s.play(f)
	// A policy can be silent because of the file's own faults. A short delay may then let it speak, unlike a long one.
	shortCanMatter := hasFaults(s.file.Scenario) && (s.kind == Quorum || s.policy() != nil)
	if err != nil || !shortCanMatter && sameRecord(longest.Record, s.base.Record) {
		return err
	}
	runs := s.limit.without
	if onRaft {
		runs = s.limit.onRaft
	}
	_, n := shape(runs, starts)
	samples := []sample{{}}
	for _, length := range s.spread(s.lengths(f, longest), n) {
		next, err := s.sample(f.Lasting(length))
		if err == nil {
			samples, err = s.bisect(f, samples, next)
		}
		if err != nil {
			return err
		}
	}
	s.note(f, samples)
	return nil
}

// note keeps each change in some samples, which are in order, if no shorter fault is known for it.
func (s *search) note(f faultfile.Fault, samples []sample) {
	for i, first := range samples {
		for _, c := range first.changes {
			known := slices.IndexFunc(s.shortest, func(x candidate) bool { return x.change == c })
			if known >= 0 && s.shortest[known].fault.For <= first.length {
				continue
			}
			found := candidate{change: c, fault: f.Lasting(first.length)}
			if n := slices.IndexFunc(samples[i:], func(x sample) bool { return !slices.Contains(x.changes, c) }); n > 0 {
				found.upTo = samples[i+n-1].length
			}
			if known < 0 {
				s.shortest = append(s.shortest, found)
			} else {
				s.shortest[known] = found
			}
		}
	}
}

// lengths returns the lengths with which a fault ends just in time for a moment of its longest run, or
// just too late. What the fault has delayed can also miss a later moment, so the lengths in between double.
func (s *search) lengths(f faultfile.Fault, longest *sim.Report) []terms.Duration {
	all := []terms.Duration{terms.Minute, f.For - terms.Minute, f.For}
	for _, at := range s.moments(longest, func(*sim.Item) bool { return true }) {
		inTime := (at - f.At) / terms.Minute * terms.Minute
		all = append(all, inTime, inTime+terms.Minute)
	}
	for length := 3 * terms.Hour; length < f.For; length *= 2 {
		all = append(all, length)
	}
	all = slices.DeleteFunc(all, func(length terms.Duration) bool { return length <= 0 || length > f.For })
	slices.Sort(all)
	return slices.Compact(all)
}

// bisect adds a longer sample to some, and before it as many as fix each change of outcome to the minute.
func (s *search) bisect(f faultfile.Fault, samples []sample, long sample) ([]sample, error) {
	for {
		short := samples[len(samples)-1]
		half := (long.length - short.length) / (2 * terms.Minute) * terms.Minute
		if half == 0 || slices.Equal(short.changes, long.changes) {
			return append(samples, long), nil
		}
		middle, err := s.sample(f.Lasting(short.length + half))
		if err == nil {
			samples, err = s.bisect(f, samples, middle)
		}
		if err != nil {
			return nil, err
		}
	}
}

func (s *search) sample(f faultfile.Fault) (sample, error) {
	r, _, err := s.play(f)
	if err != nil {
		return sample{}, err
	}
	return sample{f.For, s.changesIn(r)}, nil
}

// play plays the file with a fault, as quickly as possible.
func (s *search) play(f faultfile.Fault) (r *sim.Report, onRaft bool, err error) {
	if err := s.ctx.Err(); err != nil {
		return nil, false, err
	}
	if !s.onlyRaft {
		if r := s.modelled(f); r != nil {
			return r, false, nil
		}
	}
	variant := *s.file.Scenario
	variant.Script = faultfile.Script(variant.Script, f)
	if r, err = s.onRaft(&variant); err == nil && len(s.drawsIn(r, variant.Script)) > len(s.drawsIn(s.base, s.file.Scenario.Script)) {
		s.drawn.Store(true)
	}
	return r, true, err
}

// sameRecord reports whether the capitals made the same moves at the same times.
func sameRecord(a, b []terms.Entry) bool {
	return slices.EqualFunc(a, b, func(x, y terms.Entry) bool {
		m, n := &x.Move, &y.Move
		sameMaker := m.Capital == n.Capital || m.Verb.HasNoCapital()
		return sameMaker && m.Verb == n.Verb && m.Plan == n.Plan && m.Time == n.Time && x.Result.Code == y.Result.Code
	})
}
