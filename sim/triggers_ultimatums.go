package sim

import "github.com/parley-sim/parley/scenarios/model"

// An ultimatum is a negated "within" under "when": "if South has not consented within three days". What it demands
// counts as met until its time is over, so that the step does not run at the start.

// ultimatum is one such demand.
type ultimatum struct {
	demand  *model.Expectation
	onNodes bool // it is about the nodes' copies of the record
}

// scheduleUltimatums puts the time limits of a condition, which can be nil, on the agenda.
func (tr *triggers) scheduleUltimatums(e *model.Expectation, negated, onNodes bool) {
	if e == nil {
		return
	}
	negated = negated != e.Not
	if negated && e.Within != nil {
		if tr.takenAsMet == nil {
			tr.takenAsMet = map[*model.Expectation]bool{}
		}
		tr.takenAsMet[e] = true
		tr.ultimatums = append(tr.ultimatums, ultimatum{e, onNodes})
		tr.agenda.add(tr.scenario.Start.Add(*e.Within), priorityUltimatum, tr.endUltimatums)
	}
	for i := range e.Parts() {
		tr.scheduleUltimatums(&e.Parts()[i], negated, onNodes || len(e.Nodes) > 0)
	}
}

// endUltimatums ends all ultimatums whose time is over, before a step reacts to any of them. A demand that the record
// meets now stays met: an agreement that was in force in time sets nothing off when it expires.
func (tr *triggers) endUltimatums() {
	running := tr.ultimatums[:0]
	for _, u := range tr.ultimatums {
		if tr.scenario.Start.Add(*u.demand.Within) > tr.now {
			running = append(running, u)
			continue
		}
		delete(tr.takenAsMet, u.demand)
		if !u.onNodes {
			isMet, _ := tr.evaluator.isMet(u.demand, tr.takenAsMet)
			tr.takenAsMet[u.demand] = isMet
		}
	}
	tr.ultimatums = running
	tr.noteCauses(nil, true)
}
