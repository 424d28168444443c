package account

import (
	"maps"

	"github.com/parley-sim/parley/node/terms"
)

// part is what one capital owes of a step.
type part struct{ step, capital string }

// periodic follows a part that is owed once in each period.
type periodic struct {
	plan     string
	began    terms.Instant // the first period
	every    terms.Duration
	reported terms.Instant // when its capital last said that it is done; 0 if it never has
}

// takeStepEvent follows the parts that are owed in each period.
func (b *Book) takeStepEvent(e *terms.Event) {
	if e.Kind == terms.EventExpired || e.Kind == terms.EventCollapsed {
		maps.DeleteFunc(b.periodic, func(_ part, x *periodic) bool { return x.plan == e.Plan })
	}
	if e.Kind != terms.EventStep || e.Facts == nil || e.Facts.Every == 0 {
		return
	}
	switch key := (part{e.Facts.Step, e.Capitals[0]}); {
	case e.Facts.Is == terms.StepWaiting: // its periods will begin anew
		delete(b.periodic, key)
	case e.Facts.Is == terms.StepDue && b.periodic[key] == nil:
		b.periodic[key] = &periodic{plan: e.Plan, began: e.Time, every: e.Facts.Every}
	}
}

// EndedPeriod says why the rules refuse to confirm or deny a step: it returns the end of the period for which the
// step was last reported as done. It returns 0 if the move has another fault, or if that period lasts.
func (b *Book) EndedPeriod(m *terms.Move, refusal terms.Refusal) (end terms.Instant) {
	if refusal != terms.RefusedState || m.Verb != terms.VerbConfirm && m.Verb != terms.VerbObject {
		return 0
	}
	for key, x := range b.periodic {
		if key.step == m.Step && (m.Against == "" || m.Against == key.capital) && x.reported != 0 {
			end = max(end, x.endOfPeriod(b.charter.Zone))
		}
	}
	if end >= b.now { // a move at the very moment of a deadline is in time
		return 0
	}
	return end
}

// endOfPeriod returns the end of the period in which the part was last reported as done.
func (x *periodic) endOfPeriod(zone terms.Zone) terms.Instant {
	for n := 1; ; n++ {
		length := x.every * terms.Duration(n)
		if months := x.every.Months(); months > 0 {
			length = terms.Months(months * n)
		}
		if end := zone.From(x.began, terms.Moment{After: length}); end >= x.reported || end <= x.began {
			return end
		}
	}
}
