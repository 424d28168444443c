package proof

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// The rules take no denial once an agreement is over, even of the report that has ended it. The
// move is in the record all the same, and an account that has the accusation must have it, too.

// untakenDenials returns, by plan, the first move that denies each report that the rules know as undenied.
func untakenDenials(plans []terms.PlanView, entries []terms.Entry, counts func(*terms.Entry) bool) map[string][]*terms.Entry {
	unmade := map[string]map[accusation]bool{} // by plan: the undenied reports that are still to come
	for i := range plans {
		if undenied := undeniedReports(plans[i].Agreement); len(undenied) > 0 {
			unmade[plans[i].ID] = undenied
		}
	}
	if len(unmade) == 0 {
		return nil
	}
	denials, open := map[string][]*terms.Entry{}, map[accusation]map[string]bool{} // open has the plans in which a report awaits a denial
	for i := range entries {
		e := &entries[i]
		m := &e.Move
		if x := (accusation{m.Against, m.Incident}); m.Verb == terms.VerbReport && !e.Result.Refused && unmade[m.Plan][x] {
			if open[x] == nil {
				open[x] = map[string]bool{}
			}
			open[x][m.Plan], unmade[m.Plan][x] = true, false
		}
		isDenial := m.Verb == terms.VerbObject && m.Step == "" && (m.Against == "" || m.Against == m.Capital)
		if !isDenial || !counts(e) {
			continue
		}
		if x := (accusation{m.Capital, m.Incident}); m.Plan == "" {
			for plan := range open[x] {
				denials[plan] = append(denials[plan], e)
			}
			delete(open, x)
		} else if open[x][m.Plan] {
			denials[m.Plan] = append(denials[m.Plan], e)
			delete(open[x], m.Plan)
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
	if denials := untakenDenials([]terms.PlanView{plan}, entries, func(*terms.Entry) bool { return true })[plan.ID]; len(denials) > 0 {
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
