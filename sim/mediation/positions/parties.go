package positions

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// partyReader reads the column of a party.
type partyReader struct {
	*reader
	p       *Party
	column  int
	largest terms.Number // of the numbers that can only be points
	certain bool         // there is such a number
	doubts  []doubt
}

// doubt is a number beside a range that has been read as points, and could be a limit.
type doubt struct {
	a    *Article
	row  int
	n    terms.Number
	bare bool // no word stands before it
}

func (r *reader) readParty(c *Column) {
	x := &partyReader{reader: r, p: &Party{Name: c.Heading, Cells: map[*Article][]Cell{}}, column: c.at}
	r.Parties = append(r.Parties, x.p)
	for _, a := range r.Articles {
		x.readArticle(a)
	}
	for _, limits := range r.columns {
		if limits.Role == RoleParty && limits.aspect.isLimit() && limits.owner == c.Heading {
			r.readBesideValues(x.p, limits)
		}
	}
	if word := r.word(r.walk, c.at); r.walk != 0 && !x.isEmpty(r.walk) {
		x.p.WalkAway = new(x.points(r.walk, stanceOf(word).rest))
		x.isPoints(*x.p.WalkAway)
		if s := stanceOf(word); s.word != "" {
			r.mistake(r.walk, c.at, "%s has %s. Write only the points below which it walks away.", x.p.Name, grid.Quoted(r.cell(r.walk, c.at)))
		} else if s.unsure {
			r.noteCell(r.walk, c.at, "it was read without the question mark.")
		}
		if r.Into == nil && x.p.count(func(c Cell) bool { return c.Scored }) == 0 {
			r.mistake(r.walk, c.at, "%s has no points, so it cannot walk away below %s. Give its values points, or empty this cell.", x.p.Name, *x.p.WalkAway)
		}
	}
	x.settleDoubts()
	c.Says = "a party " + x.p.summary(0)
	if r.Into == nil && x.p.WalkAway == nil && x.p.count(func(c Cell) bool { return c.Scored }) > 0 {
		c.Says += ", which have no effect without the row " + text.Quoted(walksAway)
	}
}

// isEmpty reports whether a cell records nothing.
func (x *partyReader) isEmpty(row int) bool {
	word := x.word(row, x.column)
	if unknown().MatchString(word) || noPosition().MatchString(word) || sideOf(word).kind == neutralSide {
		x.unknown = append(x.unknown, x.place(row, x.column))
		return true
	}
	return isBlank(word)
}

func (x *partyReader) readArticle(a *Article) {
	var bounds []bound
	cells := make([]Cell, len(a.Rows))
	for i, row := range a.Rows {
		if i > 0 && row.at == a.Rows[i-1].at { // the limit of another party has cut the row
			cells[i] = cells[i-1]
		} else if !x.isEmpty(row.at) && len(x.mistakes) <= maxMistakes {
			var more []bound
			cells[i], more = x.readRow(a, row)
			bounds = append(bounds, more...)
		}
	}
	x.p.Cells[a] = cells
	for _, b := range bounds {
		x.apply(a, b)
	}
	cells = x.p.Cells[a]
	if i := slices.IndexFunc(cells, func(c Cell) bool { return c.Needs == Unsure }); i >= 0 && slices.ContainsFunc(cells, func(c Cell) bool { return c.Needs == Firm }) {
		x.noteCell(a.Rows[i].at, x.column, "the needs of %s in %s are one limit, so all of it is unsure.", x.p.Name, a.name())
	}
	if i := slices.IndexFunc(cells, func(c Cell) bool { return c.Accepts && c.Needs == 0 }); i >= 0 && needOf(cells) == Firm {
		x.noteCell(a.Rows[i].at, x.column, "%s needs another value of %s, and only the need counts. "+
			"If this value will do, write “needs” here, too.", x.p.Name, a.name())
	}
	for _, row := range a.runs(cells, func(c Cell) bool { return c.Accepts }) {
		if a.isRange() && row.From != a.Min && row.To != a.Max && len(a.listed(row)) > 1 {
			x.noteCell(row.at, x.column, "only %s and %s are recorded as accepted, because the numbers between them are too many to list.", row.From, row.To)
		}
	}
	if _, err := a.needs(cells); err != nil {
		x.mistake(a.Rows[0].at, x.column, "%s %v.", x.p.Name, err)
	}
}

var pointsWord = grid.Pattern(` ?(?:points?|pts?\.?)$`)

// readRow reads a cell that is about its own row, or one that has limits on the whole range.
func (x *partyReader) readRow(a *Article, row Row) (Cell, []bound) {
	if bounds, is := x.readWiderBound(a, row.at); is {
		return Cell{}, bounds
	}
	word, conditions := cutTrades(x.word(row.at, x.column))
	s := stanceOf(word)
	if value, limit := cutRedLine(word); limit != 0 && isLimitText(value) { // "at least 60% (red line)"
		s = stanceOf(value)
		s.unsure = s.unsure || limit == Unsure
	}
	if s.word == "" && !isNumeral(word) && sideOf(word).kind >= likelySide && word != "false" {
		s = sideOf(word).stance
	}
	op, _ := scenarios.SplitComparison(s.rest)
	switch {
	case conditions != nil && (s.refuses && !s.unsure || op != terms.OpIn), conditions == nil && likeTrade().MatchString(word):
		x.mistake(row.at, x.column, "%s has %s. Write a trade like this: %s. Remarks belong in a Notes column.", x.p.Name,
			grid.Quoted(x.cell(row.at, x.column)), tradeExample)
		return Cell{}, nil
	case op != terms.OpIn:
		return Cell{}, x.readBounds(a, row.at, s)
	}
	c := x.readCell(a, row, s)
	c.trades = x.readTrades(a, conditions, row.at, x.column)
	return c, nil
}

func (x *partyReader) readCell(a *Article, row Row, s stance) Cell {
	c := s.cell()
	switch {
	case s.refuses, s.needs:
	case s.accepts && s.unsure:
		x.unknown = append(x.unknown, x.place(row.at, x.column))
	case s.unsure:
		x.noteCell(row.at, x.column, "it was read without the question mark.")
	}
	if s.rest == "" {
		return c
	}
	if start := []rune(strings.TrimLeft(plainSigns(s.rest), "+-.,") + " ")[0]; !unicode.IsDigit(start) && x.g.Cells[row.at][x.column].Kind != grid.Number {
		x.mistake(row.at, x.column, "%s has %s. Write “refuses”, “needs”, “accepts”, points such as 20, or nothing. "+
			"A column of remarks needs the heading Notes.", x.p.Name, grid.Quoted(x.cell(row.at, x.column)))
		return c
	}
	c.Scored = true
	if x.g.Pasted && x.g.Cells[row.at][x.column].Kind == grid.Text && isNumeral(x.word(row.at, x.column)) {
		x.rounded = append(x.rounded, x.place(row.at, x.column))
	}
	if a.isRange() && !pointsWord().MatchString(s.rest) {
		n, _, err := x.numberIn(a, row.at, x.column, s.rest)
		_, notPoints := x.number(row.at, x.column, s.rest)
		if inRow := row.From <= n && n <= row.To; err == nil && n != 0 && (inRow || s.word != "" && a.Min <= n && n <= a.Max) {
			d := doubt{a, row.at, n, s.word == ""}
			if c.Points = n; notPoints != nil { // it has the unit
				x.refuse(d)
			} else {
				x.doubts = append(x.doubts, d)
			}
			return c
		}
	}
	c.Points = x.points(row.at, s.rest)
	x.isPoints(c.Points)
	return c
}

func (x *partyReader) points(row int, written string) terms.Number {
	n, err := x.number(row, x.column, pointsWord().ReplaceAllString(written, ""))
	if err != nil {
		x.mistake(row, x.column, "%v.", err)
	}
	return n
}

func (x *partyReader) isPoints(n terms.Number) { x.largest, x.certain = max(x.largest, n, -n), true }

// settleDoubts lets a number be points only if the party has others of about that size.
func (x *partyReader) settleDoubts() {
	for _, d := range x.doubts {
		if d.bare && len(x.doubts) > 1 {
			x.isPoints(d.n)
		}
	}
	for _, d := range x.doubts {
		switch {
		case !x.certain || d.n > 100*terms.One && d.n/10 > x.largest && !d.bare:
			x.refuse(d)
		case !d.bare || d.n > 100*terms.One && d.n/10 > x.largest:
			x.noteCell(d.row, x.column, "%s was read as points, not as a limit on %s.", d.n, d.a.name())
		}
	}
}

func (x *partyReader) refuse(d doubt) {
	x.mistake(d.row, x.column, "%s is ambiguous. For points, write %s. For a limit on %s, write only: max %[4]s, or: min %[4]s.",
		grid.Quoted(x.cell(d.row, x.column)), text.Quoted(stanceOf(x.word(d.row, x.column)).word+" "+scenarios.WriteNumber(d.n)+" points"), d.a.name(), scenarios.WriteNumber(d.n))
}

// count returns how many cells are of some kind. Neighbours in a range are one, since another party can have cut it.
func (p *Party) count(is func(Cell) bool) (n int) {
	for a, cells := range p.Cells {
		n += len(a.runs(cells, is))
	}
	return n
}

// summary says what a party's column holds, beside its limits on some numbers.
func (p *Party) summary(bounds int) string {
	var all []string
	add := func(n int, before, noun, after string) {
		if n > 0 {
			all = append(all, before+text.Count(n, noun)+after)
		}
	}
	var needs [Firm + 1]int
	for _, cells := range p.Cells {
		needs[needOf(cells)]++
	}
	add(p.count(func(c Cell) bool { return c.Refuses == Firm }), "refuses ", "value", "")
	add(p.count(func(c Cell) bool { return c.Refuses == Unsure }), "may refuse ", "value", "")
	add(p.count(func(c Cell) bool { return c.trades != nil && c.Refuses != Firm }), "takes ", "value", " only in a trade")
	add(bounds, "has limits on ", "number", "")
	add(needs[Firm], "has needs on ", "term", "")
	add(needs[Unsure], "may have needs on ", "term", "")
	add(p.count(func(c Cell) bool { return c.Accepts }), "accepts ", "value", "")
	switch {
	case p.WalkAway != nil:
		all = append(all, "walks away below "+text.Points(*p.WalkAway))
	case p.count(func(c Cell) bool { return c.Scored }) > 0:
		all = append(all, "gives points")
	case len(all) == 0:
		return "about which nothing is known"
	}
	return "that " + text.Join(all, "and")
}
