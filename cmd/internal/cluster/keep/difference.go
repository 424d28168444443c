package keep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Difference names the first thing in which the plans of a run differ from those of the cluster, or returns "".
func (t *Typed) Difference(played []terms.PlanView) string {
	for part := range fateOf(&terms.PlanView{}) { // another outcome of any plan matters most
		for i := range played {
			id := played[i].ID
			var typed terms.PlanView
			if k := slices.IndexFunc(t.ends, func(v terms.PlanView) bool { return v.ID == id }); k >= 0 {
				typed = t.ends[k]
			}
			if there, here := fateOf(&typed)[part], fateOf(&played[i])[part]; there != here {
				return fmt.Sprintf("on the cluster, %s %s; in the simulator, it %s", id, there, here)
			}
		}
	}
	return ""
}

// fateOf words the outcome, the text and the bound parties of a plan.
func fateOf(v *terms.PlanView) [3]string {
	if v.Version == 0 {
		return [3]string{"was not proposed"}
	}
	byTerm := func(a, b terms.Setting) int { return cmp.Compare(a.Term, b.Term) }
	var bound []string
	if v.Agreement != nil {
		bound = v.Agreement.Bound
	}
	return [3]string{
		"has the outcome " + string(v.Outcome),
		"has the terms " + cmp.Or(settings(slices.SortedFunc(slices.Values(v.Terms), byTerm)), "{}"),
		"binds " + cmp.Or(words(bound), "nobody"),
	}
}
