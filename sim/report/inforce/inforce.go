// Package inforce computes the table of the terms that are in force, and finds the agreements that contradict
// each other. It knows only what the record gives: nothing of scenarios, faults or nodes. Package report words it.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package inforce

import (
	"slices"

	"github.com/parley-sim/parley/node/agreed"
	"github.com/parley-sim/parley/node/terms"
)

// Table has the terms of all agreements that are in force.
type Table struct {
	Agreements     int          // how many are in force, with or without terms
	Rows           []agreed.Row // by term, and then in the order of adoption
	Contradictions []Contradiction
	Past           []PastContradiction // only at the end of a run: see [Past]
}

// Contradiction is a pair of agreements that bind a common capital, and give a term different values.
type Contradiction struct {
	Plans    [2]string `json:"plans"`    // in the order of adoption
	Terms    []string  `json:"terms"`    // to which they give different values
	Capitals []string  `json:"capitals"` // that both bind

	IsReplacement bool     `json:"-"` // the later plan says that it replaces the earlier one
	Missing       []string `json:"-"` // the capitals for which that replacement waits
}

// Of returns the table for the plans of a conference. indexOf returns the index of the entry that adopted a plan.
func Of(charter *terms.Charter, plans []terms.PlanView, indexOf agreed.IndexOf, drafts Drafts) Table {
	all := agreed.InOrder(plans, indexOf, agreed.IsInForce)
	if all == nil {
		return Table{}
	}
	t, comparer := Table{Agreements: len(all), Rows: agreed.Rows(charter, plans, indexOf)}, newComparer(charter, drafts)
	setBy := map[string][]int{} // by term: indexes in all
	for i, v := range all {
		var rivals []int // only agreements with a common term can contradict each other
		for _, s := range v.Terms {
			rivals = append(rivals, setBy[s.Term]...)
			setBy[s.Term] = append(setBy[s.Term], i)
		}
		slices.Sort(rivals)
		for _, k := range slices.Compact(rivals) {
			if c, found := contradiction(comparer, all[k], v); found {
				t.Contradictions = append(t.Contradictions, c)
			}
		}
	}
	return t
}

func contradiction(comparer *comparer, a, b *terms.PlanView) (c Contradiction, found bool) {
	c.Plans, c.Terms = [2]string{a.ID, b.ID}, comparer.differingTerms(a, b)
	if c.Terms == nil {
		return c, false
	}
	for _, id := range a.Agreement.Bound {
		if slices.Contains(b.Agreement.Bound, id) {
			c.Capitals = append(c.Capitals, id)
		}
	}
	if c.IsReplacement = comparer.replaces(b, a); c.IsReplacement {
		c.Missing = a.Agreement.NotBoundBy(b.Agreement)
	}
	return c, c.Capitals != nil
}

// Value returns the value that an agreement gives a term.
func (t Table) Value(plan, term string) terms.Value {
	for i := range t.Rows {
		if r := &t.Rows[i]; r.Plan == plan && r.Term == term {
			return r.Value
		}
	}
	return terms.Value{}
}

// NewSince returns the contradictions that an earlier table lacks.
func (t Table) NewSince(earlier Table) []Contradiction {
	known := map[[2]string]bool{}
	for _, c := range earlier.Contradictions {
		known[c.Plans] = true
	}
	return slices.DeleteFunc(slices.Clone(t.Contradictions), func(c Contradiction) bool { return known[c.Plans] })
}
