package model

import "slices"

// Rivals returns the ids of the plans that a plan names under "rival_of", or that name it, in the order of the file.
func (s *Scenario) Rivals(plan string) (ids []string) {
	own := s.Plan(plan)
	for i := range s.Plans {
		if p := &s.Plans[i]; slices.Contains(own.Draft.RivalOf, p.ID) || slices.Contains(p.Draft.RivalOf, plan) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}
