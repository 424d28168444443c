package positions

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// readBesideValues reads a column such as "North red line" where each value has a row. A bound is read, and so
// is a fallback's tick or number.
func (r *reader) readBesideValues(p *Party, c *Column) {
	x := &partyReader{reader: r, p: p, column: c.at}
	r.addPart(p, c)
	c.Says = limitsOf(p, c)
	for _, a := range r.Articles {
		for _, at := range a.sheetRows {
			if r.says(at, c) && !x.readBesideValue(a, at, c.aspect == fallbackAspect) {
				why := "it is not read here. Write “refuses”, “needs” or “accepts” in the column " + p.Name + "."
				if _, isNumber := bareNumber(r.cell(at, c.at)); isNumber && a.isRange() && c.aspect != fallbackAspect {
					why = twoSides(r.cell(at, c.at))
				}
				r.quote(a, p, at, c, why)
			}
		}
	}
}

func (x *partyReader) readBesideValue(a *Article, at int, isFallback bool) (isRead bool) {
	word := x.word(at, x.column)
	s := stanceOf(word)
	bounds, err := boundsIn(s, x.numbersOf(a, at))
	n, _, notNumber := x.numberIn(a, at, x.column, word)
	isClear := isFallback && len(bounds) == 1 || !isFallback && !isDoubtful(bounds)
	isTicked := isTick(word) || sideOf(word).accepts && !s.unsure
	switch {
	case a.isRange() && err == nil && isClear:
		x.applyAll(a, at, bounds, isFallback)
	case a.isRange() && isFallback && notNumber == nil && a.has(n):
		row := x.isolate(a, n)
		x.p.Cells[a][row].Accepts = true
	case isFallback && a.Kind != terms.KindQuantity && isTicked:
		x.p.Cells[a][slices.IndexFunc(a.Rows, func(row Row) bool { return row.at == at })].Accepts = true
	default:
		return false
	}
	return true
}
