package admincmd

import (
	"fmt"

	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/text"
)

// titled is an id with the title that stands for it.
type titled struct{ id, title string }

// longIDsText names, a line each, the shared ids that say more than their titles. An import makes ids from
// titles, so such an id may keep a remark that the user has deleted.
func longIDsText(s *model.Scenario) (lines string) {
	var all []titled
	for _, c := range s.Charter.Capitals {
		all = append(all, titled{c.ID, c.Name})
	}
	for _, p := range agenda.Listed(s) {
		all = append(all, titled{p.ID, p.Draft.Title})
	}
	for _, t := range s.Charter.Terms {
		all = append(all, titled{t.ID, t.Title})
		for i, title := range t.Titles {
			all = append(all, titled{t.Options[i], title})
		}
	}
	taken := positions.IDs{}
	for _, x := range all {
		taken[x.id] = true
	}
	for _, x := range all {
		if taken.KeepsDeletedWords(x.id, x.title) {
			lines += fmt.Sprintf("  the id %s, which says more than its title %s\n", text.Quoted(text.OneLine(x.id)), text.Quoted(text.OneLine(x.title)))
		}
	}
	return lines
}
