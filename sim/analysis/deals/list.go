package deals

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// listDeals returns the deals of a group, but not more than maxListed. They are sorted by the
// values of their terms, not by their scores. The [List] says how many deals the group has.
func (m *space) listDeals(g *dealGroup) ([]Deal, List) {
	all := []Deal{}
	for _, index := range g.indexes {
		all = append(all, m.dealsWith(index, maxListed-len(all))...)
	}
	slices.SortFunc(all, func(a, b Deal) int { return slices.Compare(a.values, b.values) })
	l := List{Deals: &Count{g.count}, Exact: true}
	if n := len(all); !g.count.IsInt64() || g.count.Int64() > int64(n) {
		l.Listed = &n
	}
	return all, l
}

// describe converts a deal to a [Deal] for the lists of a [Result]. The term of m.axes[i] has the
// value with the number values[i]: see axis.value.
func (m *space) describe(d *deal, values []uint64) Deal {
	x := Deal{Terms: make(Text, 0, len(m.axes)), Scores: map[string]json.Number{}, index: d.index, values: values, scores: d.scores}
	for i, a := range m.axes {
		if v, ok := a.value(values[i]); ok {
			x.Terms = append(x.Terms, terms.Setting{Term: a.term.ID, Value: v})
		}
	}
	for j, s := range d.scores {
		x.Scores[m.scoredParties[j].Capital] = json.Number(s.String())
	}
	for _, j := range m.judges {
		if d.broken.meets(j.conditions) {
			x.Refused = append(x.Refused, j.capitals...)
		}
	}
	return x
}

// dealsWith returns the deals with this index (see deal.index), but not more than the limit. These
// deals have different values, but all of them are equally good for each capital.
func (m *space) dealsWith(index, limit int) []Deal {
	d, found := m.deal(index), [][]uint64{nil} // found: for each deal, the numbers of its values for the terms so far
	for i, k := range m.classes(index) {
		shorter := found
		found = nil
		for _, values := range shorter {
			for _, s := range m.axes[i].classes[k].spans {
				for v := s.from; v < s.to && len(found) < limit; v++ {
					found = append(found, append(slices.Clip(values), v))
				}
			}
		}
	}
	all := make([]Deal, len(found))
	for i := range found {
		all[i] = m.describe(d, found[i])
	}
	return all
}

// Sample returns deals that the links between terms allow, but not more than the limit. If there
// are more, Sample returns, for example, only every third deal. Of values that all capitals and all
// these links treat alike, it uses only the first.
func Sample(ctx context.Context, s *model.Scenario, limit int) ([]Deal, error) {
	m, err := newModel(ctx, s, Options{})
	if err != nil {
		return nil, err
	}
	var indexes []int
	for d := range m.deals(ctx) {
		indexes = append(indexes, d.index)
	}
	all, apart := []Deal{}, (len(indexes)+limit-1)/limit
	for i := 0; i < len(indexes); i += apart {
		all = append(all, m.dealsWith(indexes[i], 1)...)
	}
	return all, ctx.Err()
}
