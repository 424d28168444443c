package briefing

import (
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/report"
)

// outgoing returns the sender's list for a version. A role sheet withholds nothing, and has all allowed values.
func outgoing(whole *model.Scenario, version *report.Run) report.Outgoing {
	list := report.OutgoingOf(version)
	if isForClass(whole) {
		texts := tabled.Texts(list.Texts)
		for _, x := range version.Scenario.Charter.Terms {
			texts.AddDomain(&x)
		}
		list.Texts, list.Notes = texts, nil
	}
	return list
}
