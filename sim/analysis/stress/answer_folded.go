package stress

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/text"
)

// planClause says how a plan ends.
type planClause struct {
	plan   string // the name
	phrase string // in the singular: "is adopted"
	kind   any    // comparable; equal for the plans that have the same phrase
}

// kindIn returns what the changes of a finding have in common if they are worded alike.
func (c Change) kindIn(f *Finding) any {
	absence := account.AbsenceIn(f.run.Timeline, c.ID)
	hasOwnDetails := c.Sooner || account.Change(c.How) == account.ChangedBound // a date, or who is bound
	if !hasOwnDetails {
		c.ID = ""
	}
	return [2]any{c, absence}
}

// joinClauses writes a clause for each plan, but only one for many plans that end alike.
func joinClauses(all []planClause) string {
	names := map[any][]string{}
	for _, c := range all {
		names[c.kind] = append(names[c.kind], c.plan)
	}
	var clauses []string
	for i, c := range all {
		alike := names[c.kind]
		isFirst := i == slices.IndexFunc(all, func(x planClause) bool { return x.kind == c.kind })
		switch {
		case len(alike) <= overview.MostNamed:
			clauses = append(clauses, c.plan+" "+c.phrase)
		case isFirst:
			clauses = append(clauses, "each of "+text.Count(len(alike), "plan")+" ("+overview.List(alike)+") "+c.phrase)
		}
	}
	return strings.Join(clauses, "; ")
}
