package positions

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/text"
)

// trade is what another article must have if a party is to take a value. In a scenario, it is a red line on
// that value together with the other values of that article.
type trade struct {
	with   *Article
	labels []string     // the keys of the values that will do
	op     terms.Op     // in a range instead: OpAtMost or OpAtLeast
	n      terms.Number // one of its numbers
	limit  Limit
}

func (t trade) allows(row Row) bool {
	return slices.Contains(t.labels, key(row.Label)) || row.asRead != "" && slices.Contains(t.labels, row.asRead)
}

// refused writes the test that the other article has a value that will not do, or "" if it has none.
func (t trade) refused() string {
	switch t.op {
	case terms.OpAtMost:
		return t.with.ID + `: "> ` + scenarios.WriteNumber(t.n) + `"`
	case terms.OpAtLeast:
		return t.with.ID + `: "< ` + scenarios.WriteNumber(t.n) + `"`
	}
	rows := t.with.Rows
	if t.with.Kind == terms.KindFlag && len(rows) == 1 { // a sheet can have only the row yes
		rows = []Row{{Label: "yes", Value: "true"}, {Label: "no", Value: "false"}}
	}
	rows = slices.DeleteFunc(slices.Clone(rows), t.allows)
	if len(rows) == 0 {
		return ""
	}
	return unbraced(t.with.among(rows)[0])
}

func unbraced(mapping string) string { return mapping[1 : len(mapping)-1] }

// String writes the trade as a cell has it.
func (t trade) String() string {
	name, heading := matrix.Split(&t.with.Term)
	if name == "" {
		name = heading
	}
	var values []string
	switch t.op {
	case terms.OpAtMost:
		values = []string{text.OneLine("at most " + scenarios.WriteNumber(t.n) + " " + t.with.Unit)}
	case terms.OpAtLeast:
		values = []string{text.OneLine("at least " + scenarios.WriteNumber(t.n) + " " + t.with.Unit)}
	default:
		values = terse.Each(slices.DeleteFunc(slices.Clone(t.with.Rows), func(row Row) bool { return !t.allows(row) }), func(row Row) string { return row.Label })
	}
	cell := "only with " + name + ": " + strings.Join(values, " or ")
	if t.limit == Unsure {
		cell += " (?)"
	}
	return cell
}

// Trades writes what the trades in a party's cells of the article add to a list.
func (a *Article) Trades(list List, cells []Cell) (all []string) {
	if list.Key != "red_lines" {
		return nil
	}
	limit := stance{unsure: list.Unsure}.limit()
	marked := map[string][]Cell{} // for each test of another article, the rows that it goes with
	var tests []string
	for i, c := range cells {
		for _, t := range c.trades {
			test := t.refused()
			if t.limit != limit || test == "" {
				continue
			}
			if marked[test] == nil {
				marked[test], tests = make([]Cell, len(cells)), append(tests, test)
				setEdges(marked[test], edgesOf(cells))
			}
			marked[test][i].Refuses = limit
		}
	}
	slices.Sort(tests)
	for _, test := range tests {
		for _, own := range a.Items(list, marked[test]) {
			all = append(all, "{"+unbraced(own)+", "+test+"}")
		}
	}
	return all
}

// TradeIn returns the id of the article in whose cells the sheet of a scenario has a red line, as a trade.
// It returns "" for a red line that is about one article, or that no cell can hold.
func (s *Sheet) TradeIn(line []terms.Test) string {
	if home, _ := s.tradeOf(line); home != nil {
		return home.ID
	}
	return ""
}

func (s *Sheet) tradeOf(line []terms.Test) (home *Article, t trade) {
	other := slices.IndexFunc(line, func(x terms.Test) bool { return x.Term != line[0].Term })
	if !s.hasTrades || other < 0 {
		return nil, t
	}
	home, t.with = s.Article(line[0].Term), s.Article(line[other].Term)
	unfit := func(a *Article) bool {
		return a == nil || a.isFixed() || a.Kind == terms.KindSet || a.Kind == terms.KindDuration && len(a.Durations) == 0
	}
	if unfit(home) || unfit(t.with) || slices.ContainsFunc(line, func(x terms.Test) bool {
		return x.Term != home.ID && x.Term != t.with.ID || x.Op == terms.OpUnset
	}) {
		return nil, t
	}
	allowed := t.with.runs(terse.Each(t.with.Rows, func(row Row) Cell { return Cell{Accepts: !t.with.meets(row, line)} }), func(c Cell) bool { return c.Accepts })
	switch {
	case len(allowed) == 0 || !slices.ContainsFunc(t.with.Rows, func(row Row) bool { return t.with.meets(row, line) }):
		return nil, t
	case !t.with.isRange():
		t.labels = terse.Each(allowed, func(row Row) string { return key(row.Label) })
	case len(allowed) == 1 && allowed[0].From == t.with.Min:
		t.op, t.n = terms.OpAtMost, allowed[0].To
	case len(allowed) == 1 && allowed[0].To == t.with.Rows[len(t.with.Rows)-1].To:
		t.op, t.n = terms.OpAtLeast, allowed[0].From
	default:
		return nil, t
	}
	// Titles and values can hold any words, so the cell must be seen to return as it was written.
	_, conditions := cutTrades(key(t.String()))
	if back := s.condition(conditions[0], ""); len(conditions) != 1 || len(back) != 1 || back[0].with != t.with || back[0].limit != Firm || back[0].String() != t.String() {
		return nil, t
	}
	return home, t
}

// meets reports whether a row of a scenario's sheet meets the tests that are about its article.
func (a *Article) meets(row Row, tests []terms.Test) bool {
	alone := []terms.Setting{{Term: a.ID, Value: row.low}}
	return !slices.ContainsFunc(tests, func(x terms.Test) bool { return x.Term == a.ID && !x.Holds(alone) })
}

// addTrades puts the red lines of a party that are about two articles into its cells.
func (s *Sheet) addTrades(p *Party, policy *model.Policy) {
	for i, line := range policy.RedLines {
		home, t := s.tradeOf(line)
		if home == nil {
			continue
		}
		t.limit = stance{unsure: policy.IsUnsure("red_lines", i)}.limit()
		for j, row := range home.Rows {
			if c := &p.Cells[home][j]; home.meets(row, line) {
				c.trades = append(c.trades, t)
			}
		}
	}
}
