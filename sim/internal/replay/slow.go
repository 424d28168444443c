package replay

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/scenarios"
)

// A run without messages cannot play a slow link. But a delay that Raft waits for costs only Raft's time,
// and none of the talks': it can at most change who leads. So where that does not matter, these runs leave it out.

// mildDelay is the longest delay of a message and its answer together that is left out. The rest of
// Raft's patience is for the delays that every link has.
const mildDelay = scenarios.RaftPatience - 20*time.Millisecond

// slowsMildly reports whether a scenario has slow links, and none of them can hinder a move.
func slowsMildly(s *scenarios.Scenario) bool {
	longest := map[scenarios.Link]time.Duration{}
	for _, step := range s.Script {
		if step.Trigger.AboutNodes() {
			return false
		}
		f := step.Fault
		if f == nil {
			continue
		}
		if f.Kind == scenarios.FaultCut || f.NamesLeader(&s.Charter) {
			return false
		}
		for _, l := range f.Links {
			longest[l] = max(longest[l], f.By)
		}
	}
	for l, there := range longest {
		if there+longest[scenarios.Link{From: l.To, To: l.From}] > mildDelay {
			return false
		}
	}
	return slices.ContainsFunc(s.Script, isSlow) && s.Machines.SettleWithin == 0
}

// IgnoresDelays reports whether the slow links of the scenario can hinder no move, so that the model leaves them out.
func (p *Player) IgnoresDelays() bool { return p.ignoresDelays }

// withoutDelays returns a script whose slow links have no delay. Its steps keep their places.
func withoutDelays(script []scenarios.Step) []scenarios.Step {
	script = slices.Clone(script)
	for i, step := range script {
		if isSlow(step) {
			prompt := *step.Fault
			prompt.By, script[i].Fault = 0, &prompt
		}
	}
	return script
}

func isSlow(step scenarios.Step) bool {
	return step.Fault != nil && step.Fault.Kind == scenarios.FaultSlow
}
