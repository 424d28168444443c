package keep

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// A cluster compares the procedures of two rivals only while both are open or adopted. A file always does.

// dropImpossibleRivals ends the rivalry of plans with different procedures, in the file and in its proposals.
// It leaves out the proposals of such plans that were refused, since the file could accept them.
func dropImpossibleRivals(file *model.Scenario, acts []act) {
	lostRival := map[string]bool{}
	drop := func(plan string, d *terms.Draft) {
		var kept []string
		for _, id := range d.RivalOf {
			if rival := file.Plan(id); rival != nil && rival.Draft.Procedure != d.Procedure {
				lostRival[plan], lostRival[id] = true, true
			} else {
				kept = append(kept, id)
			}
		}
		d.RivalOf = kept
	}
	isProposal := func(a act) bool { return a.move != nil && a.move.Draft != nil }
	for i := range file.Plans {
		drop(file.Plans[i].ID, &file.Plans[i].Draft)
	}
	for _, a := range acts {
		if isProposal(a) {
			drop(a.move.Plan, a.move.Draft)
		}
	}
	for i, a := range acts {
		if isProposal(a) && a.isRefused() && lostRival[a.move.Plan] {
			acts[i].isLeftOut = true
		}
	}
}
