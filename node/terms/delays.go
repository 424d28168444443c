package terms

import "slices"

// Delay is a request to move the deadline of a step or of a vote, which has not been granted yet.
type Delay struct {
	Step    string   `json:"step"`    // its id; "" for a vote
	For     Moment   `json:"for"`     // the new deadline, or how much later it would be
	Consent []string `json:"consent"` // who has agreed, in the charter's order
}

// askForTime carries out the verb extend for a step. The deadline moves if those who have asked for
// the same would win an extension of the agreement against all others.
func (s *State) askForTime(p *plan, at place, m *Move) *refusal {
	a, deciders := p.Agreement, s.extensionDeciders(p)
	isThis := func(d Delay) bool { return d.Step == m.Step }
	request := Delay{Step: m.Step, For: Moment{After: m.For, At: m.Until}}
	if i := slices.IndexFunc(a.Delays, isThis); i >= 0 && (request.For == Moment{} || request.For == a.Delays[i].For) {
		request = a.Delays[i]
	}
	switch {
	case m.For != 0 && m.Until != 0:
		return refuseForAndUntil()
	case a.Status != InForce:
		return refuse(RefusedState, "%s is not in force, so %s has no deadline to extend", planID(p.ID), stepID(m.Step))
	case !slices.Contains(deciders, m.Capital):
		return refuse(RefusedNotAllowed, "%s is not eligible to vote on extending %s or the deadline for %s",
			capitalID(m.Capital), planID(p.ID), stepID(m.Step))
	}
	parts, why := s.partsToMove(p, at, request.For)
	if why != nil {
		return why
	}
	request.Consent = s.inOrder(with(request.Consent, m.Capital))
	a.Delays = slices.DeleteFunc(a.Delays, isThis)
	if !s.winsExtension(p, answersOf(deciders, request.Consent, objecting)) {
		a.Delays = append(a.Delays, request)
		slices.SortFunc(a.Delays, func(x, y Delay) int { return s.steps[x.Step].first - s.steps[y.Step].first })
		return nil
	}
	for _, i := range parts {
		x := &a.Steps[i]
		x.Due, x.Passed = s.charter.Zone.From(x.Due, request.For), false
		x.Moved = x.Due
		s.emit(p, Event{Kind: EventDeadlineMoved, Capitals: []string{x.By}, Detail: x.ID, Until: x.Due, Facts: &EventFacts{Step: x.ID}})
		if x.Is == StepLate {
			s.setStepStatus(p, i, StepDue)
		}
	}
	return nil
}

// answersOf returns a consent for each decider that agrees, and for each other the position that "others" gives it.
func answersOf(deciders, agreeing []string, others func(id string) Position) []extensionAnswer {
	answers := make([]extensionAnswer, len(deciders))
	for i, id := range deciders {
		if answers[i] = (extensionAnswer{Capital: id, Position: Consent}); !slices.Contains(agreeing, id) {
			answers[i].Position = others(id)
		}
	}
	return answers
}

func objecting(string) Position { return Object }

// partsToMove returns the indexes of the parts of a step whose deadline a request would move. If
// there are none, it returns the reason.
func (s *State) partsToMove(p *plan, at place, asked Moment) (parts []int, why *refusal) {
	a := p.Agreement
	id, is := stepID(a.Steps[at.first].ID), a.statusOf(at)
	var earliest Instant // the earliest time after which a new deadline could lie
	for i, x := range a.parts(at) {
		if x.Exempt || x.Is != StepDue && x.Is != StepLate || x.Due == 0 || x.Every != 0 {
			continue
		}
		if earliest = earlier(earliest, max(x.Due, s.now)); s.charter.Zone.From(x.Due, asked) > max(x.Due, s.now) {
			parts = append(parts, at.first+i)
		}
	}
	switch {
	case len(parts) > 0:
		return parts, nil
	case a.Steps[at.first].Every != 0:
		return nil, refuse(RefusedState, "%s is a recurring obligation, so its deadline cannot be extended", id)
	case is == StepWaiting || is == StepDone:
		return nil, refuse(RefusedState, "%s is %s; a deadline can be extended only while the obligation is due or late", id, is)
	case earliest == 0:
		return nil, refuse(RefusedState, "%s has no deadline to extend", id)
	case asked == Moment{}:
		return nil, refuse(RefusedState, `no extension of %s has been requested yet; use "for" to specify the extra time`, id)
	case earliest == s.now && asked.At == 0:
		return nil, refuse(RefusedState,
			"the deadline for %s would still be in the past after adding %s; request more time, or specify a date",
			id, asked.After.Words())
	case earliest == s.now:
		return nil, refuse(RefusedState, "the new deadline for %s has already passed; choose a date after %s", id, s.now)
	}
	return nil, refuse(RefusedState, "the deadline for %s is already %s; choose a later date", id, earliest)
}

// clearDelays drops the requests for steps that wait or are done.
func (s *State) clearDelays(a *agreement) {
	a.Delays = slices.DeleteFunc(a.Delays, func(d Delay) bool {
		is := a.statusOf(s.steps[d.Step])
		return is == StepWaiting || is == StepDone
	})
}
