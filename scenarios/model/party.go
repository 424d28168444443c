package model

import (
	"slices"
)

// For returns what one capital may know of the scenario: the charter, the plans with the given ids
// (those that were proposed), and its own limits, score sheet, brief and news. With [Everyone], the
// copy has nobody's. It never has the script, the expectations, the sources, About, a working text
// or a mark of what is unsure. It shares its parts with s, so do not change them.
//
// Whatever is made from the copy alone cannot tell another capital's secret. A new field of
// Scenario stays out of the copy until it is listed here.
func (s *Scenario) For(capital string, proposed ...string) *Scenario {
	c := &Scenario{ID: s.ID, Title: s.Title, AsOf: s.AsOf, Start: s.Start, Dating: s.Dating, Horizon: s.Horizon, Seed: s.Seed, Charter: s.Charter,
		Wordings: s.Wordings, Machines: s.Machines, Talk: s.Talk, RunsOn: s.RunsOn, Requirements: s.Requirements}
	if s.Brief != s.About { // else the file has no brief
		c.Brief = s.Brief
	}
	for _, p := range s.Parties {
		if p.Capital != capital {
			p = Party{Capital: p.Capital}
		} else if p.Policy != nil {
			p.Policy = new(*p.Policy)
			p.Policy.Unsure = Unsure{}
		}
		c.Parties = append(c.Parties, p)
	}
	for _, p := range s.Plans {
		if slices.Contains(proposed, p.ID) && !p.Working {
			c.Plans = append(c.Plans, Plan{ID: p.ID, Draft: p.Draft})
		}
	}
	for _, n := range s.News {
		if len(n.To) == 0 || slices.Contains(n.To, capital) {
			c.News = append(c.News, n)
		}
	}
	return c
}
