package feasible

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Find answers for rival drafts together, of which nothing was said. A text can be made of any of them.
func Find(s *model.Scenario, drafts ...Draft) *Prospect {
	return NewFinder(s, nil, drafts...).Find(drafts...)
}

// DraftsOf returns the plans as the file has them, before any amendment.
func DraftsOf(s *model.Scenario) (all []Draft) {
	by := map[string]string{}
	for _, step := range s.Script {
		if m := step.Move; m != nil && m.Verb == terms.VerbPropose && !m.NoConsent && len(step.By) > 0 {
			by[m.Plan] = step.By[0]
		}
	}
	for _, p := range s.Plans {
		all = append(all, Draft{Plan: p.ID, Procedure: p.Draft.Procedure, Text: p.Draft.Terms, By: by[p.ID], Working: p.Working})
	}
	return all
}
