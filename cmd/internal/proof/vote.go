package proof

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// vote follows the answers to the adopted version of a plan, from the move that made it.
type vote struct {
	plan      *terms.PlanView
	said      map[string]uint64 // by capital: the move with its consent, while that stands
	counted   map[string]uint64 // by capital whose consent has passed a stage: that move, or 0 for silence
	adoptedBy uint64            // 0 until the plan is adopted
}

// follow takes the next entry of the record. Deadlines before the time of its move come first.
func (v *vote) follow(e *terms.Entry) {
	m, events := &e.Move, e.Result.Events
	for ; len(events) > 0 && events[0].Time < m.Time; events = events[1:] {
		v.take(&events[0], e.Result.Sequence)
	}
	onPlan := m.Plan == v.plan.ID && m.Step == "" && m.Incident == ""
	switch {
	case e.Result.Refused:
	case onPlan && (m.Verb == terms.VerbConsent || (m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend) && !m.NoConsent):
		v.said[m.Capital] = e.Result.Sequence
	case m.Verb == terms.VerbLeave, onPlan && (m.Verb == terms.VerbObject || m.Verb == terms.VerbAbstain || m.Verb == terms.VerbVeto):
		delete(v.said, m.Capital)
	}
	for i := range events {
		v.take(&events[i], e.Result.Sequence)
	}
}

func (v *vote) take(e *terms.Event, move uint64) {
	switch {
	case e.Kind == terms.EventExpelled:
		delete(v.said, e.Capitals[0])
	case e.Plan != v.plan.ID || e.Version != v.plan.Version:
	case e.Kind == terms.EventStagePassed:
		for _, id := range e.Tally.Consent {
			v.counted[id] = max(v.counted[id], v.said[id])
		}
		for _, id := range slices.Concat(e.Tally.Object, e.Tally.Abstain) {
			delete(v.counted, id)
		}
	case e.Kind == terms.EventDecided:
		v.adoptedBy = move
	}
}
