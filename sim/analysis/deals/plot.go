package deals

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/chart"
	prose "github.com/parley-sim/parley/sim/text"
)

// cells is how many cells a plot has from left to right, and from bottom to top. In each cell, at
// most one accepted deal and one refused deal are drawn. The best deals get marks of their own.
const cells = 100

// newPlot draws what deals are worth to two capitals. Of all capitals with a score sheet, these two
// accept the fewest deals. It returns nil if there are fewer than two score sheets.
func (m *space) newPlot(ctx context.Context, r *Result) *chart.Scatter {
	if len(m.scoredParties) < 2 {
		return nil
	}
	fewest := make([]int, len(m.scoredParties))
	for j := range fewest {
		fewest[j] = j
	}
	slices.SortStableFunc(fewest, func(a, b int) int {
		return r.AcceptedBy[r.Parties[a].Capital].Cmp(&r.AcceptedBy[r.Parties[b].Capital].Int)
	})
	x, y := min(fewest[0], fewest[1]), max(fewest[0], fewest[1])
	toPoint := func(scores []terms.Number) chart.Point {
		return chart.Point{X: scoreAsFloat(scores[x]), Y: scoreAsFloat(scores[y])}
	}

	type cell [2]terms.Number
	refused, accepted := map[cell]chart.Point{}, map[cell]chart.Point{}
	cellOf := func(scores []terms.Number, party int) terms.Number {
		p := &r.Parties[party]
		return (scores[party] - p.Least) / ((p.Greatest-p.Least)/cells + 1)
	}
	for d := range m.deals(ctx) {
		marks := refused
		if m.accepted(d) {
			marks = accepted
		}
		at := cell{cellOf(d.scores, x), cellOf(d.scores, y)}
		if _, taken := marks[at]; !taken {
			marks[at] = toPoint(d.scores)
		}
	}

	axis := func(party int) chart.Axis {
		name := m.words.Name(r.Parties[party].Capital)
		return chart.Axis{Name: "points for " + name, Limit: scoreAsFloat(m.walkAways[party]),
			LimitName: fmt.Sprintf("walk-away of %s: %s", name, m.walkAways[party])}
	}
	s := &chart.Scatter{X: axis(x), Y: axis(y), Area: "enough points for both capitals",
		Title: "What deals are worth to " + m.words.List([]string{r.Parties[x].Capital, r.Parties[y].Capital})}
	add := func(name string, marks []chart.Point) {
		slices.SortFunc(marks, func(a, b chart.Point) int { return cmp.Or(cmp.Compare(a.X, b.X), cmp.Compare(a.Y, b.Y)) })
		if len(marks) > 0 {
			s.Series = append(s.Series, chart.Series{Name: name, Points: slices.Compact(marks)})
		}
	}
	list := func(deals []Deal) []chart.Point {
		marks := make([]chart.Point, len(deals))
		for i := range deals {
			marks[i] = toPoint(deals[i].scores)
		}
		return marks
	}
	add("refused by at least one", slices.Collect(maps.Values(refused)))
	add("accepted by all", slices.Collect(maps.Values(accepted)))
	frontier := "Pareto frontier"
	if n := r.Counts.Pareto.Listed; n != nil {
		frontier += fmt.Sprintf(", only %s deals shown", prose.Number(big.NewInt(int64(*n))))
	}
	add(frontier, list(r.Pareto))
	add("egalitarian point", list(r.Egalitarian))
	add("Nash point", list(r.Nash))

	if len(r.Parties) > 2 {
		s.About = "Of all capitals with a score sheet, these two accept the fewest deals. "
	}
	s.About += "If two deals have nearly the same points on both axes, they share one mark."
	return s
}

// scoreAsFloat returns a score in the form that the chart needs.
func scoreAsFloat(n terms.Number) float64 { return float64(n) / float64(terms.One) }
