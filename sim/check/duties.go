package check

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// counts reports whether a capital's part counts for the status of a duty of several. It does not
// if the capital was never bound, or went out and the agreement went on. But if no part would count
// then, all do.
func (w *world) counts(s *step) bool {
	a := s.plan.agreement
	isIn := func(part *step) bool { return a.binds(part.By) || a.endedWith == part.By }
	return isIn(s) || !slices.ContainsFunc(w.steps[s.ID], isIn)
}

// jointStatus returns the status of a step from those of its parts: done if all are, else late if
// one is, else due if one is, else waiting.
func (w *world) jointStatus(parts []*step) terms.StepStatus {
	has := map[terms.StepStatus]bool{}
	for _, s := range parts {
		if w.counts(s) {
			has[s.Is] = true
		}
	}
	switch {
	case has[terms.StepDone] && len(has) == 1:
		return terms.StepDone
	case has[terms.StepLate]:
		return terms.StepLate
	case has[terms.StepDue]:
		return terms.StepDue
	}
	return terms.StepWaiting
}

// deadline returns when something next happens to a step without a move, or 0.
func (s *step) deadline() terms.Instant {
	switch {
	case s.Is == terms.StepWaiting && !s.waited:
		return s.From
	case s.Every != 0, s.Is == terms.StepDue && !s.passed:
		return s.Due
	}
	return 0
}

// passDeadline carries out the deadline of a step: the end of its delay, of its time, or of a period.
func (w *world) passDeadline(s *step) {
	switch {
	case s.Is == terms.StepWaiting:
		s.waited = true
	case s.Every != 0:
		w.endPeriod(s)
	default:
		s.passed = true
		w.checkLate(s)
	}
}

// endPeriod ends a period of a step that is owed again and again, and begins the next one.
func (w *world) endPeriod(s *step) {
	missed := s.Is == terms.StepDue && s.Claimed == 0 && w.isOwed(s, w.metConditions())
	if s.Claimed != 0 {
		s.Unanswered++
	}
	if s.Is == terms.StepDone {
		s.Is, s.Since = terms.StepDue, w.now
	}
	s.Claimed, s.Confirmed, s.Objected = 0, nil, nil
	s.period++
	s.Due = cmp.Or(w.afterTimes(s.began, s.Every, s.period), 1) // as in deadline
	if s.Due <= w.now {                                         // time has reached its end
		s.Due = 0
	}
	if missed {
		s.Missed++
		w.addViolation(s.plan, terms.Violation{By: s.By, Text: s.ID + " was missed", Step: s.ID})
	}
}

// askForTime carries out the verb "extend" for a step: a yes to moving its deadline. It returns
// false if the move is refused.
func (w *world) askForTime(m *terms.Move) (accepted bool) {
	parts := w.steps[m.Step]
	if len(parts) == 0 {
		return false
	}
	p := parts[0].plan
	a, votes := p.agreement, w.extensionVotes(p)
	if m.Plan != "" && m.Plan != p.ID || a.Status != terms.InForce || !slices.Contains(w.askedInAny(votes), m.Capital) {
		return false
	}
	table := a.delays[m.Step]
	if asked := (terms.Moment{After: m.For, At: m.Until}); asked != (terms.Moment{}) && asked != table.For {
		table = terms.Delay{Step: m.Step, For: asked}
	}
	moves := slices.DeleteFunc(slices.Clone(parts), func(s *step) bool {
		hasDeadline := (s.Is == terms.StepDue || s.Is == terms.StepLate) && s.Every == 0 && s.Due != 0
		return !w.counts(s) || !hasDeadline || w.endOf(table.For, s.Due) <= max(s.Due, w.now)
	})
	if len(moves) == 0 { // also if nothing is on the table
		return false
	}
	table.Consent = w.capitalsThat(func(c string) bool { return c == m.Capital || slices.Contains(table.Consent, c) })
	a.delays[m.Step] = table
	won := winsAll(votes, func(c string) terms.Position {
		if slices.Contains(table.Consent, c) {
			return terms.Consent
		}
		return terms.Object
	})
	if !won {
		return true
	}
	delete(a.delays, m.Step)
	for _, s := range moves {
		s.Due, s.passed = w.endOf(table.For, s.Due), false
		if s.Moved = s.Due; s.Is == terms.StepLate {
			s.Is, s.Since = terms.StepDue, w.now
		}
	}
	return true
}

// winsAll reports whether the positions win all votes. Who is not asked in a vote is absent from it.
func winsAll(votes []*vote, position func(capital string) terms.Position) bool {
	return !slices.ContainsFunc(votes, func(v *vote) bool {
		with := *v
		with.position = func(c string) terms.Position {
			if !slices.Contains(v.asked, c) {
				return terms.Absent
			}
			return position(c)
		}
		return !with.wins()
	})
}

// clearDelays forgets the requests for more time for steps that wait or are done.
func (w *world) clearDelays(p *plan) {
	for id := range p.agreement.delays {
		if is := w.jointStatus(w.steps[id]); is == terms.StepWaiting || is == terms.StepDone {
			delete(p.agreement.delays, id)
		}
	}
}
