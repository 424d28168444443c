package terms

import (
	"cmp"
	"slices"
)

// report carries out the verb report. If reports need no confirmation, the reported violation
// counts at once.
func (s *State) report(p *plan, m *Move) *refusal {
	a, body, who := p.Agreement, p.Draft.VerifiedBy, m.Capital
	verifies := body != nil && slices.Contains(body.Members, who)
	switch {
	case a == nil || a.Status != InForce:
		return refuse(RefusedState, "%s is not in force, so it cannot be violated", planID(p.ID))
	case !p.isBound(who) && !verifies:
		return refuse(RefusedNotAllowed, "%s cannot report violations of %s: only verifiers and capitals bound by the plan can",
			capitalID(who), planID(p.ID))
	case m.Against == "":
		return refuse(RefusedMalformed, `missing "against": specify the capital accused of violating %s`, planID(p.ID))
	case m.Against == who:
		return refuse(RefusedMalformed, `%s cannot accuse itself; set "against" to another capital`, capitalID(who))
	}
	if why := s.checkCapitals("the accusation", m.Against); why != nil {
		return why
	}
	if !p.isBound(m.Against) {
		return refuse(RefusedState, "%s cannot be accused of violating %s because it is not bound by that agreement", capitalID(m.Against), planID(p.ID))
	}
	for _, term := range m.Of {
		if _, set := setting(p.Terms, term); !set {
			return refuse(RefusedUnknown, "%s does not set the term %.64q, so that term cannot be violated", planID(p.ID), term)
		}
	}
	if m.Incident == "" && body != nil {
		return refuse(RefusedMalformed,
			`accusations under %s need confirmation, so they must describe the incident, such as "shots at the bridge"`,
			planID(p.ID))
	}
	// Reports against the same capital with the same text are one report. But a report without text
	// is always a new one.
	i := slices.IndexFunc(a.Reports, func(r Report) bool { return r.Text != "" && r.Text == m.Incident && r.Against == m.Against })
	if i < 0 {
		i = len(a.Reports)
		a.Reports = append(a.Reports, Report{Against: m.Against, Text: m.Incident, At: s.now, Is: ReportOpen})
	}
	r := &a.Reports[i]
	if r.Is != ReportOpen {
		return nil
	}
	if !slices.Contains(r.By, who) {
		r.By = with(r.By, who)
	}
	switch {
	case body == nil:
		s.countReport(p, r, m.Of...)
	case verifies:
		s.verifyReport(p, r, m)
	default:
		a.hashReport(func(c *Codec) { c.report(r) })
	}
	return nil
}

// answerReports carries out the verbs confirm and object for reports. The move can answer several
// reports: those whose text is its Incident. If the move has Plan or Against, it answers only
// reports about this plan or capital. If the accused objects, and this is not a verifier's answer to
// an open report, it denies the report.
func (s *State) answerReports(m *Move) *refusal {
	if m.Incident == "" {
		return refuse(RefusedMalformed,
			`the verb %q needs either "step" (an obligation id) or "incident" (the exact text of the accusation)`, m.Verb)
	}
	var known, decided, unverified, answered bool
	for _, p := range s.active { // a plan with reports is never dormant
		if p.Agreement == nil || m.Plan != "" && p.ID != m.Plan {
			continue
		}
		for i := range p.Agreement.Reports {
			r := &p.Agreement.Reports[i]
			if r.Text != m.Incident || m.Against != "" && r.Against != m.Against {
				continue
			}
			known = true
			switch {
			case p.Agreement.isOver(): // the answer to an earlier report can have ended the agreement
				decided = true
			case r.Is == ReportOpen && slices.Contains(p.Draft.VerifiedBy.Members, m.Capital):
				answered = true
				s.verifyReport(p, r, m)
			case m.Verb == VerbObject && m.Capital == r.Against && s.edition().hearsDenials():
				answered = true
				p.Agreement.deny(r, s.now)
			case p.Draft.VerifiedBy == nil && s.edition().hearsDenials():
				unverified = true
			case r.Is != ReportOpen:
				decided = true
			}
		}
	}
	switch {
	case answered:
		return nil
	case !known:
		return refuse(RefusedUnknown, "no accusation matches %.64q; check its text, the plan and the accused capital", m.Incident)
	case unverified:
		return refuse(RefusedState,
			"the accusation %.64q has no verifiers, so it cannot be confirmed, and only the accused can deny it", m.Incident)
	case decided:
		return refuse(RefusedState, "the accusation %.64q can no longer be confirmed or denied: "+
			"enough capitals have voted on it, or the agreement is over", m.Incident)
	}
	return refuse(RefusedNotAllowed, "%s is not a verifier of the accusation %.64q", capitalID(m.Capital), m.Incident)
}

// deny notes that the accused denies a report. That changes neither its status nor any count.
func (a *agreement) deny(r *Report, now Instant) {
	r.Denied = cmp.Or(r.Denied, now)
	a.hashReport(func(c *Codec) { c.report(r) })
	if v := find(a.Violations, func(v *Violation) bool { return v.Step == "" && v.By == r.Against && v.Text == r.Text }); v != nil {
		v.Denied = r.Denied
	}
}

// verifyReport records that a capital confirms or denies a report.
func (s *State) verifyReport(p *plan, r *Report, m *Move) {
	switch s.recordAnswer(p.Draft.VerifiedBy, &r.Confirmed, &r.Objected, m) {
	case Won:
		s.countReport(p, r)
		return
	case Lost:
		r.Is = ReportNotConfirmed
	}
	p.Agreement.hashReport(func(c *Codec) { c.report(r) })
}

// countReport makes a report count as a violation. The parameter "terms" lists the terms that were
// violated. It is empty if the report needed a confirmation, because a Report does not store terms.
func (s *State) countReport(p *plan, r *Report, terms ...string) {
	r.Is = ReportFound
	p.Agreement.hashReport(func(c *Codec) { c.report(r) })
	v := Violation{By: r.Against, At: s.now, Text: r.Text, Denied: r.Denied}
	if p.Draft.VerifiedBy == nil {
		v.Facts.Accuser = r.By[0]
	}
	s.addViolation(p, v, terms...)
}

// addViolation adds a violation. If there are now too many, the capital that violated the agreement
// is excluded, or the agreement collapses. The parameter "terms" is for the event: see countReport.
func (s *State) addViolation(p *plan, v Violation, terms ...string) {
	a, d := p.Agreement, &p.Draft
	a.record(v)
	wasBound := p.isBound(v.By)
	s.emit(p, Event{Kind: EventViolation, Capitals: []string{v.By}, Terms: terms, Detail: v.Text, Facts: &EventFacts{Step: v.Step, Every: v.Facts.Every, Accuser: v.Facts.Accuser}})
	// The capital is excluded even if it denounced the agreement before the violation was
	// confirmed.
	if s.reachesLimit(a, v.By, d.ExcludesAfter, d.ExcludesWithin) && !a.isExcluded(v.By) {
		s.removeParty(p, v.By, ExitExcluded)
	}
	if a.isOver() || !s.reachesLimit(a, "", d.CollapsesAfter, d.CollapsesWithin) {
		return
	}
	if wasBound && !p.isBound(v.By) {
		a.endedWith = v.By
	}
	s.finish(p, Collapsed, &Ending{Cause: EndedByViolation, Violations: d.CollapsesAfter, Within: d.CollapsesWithin}, v.By)
}

// record adds a violation to the list, the counts and the hash.
func (a *agreement) record(v Violation) {
	a.Violations = append(a.Violations, v)
	if a.violators == nil {
		a.violators = map[string]int{}
	}
	a.violators[v.By]++
	a.hashReport(func(c *Codec) { c.violation(&v) })
}

// reachesLimit reports whether a capital ("": all together) has as many violations as the limit (0:
// none). If within is not 0, violations that are this old, or older, do not count.
func (s *State) reachesLimit(a *agreement, capital string, limit int, within Duration) bool {
	if limit == 0 || len(a.Violations) < limit || capital != "" && a.violators[capital] < limit {
		return false
	}
	for i := len(a.Violations) - 1; i >= 0 && limit > 0 && within != 0; i-- {
		v := &a.Violations[i]
		// A month from 30 January, 23:00, ends later than a month from 31 January, 01:00. So the
		// search goes on for a day beyond the first violation that is too old.
		switch left := s.charter.Zone.Add(v.At, within).Sub(s.now); {
		case left <= -Day:
			return false
		case left > 0 && (capital == "" || v.By == capital):
			limit--
		}
	}
	return within == 0 || limit == 0
}

// violationsBy counts the violations by one capital.
func (p *plan) violationsBy(capital string) int { return p.Agreement.violators[capital] }

// isViolated reports whether a condition on violations holds, such as "truce is violated 2 times".
func (s *State) isViolated(c *Condition) bool {
	p, times := s.find(c.Violated), max(1, c.Times)
	if p == nil || p.Agreement == nil {
		return false
	}
	if len(c.By) == 0 {
		return len(p.Agreement.Violations) >= times
	}
	return !slices.ContainsFunc(c.By, func(id string) bool { return p.violationsBy(id) < times })
}
