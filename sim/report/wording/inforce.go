package wording

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/agreed"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/inforce"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/text"
)

// mostContradictions is how many are put into words. Their number grows with the square of the agreements.
const mostContradictions = 10

// TermsInForce returns the table of the terms in force, given all plans. The Words should have taken the
// record, which has the indexes. Like [Words.Book], it is for Parley's own packages.
func (w Words) TermsInForce(plans []terms.PlanView) inforce.Told {
	w = w.WithZone()
	t := inforce.Told{Table: w.TableOf(plans), Agenda: w.Charter.Terms}
	capitals := terse.Each(w.Charter.Capitals, func(c terms.Capital) string { return c.ID })
	notBound := map[string]string{}
	for i := range plans {
		if a := plans[i].Agreement; a != nil {
			notBound[plans[i].ID] = w.Amid(Without(capitals, a.Bound))
		}
	}
	for i, r := range t.Rows {
		t.Cells = append(t.Cells, inforce.Cells{
			Term: w.Term(r.Term), Value: w.Value(r.Term, r.Value), Agreement: fmt.Sprint(w.Plan(r.Plan), " v", r.Version),
			Index: r.Index, Until: w.endOfRow(&r), SameTerm: i > 0 && t.Rows[i-1].Term == r.Term,
			NotBound: notBound[r.Plan],
		})
	}
	for i, c := range t.Contradictions {
		if i == mostContradictions {
			t.Notes = append(t.Notes, fmt.Sprintf("In all, %d pairs of agreements contradict each other.", len(t.Contradictions)))
			break
		}
		t.Notes = append(t.Notes, w.contradiction(c))
	}
	if slices.ContainsFunc(t.Contradictions, needsRemedy) {
		t.Notes = append(t.Notes, contradictionRemedy)
	}
	return t
}

// WithWaitingReplacements adds a note for each replacement that waits for capitals, unless the table has one.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) WithWaitingReplacements(t inforce.Told, plans []terms.PlanView) inforce.Told {
	noted := t.Contradictions[:min(len(t.Contradictions), mostContradictions)]
	isNoted := func(x account.Replacement) bool {
		pair := [2]string{x.Old, x.Successor}
		return slices.ContainsFunc(noted, func(c inforce.Contradiction) bool { return c.Plans == pair })
	}
	waiting := slices.DeleteFunc(w.WaitingReplacements(plans), isNoted)
	t.Notes = slices.Concat(w.ReplacementNotes(waiting), t.Notes)
	return t
}

// WaitingReplacements lists the adopted replacements that lack capitals. It does not ask the book, because on a
// cluster the record can be older than the plans.
func (w Words) WaitingReplacements(plans []terms.PlanView) (all []account.Replacement) {
	lasting := map[string]*terms.Agreement{}
	for i := range plans {
		if HasLastingAgreement(&plans[i]) {
			lasting[plans[i].ID] = plans[i].Agreement
		}
	}
	for _, v := range plans {
		draft := w.DraftOf(v.ID, v.Version)
		if lasting[v.ID] == nil || draft == nil {
			continue
		}
		for _, id := range draft.Replaces {
			old := lasting[id]
			if old == nil {
				continue
			}
			if missing := old.NotBoundBy(v.Agreement); missing != nil {
				all = append(all, account.Replacement{Old: id, Successor: v.ID, OldStatus: old.Status, Missing: missing})
			}
		}
	}
	return all
}

func HasLastingAgreement(v *terms.PlanView) bool { return v.Agreement != nil && !IsOver(v.Agreement) }

const contradictionRemedy = `To end an earlier agreement, name it in a new plan, with "replaces" or --replaces. ` +
	`To adopt only one of two plans, use "rival_of" or --rival-of.`

func needsRemedy(c inforce.Contradiction) bool { return !c.IsReplacement }

func (w Words) contradiction(c inforce.Contradiction) string {
	earlier, later := w.Plan(c.Plans[0]), w.Plan(c.Plans[1])
	note := fmt.Sprintf("%s and %s give %s different values. Both bind %s.",
		earlier, later, w.Terms(c.Terms), w.Amid(c.Capitals))
	if c.IsReplacement {
		missing := w.Amid(c.Missing) + w.ExpelledAmong(c.Missing, c.Plans[0])
		return fmt.Sprintf("%s %s replaces %s once it also binds %s.", note, later, earlier, missing)
	}
	return note + " Neither replaces the other."
}

// PastContradictions words those that are over. It names the remedy, unless the notes of the table do.
func (w Words) PastContradictions(t inforce.Table) (notes []string) {
	for i, c := range t.Past {
		if i == mostContradictions {
			notes = append(notes, fmt.Sprintf("In all, %d pairs of agreements contradicted each other for a time.", len(t.Past)))
			break
		}
		notes = append(notes, fmt.Sprintf("%s and %s gave %s different values while both bound %s. That ended on %s.",
			w.Plan(c.Plans[0]), w.Plan(c.Plans[1]), w.Terms(c.Terms), w.Amid(c.Capitals), w.Since(c.Until)))
	}
	neededRemedy := func(c inforce.PastContradiction) bool { return needsRemedy(c.Contradiction) }
	if slices.ContainsFunc(t.Past, neededRemedy) && !slices.ContainsFunc(t.Contradictions, needsRemedy) {
		notes = append(notes, contradictionRemedy)
	}
	return notes
}

func (w Words) TableOf(plans []terms.PlanView) inforce.Table {
	return inforce.Of(w.Charter, plans, w.Book.AdoptionIndex, w.DraftOf)
}

// endOfRow words the column UNTIL.
func (w Words) endOfRow(r *agreed.Row) string {
	switch {
	case len(r.While) > 0:
		condition := "as long as " + w.Condition(terms.Condition{Any: r.While})
		if r.Until == 0 {
			return condition
		}
		return w.Until(r.Until) + ", and after that " + condition
	case r.Until == 0:
		return "no end date"
	}
	return w.Until(r.Until)
}

// FoldedTerms keeps one row for many agreements that give a term the same value. A note lists the other agreements.
func (w Words) FoldedTerms(t inforce.Told) inforce.Told {
	if w.Verbose {
		return t
	}
	type setting struct{ term, value string }
	all, places := t, make([]int, len(t.Rows))
	for i := range places {
		places[i] = i
	}
	settingAt := func(i int) setting { return setting{all.Rows[i].Term, all.Rows[i].Value.String()} }
	var kept []int
	var notes []string
	for _, alike := range GroupBy(places, settingAt) {
		if len(alike) > MostUnfolded {
			first, others := all.Cells[alike[0]], terse.Each(alike[1:], func(i int) string { return all.Rows[i].Plan })
			notes = append(notes, fmt.Sprintf("%s set %s to %s: %s.",
				text.Count(len(others), "more agreement"), first.Term, first.Value, w.ListPlans(others)))
			alike = alike[:1]
		}
		kept = append(kept, alike...)
	}
	slices.Sort(kept)
	t.Rows, t.Cells = nil, nil
	for _, i := range kept {
		t.Rows, t.Cells = append(t.Rows, all.Rows[i]), append(t.Cells, all.Cells[i])
	}
	t.Notes = append(notes, t.Notes...)
	return t
}

// NewContradictions remarks on the contradictions that a move on a plan has brought about.
func (w Words) NewContradictions(before, after inforce.Table, plan string) (remarks []rows.Effect) {
	added := after.NewSince(before)
	for _, c := range added {
		other, own := c.Plans[0], c.Plans[1]
		if other == plan {
			other, own = own, other
		}
		where := "in " + w.Plan(own)
		if own == plan {
			where = "here"
		}
		for _, term := range c.Terms {
			remark := fmt.Sprintf("%s is %s %s, but %s in %s, which is also in force", w.Terms([]string{term}),
				w.Value(term, after.Value(own, term)), where, w.Value(term, after.Value(other, term)), w.Plan(other))
			remarks = append(remarks, rows.Effect{Text: remark, Look: text.Unsure})
		}
	}
	if more := len(remarks) - mostContradictions; more > 0 {
		rest := "and " + text.Count(more, "more difference")
		if w.Adviser != nil {
			rest += ": see " + w.Adviser.Command("plans")
		}
		remarks = append(remarks[:mostContradictions], rows.Effect{Text: rest, Look: text.Unsure})
	}
	if slices.ContainsFunc(added, needsRemedy) {
		remedy := "to end an earlier agreement, propose a new plan with --replaces"
		remarks = append(remarks, rows.Effect{Text: remedy, Look: text.Unsure})
	}
	return remarks
}
