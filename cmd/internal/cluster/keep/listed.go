package keep

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// amongListed returns a fault without the capitals that a charter lacks, since a scenario has no nodes for them.
// It returns nil if nothing remains of the fault.
func amongListed(f model.Fault, charter *terms.Charter) *model.Fault {
	if len(f.Capitals)+len(f.Links)+len(f.Sides) == 0 {
		return &f
	}
	isNew := func(id string) bool {
		return charter.Capital(id) == nil && id != model.Everyone && id != model.Leader
	}
	f.Capitals = slices.DeleteFunc(slices.Clone(f.Capitals), isNew)
	f.Links = slices.DeleteFunc(slices.Clone(f.Links), func(l model.Link) bool { return isNew(l.From) || isNew(l.To) })
	var sides [][]string
	for _, side := range f.Sides {
		if side = slices.DeleteFunc(slices.Clone(side), isNew); len(side) > 0 {
			sides = append(sides, side)
		}
	}
	if len(sides) < min(2, len(f.Sides)) || len(f.Capitals)+len(f.Links)+len(sides) == 0 {
		return nil
	}
	f.Sides = sides
	return &f
}
