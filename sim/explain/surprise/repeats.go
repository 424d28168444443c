package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/observe/outages"
)

// This file finds steps that repeat the words of an earlier step, and do less than they seem to.

// incident is what one capital has reported.
type incident struct{ by, plan, against, text string }

// checkReport looks for a report that its capital has made before. A report without text is always a new one.
func (f *finder) checkReport(step int, m *sim.Played) {
	if m.Verb != terms.VerbReport || m.Incident == "" || m.Code != "" {
		return
	}
	key := incident{m.Capital, m.Plan, m.Against, m.Incident}
	if f.reported[key] {
		f.add(Surprise{Kind: SameIncident, Step: step, Move: &m.Move, Plan: m.Plan, Expected: f.expectsRecord(&m.Move)}, m.Capital)
	}
	f.reported[key] = true
}

// checkHeals looks for each heal that has the value of an isolate, and leaves some of its links cut.
func (f *finder) checkHeals() {
	var ledger outages.Ledger
	type heal struct {
		item    *sim.Item
		earlier outages.Ledger
	}
	var heals []heal
	for i := range f.report.Timeline {
		it := &f.report.Timeline[i]
		account.Follow(&ledger, &f.scenario.Charter, it)
		if it.Kind == sim.ItemFault && it.Failed == "" && f.writtenFault(it.Pos).Kind == model.FaultHeal {
			heals = append(heals, heal{it, ledger})
		}
	}
	for _, h := range heals { // only now, because another repair can follow at the same time
		for _, o := range h.earlier {
			if o.Kind != model.FaultIsolate || !namesSameNodes(f.writtenFault(h.item.Pos), f.writtenFault(o.Pos)) {
				continue
			}
			if end := o.Until(); end == 0 || end > h.item.At {
				f.found = append(f.found, Surprise{Kind: StillIsolated, Step: f.steps[h.item.Pos], Isolation: o.Pos})
				break
			}
		}
	}
}

// checkSlows looks for each slow that makes a link faster.
func (f *finder) checkSlows() {
	var ledger outages.Ledger
	for i := range f.report.Timeline {
		it, earlier := &f.report.Timeline[i], ledger
		o := account.Follow(&ledger, &f.scenario.Charter, it)
		step, isScripted := f.steps[it.Pos]
		if o == nil || o.Kind != model.FaultSlow || !isScripted {
			continue
		}
		for _, link := range o.Links {
			if old := slowOn(earlier, link, it.At); old != nil && old.By > o.By {
				f.found = append(f.found, Surprise{Kind: LessSlow, Step: step, Replaced: old})
				break
			}
		}
	}
}

// slowOn returns the fault whose delay a link has at an instant, or nil.
func slowOn(ledger outages.Ledger, link model.Link, at terms.Instant) *outages.Outage {
	for _, o := range slices.Backward(ledger) {
		if o.Kind == model.FaultSlow && o.Holds(link, at) {
			return o
		}
	}
	return nil
}

// writtenFault returns the fault of the step at a position, or the zero value.
func (f *finder) writtenFault(pos model.Position) model.Fault {
	if i, has := f.steps[pos]; has && f.scenario.Script[i].Fault != nil {
		return *f.scenario.Script[i].Fault
	}
	return model.Fault{}
}

func namesSameNodes(heal, isolate model.Fault) bool {
	named := slices.Clone(heal.Capitals)
	for _, l := range heal.Links {
		named = append(named, l.From)
	}
	slices.Sort(named)
	return slices.Equal(slices.Compact(named), slices.Sorted(slices.Values(isolate.Capitals)))
}
