package check

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// step is a step of an agreement, with its present state.
type step struct {
	terms.StepView
	draft  *terms.Step // the step as the plan describes it
	plan   *plan
	passed bool // its deadline has passed
	waited bool // while it waits: the time From has come

	began  terms.Instant // when it last became due after waiting
	period int           // if it is owed again and again: the number of the present period, from 1
}

// verify records whether a capital confirms or denies a report or a step. A move with the verb
// "object" denies it, and a move with another verb confirms it. The answer counts only if the
// capital is in b.Members. The lists confirmed and objected have the capitals that have answered so
// far.
//
// The result is Won if the report or step is now confirmed, Lost if too many capitals deny it, and
// Pending otherwise.
func (w *world) verify(b *terms.Body, m *terms.Move, confirmed, objected *[]string) terms.Verdict {
	if !slices.Contains(b.Members, m.Capital) {
		return terms.Pending
	}
	same := func(c string) bool { return c == m.Capital }
	*confirmed, *objected = slices.DeleteFunc(*confirmed, same), slices.DeleteFunc(*objected, same)
	list := confirmed
	if m.Verb == terms.VerbObject {
		list = objected
	}
	*list = append(*list, m.Capital)
	v := vote{world: w, rule: &b.Rule, members: b.Members, position: positionsOf(*confirmed, *objected), open: true}
	return v.verdict()
}

// changeStep looks in the agreement of a plan for the first step that becomes due or has to wait
// again, and changes the status of this step. It returns false if there is no such step. Steps in
// w.moved do not change again.
func (w *world) changeStep(p *plan, counts counting) bool {
	for _, s := range p.agreement.steps {
		owed := w.isOwed(s, counts)
		if s.Is == terms.StepWaiting {
			w.countDelay(s, owed)
		}
		switch {
		case w.moved[s]:
			continue
		case s.Is == terms.StepWaiting && owed && (s.From == 0 || s.waited):
			s.Is, s.From, s.waited, s.began, s.period = terms.StepDue, 0, false, w.now, 1
			if s.Due = w.deadlineOf(s, s.draft.Within, s.draft.WithinTerm); s.Every != 0 {
				s.Due = w.deadline(w.now, s.Every)
			} else if s.Moved != 0 {
				s.Due = max(s.Due, s.Moved)
			}
		case !owed && (s.Is == terms.StepDue || s.Is == terms.StepDone && s.Every != 0):
			if s.Is, s.Due = terms.StepWaiting, 0; s.Every != 0 {
				s.Claimed, s.Confirmed, s.Objected = 0, nil, nil
			}
		default:
			continue
		}
		s.Since, s.passed, w.moved[s] = w.now, false, true
		return true
	}
	return false
}

// countDelay starts the time "after" of a waiting step when the step is owed, and forgets it when
// the step is not.
func (w *world) countDelay(s *step, owed bool) {
	if !owed {
		s.From, s.waited = 0, false
	} else if from := w.deadlineOf(s, s.draft.After, s.draft.AfterTerm); s.From == 0 && from != 0 && from > w.now {
		s.From = from
	}
}

// isOwed reports whether all of this is true: the agreement is in force, it binds the capital of
// the step, and the conditions of the step hold.
func (w *world) isOwed(s *step, counts counting) bool {
	a := s.plan.agreement
	return a.Status == terms.InForce && a.binds(s.By) && w.allHold(s.draft.Requires, s.plan, counts, nil)
}

// checkLate marks a due step as late if its deadline has passed and isOwed returns true. But if the
// capital has reported the step as done, those that verify the step must decide first. A late step
// is a violation.
func (w *world) checkLate(s *step) {
	if s.Is == terms.StepDue && s.passed && s.Claimed == 0 && w.isOwed(s, w.metConditions()) {
		s.Is, s.Since = terms.StepLate, w.now
		w.addViolation(s.plan, terms.Violation{By: s.By, Text: s.ID + " is late", Step: s.ID})
	}
}

// stepStatus returns the status of a step. The steps of an open plan are waiting. If no open or
// adopted plan has the step, the result is "".
func (w *world) stepStatus(id string) terms.StepStatus {
	if parts := w.steps[id]; parts != nil {
		return w.jointStatus(parts)
	}
	for _, p := range w.plans {
		if p.Outcome == terms.Open && slices.ContainsFunc(p.draft.Steps, func(s terms.Step) bool { return s.ID == id }) {
			return terms.StepWaiting
		}
	}
	return ""
}

// verifiers returns the capitals that must confirm that the step is done, and the rule by which
// they decide. It returns nil if the step needs no confirmation.
func (s *step) verifiers() *terms.Body { return cmp.Or(s.draft.VerifiedBy, s.plan.draft.VerifiedBy) }

// moveOnStep carries out a move about a step. The verb of the move is "do", "confirm" or "object".
// It returns false if the move is refused. In a duty of several, "do" is about the capital's own
// part. The other verbs answer all open claims, or that of the capital in Against.
func (w *world) moveOnStep(m *terms.Move) (accepted bool) {
	parts := w.steps[m.Step]
	for _, s := range parts {
		if m.Verb == terms.VerbDo || len(parts) == 1 || m.Against == "" || m.Against == s.By {
			accepted = w.moveOnPart(s, m) || accepted
		}
	}
	return accepted
}

// moveOnPart is like moveOnStep, for the part of one capital.
func (w *world) moveOnPart(s *step, m *terms.Move) (accepted bool) {
	does := m.Verb == terms.VerbDo
	switch {
	case m.Plan != "" && m.Plan != s.plan.ID || s.plan.agreement.isOver() || does && s.By != m.Capital:
		return false
	case does && s.Every != 0 && (s.Is != terms.StepDue || s.Claimed != 0):
		return true
	case s.Is == terms.StepDone || does == (s.Claimed != 0) || !does && !slices.Contains(s.verifiers().Members, m.Capital):
		return false
	}
	if does {
		s.Claimed, s.Confirmed, s.Objected = w.now, nil, nil
	}
	verdict := terms.Won
	if b := s.verifiers(); b != nil {
		verdict = w.verify(b, m, &s.Confirmed, &s.Objected)
	}
	switch verdict {
	case terms.Won:
		s.Is, s.Since, s.Claimed, s.From = terms.StepDone, w.now, 0, 0
		if s.Every != 0 {
			s.Kept++
		}
	case terms.Lost:
		s.Claimed = 0
		w.checkLate(s)
	}
	return true
}

// report carries out a move that reports a violation. It returns false if the move is refused.
// Reports with the same text about the same capital count as one report. But a report without a
// text is always a new one.
func (w *world) report(p *plan, m *terms.Move) (accepted bool) {
	a, body := p.agreement, p.draft.VerifiedBy
	verifies := body != nil && slices.Contains(body.Members, m.Capital)
	if a.Status != terms.InForce || m.Against == m.Capital || !a.binds(m.Against) || !a.binds(m.Capital) && !verifies ||
		m.Incident == "" && body != nil || slices.ContainsFunc(m.Of, func(t string) bool { return valueOf(p.Terms, t) == nil }) {
		return false
	}
	i := slices.IndexFunc(a.Reports, func(r terms.Report) bool { return r.Text != "" && r.Text == m.Incident && r.Against == m.Against })
	if i < 0 {
		i = len(a.Reports)
		a.Reports = append(a.Reports, terms.Report{Against: m.Against, Text: m.Incident, At: w.now, Is: terms.ReportOpen})
	}
	r := &a.Reports[i]
	if r.Is != terms.ReportOpen {
		return true
	}
	if !slices.Contains(r.By, m.Capital) {
		r.By = append(r.By, m.Capital)
	}
	w.decideReport(p, r, m)
	return true
}

// decideReport is called after the move m has made or answered a report. It decides whether the
// report is confirmed. A confirmed report counts as a violation. If nobody has to confirm reports,
// the report counts at once.
func (w *world) decideReport(p *plan, r *terms.Report, m *terms.Move) {
	verdict := terms.Won
	if b := p.draft.VerifiedBy; b != nil {
		verdict = w.verify(b, m, &r.Confirmed, &r.Objected)
	}
	switch verdict {
	case terms.Won:
		r.Is = terms.ReportFound
		w.addViolation(p, terms.Violation{By: r.Against, Text: r.Text, Denied: r.Denied})
	case terms.Lost:
		r.Is = terms.ReportNotConfirmed
	}
}

// answerReports records a capital's answer to the reports that it verifies. The move answers all
// open ones with the same incident, such as "shots at the bridge". If the move names a plan or an
// accused capital, it answers only the reports about this plan or capital. If the accused objects,
// and this is no such answer, it denies the report.
func (w *world) answerReports(m *terms.Move) (answered bool) {
	for _, p := range w.plans {
		body := p.draft.VerifiedBy
		if p.agreement == nil || m.Plan != "" && m.Plan != p.ID {
			continue
		}
		for i := range p.agreement.Reports {
			switch r := &p.agreement.Reports[i]; {
			case r.Text != m.Incident || m.Against != "" && m.Against != r.Against || p.agreement.isOver():
			case r.Is == terms.ReportOpen && body != nil && slices.Contains(body.Members, m.Capital):
				answered = true
				w.decideReport(p, r, m)
			case m.Verb == terms.VerbObject && m.Capital == r.Against && w.isCorrected():
				answered, r.Denied = true, cmp.Or(r.Denied, w.now)
				for i, v := range p.agreement.Violations {
					if v.Step == "" && v.By == r.Against && v.Text == r.Text {
						p.agreement.Violations[i].Denied = r.Denied
					}
				}
			}
		}
	}
	return answered
}

// addViolation records a violation with the present time. A capital with too many violations is
// excluded. If all capitals together have too many, the agreement ends.
func (w *world) addViolation(p *plan, v terms.Violation) {
	a, d := p.agreement, &p.draft
	v.At = w.now
	a.Violations = append(a.Violations, v)
	a.violated[v.By]++
	wasBound := a.binds(v.By)
	if w.reachesLimit(a, v.By, d.ExcludesAfter, d.ExcludesWithin) && !a.isOut(v.By, excluded) {
		w.removeParty(p, v.By, excluded)
	}
	if w.reachesLimit(a, "", d.CollapsesAfter, d.CollapsesWithin) && !a.isOver() {
		if w.collapse(p); wasBound && !a.binds(v.By) {
			a.endedWith = v.By
		}
	}
}

// reachesLimit reports whether a capital has so many violations that are younger than a length. The
// capital "" stands for all together, the length 0 for any age, and the limit 0 is never reached.
func (w *world) reachesLimit(a *agreement, capital string, limit int, within terms.Duration) bool {
	if limit == 0 || len(a.Violations) < limit || capital != "" && a.violated[capital] < limit {
		return false
	}
	for _, v := range slices.Backward(a.Violations) {
		if within != 0 && w.now.Sub(v.At) > 2*within.Nominal() {
			break // far too old, and so are all before it
		}
		if (capital == "" || v.By == capital) && (within == 0 || w.now < w.after(v.At, within)) {
			limit--
		}
	}
	return limit <= 0
}

// isViolated reports whether a condition about violations holds. The condition's field Times says
// how many violations each capital in its field By must have made (0 means 1). If By is empty, the
// violations of all capitals count together.
func (a *agreement) isViolated(c *terms.Condition) bool {
	times := max(1, c.Times)
	return len(a.Violations) >= times && !slices.ContainsFunc(c.By, func(capital string) bool { return a.violated[capital] < times })
}
