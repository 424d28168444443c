// Package deadline says which events a move has to come before.
// It does not know why a move was delayed.
package deadline

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Missed returns those of some events that a move has missed, if it was still on its way when they happened.
// They keep only what names them.
func Missed(m *terms.Move, made terms.Instant, events []terms.Event) (all []terms.Event) {
	for i := range events {
		if e := &events[i]; e.Time >= made && concerns(m, e.Plan) && isFor(m, e) {
			all = append(all, terms.Event{Time: e.Time, Kind: e.Kind, Plan: e.Plan, Version: e.Version, Stage: e.Stage})
		}
	}
	return all
}

// concerns reports whether a move can bear on a plan. Any plan can wait for a pledge, for example.
func concerns(m *terms.Move, plan string) bool {
	return m.Plan == plan || m.Plan == "" && m.Verb != terms.VerbSay
}

func isFor(m *terms.Move, e *terms.Event) bool {
	isOfAgreement := m.Step != "" || m.Incident != "" || m.Verb == terms.VerbExtend && !m.ExtendsVote() || m.Verb == terms.VerbDenounce
	switch e.Kind {
	case terms.EventStagePassed:
		return m.ExtendsVote() || !isOfAgreement && hasAsked(e.Tally, m.Capital)
	case terms.EventDecided:
		return !isOfAgreement
	case terms.EventVersion:
		return m.IsAnswer() || m.Verb == terms.VerbAmend || m.ExtendsVote()
	case terms.EventViolation:
		return m.Step != "" && e.Facts != nil && e.Facts.Step == m.Step
	}
	return e.Kind == terms.EventExpired || e.Kind == terms.EventCollapsed
}

func hasAsked(t *terms.Tally, capital string) bool {
	return t != nil && slices.Contains(slices.Concat(t.Consent, t.Object, t.Abstain, t.Absent), capital)
}

// OfCounted leaves out the amendments, for a move that has counted after them.
func OfCounted(missed []terms.Event) []terms.Event {
	missed = slices.DeleteFunc(missed, func(e terms.Event) bool { return e.Kind == terms.EventVersion })
	if len(missed) == 0 {
		return nil
	}
	return missed
}
