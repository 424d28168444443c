package proof

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// The rules take no denial once an agreement is over, even of the report that has ended it. The
// move is in the record all the same, and an account that has the accusation must have it, too.

// untakenDenials returns, for each report about a plan that the rules know as undenied, the first move that denies it.
func untakenDenials(plan *terms.PlanView, entries []terms.Entry, counts func(*terms.Entry) bool) (denials []*terms.Entry) {
	undenied, made := undeniedReports(plan.Agreement), map[accusation]bool{}
	if len(undenied) == 0 {
		return nil
	}
	for i := range entries {
		e := &entries[i]
		m := &e.Move
		if m.Verb == terms.VerbReport && m.Plan == plan.ID && !e.Result.Refused {
			made[accusation{m.Against, m.Incident}] = true
		}
		x := accusation{m.Capital, m.Incident}
		fits := m.Step == "" && (m.Plan == "" || m.Plan == plan.ID) && (m.Against == "" || m.Against == m.Capital)
		if m.Verb == terms.VerbObject && fits && made[x] && undenied[x] && counts(e) {
			denials, undenied[x] = append(denials, e), false
		}
	}
	return denials
}

// accusation names a report, as a denial does.
type accusation struct{ against, text string }

// undeniedReports returns the reports that the accused has not answered, if the agreement is over.
func undeniedReports(a *terms.Agreement) map[accusation]bool {
	if a == nil || a.Status != terms.Expired && a.Status != terms.Collapsed {
		return nil
	}
	all := map[accusation]bool{}
	for _, x := range a.Violations { // a report that needs no confirmation is only in this list
		if x.Step == "" && x.Text != "" && x.Denied == 0 {
			all[accusation{x.By, x.Text}] = true
		}
	}
	for _, r := range a.Reports {
		if r.Denied == 0 && !slices.Contains(r.Objected, r.Against) {
			all[accusation{r.Against, r.Text}] = true
		}
	}
	return all
}

// WithDenials returns a plan with the denials of a record that came too late for the rules.
func WithDenials(plan terms.PlanView, entries []terms.Entry) terms.PlanView {
	if denials := untakenDenials(&plan, entries, func(*terms.Entry) bool { return true }); len(denials) > 0 {
		plan.Agreement = withDenials(plan.Agreement, denials)
	}
	return plan
}

// withDenials returns a copy of an agreement in which the reports that some moves deny are marked so.
func withDenials(original *terms.Agreement, denials []*terms.Entry) *terms.Agreement {
	a := *original
	a.Reports, a.Violations = slices.Clone(a.Reports), slices.Clone(a.Violations)
	for _, e := range denials {
		m := &e.Move
		for i, r := range a.Reports {
			if r.Against == m.Capital && r.Text == m.Incident {
				a.Reports[i].Denied = m.Time
			}
		}
		for i, x := range a.Violations {
			if x.Step == "" && x.By == m.Capital && x.Text == m.Incident {
				a.Violations[i].Denied = m.Time
			}
		}
	}
	return &a
}
