package stress

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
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

// foldedChanges returns the changes of a finding, in which the first round of a repeated plan stands for any of its rounds.
func (r *Result) foldedChanges(f *Finding) (all []Change) {
	for _, c := range f.namedChanges() {
		c.ID = cmp.Or(r.rounds[c.ID], c.ID)
		if !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	return all
}

// withoutOtherRounds leaves out the groups of equal findings that do what an earlier group does, but to other rounds
// of a repeated plan. For each group that is kept, it returns those rounds.
func (r *Result) withoutOtherRounds(groups [][]*Finding) (kept [][]*Finding, rounds [][]string) {
	hasSameFault := func(f, g *Finding) bool { return f.Kind == g.Kind && f.hasTargetOf(g) }
	for _, equal := range groups {
		f := equal[0]
		i := slices.IndexFunc(kept, func(other []*Finding) bool {
			isOtherRound := r.rounds[f.worst().ID] != "" && f.worst().ID != other[0].worst().ID
			return isOtherRound && slices.EqualFunc(equal, other, hasSameFault) && slices.Equal(r.foldedChanges(f), r.foldedChanges(other[0]))
		})
		if i < 0 {
			kept, rounds = append(kept, equal), append(rounds, nil)
		} else if !slices.Contains(rounds[i], f.worst().ID) {
			rounds[i] = append(rounds[i], f.worst().ID)
		}
	}
	place := func(id string) int { return slices.IndexFunc(r.Plans, func(p Plan) bool { return p.ID == id }) }
	for _, ids := range rounds {
		slices.SortFunc(ids, func(a, b string) int { return place(a) - place(b) })
	}
	return kept, rounds
}

// otherRounds continues the sentence of a finding with the rounds that withoutOtherRounds has left out.
func otherRounds(plans []string) string {
	return terse.Only(plans != nil, " At other times, such a fault does the same to "+overview.List(plans)+".")
}
