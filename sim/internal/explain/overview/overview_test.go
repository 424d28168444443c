package overview

import (
	"fmt"
	"testing"
)

func numbered(n int, like Plan) (all []Plan) {
	for i := range n {
		like.Name = fmt.Sprint("p", i+1)
		all = append(all, like)
	}
	return all
}

func TestSentences(t *testing.T) {
	t.Parallel()
	truce, aid := Plan{Name: "truce", Ending: InForce}, Plan{Name: "aid", Ending: InForce}
	for want, plans := range map[string][]Plan{
		"":                          {truce},
		"Both plans are in force.":  {truce, aid},
		"All 7 plans are in force.": numbered(7, truce),
		"Neither plan is in force. Lapsed: p1, p2.":                       numbered(2, Plan{Ending: Lapsed}),
		"None of 6 plans is in force. Expired: p1, p2, p3, p4, p5, p6.":   numbered(6, Plan{Ending: Expired}),
		"1 of 8 plans is in force: truce. Rejected: p1 and 6 more plans.": append(numbered(7, Plan{Ending: Rejected}), truce),
		"2 of 5 plans are in force. Vetoed: a, c. Adopted, but cannot start: b.": {
			{Name: "a", Ending: Vetoed}, truce, {Name: "b", Ending: CannotStart}, aid, {Name: "c", Ending: Vetoed}},
		"1 of 3 plans would be in force: truce. Vetoed: a. Would be vetoed: b.": {
			truce, {Name: "a", Ending: Vetoed}, {Name: "b", Ending: Vetoed, IsComputed: true}},
		"Both plans are in force. A partition changed the outcome of a. A fault may have changed the outcome of b.": {
			{Name: "a", Ending: InForce, ChangedBy: "a partition"}, {Name: "b", Ending: InForce, IsDoubtful: true}},
		"All 3 plans are in force. Faults changed the outcome of a, b and c.": {
			{Name: "a", Ending: InForce, ChangedBy: "a partition"}, {Name: "b", Ending: InForce, ChangedBy: "a slow link"},
			{Name: "c", Ending: InForce, ChangedBy: "a cut link"}},
		"None of 7 plans is in force. Lapsed: p1 and 6 more plans. A fault changed the outcome of p1, p2, p3, p4, p5, p6 and p7.": numbered(
			7, Plan{Ending: Lapsed, ChangedBy: "a fault"}),
	} {
		if got := Of(plans); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
