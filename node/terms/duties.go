package terms

import (
	"cmp"
	"reflect"
	"slices"
)

// A duty of several capitals is one step for each of them: its parts. They have the same id, and
// follow each other in the draft.

// place says where a step is: the index of its plan in State.plans, and the indexes of its parts in
// the draft, from first to before end.
type place struct{ plan, first, end int }

// indexSteps finds the places of the steps of all plans.
func (s *State) indexSteps() {
	s.steps = map[string]place{}
	for i, p := range s.plans {
		for j := range p.Draft.Steps {
			id := p.Draft.Steps[j].ID
			at, known := s.steps[id]
			if !known {
				at = place{plan: i, first: j}
			}
			at.end = j + 1
			s.steps[id] = at
		}
	}
}

// isNextPart reports whether the last of the steps is one more part of the step before it: the same
// duty, of a capital that has no part in it yet.
func isNextPart(steps []Step) bool {
	last := len(steps) - 1
	for i := last - 1; i >= 0 && steps[i].ID == steps[last].ID; i-- {
		if steps[i].By == steps[last].By {
			return false
		}
	}
	x := steps[last]
	x.By = steps[max(0, last-1)].By
	return last > 0 && reflect.DeepEqual(x, steps[last-1])
}

// takesPart reports whether the capital is bound, or was so until its exit ended the agreement.
func (a *agreement) takesPart(capital string) bool {
	return capital == a.endedWith || slices.Contains(a.Bound, capital)
}

// parts returns a copy of the parts of a step, in which Exempt is set.
func (a *agreement) parts(at place) []StepView {
	all, someCount := make([]StepView, 0, at.end-at.first), false
	for _, x := range a.Steps[at.first:at.end] {
		x.Exempt = !a.takesPart(x.By)
		all, someCount = append(all, x.StepView), someCount || !x.Exempt
	}
	for i := range all {
		all[i].Exempt = all[i].Exempt && someCount
	}
	return all
}

// statusOf returns the status of a step as a whole: see [Agreement.StepIs].
func (a *agreement) statusOf(at place) StepStatus {
	if at.end == at.first+1 {
		return a.Steps[at.first].Is
	}
	is, _ := (&Agreement{Steps: a.parts(at)}).StepIs(a.Steps[at.first].ID)
	return is
}

// StepIs returns the status of a step, and since when it has it. The status is "" if there is no such
// step. A duty of several is done if all its parts are; else late if one is; else due if one is;
// else waiting. Exempt parts do not count.
func (a *Agreement) StepIs(id string) (is StepStatus, since Instant) {
	order := []StepStatus{"", StepDone, StepWaiting, StepDue, StepLate} // the last one that a part has decides
	for i := range a.Steps {
		switch x := &a.Steps[i]; {
		case x.ID != id || x.Exempt:
		case slices.Index(order, x.Is) > slices.Index(order, is):
			is, since = x.Is, x.Since
		case x.Is == is && (is == StepDone || is == StepWaiting):
			since = max(since, x.Since)
		case x.Is == is:
			since = min(since, x.Since)
		}
	}
	return is, since
}

// moveOnStep carries out the verbs do, confirm, object and extend for a step.
func (s *State) moveOnStep(m *Move) *refusal {
	at, known := s.steps[m.Step]
	if !known {
		return refuse(RefusedUnknown, "obligation %.64q not found in any proposed plan", stepID(m.Step))
	}
	p := s.editAt(at.plan)
	if m.Plan != "" && m.Plan != p.ID {
		return refuse(RefusedUnknown, "obligation %s belongs to plan %s, not %.64s", m.Step, planID(p.ID), m.Plan)
	}
	if why := p.checkAgreement(); why != nil {
		return why
	}
	switch {
	case m.Verb == VerbExtend && s.edition().HasCalendar():
		return s.askForTime(p, at, m)
	case at.end == at.first+1:
		return s.moveOnPart(p, at.first, m)
	}
	return s.moveOnParts(p, at, m)
}

// moveOnParts carries out a move on a duty of several. The verb do is about the capital's own part.
// The others answer the claim of the capital in Against, or all open claims.
func (s *State) moveOnParts(p *plan, at place, m *Move) *refusal {
	a, whose := p.Agreement, m.Against
	if m.Verb == VerbDo {
		whose = m.Capital
	}
	var all []string
	for i := at.first; i < at.end; i++ {
		switch all = append(all, a.Steps[i].By); {
		case a.Steps[i].By != whose:
		case m.Verb == VerbDo && a.Steps[i].Is == StepDone && a.Steps[i].Every == 0:
			return refuse(RefusedState, "%s has already done its part of %s", capitalID(whose), stepID(m.Step))
		default:
			return s.moveOnPart(p, i, m)
		}
	}
	if whose != "" {
		return refuse(RefusedNotAllowed, "%s must be done by %s, not %s", stepID(m.Step), capitalIDs(all), capitalID(whose))
	}
	answered := false
	for i := at.first; i < at.end && !a.isOver(); i++ { // an answer can end the agreement
		if a.Steps[i].Claimed == 0 {
			continue
		}
		if why := s.moveOnPart(p, i, m); why != nil {
			return why // all parts have the same verifiers, so nothing has changed yet
		}
		answered = true
	}
	switch {
	case answered:
		return nil
	case cmp.Or(p.Draft.Steps[at.first].VerifiedBy, p.Draft.VerifiedBy) == nil:
		return refuse(RefusedNotAllowed, "%s needs no verification: each part counts as soon as its capital reports it as done",
			stepID(m.Step))
	}
	if last := slices.MaxFunc(a.Steps[at.first:at.end], saidEarlier); s.wasSaidInEarlierPeriod(&last) {
		return last.refuseEndedPeriod()
	}
	return refuse(RefusedState, "nothing to confirm or deny: no part of %s is awaiting confirmation", stepID(m.Step))
}

func saidEarlier(x, y step) int { return cmp.Compare(x.Facts.Said, y.Facts.Said) }
