package syntax

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
)

// MarkRepeated notes that a part of the file is read once for each round of a repeated step.
// Each place in that part then gets at most one error, and one warning of each kind.
func (p *Reader) MarkRepeated(part Entry) {
	if p.repeated == nil {
		p.repeated = map[model.Position]bool{}
	}
	p.repeated[part.Pos] = true
	part.Value.Each(func(n *Node) {
		p.repeated[n.Pos] = true
		for _, e := range n.Entries {
			p.repeated[e.Pos] = true
		}
	})
}

// withOnePerPlace adds a problem to a list, unless an earlier round has added one of its kind at the same place.
func (p *Reader) withOnePerPlace(all []model.Problem, x model.Problem) []model.Problem {
	if p.isReported(all, x) {
		return all
	}
	return append(all, x)
}

func (p *Reader) isReported(all []model.Problem, x model.Problem) bool {
	place := withoutRound(x.Pos)
	return p.repeated[place] && slices.ContainsFunc(all, func(old model.Problem) bool {
		return withoutRound(old.Pos) == place && old.Misread == x.Misread && old.Detail.Misleads == x.Detail.Misleads
	})
}

func withoutRound(pos model.Position) model.Position {
	pos.Round = 0
	return pos
}
