package positions

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// This file writes a party's cells as parts of a scenario file.

// Scores writes a party's points for the article, or "" if it gives none. The lines of a score sheet
// add up, so in a range each line has the difference to the stretch below it.
func (a *Article) Scores(cells []Cell) string {
	if !slices.ContainsFunc(cells, func(c Cell) bool { return c.Scored }) {
		return ""
	}
	var all []string
	for i, row := range a.Rows {
		value, points := asKey(row.Value), cells[i].Points
		if a.isRange() {
			if value = `">= ` + scenarios.WriteNumber(row.From) + `"`; i > 0 {
				points -= cells[i-1].Points
			}
		}
		if points != 0 || i == 0 || !a.isRange() {
			all = append(all, value+": "+scenarios.WriteNumber(points))
		}
	}
	return "{" + strings.Join(all, ", ") + "}"
}

// asKey lets a value be the key of a mapping, which a list cannot be.
func asKey(value string) string {
	if strings.HasPrefix(value, "[") {
		return scenarios.WriteText(value)
	}
	return value
}

// runs returns the rows whose cells are marked. In a range, neighbours are joined.
func (a *Article) runs(cells []Cell, marked func(Cell) bool) (all []Row) {
	for i, row := range a.Rows {
		switch {
		case !marked(cells[i]):
		case a.isRange() && i > 0 && marked(cells[i-1]):
			all[len(all)-1].To = row.To
		default:
			all = append(all, row)
		}
	}
	return all
}

// among writes the test that the article has the value of one of some rows.
func (a *Article) among(rows []Row) []string {
	var values []string
	for _, row := range rows {
		if !a.isRange() {
			values = append(values, row.Value)
		}
		for n := row.From; a.isRange() && n <= row.To; n += a.Step {
			values = append(values, scenarios.WriteNumber(n))
		}
	}
	switch len(values) {
	case 0:
		return nil
	case 1:
		return []string{"{" + a.ID + ": " + values[0] + "}"}
	}
	return []string{"{" + a.ID + ": [" + strings.Join(values, ", ") + "]}"}
}

var signs = map[terms.Op]string{terms.OpLess: "<", terms.OpAtMost: "<=", terms.OpMore: ">", terms.OpAtLeast: ">="}

// within writes the test that a range is within a stretch. A mapping has each key once, so the
// second comparison stands under the key "term". An end keeps the party's own bound: "> 10" and ">= 20" are
// the same in steps of 10, but not after a later sheet has brought finer steps.
func (a *Article) within(row Row, cells []Cell) string {
	lower, upper := edge{terms.OpAtLeast, row.From}, edge{terms.OpAtMost, row.To}
	for _, e := range slices.Backward(edgesOf(cells)) { // the first one wins
		b := bound{op: e.op, n: e.n}
		if b.holds(row.From) && !b.holds(row.From-a.Step) {
			lower = e
		}
		if b.holds(row.To) && !b.holds(row.To+a.Step) {
			upper = e
		}
	}
	write := func(e edge) string { return fmt.Sprintf(`%s: "%s %s"`, a.ID, signs[e.op], scenarios.WriteNumber(e.n)) }
	from, to := write(lower), write(upper)
	switch {
	case row.To == a.Max:
		return "{" + from + "}"
	case row.From == a.Min:
		return "{" + to + "}"
	}
	return "{" + from + ", term: {" + to + "}}"
}

// List is a list of a policy that a sheet fills.
type List struct {
	Key    string // "red_lines", "needs" or "accepts"
	Unsure bool   // it stands under the key "unsure"
}

// Lists has them all, in the order of a file.
var Lists = []List{{"red_lines", false}, {"needs", false}, {"accepts", false}, {"red_lines", true}, {"needs", true}}

// Items writes what a party's cells of the article add to a list.
func (a *Article) Items(list List, cells []Cell) (all []string) {
	limit := Firm
	if list.Unsure {
		limit = Unsure
	}
	marked := func(c Cell) bool { return c.Refuses == limit }
	switch {
	case cells == nil, list.Key == "needs" && needOf(cells) != limit:
		return nil
	case list.Key == "needs":
		all, _ = a.needs(cells) // Read has checked them
		return all
	case list.Key == "accepts":
		marked = func(c Cell) bool { return c.Accepts }
	}
	rows := a.runs(cells, marked)
	if !a.isRange() {
		return a.among(rows)
	}
	for _, row := range rows {
		if list.Key == "accepts" && row.From != a.Min && row.To != a.Max {
			all = append(all, a.among(a.listed(row))...) // each test there counts on its own, so two cannot enclose a stretch
		} else {
			all = append(all, a.within(row, cells))
		}
	}
	return all
}

// needOf returns how well the need in an article is known. All its cells are one limit.
func needOf(cells []Cell) (limit Limit) {
	for _, c := range cells {
		if c.Needs == Unsure {
			return Unsure
		}
		limit = max(limit, c.Needs)
	}
	return limit
}

// mostListed limits the numbers that a test lists.
const mostListed = 500

// listed returns a stretch. If it has too many numbers to list, it returns those in the sheet's own step, or only its ends.
func (a *Article) listed(row Row) (numbers []Row) {
	length := row.To - row.From
	switch {
	case length/a.Step <= mostListed:
		return []Row{row}
	case a.sheetStep == 0 || length/a.sheetStep > mostListed:
		return []Row{{From: row.From, To: row.From}, {From: row.To, To: row.To}}
	}
	for n := row.From; n <= row.To; n += a.sheetStep {
		numbers = append(numbers, Row{From: n, To: n})
	}
	return numbers
}

// needs writes the values of which a party needs one.
func (a *Article) needs(cells []Cell) ([]string, error) {
	rows := a.runs(cells, func(c Cell) bool { return c.Needs != 0 })
	switch {
	case !a.isRange() || len(rows) == 0:
	case len(rows) == 1:
		return []string{a.within(rows[0], cells)}, nil
	case (rows[len(rows)-1].To-rows[0].From)/a.Step > mostListed:
		return nil, fmt.Errorf("needs intervals of %s that are not next to each other. "+
			"Write “refuses” in the other rows instead", a.name())
	}
	return a.among(rows), nil
}
