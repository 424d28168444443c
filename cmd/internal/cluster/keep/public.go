package keep

import (
	"cmp"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Public writes what all capitals may read of a scenario: its charter and its plans. It copies no line of the file.
// A working text is left out, unless another plan names it. Public also returns the ids of the plans.
func Public(s *model.Scenario) (text string, plans []string) {
	all := &model.Scenario{Charter: s.Charter, Plans: agenda.Listed(s)}
	declare(all, nil)
	c := &all.Charter
	lines := mapping{"# The capitals, rules and plans of the cluster. Every capital has this file."}
	lines.add("format", cmp.Or(terse.Only(c.Rules().HasOwnWords(), "2"), "1"))
	lines.add("scenario", word(c.Conference))
	lines.addCalendar(c)
	lines.addCharter(c)
	lines.addPlans(all)
	for _, p := range all.Plans {
		plans = append(plans, p.ID)
	}
	return strings.Join(lines, "\n") + "\n", plans
}

func (m *mapping) addCalendar(c *terms.Charter) {
	m.add("zone", terse.Only(c.Zone != 0, word(c.Zone.Offset())))
	m.add("start", moment(terms.MomentAt(c.Start), c.Zone))
}

func (m *mapping) addPlans(s *model.Scenario) {
	var plans mapping
	for _, p := range s.Plans {
		plans.addBlock(word(p.ID), plan(&p.Draft, s.Charter.Zone))
	}
	m.addBlock("plans", plans)
}
