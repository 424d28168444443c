package report

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/core/bargain"
	"github.com/parley-sim/parley/sim/policy"
)

// scorers returns the capitals that have a score sheet, if one of these names a term of the talks.
func scorers(s *scenarios.Scenario, t *bargain.Talks) (all []*scenarios.Party) {
	inTalks := func(x scenarios.Score) bool {
		return slices.ContainsFunc(t.Versions, func(v bargain.Version) bool { return bargain.ValueIn(v.Text, x.Term).Kind != "" })
	}
	counts := false
	for i := range s.Parties {
		if p := &s.Parties[i]; len(p.Scores) > 0 {
			all = append(all, p)
			counts = counts || slices.ContainsFunc(p.Scores, inTalks)
		}
	}
	if !counts {
		return nil
	}
	return all
}

// pointsTable has a row for each capital with a score sheet.
func (w Words) pointsTable(b bargained) [][]string {
	head, texts := []string{"points for", "walk-away", "last version"}, [][]terms.Setting{b.Last().Text}
	if b.Outcome == terms.Adopted {
		head[2] = "this deal"
	}
	if b.compared != nil && b.compared.Nash != nil {
		head, texts = append(head, "Nash point"), append(texts, b.compared.Nash)
	}
	if b.compared != nil && b.compared.Better != nil {
		head, texts = append(head, "better deal"), append(texts, b.compared.Better)
	}
	rows := [][]string{head}
	for _, p := range b.scorers {
		row := []string{w.Name(p.Capital), walkAwayOf(p).String()}
		if p.WalkAway == nil && b.compared == nil { // only the Nash point counts from 0
			row[1] = "none"
		}
		for _, x := range texts {
			row = append(row, policy.ScoreOf(p.Scores, x).String())
		}
		rows = append(rows, row)
	}
	return rows
}

func walkAwayOf(p *scenarios.Party) terms.Number { return *cmp.Or(p.WalkAway, new(terms.Number)) }
