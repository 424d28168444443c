package positions

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// This file reads a row in words as a range, if its positions are numbers and one of its limits is a bound.

// rangeRow has the figures of such a row.
type rangeRow struct {
	figures
	unit string
	of   map[*Column]figure // the cells that are figures in that unit
}

// readRangeRow makes the article a range, and reports whether its row is one.
func (x *wordReader) readRangeRow(a *Article, row []*position) bool {
	var old, list *Article // what the scenario has under this title: a range, or something else
	if list = x.known[key(a.Title)]; list != nil && list.isRange() {
		old, list = list, nil
	}
	if old == nil && !slices.ContainsFunc(row, x.hasLimit) {
		return false
	}
	r := cmp.Or(x.figuresOf(row, old, false), x.figuresOf(row, old, true))
	if r == nil || old == nil && !slices.ContainsFunc(row, func(p *position) bool { return x.hasBound(r, p) }) {
		return false
	}
	if list != nil && !x.canBecomeRange(list) {
		x.mistake(a.Rows[0].at, x.title, "A bound would make %s a range, and its values in the scenario would lose their "+
			"points or their kind. Export the scenario, and write “refuses” beside the values there.", a.name())
	}
	r.span(a, old)
	for _, p := range row {
		if p.party != nil {
			p.party.Cells[a] = make([]Cell, 1)
		}
	}
	for _, p := range row {
		x.readAsked(a, r, p)
	}
	for _, p := range row {
		x.readRangeLimits(a, r, p)
	}
	for _, p := range row { // only now has the range all its stretches
		if c, asks := p.draft.Choices[a]; asks {
			p.draft.Choices[a] = Choice{a.rowOf(c.Number), c.Number}
		}
	}
	x.checkThousands(a, r)
	return true
}

// canBecomeRange reports whether an article of the scenario has no more than a sheet in words gives it.
func (x *wordReader) canBecomeRange(old *Article) bool {
	hasPoints := func(p *Party) bool { return slices.ContainsFunc(p.Cells[old], func(c Cell) bool { return c.Scored }) }
	return old.Kind == terms.KindChoice && !slices.ContainsFunc(x.Into.Parties, hasPoints)
}

// checkThousands lets "4,500" stand for thousands only among large numbers.
func (x *wordReader) checkThousands(a *Article, r *rangeRow) {
	const large = 100 * terms.One
	c := first(x.columns, func(c *Column) bool { return r.of[c].doubt != nil })
	if c == nil {
		return
	}
	isSmall := func(c *Column) bool { return r.of[c].n != 0 && max(r.of[c].n, -r.of[c].n) < large }
	if slices.ContainsFunc(x.columns, isSmall) {
		x.mistake(a.Rows[0].at, c.at, "%v.", r.of[c].doubt)
	} else {
		x.noteCell(a.Rows[0].at, c.at, "in such numbers of %s, the comma or point was read as a thousands separator.", a.name())
	}
}

// hasLimit reports whether a holder may have a limit in a row.
func (x *wordReader) hasLimit(p *position) bool {
	return p.isLimit() || slices.ContainsFunc(x.limitCells(p), func(l limitCell) bool { return l.isRed })
}

// isLimit reports whether a position says that it is a limit: "… (red line)", "refuses more than 20".
func (p *position) isLimit() bool {
	return p.need != 0 || p.isBound && stanceOf(p.word).word != ""
}

// hasBound reports whether a party has a limit that can be read.
func (x *wordReader) hasBound(r *rangeRow, p *position) bool {
	own := r.of[p.column].bounds
	if own != nil && p.isLimit() && !own[0].hasTwoMeanings && x.partyOf(p.holder) != nil {
		return true
	}
	return slices.ContainsFunc(x.limitCells(p), func(l limitCell) bool {
		bounds := r.of[l.Column].bounds
		return l.isRed && bounds != nil && !isDoubtful(bounds)
	})
}

// figuresOf reads the cells of a row. It returns nil unless all positions are figures in one unit. A bridge or
// a limit that is none does not keep the others from being read.
func (x *wordReader) figuresOf(row []*position, old *Article, scaled bool) *rangeRow {
	r := &rangeRow{figures: figures{x.habit, scaled}, of: map[*Column]figure{}}
	if old != nil {
		r.unit = old.Unit
	}
	isMixed := false // in some numbers a million is the unit, and in others it is not
	add := func(c *Column, cell string) bool {
		f, ok := r.read(cell)
		if !ok {
			return false
		}
		isFirst := len(r.of) == 0 && old == nil
		if !isFirst && key(f.unit) != key(r.unit) {
			isMixed = isMixed || hasScale(f.unit) || hasScale(r.unit)
		}
		if !areOneUnit(r.unit, f.unit) {
			return false
		}
		if r.of[c] = f; len(f.unit) > len(r.unit) { // the plural
			r.unit = f.unit
		}
		return true
	}
	for _, p := range row {
		if isBlank(p.word) || p.column.Role == RoleBridge {
			continue
		}
		if !add(p.column, p.label) || old == nil && x.keepsWords(p, r.of[p.column]) {
			return nil
		}
	}
	for _, p := range row {
		for _, l := range x.limitCells(p) {
			add(l.Column, l.value)
		}
		if !isBlank(p.word) && p.column.Role == RoleBridge {
			add(p.column, p.label)
		}
	}
	if isMixed || scaled && hasScale(r.unit) {
		return nil
	}
	for _, p := range slices.Backward(row) { // all see the unit of a paper, so it takes no words from another cell
		if f, isFigure := r.of[p.column]; isFigure && x.isTabled(p.holder) {
			r.unit = f.unit
		}
	}
	if old != nil {
		r.unit = cmp.Or(old.Unit, r.unit)
	}
	return r
}

// keepsWords reports whether a position is a bound that its plan must quote, which no range can. In a proposal,
// the private mark "(red line)" must not decide that, because all parties read the result.
func (x *wordReader) keepsWords(p *position, f figure) bool {
	isProposedBound := f.bounds != nil && f.bounds[0].word == "" && x.isTabled(p.holder)
	return isProposedBound || !p.isLimit() && !x.asksFor(p, f)
}

// span gives the article a range that reaches beyond all numbers of the row, so that each bound tells some apart.
// The scenario gets no step, which would tell a party how fine the others' secret numbers are.
func (r *rangeRow) span(a *Article, old *Article) {
	var numbers []terms.Value
	for _, f := range r.of {
		for _, b := range append(slices.Clip(f.bounds), bound{n: f.n}) {
			numbers = append(numbers, terms.Quantity(b.n))
		}
	}
	a.Kind, a.Unit, a.Step, a.stepless = terms.KindQuantity, r.unit, grainOf(numbers), old == nil || old.stepless
	a.Min, a.Max = roundEnds(numbers, r.unit)
	if old != nil {
		a.adopt(old, numbers)
	}
	a.Rows = []Row{{From: a.Min, To: a.Max - (a.Max-a.Min)%a.Step, at: a.Rows[0].at}}
}

// roundEnds returns the ends of a range that has 0, and reaches beyond all numbers.
func roundEnds(numbers []terms.Value, unit string) (low, high terms.Number) {
	for _, v := range numbers {
		low, high = min(low, v.Quantity), max(high, v.Quantity)
	}
	if low < 0 {
		low = -roundAbove(-low)
	}
	if unit == "%" && high <= 100*terms.One {
		return low, 100 * terms.One
	}
	return low, roundAbove(high)
}

// adopt gives a range the ends and the step of the scenario, as far as its numbers allow.
func (a *Article) adopt(old *Article, numbers []terms.Value) {
	if !slices.ContainsFunc(numbers, func(v terms.Value) bool { return v.Quantity < old.Min }) {
		a.Min = old.Min
	}
	if !slices.ContainsFunc(numbers, func(v terms.Value) bool { return v.Quantity > old.Max }) {
		a.Max = old.Max
	}
	a.Step = old.Step
	for _, v := range append(numbers, terms.Quantity(a.Min)) {
		for rest := (v.Quantity - old.Min) % a.Step; rest != 0; { // the greatest common divisor
			a.Step, rest = max(rest, -rest), a.Step%rest
		}
	}
}

// roundAbove returns the next power of ten, or as much as a scenario can hold.
func roundAbove(n terms.Number) terms.Number {
	round := 10 * terms.One
	for round <= n && round < farEnd {
		round *= 10
	}
	return max(round, n)
}

// has reports whether a range has a number.
func (a *Article) has(n terms.Number) bool { return a.Min <= n && n <= a.Max && (n-a.Min)%a.Step == 0 }

// asksFor reports whether a figure gives the holder's text its number. "At least 50" gives the 50 to what is only
// assumed of a party, or is its limit. A proposal must not be quoted with other words than its own, whatever its private mark.
func (x *wordReader) asksFor(p *position, f figure) bool {
	if f.bounds == nil {
		return true
	}
	hasItsNumber := len(f.bounds) == 1 && f.bounds[0].word == "" && f.bounds[0].isInclusive()
	return hasItsNumber && (p.draft.isAssumed || p.isLimit() && !x.isTabled(p.holder))
}

// readAsked reads a position.
func (x *wordReader) readAsked(a *Article, r *rangeRow, p *position) {
	f, isFigure := r.of[p.column]
	switch {
	case isBlank(p.word):
		return
	case !isFigure:
		x.quote(a, nil, p.row, p.column, "it does not match the number format of its row, so it is not read.")
		return
	case !x.asksFor(p, f):
		return
	}
	if p.conditions != nil {
		x.isolate(a, f.n)
	}
	p.draft.Choices[a], p.inWords = Choice{Number: f.n}, true
}

// readRangeLimits reads what a party refuses and accepts in a range.
func (x *wordReader) readRangeLimits(a *Article, r *rangeRow, p *position) {
	f, isFigure := r.of[p.column]
	party := x.partyOf(p.holder)
	var limits []bound
	switch {
	case !isFigure, !p.isLimit() && f.bounds == nil:
	case !p.isLimit() && !x.asksFor(p, f):
		x.quote(a, party, p.row, p.column, "it is not read, because its row is a range. Write one number.")
	case !p.isLimit():
		x.quote(a, party, p.row, p.column, "only its number was read, as the requested value. "+
			"If all others are refused, write (red line) after it.")
	case party == nil:
		x.quote(a, nil, p.row, p.column, "it is not in a party’s column, so its red line is not read.")
	case f.bounds == nil || f.bounds[0].hasTwoMeanings:
		x.quote(a, party, p.row, p.column, twoSides(f.written))
	default:
		limits = x.applyFigure(a, party, p.row, p.column, f, p.need)
		if f.bounds[0].word == "" && x.isTabled(p.holder) {
			x.quote(a, party, p.row, p.column, "only its red line was read, because its row is a range. "+
				"Write one number for the plan, and the bound in a column of red lines.")
		}
	}
	asked, asks := p.draft.Choices[a]
	for _, l := range slices.Backward(x.limitCells(p)) { // red lines before fallbacks
		f, isFigure := r.of[l.Column]
		switch why := "it does not match the number format of its row, so it is not read."; {
		case l.saysNone(a):
		case l.aspect == unknownAspect && !l.isRed, l.isFallback() && l.limit == Unsure:
			x.quote(a, party, l.row, l.Column, "it is not read.")
		case !isFigure:
			x.quote(a, party, l.row, l.Column, why)
		case l.isFallback():
			x.readFallback(a, party, l, f, limits)
		case f.bounds == nil || isDoubtful(f.bounds):
			x.quote(a, party, l.row, l.Column, twoSides(f.written))
		case asks && excludes(f.bounds, asked.Number):
			x.quote(a, party, l.row, l.Column, "it is not read, because "+party.Name+" would refuse its own position. "+bothSpellings(f.written))
		default:
			limits = append(limits, x.applyFigure(a, party, l.row, l.Column, f, l.limit)...)
		}
	}
}

func (x *wordReader) readFallback(a *Article, p *Party, l limitCell, f figure, limits []bound) {
	switch {
	case len(f.bounds) > 1: // each end would accept all that lies on its side
		x.quote(a, p, l.row, l.Column, "it is not read. Write one number, or one bound.")
	case excludes(limits, f.n):
		x.quote(a, p, l.row, l.Column, "it is not read, because the red line of "+p.Name+" rules it out. Correct one of the two.")
	case f.bounds != nil:
		(&partyReader{reader: x.reader, p: p, column: l.at}).applyAll(a, l.row, f.bounds, true)
	default:
		row := x.isolate(a, f.n)
		p.Cells[a][row].Accepts = true
	}
}

func (x *wordReader) applyFigure(a *Article, p *Party, row int, c *Column, f figure, limit Limit) []bound {
	for i, b := range f.bounds {
		f.bounds[i].unsure = b.unsure || limit == Unsure
	}
	(&partyReader{reader: x.reader, p: p, column: c.at}).applyAll(a, row, f.bounds, false)
	return f.bounds
}

// applyAll applies the bounds of a cell. Those of a fallback say what is accepted, and refuse nothing.
func (x *partyReader) applyAll(a *Article, row int, bounds []bound, isFallback bool) {
	for _, b := range bounds {
		if b.row = row; isFallback && b.word == "" {
			b.accepts, b.word = true, "accepts"
		}
		x.apply(a, b)
	}
}
