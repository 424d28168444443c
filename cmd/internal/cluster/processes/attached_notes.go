package processes

import (
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// noteFunc keeps either a fault or a lost move, with the length of the record and the nodes that are out.
type noteFunc = func(f *model.Fault, lost *sim.Played, length int, down, noQuorum []string)

// noting is how far an attached world has passed on the faults and the lost moves of its run.
type noting struct {
	note    noteFunc
	read    int        // items of the timeline
	waiting []sim.Item // of moves that are not noted yet, because the script still holds them

	finished []sim.Item // the timeline after the last event that nothing has disturbed
}

// Note passes on what is new in a report, as if each fault and each failed move had been typed.
func (w *attached) Note(r *sim.Report, down, noQuorum []string) {
	for _, it := range r.Timeline[w.read:] {
		if it.Kind == sim.ItemWaiting {
			w.waiting = append(w.waiting, it)
		}
		for _, f := range w.asTyped(&it) {
			w.note(f, nil, len(r.Record), down, noQuorum)
		}
	}
	w.read = len(r.Timeline)
	if w.hasEnded() { // then moves fail without any fault
		return
	}
	w.finished = r.Timeline
	var held []sim.Item
	for _, it := range w.waiting {
		if it.Move.Unreleased {
			held = append(held, it)
		} else if !it.Move.Fate.HasEnded() {
			m := *it.Move
			if it.Sent {
				m.Number = w.own.lastNumber(&m.Move)
			}
			w.note(nil, &m, len(r.Record), down, noQuorum)
		}
	}
	w.waiting = held
}

// Finished returns the timeline up to the last event that was over before the run was interrupted or disturbed.
func (w *attached) Finished() []sim.Item { return w.finished }

// asTyped returns the fault commands that would have had the effect of an item.
func (w *attached) asTyped(it *sim.Item) []*model.Fault {
	if it.Kind != sim.ItemFault || it.Failed != "" {
		return nil
	}
	if it.Fault.Kind.Elects() || it.Fault.Kind == model.FaultRelease { // a running cluster has no hold to release
		return nil
	}
	all := []*model.Fault{it.Fault}
	for _, l := range it.Fault.Links {
		delay := w.lines[line{l.From, l.To}].Slow
		if it.StillFaulty && delay > 0 { // a typed heal would have ended the delay too
			all = append(all, &model.Fault{Kind: model.FaultSlow, Links: []model.Link{l}, By: delay})
		}
	}
	return all
}
