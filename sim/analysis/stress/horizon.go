package stress

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

// addLasting adds the faults that a finding would hide. The shortest fault for a change may make it only
// because the run ends, while a fault from another start makes the same change for good.
func (s *search) addLasting() error {
	for _, f := range slices.Clone(s.findings) {
		if err := s.addHiddenBy(f); err != nil {
			return err
		}
	}
	return nil
}

func (s *search) addHiddenBy(f *Finding) error {
	if !f.OnlyHorizon {
		return nil
	}
	for _, c := range f.Changes {
		if err := s.addFirstLasting(c, f); err != nil {
			return err
		}
	}
	return nil
}

// addFirstLasting adds the shortest fault that makes a change of a finding in a longer run too, if there is one.
func (s *search) addFirstLasting(c Change, hiding *Finding) error {
	rivals := slices.DeleteFunc(slices.Clone(s.ofStarts), func(x candidate) bool {
		return x.change != c || x.fault.At == hiding.faults[0].At || s.needsNoBloc(x)
	})
	slices.SortStableFunc(rivals, func(a, b candidate) int { return cmp.Compare(a.fault.For, b.fault.For) })
	for _, x := range rivals {
		faulty := *s.file.Scenario
		faulty.Script = faultfile.Script(faulty.Script, x.fault)
		isPassing, err := s.onlyHorizon(&faulty, []Change{c})
		if err != nil {
			return err
		}
		if isPassing {
			continue
		}
		if confirmed, err := s.add(x, []Change{c}); err != nil || confirmed {
			return err
		}
	}
	return nil
}

// onlyHorizon reports whether a scenario with a fault owes all of some changes to the end of the run: in a longer one,
// the plans would catch up, or would end in a way that these changes do not show.
func (t *tester) onlyHorizon(faulty *model.Scenario, changes []Change) (bool, error) {
	if slices.ContainsFunc(changes, func(c Change) bool { return c.isFinal() && c.Was.isFinal() }) {
		return false, nil
	}
	with, err := t.playLonger(faulty)
	if err != nil {
		return false, err
	}
	without, err := t.longerBase()
	if err != nil {
		return false, err
	}
	later := changesBetween(with, without)
	return !slices.ContainsFunc(changes, func(c Change) bool {
		i := slices.IndexFunc(later, func(x Change) bool { return x.ID == c.ID })
		return i >= 0 && (!c.isCutShort() || later[i].Outcome == c.Outcome)
	}), nil
}

// playLonger plays a scenario with a horizon that leaves time for all that the longest fault delays.
func (t *tester) playLonger(s *model.Scenario) (*sim.Report, error) {
	longer := *s
	longer.Horizon *= 3
	t.budget.chargeModel()
	return t.replays.Play(t.ctx, &longer)
}
