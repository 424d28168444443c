package sweep

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
)

func (w *Sweep) seedVaries() bool { return slices.ContainsFunc(w.inputs, (*input).isSeed) }

// runsCanDiffer reports whether two runs of the same case can differ.
func (w *Sweep) runsCanDiffer() bool {
	seedMatters := !w.Direct || w.dependsOnSeed()
	return w.hasRandomFaults() || w.seedVaries() && seedMatters
}

// dependsOnSeed reports whether the scenario has random times, bargaining, lossy links or an expectation about Raft.
func (w *Sweep) dependsOnSeed() bool {
	s := w.withoutRandomFaults(1) // an input can replace a random time
	variesBargaining := func(in *input) bool { return slices.Contains(in.keys[1:], "bargains") }
	isLossy := func(x model.Step) bool { return x.Fault != nil && x.Fault.Kind == model.FaultDrop }
	isAboutRaft := func(x model.Expectation) bool { return x.AboutNodes() }
	bargains := s.Bargains() || slices.ContainsFunc(w.inputs, variesBargaining)
	nodesMatter := slices.ContainsFunc(s.Script, isLossy) || slices.ContainsFunc(s.Expect, isAboutRaft)
	return drawsFromSeed(s) || bargains || nodesMatter && !w.Direct
}
