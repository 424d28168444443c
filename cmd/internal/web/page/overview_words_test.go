package page

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/sim/explain/overview"
)

func numberedPlans(n int, like overview.Plan) (all []overview.Plan) {
	for i := range n {
		like.Name = fmt.Sprint("p", i+1)
		all = append(all, like)
	}
	return all
}

func TestTheSentencesOfAnOverview(t *testing.T) {
	t.Parallel()
	truce, aid := overview.Plan{Name: "truce", Ending: overview.InForce}, overview.Plan{Name: "aid", Ending: overview.InForce}
	for want, plans := range map[string][]overview.Plan{
		"":                          {truce},
		"Both plans are in force.":  {truce, aid},
		"All 7 plans are in force.": numberedPlans(7, truce),
		"Neither plan is in force. Lapsed: p1, p2.":                       numberedPlans(2, overview.Plan{Ending: overview.Lapsed}),
		"None of 6 plans is in force. Expired: p1, p2, p3, p4, p5, p6.":   numberedPlans(6, overview.Plan{Ending: overview.Expired}),
		"1 of 8 plans is in force: truce. Rejected: p1 and 6 more plans.": append(numberedPlans(7, overview.Plan{Ending: overview.Rejected}), truce),
		"2 of 5 plans are in force. Vetoed: a, c. Adopted, but cannot start: b.": {
			{Name: "a", Ending: overview.Vetoed}, truce, {Name: "b", Ending: overview.CannotStart}, aid, {Name: "c", Ending: overview.Vetoed}},
		"1 of 3 plans would be in force: truce. Vetoed: a. Would be vetoed: b.": {
			truce, {Name: "a", Ending: overview.Vetoed}, {Name: "b", Ending: overview.Vetoed, IsComputed: true}},
		"Both plans are in force. A partition changed the outcome of a. A fault left a capital no chance to vote on b.": {
			{Name: "a", Ending: overview.InForce, ChangedBy: "a partition"}, {Name: "b", Ending: overview.InForce, HasNoChance: true}},
		"All 3 plans are in force. Faults changed the outcome of a, b and c.": {
			{Name: "a", Ending: overview.InForce, ChangedBy: "a partition"}, {Name: "b", Ending: overview.InForce, ChangedBy: "a slow link"},
			{Name: "c", Ending: overview.InForce, ChangedBy: "a cut link"}},
		"None of 7 plans is in force. Lapsed: p1 and 6 more plans. A fault changed the outcome of p1 to p7.": numberedPlans(
			7, overview.Plan{Ending: overview.Lapsed, ChangedBy: "a fault"}),
	} {
		if got := overview.Of(plans); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
