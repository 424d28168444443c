package sweep

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

func (w *Sweep) seedVaries() bool { return slices.ContainsFunc(w.inputs, (*input).isSeed) }

// runsCanDiffer reports whether two runs of the same case can differ.
func (w *Sweep) runsCanDiffer() bool {
	seedMatters := !w.Direct || len(w.seededParts()) > 0
	return w.hasRandomFaults() || w.seedVaries() && seedMatters
}

// seededParts names the parts of the scenario whose result depends on the seed.
func (w *Sweep) seededParts() (parts []string) {
	s := w.Variant(1) // an input can replace a random time
	variesBargaining := func(in *input) bool { return slices.Contains(in.keys[1:], "bargains") }
	isLossy := func(x model.Step) bool { return x.Fault != nil && x.Fault.Kind == model.FaultDrop }
	isAboutRaft := func(x model.Expectation) bool { return x.AboutNodes() }
	if drawsFromSeed(s) {
		parts = append(parts, "random times")
	}
	if s.Bargains() || slices.ContainsFunc(w.inputs, variesBargaining) {
		parts = append(parts, "capitals that bargain")
	}
	if !w.Direct && slices.ContainsFunc(s.Script, isLossy) {
		parts = append(parts, "lossy links")
	}
	if !w.Direct && slices.ContainsFunc(s.Expect, isAboutRaft) {
		parts = append(parts, "an expectation about Raft")
	}
	return parts
}

// SeedWarning returns a warning if all runs have the same seed although the scenario depends on the seed,
// and otherwise "". The warning ends with the command that also varies the seed, followed by the given flags.
func (s *Summary) SeedWarning(flags ...string) string {
	if s.sum == nil || s.sum.sweep.seedVaries() {
		return ""
	}
	parts := s.sum.sweep.seededParts()
	if len(parts) == 0 {
		return ""
	}
	command := slices.Concat(s.sweepArguments(), []string{"--vary", "seed"}, flags)
	return fmt.Sprintf("every run used seed %d, but the scenario has %s, so other seeds can give other results.\n"+
		"To vary the seed too: %s", s.sum.sweep.Base.Seed, text.Join(parts, "and"), advice.Line(command...))
}
