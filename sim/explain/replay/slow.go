package replay

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
)

// A run without messages cannot play a slow link. But a delay that Raft waits for costs only Raft's time,
// and none of the talks': it can at most change who leads. So where that does not matter, these runs leave it out.

// mildDelay is the longest delay of a message and its answer together that is left out. The rest of
// Raft's patience is for the delays that every link has.
const mildDelay = model.RaftPatience - 20*time.Millisecond

// onlyDelays reports whether a scenario has slow or lossy links, and none of them can hinder a move.
func onlyDelays(s *model.Scenario) bool {
	dependsOnLeader := func(x model.Step) bool {
		if x.Trigger.AboutNodes() {
			return true
		}
		return x.Fault != nil && (x.Fault.Kind == model.FaultCut || x.Fault.NamesLeader(&s.Charter))
	}
	switch {
	case s.Machines.SettleWithin != 0, slices.ContainsFunc(s.Script, dependsOnLeader):
		return false
	case slices.ContainsFunc(s.Script, isLossy):
		return losesMildly(s)
	}
	return slowsMildly(s.Script)
}

// slowsMildly reports whether a script has slow links, and Raft waits for all of them.
func slowsMildly(script []model.Step) bool {
	longest := map[model.Link]time.Duration{}
	for _, step := range script {
		if !isSlow(step) {
			continue
		}
		for _, l := range step.Fault.Links {
			longest[l] = max(longest[l], step.Fault.By)
		}
	}
	for l, there := range longest {
		if there+longest[model.Link{From: l.To, To: l.From}] > mildDelay {
			return false
		}
	}
	return slices.ContainsFunc(script, isSlow)
}

// IgnoresDelays reports whether the slow or lossy links of the scenario can hinder no move, so that the model leaves them out.
func (p *Player) IgnoresDelays() bool { return p.ignoresDelays }

// withoutDelays returns a script whose slow links have no delay, and whose lossy links lose nothing. Its steps keep their places.
func withoutDelays(script []model.Step) []model.Step {
	script = slices.Clone(script)
	for i, step := range script {
		if isSlow(step) || isLossy(step) {
			prompt := *step.Fault
			prompt.By, prompt.Rate = 0, 0
			script[i].Fault = &prompt
		}
	}
	return script
}

func isSlow(step model.Step) bool {
	return step.Fault != nil && step.Fault.Kind == model.FaultSlow
}
