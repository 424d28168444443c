package lesson

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// broken has the faults that each node and link has at some moment.
type broken map[scenarios.Link][]act

// apply carries out an act, and reports whether it makes a difference.
func (b broken) apply(a act) bool {
	faults := b[a.target]
	switch {
	case !a.lasts():
		return true
	case a.isEnd: // it ends only its own fault
		i := slices.IndexFunc(faults, func(f act) bool { return f.index == a.index })
		if i < 0 {
			return false
		}
		ended := faults[i].effect
		b[a.target] = slices.Delete(faults, i, i+1)
		return !b.has(a.target, ended)
	case a.kind.Repairs():
		isMended := func(f act) bool { return a.kind != scenarios.FaultRelease || f.kind == scenarios.FaultHold }
		b[a.target] = slices.DeleteFunc(faults, isMended)
		return len(b[a.target]) < len(faults)
	}
	isNew := !b.has(a.target, a.effect)
	b[a.target] = append(faults, a)
	return isNew || a.delay > 0 || a.rate > 0 // these replace another delay or rate
}

func (b broken) has(target scenarios.Link, e effect) bool {
	return slices.ContainsFunc(b[target], func(f act) bool { return f.effect == e })
}

func (b broken) isDown(id string) bool { return len(b[scenarios.Link{From: id}]) > 0 }

// isCut reports whether nothing gets from one node to another.
func (b broken) isCut(from, to string) bool {
	return b.has(scenarios.Link{From: from, To: to}, effect{kind: scenarios.FaultCut})
}

// losesEntries reports whether no log entry gets from one node to another.
func (b broken) losesEntries(from, to string) bool {
	onlyEntries := effect{kind: scenarios.FaultCut, losesEntries: true}
	return b.isCut(from, to) || b.has(scenarios.Link{From: from, To: to}, onlyEntries)
}

// brokenBy returns what some items of the timeline leave broken.
func (r *run) brokenBy(items []sim.Item) broken {
	state := broken{}
	for _, it := range items {
		for _, a := range split(scenarios.Step{Fault: it.Fault}, idsOf(r.Scenario)) {
			state.apply(a)
		}
	}
	return state
}

// brokenAt returns what is broken after all steps of a time.
func (r *run) brokenAt(at terms.Duration) broken {
	isLater := func(it sim.Item) bool { return it.At > r.Scenario.Start.Add(at) }
	return r.brokenBy(slices.DeleteFunc(slices.Clone(r.Timeline), isLater))
}

// capitalsThat returns some capitals, in the order in which the file declares them.
func (s *submission) capitalsThat(fit func(id string) bool) []string {
	return slices.DeleteFunc(idsOf(s.mine), func(id string) bool { return !fit(id) })
}
