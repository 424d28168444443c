package stress

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/faultfile"
)

// confirm turns the candidates into findings, by playing their files on real Raft. It returns false if
// one of them does not make its change there.
func (s *search) confirm() (confirmed bool, err error) {
	place := func(x candidate) int {
		return slices.IndexFunc(s.file.Scenario.Plans, func(p scenarios.Plan) bool { return p.ID == x.change.ID })
	}
	slices.SortStableFunc(s.shortest, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(a.fault.For, b.fault.For), cmp.Compare(a.fault.At, b.fault.At), place(a)-place(b))
	})
	confirmed = true
	for rest := s.shortest; len(rest) > 0; {
		f := rest[0].fault
		var changes []Change
		var upTo terms.Duration
		for ; len(rest) > 0 && rest[0].fault.At == f.At && rest[0].fault.For == f.For; rest = rest[1:] {
			changes = append(changes, rest[0].change)
			if own := rest[0].upTo; own != 0 {
				upTo = min(own, cmp.Or(upTo, own))
			}
		}
		ok, err := s.addFinding(f, changes, upTo)
		if err != nil {
			return false, err
		}
		confirmed = confirmed && ok
	}
	return confirmed, nil
}

// addFinding adds a fault as a finding, if its file makes the changes.
func (s *search) addFinding(f faultfile.Fault, changes []Change, upTo terms.Duration) (confirmed bool, err error) {
	shows := func(r *sim.Report) bool {
		seen := s.changesIn(r)
		return !slices.ContainsFunc(changes, func(c Change) bool { return !slices.Contains(seen, c) })
	}
	run, err := s.try(f)
	if err != nil || !shows(run.Report) {
		return false, err
	}
	winners, err := s.neededWinners(run, f, shows)
	if err != nil {
		return false, err
	}
	faults, run, err := s.shorten(run, append([]faultfile.Fault{f}, winners...), shows)
	if err != nil || faults[0].For == 0 { // then it shows without the fault, too
		return false, err
	}
	found := newFinding(s.kind, run, changes, faults...)
	if found.Capital = s.capital; s.kind == Cut {
		found.Leader = f.Capitals[0]
	}
	for _, x := range winners {
		if x.Capitals[0] != found.Leader { // the sentence of a cut names the leader already
			found.Elected = append(found.Elected, x.Capitals[0])
		}
	}
	found.UpTo = upTo
	found.needsOnlyElection = len(winners) > 0 && len(faults) == 1
	s.findings = append(s.findings, found)
	return true, nil
}

// neededWinners returns a timeout for each winner of an election in a run, if a change depends on them.
func (s *search) neededWinners(run trial, f faultfile.Fault, shows func(*sim.Report) bool) ([]faultfile.Fault, error) {
	draws := s.drawsIn(run.Report, run.file.Scenario.Script)
	if !s.onlyRaft && s.modelled(f) != nil { // only the leader whose line is cut matters
		return slices.DeleteFunc(draws, func(x faultfile.Fault) bool { return s.kind != Cut || x.At > f.At || x.Capitals[0] != f.Capitals[0] }), nil
	}
	if matters, err := s.winnerMatters(run, f, shows); err != nil || !matters {
		return nil, err
	}
	return draws, nil
}

// shorten makes the first of some faults as short as a test allows, and returns them with their run.
// The others are timeouts. They go if the test then needs no fault, or fails: the seed elects the same.
// The given run is that of the first fault alone.
func (s *search) shorten(run trial, faults []faultfile.Fault, test func(*sim.Report) bool) ([]faultfile.Fault, trial, error) {
	var shortest trial
	holds := func(length terms.Duration) (bool, error) {
		other, err := s.try(append([]faultfile.Fault{faults[0].Lasting(length)}, faults[1:]...)...)
		if err != nil || !test(other.Report) {
			return false, err
		}
		shortest = other
		return true, nil
	}
	if len(faults) == 1 {
		shortest = run
	} else if ok, err := holds(faults[0].For); err != nil {
		return nil, run, err
	} else if !ok {
		return s.shorten(run, faults[:1], test)
	}
	length, err := faultfile.Shortest(faults[0].For, holds)
	if err == nil && length == 0 && len(faults) > 1 {
		return s.shorten(run, faults[:1], test)
	}
	faults[0].For = length
	return faults, shortest, err
}
