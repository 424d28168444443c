package positions

import (
	"errors"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
)

// bound is a limit such as "max 600k". It is about the whole range, in whichever row it stands.
type bound struct {
	stance
	op     terms.Op
	n      terms.Number
	row    int
	trades []trade // if it has any, the party takes what lies beyond it only with them

	hasTwoMeanings bool // "red line: max 600k" can name what is refused, or what is not
}

var boundGap = grid.Pattern(`; ?|, | and `)

var errNoBound = errors.New("not a numeric limit")

// boundsIn reads "max 600k", "needs ≥ 800,000" or "min 5, max 20", in every layout. number reads each number.
func boundsIn(s stance, number func(string) (terms.Number, error)) (all []bound, err error) {
	parts := boundGap().Split(s.rest, 2)
	for _, part := range parts {
		op, written := scenarios.SplitComparison(part)
		if op == terms.OpIn || op == terms.OpNot || len(parts) > 1 && s.word != "" {
			return nil, errNoBound
		}
		n, err := number(written)
		if err != nil {
			return nil, err
		}
		b := bound{stance: s, op: op, n: n}
		b.hasTwoMeanings = s.refuses && b.isInclusive() && (strings.HasPrefix(s.word, "red") || strings.HasPrefix(part, "m"))
		all = append(all, b)
	}
	return all, nil
}

func (b bound) isInclusive() bool { return b.op == terms.OpAtLeast || b.op == terms.OpAtMost }

// edge returns the comparison that the numbers meet which a bound marks. Those of "max 10" are "> 10".
func (b bound) edge() edge {
	if b.word != "" {
		return edge{b.op, b.n}
	}
	opposite := map[terms.Op]terms.Op{terms.OpAtMost: terms.OpMore, terms.OpLess: terms.OpAtLeast, terms.OpAtLeast: terms.OpLess, terms.OpMore: terms.OpAtMost}
	return edge{opposite[b.op], b.n}
}

// edgesOf returns the bounds that a party names in a range. A row that was added later has none.
func edgesOf(cells []Cell) []edge {
	if i := slices.IndexFunc(cells, func(c Cell) bool { return c.edges != nil }); i >= 0 {
		return slices.Clip(cells[i].edges)
	}
	return nil
}

func setEdges(cells []Cell, edges []edge) {
	for i := range cells {
		cells[i].edges = edges
	}
}

// holds reports whether a number meets the comparison.
func (b bound) holds(n terms.Number) bool {
	test := terms.Test{Op: b.op, Values: []terms.Value{terms.Quantity(b.n)}}
	return test.Holds([]terms.Setting{{Value: terms.Quantity(n)}})
}

// readBounds reads the limits of a cell beside a range.
func (x *partyReader) readBounds(a *Article, row int, s stance) []bound {
	cell := grid.Quoted(x.cell(row, x.column))
	if !a.isRange() {
		x.mistake(row, x.column, "%s is a limit on a number, but %s is not a range. "+
			"Write “refuses” beside each value that %s rules out.", cell, a.name(), x.p.Name)
		return nil
	}
	all, err := boundsIn(s, x.numbersOf(a, row))
	switch {
	case errors.Is(err, errNoBound):
		x.mistake(row, x.column, "%s is not a valid limit. Use a form such as “max 600k” or “min 5, max 20”.", cell)
	case err != nil:
		x.mistake(row, x.column, "%v.", err)
	case all[0].hasTwoMeanings:
		x.mistake(row, x.column, "%s is ambiguous. Write only what %s accepts, as in: max %[3]s. "+
			"Or write what it refuses, as in: refuses more than %[3]s.", cell, x.p.Name, scenarios.WriteNumber(all[0].n))
		return nil
	}
	for i := range all {
		all[i].row = row
	}
	return all
}

// numbersOf returns what reads the numbers of a cell beside a range.
func (x *partyReader) numbersOf(a *Article, row int) func(string) (terms.Number, error) {
	return func(written string) (terms.Number, error) {
		n, inThousands, err := x.numberIn(a, row, x.column, written)
		if inThousands {
			x.noteCell(row, x.column, "its number was read as %s.", n)
		}
		return n, err
	}
}

// apply marks the rows that a bound is about. Without a word, the party refuses what lies beyond it.
func (x *partyReader) apply(a *Article, b bound) {
	if b.n >= a.Min && b.n <= a.Max {
		x.cut(a, a.turningPoint(b))
	}
	cells, marked := x.p.Cells[a], false
	if b.needs && slices.ContainsFunc(cells, func(c Cell) bool { return c.Needs != 0 }) {
		x.mistake(b.row, x.column, "%s has another need in %s. Keep one, or write both ends in one cell, as in: min 5, max 20.", x.p.Name, a.name())
	}
	setEdges(cells, append(edgesOf(cells), b.edge()))
	for i, row := range a.Rows {
		switch c := &cells[i]; {
		case b.holds(row.From) == (b.word == ""):
			continue
		case b.trades != nil:
			c.trades = append(slices.Clip(c.trades), b.trades...)
		case b.needs:
			c.Needs = b.limit()
		case b.accepts:
			c.Accepts = c.Accepts || !b.unsure
		default:
			c.Refuses = max(c.Refuses, b.limit())
		}
		marked = true
	}
	switch {
	case b.accepts && b.unsure:
		x.unknown = append(x.unknown, x.place(b.row, x.column))
	case !marked && b.needs:
		x.mistake(b.row, x.column, "No value from %s to %s meets this need. Change the number, or widen the range.", a.Min, a.Max)
	case !marked:
		x.noteCell(b.row, x.column, "it treats all values from %s to %s alike, so nothing is recorded.", a.Min, a.Max)
	}
}

// turningPoint returns the first number of a range on the upper side of a bound.
func (a *Article) turningPoint(b bound) terms.Number {
	at := b.n - distanceAbove(b.n, a.Min, a.Step)
	if b.holds(at) != b.holds(at+a.Step) {
		at += a.Step
	}
	return at
}

// isolate gives a number of a range a row of its own, and returns that.
func (s *Sheet) isolate(a *Article, n terms.Number) int {
	s.cut(a, n)
	s.cut(a, n+a.Step)
	return a.rowOf(n)
}

func (a *Article) rowOf(n terms.Number) int {
	return slices.IndexFunc(a.Rows, func(row Row) bool { return row.From <= n && n <= row.To })
}

// cut lets a stretch of a range begin at a number.
func (s *Sheet) cut(a *Article, at terms.Number) {
	var rows []Row
	var from []int
	for i, row := range a.Rows {
		if lower := row; row.From < at && at <= row.To {
			lower.To, row.From = at-a.Step, at
			rows, from = append(rows, lower), append(from, i)
		}
		rows, from = append(rows, row), append(from, i)
	}
	if len(rows) > len(a.Rows) {
		s.rearrange(a, rows, from)
	}
}
