package sim

import (
	"errors"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
)

// checkComplete says what a run would miss in a scenario that a program has filled in itself.
// It asks for much less than the parser does, so that every scenario that can be played is played.
func checkComplete(s *model.Scenario, on Backend) error {
	if s == nil {
		return errors.New("it is nil")
	}
	if err := s.Charter.Validate(); err != nil {
		if all, isSeveral := err.(interface{ Unwrap() []error }); isSeveral {
			err = all.Unwrap()[0] // one problem keeps the message on one line
		}
		return fmt.Errorf("its charter is not valid (%w)", err)
	}
	if len(s.Parties) < len(s.Charter.Capitals) {
		return fmt.Errorf("it has %d capitals, but %d entries in Parties", len(s.Charter.Capitals), len(s.Parties))
	}
	for i := range s.Script {
		if err := checkStep(s, &s.Script[i], on); err != nil {
			return fmt.Errorf("the step Script[%d] %w", i, err)
		}
	}
	return nil
}

func checkStep(s *model.Scenario, step *model.Step, on Backend) error {
	switch {
	case step.At == nil && step.When == nil:
		return errors.New("has neither At nor When")
	case step.At != nil && step.At.Min > s.Horizon && !s.RunsOn: // it is never played
		return nil
	case len(step.By) > 0 && step.Move == nil:
		return errors.New("has By, but no Move")
	}
	named := step.By
	if step.Fault != nil && on != Direct {
		named = slices.Concat(named, capitalsIn(step.Fault))
	}
	for _, id := range named {
		if s.Charter.Capital(id) == nil {
			return fmt.Errorf("names the capital %q, which the charter does not have", id)
		}
	}
	return nil
}

// capitalsIn returns the ids that a fault names, without the word that stands for the leader.
func capitalsIn(f *model.Fault) []string {
	ids := slices.Concat(f.Capitals, slices.Concat(f.Sides...))
	for _, l := range f.Links {
		ids = append(ids, l.From, l.To)
	}
	return slices.DeleteFunc(ids, func(id string) bool { return id == model.Leader })
}
