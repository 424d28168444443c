package notes

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// repeatsVote reports whether a placed note has a vote that counted already when it was typed.
func (n *Note) repeatsVote(record []terms.Entry) bool {
	vote := n.Move
	if vote == nil || !vote.IsAnswer() || n.Length > uint64(len(record)) {
		return false
	}
	ends := func(e terms.Event) bool { return e.Time <= n.Time && endsVote(&e, vote) }
	if n.Length < uint64(len(record)) { // a deadline can have passed while nothing was recorded
		if deadlines, _ := record[n.Length].SplitEvents(); slices.ContainsFunc(deadlines, ends) {
			return false
		}
	}
	for i := int(n.Length) - 1; i >= 0; i-- {
		e := &record[i]
		if !e.Result.Refused && setsVote(&e.Move, vote) {
			_, events := e.SplitEvents()
			return casts(&e.Move, vote) && !slices.ContainsFunc(afterOpening(events, vote.Plan), ends)
		}
		if slices.ContainsFunc(e.Result.Events, ends) {
			return false
		}
	}
	return false
}

// setsVote reports whether a move gives a vote's capital another position on its plan, or takes its position away.
func setsVote(m, vote *terms.Move) bool {
	isOwn, isOnPlan := m.Capital == vote.Capital, m.Plan == vote.Plan
	outlastsText := vote.Verb == terms.VerbVeto // until an event clears it
	switch m.Verb {
	case terms.VerbPropose:
		return isOnPlan
	case terms.VerbAmend:
		return isOnPlan && (isOwn || !outlastsText)
	case terms.VerbLeave:
		return isOwn && !outlastsText
	case terms.VerbLift:
		return isOwn && isOnPlan
	case terms.VerbExtend:
		return isOwn && isOnPlan && !m.ExtendsVote() && vote.Verb != terms.VerbConsent
	}
	return isOwn && isOnPlan && m.IsAnswer()
}

// casts reports whether a move casts the same vote. A comment is no part of that.
func casts(m, vote *terms.Move) bool {
	verb := m.Verb
	if makesText := verb == terms.VerbPropose || verb == terms.VerbAmend; makesText && !m.NoConsent {
		verb = terms.VerbConsent
	}
	hasSameGrounds := reflect.DeepEqual(m.If, vote.If) && slices.Equal(m.Citing, vote.Citing)
	return m.Capital == vote.Capital && verb == vote.Verb && hasSameGrounds
}

// afterOpening leaves out the events with which a move has opened the stage that counts its own vote.
func afterOpening(events []terms.Event, plan string) []terms.Event {
	i := slices.IndexFunc(events, func(e terms.Event) bool { return e.Plan == plan && e.Kind == terms.EventStagePassed })
	if i < 0 {
		return nil
	}
	return events[i:]
}

// endsVote reports whether the same vote would be a new one after an event.
func endsVote(e *terms.Event, vote *terms.Move) bool {
	isOwn, isOnPlan := slices.Contains(e.Capitals, vote.Capital), e.Plan == vote.Plan
	isOnExtension := isOnPlan && vote.Verb != terms.VerbConsent // as it is once the plan is adopted
	switch e.Kind {
	case terms.EventExpelled:
		return isOwn
	case terms.EventStageOpened:
		return isOnPlan && vote.Verb != terms.VerbVeto
	case terms.EventVetoCleared:
		return isOnPlan && isOwn && vote.Verb == terms.VerbVeto
	case terms.EventNotice, terms.EventOut:
		return isOnPlan && isOwn
	case terms.EventDecided:
		return isOnExtension && e.Detail == string(terms.Adopted)
	case terms.EventExtended:
		return isOnExtension
	}
	return false
}
