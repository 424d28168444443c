package stress

import (
	"slices"

	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// mixedTies is what remains to be said if the changes have nothing more in common.
const mixedTies = "adopted with different parties"

// otherTies says whom a plan binds otherwise, as far as that is true of all of some equal findings.
// It follows "is": "adopted without Kyiv".
func (r *Result) otherTies(equal []*Finding, plan string) string {
	for _, namesTarget := range []bool{true, false} {
		first := r.tiesOf(equal[0], plan, namesTarget)
		if !slices.ContainsFunc(equal, func(f *Finding) bool { return r.tiesOf(f, plan, namesTarget) != first }) {
			return first
		}
	}
	return mixedTies
}

func (r *Result) tiesOf(f *Finding, plan string, namesTarget bool) string {
	how, ids := "", []string(nil)
	for _, tie := range account.OtherTies(planIn(f.run.Report, plan), planIn(r.base, plan)) {
		if how != "" && how != tieWords(tie) {
			return mixedTies
		}
		how, ids = tieWords(tie), append(ids, tie.Capital)
	}
	switch {
	case !namesTarget && slices.Equal(ids, []string{f.Capital}):
		return how + "it"
	case len(ids) > 2:
		return how + text.Count(len(ids), "capital")
	}
	return how + r.words().ListAll(ids)
}

func tieWords(tie account.TieChange) string {
	switch {
	case tie.With == account.NeverBound:
		return "adopted without "
	case tie.Without == account.NeverBound:
		return "also binding on "
	case tie.With == account.Bound:
		return "still binding on "
	}
	return "ended for "
}
