package briefing

import (
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/report"
)

// outgoing returns the sender's list for a version. A role sheet withholds nothing, and has all allowed values.
func outgoing(version *report.Run, o Options) report.Outgoing {
	list := report.OutgoingOf(version)
	if o.RoleSheet {
		texts := tabled.Texts(list.Texts)
		for _, x := range version.Scenario.Charter.Terms {
			texts.AddDomain(&x)
		}
		list.Texts, list.Notes = texts, nil
	}
	return list
}
