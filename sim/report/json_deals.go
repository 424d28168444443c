package report

import (
	"encoding/json"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/policy/bargain"
	"github.com/parley-sim/parley/sim/report/wording"
)

// This file writes what bargaining has found as JSON.

// DealMap is what a page needs to draw the path of the texts among all deals. A deal is a list of
// points, one for each of Parties.
type DealMap struct {
	Parties  []string    `json:"parties"` // the names of the capitals with a score sheet
	WalkAway []float64   `json:"walk_away"`
	Axes     [2]int      `json:"axes"`     // the two parties that accept the fewest deals
	Accepted [][]float64 `json:"accepted"` // deals against which no capital has anything
	Refused  [][]float64 `json:"refused"`
	Sampled  bool        `json:"sampled"` // these are only some of the deals
	Path     [][]float64 `json:"path"`    // the versions
	Nash     []float64   `json:"nash,omitempty"`
	Adopted  bool        `json:"adopted"` // the last version is the deal
}

// mapDeals is how many deals a map shows at most.
const mapDeals = 1200

// dealMap returns the map of a plan's deals, or nil if fewer than two capitals count points.
func dealMap(w wording.Words, s *model.Scenario, b bargained) *DealMap {
	parties := b.compared.Parties
	if len(parties) < 2 {
		return nil
	}
	number := func(n terms.Number) float64 { return float64(n) / float64(terms.One) }
	points := func(text []terms.Setting) []float64 {
		return listOf(parties, func(p *model.Party) float64 { return number(policy.ScoreOf(p.Scores, text)) })
	}
	texts, all := b.compared.Sample(mapDeals)
	m := &DealMap{Accepted: [][]float64{}, Refused: [][]float64{}, Sampled: !all || !b.compared.Complete, Adopted: b.Outcome == terms.Adopted,
		Parties:  listOf(parties, func(p *model.Party) string { return w.Name(p.Capital) }),
		WalkAway: listOf(parties, func(p *model.Party) float64 { return number(walkAwayOf(p)) }),
		Path:     listOf(b.Versions, func(v bargain.Version) []float64 { return points(v.Text) })}
	if b.compared.Nash != nil {
		m.Nash = points(b.compared.Nash)
	}
	refusals := map[string]int{}
	for _, text := range texts {
		list := &m.Accepted
		for _, p := range b.compared.Asked {
			if policy.Assess(s, p.Capital, text).Stance() != policy.Accepts {
				list = &m.Refused
				refusals[p.Capital]++
			}
		}
		*list = append(*list, points(text))
	}
	order := make([]int, len(parties))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int { return refusals[parties[j].Capital] - refusals[parties[i].Capital] })
	m.Axes = [2]int{min(order[0], order[1]), max(order[0], order[1])}
	return m
}

// bargainingObjects returns the JSON of the plans over which capitals bargained, or for which they have points.
// If they have points, the key "last" has the "terms" of the latest version, and the "points" that this version is
// worth to each capital.
func bargainingObjects(run *Run) (all []map[string]any) {
	for _, b := range bargainedIn(run) {
		o := map[string]any{"plan": b.Plan, "impasses": listOf(b.Impasses, func(x bargain.Impasse) map[string]any {
			return map[string]any{"by": x.By, "at": x.At, "no_deal_exists": len(x.Terms) > 0, "terms": list(x.Terms)}
		})}
		o["versions"] = listOf(b.Versions, func(v bargain.Version) map[string]any {
			return map[string]any{"version": v.Number, "by": v.By, "at": v.At, "terms": sim.FileText(v.Text),
				"answers": listOf(v.Answers, func(a bargain.Answer) map[string]any {
					return map[string]any{"by": a.By, "at": a.At, "stance": a.Stance, "citing": list(a.Citing)}
				})}
		})
		if b.scorers != nil {
			o["last"] = b.dealObject(b.Last().Text)
		}
		if c := b.compared; c != nil {
			o["complete"], o["nash"], o["better"] = c.Complete, b.dealObject(c.Nash), b.dealObject(c.Better)
		}
		all = append(all, o)
	}
	return all
}

// dealObject returns the JSON of a text with its points, or nil if there is no text.
func (b bargained) dealObject(text []terms.Setting) map[string]any {
	if text == nil {
		return nil
	}
	points := map[string]json.Number{}
	for _, p := range b.scorers {
		points[p.Capital] = json.Number(policy.ScoreOf(p.Scores, text).String())
	}
	return map[string]any{"terms": sim.FileText(text), "points": points}
}

// listOf converts each item. The result is never nil, which JSON would write as null.
func listOf[T, U any](items []T, convert func(T) U) []U {
	all := make([]U, len(items))
	for i := range items {
		all[i] = convert(items[i])
	}
	return all
}
