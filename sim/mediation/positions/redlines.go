package positions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// This file reads needs, red lines and fallbacks in a row whose values are words. What could mean two things
// is quoted, and never read as one of them.

// limitCell is a party's cell in a column such as Red line or Fallback.
type limitCell struct {
	*Column
	row   int
	value string // without remarks and question marks
	limit Limit  // Unsure if it has a question mark
	isRed bool   // it is a red line, by its column or by a remark
}

// limitCells returns the cells of a party's columns of limits that say something, fallbacks first.
func (x *wordReader) limitCells(p *position) []limitCell {
	if p.limitsRead {
		return p.cells
	}
	for _, c := range p.limits {
		if !x.says(p.row, c) {
			continue
		}
		written, remark := cutRedLine(x.cell(p.row, c.at))
		l := limitCell{Column: c, row: p.row, value: strings.TrimSpace(questionMarks.Replace(written))}
		l.limit = stance{unsure: l.value != written || remark == Unsure}.limit()
		l.isRed = c.aspect == redLineAspect || c.aspect == bottomLineAspect || remark != 0
		if l.isRed {
			p.cells = append(p.cells, l)
		} else {
			p.cells = slices.Insert(p.cells, 0, l)
		}
	}
	p.limitsRead = true
	return p.cells
}

func (l limitCell) isFallback() bool { return l.aspect == fallbackAspect && !l.isRed }

// saysNone reports whether the cell says that there is no such limit. "None" and "no" can also be values.
func (l limitCell) saysNone(a *Article) bool {
	s := sideOf(key(l.value))
	isNo := key(l.value) == "none" || s.kind == likelySide && s.refuses
	return isNo && (a.isMarked || a.rowNamed(l.value) < 0)
}

// wordValues is an index of the values of a row in words.
type wordValues struct {
	rows    map[string]int // by the keys of their labels
	numbers int            // how many have a digit
	units   map[string]int // how many have a number with this unit
}

// addValue gives a row in words a value, unless it has it, and returns its place.
func (a *Article) addValue(label string, at int) int {
	v, word := &a.values, key(label)
	if v.rows == nil {
		v.rows, v.units = map[string]int{}, map[string]int{}
	}
	if i, has := v.rows[word]; has {
		return i
	}
	v.rows[word], a.Rows = len(a.Rows), append(a.Rows, Row{Label: label, at: at})
	if hasDigit(word) {
		v.numbers++
		for _, unit := range unitsIn(word) {
			v.units[unit]++
		}
	}
	return len(a.Rows) - 1
}

// rowNamed returns the place of a value in a row in words, or -1.
func (a *Article) rowNamed(label string) int {
	if i, has := a.values.rows[key(label)]; has {
		return i
	}
	return -1
}

// fallbackOf returns the value that a cell accepts as a fallback, or "".
func (x *wordReader) fallbackOf(a *Article, l limitCell, row []*position) string {
	if !l.isFallback() || l.limit == Unsure || l.saysNone(a) {
		return ""
	}
	if m := reference().FindStringSubmatch(l.value); m != nil {
		if p := first(row, func(p *position) bool { return p.holder == x.names.find(m[2]) }); p != nil {
			return p.label
		}
	}
	word := key(l.value)
	hasRemark := remarks.MentionsRedLine(word) || tradeStart().MatchString(word) || strings.HasPrefix(word+" ", "same ")
	if a.rowNamed(l.value) < 0 && (a.isMarked || hasRemark || isPosition(word)) {
		return ""
	}
	return l.value
}

// readNeed reads the remark "(red line)" of a position.
func (x *wordReader) readNeed(a *Article, p *position) {
	own, hasOwn := p.draft.Choices[a]
	party := x.partyOf(p.holder)
	switch {
	case !hasOwn:
	case p.hidesLimit && p.need == 0:
		x.quote(a, party, p.row, p.column, "all of it was read as a value. For a need, write (red line) after the value.")
	case p.need == 0 && p.isLimit():
		x.quote(a, party, p.row, p.column, cmp.Or(whyNoNeed(a, p.label), "all of it was read as a value."))
	case p.need == 0 && party != nil && p.isBound && p.conditions == nil:
		x.noteCell(p.row, p.column.at, "it is what %s asks for. If it refuses all other numbers, write (red line) after it.", party.Name)
	case p.need == 0:
	case party == nil:
		x.quote(a, nil, p.row, p.column, "it is not in a party’s column, so its red line is not read.")
	case x.refuseBeyond(a, party, p):
		x.noteCell(p.row, p.column.at, "its row stays a list, so %s refuses only the listed values beyond this bound. %s", party.Name, boundApart)
	case whyNoNeed(a, p.label) != "":
		x.quote(a, party, p.row, p.column, whyNoNeed(a, p.label))
	default:
		party.Cells[a][own.Row].Needs = p.need
		if _, isNumber := bareNumber(p.label); isNumber {
			x.noteCell(p.row, p.column.at, "it was read as a need for just this value. %s", bothSpellings(p.label))
		}
	}
}

const boundApart = "For a range, write one number in each plan, and the bound in a column of red lines."

// refuseBeyond makes a party refuse the values that its own bound rules out, if each of the others is a number
// in its unit, or a bound that lies wholly beyond. It reports whether there are any.
func (x *wordReader) refuseBeyond(a *Article, party *Party, p *position) (found bool) {
	all, own := figuresIn(a, x.habit), a.rowNamed(p.label)
	if all == nil || own < 0 || all[own].bounds == nil || all[own].bounds[0].word != "" {
		return false
	}
	for i, f := range all {
		isBeyond := len(f.bounds) == 1 && excludes(all[own].bounds, f.n) && excludes(f.bounds, all[own].n)
		if f.doubt != nil || i != own && f.bounds != nil && !isBeyond {
			return false
		}
	}
	for i, f := range all {
		if i != own && excludes(all[own].bounds, f.n) {
			party.Cells[a][i].Refuses, found = p.need, true
		}
	}
	return found
}

// figuresIn returns the values of a list as figures, or nil unless all are figures in one unit.
func figuresIn(a *Article, h habit) (all []figure) {
	unit := ""
	for _, row := range a.Rows {
		f, ok := (&figures{habit: h}).read(row.Label)
		isMixed := all != nil && hasScale(unit) != hasScale(f.unit)
		if !ok || isMixed || !areOneUnit(unit, f.unit) {
			return nil
		}
		all, unit = append(all, f), cmp.Or(unit, f.unit)
	}
	return all
}

// hasQuotedBound reports whether a row is a list only because a value is a bound.
func hasQuotedBound(a *Article, unit string) bool {
	all := figuresIn(a, bothThousands)
	hasOtherUnit := slices.ContainsFunc(all, func(f figure) bool { return !areOneUnit(unit, f.unit) })
	return !hasOtherUnit && slices.ContainsFunc(all, func(f figure) bool { return f.bounds != nil })
}

// readLimits reads a party's columns of limits.
func (x *wordReader) readLimits(a *Article, p *position, row []*position) {
	for _, l := range x.limitCells(p) {
		switch fallback := a.rowNamed(x.fallbackOf(a, l, row)); {
		case l.saysNone(a):
		case fallback >= 0 && p.party.Cells[a][fallback].Refuses == 0:
			p.party.Cells[a][fallback].Accepts = true
		case l.isRed:
			x.readRedLine(a, p, l)
		default:
			x.quote(a, p.party, l.row, l.Column, "it is not read.")
		}
	}
	if p.party == nil || a.isMarked {
		return
	}
	cells := p.party.Cells[a]
	for i, need := 0, needOf(cells); i < len(cells) && need != 0; i++ { // a fallback meets the need, too
		if cells[i].Accepts {
			cells[i] = Cell{Needs: need}
		}
	}
}

// readRedLine reads a party's cell in its column of red lines. Analysts write there both what a party must
// have and what it rules out. So only its own position or fallback is a need, and only another's value a refusal.
func (x *wordReader) readRedLine(a *Article, p *position, l limitCell) {
	own, hasOwn := p.draft.Choices[a]
	word, named, cells := key(l.value), a.rowNamed(l.value), p.party.Cells[a]
	if isTicked := sideOf(word).accepts || isX(word) || redLineHead().MatchString(word); isTicked && hasOwn && (named < 0 || a.isMarked) {
		named = own.Row
	}
	value := l.value
	if named >= 0 {
		value = a.Rows[named].Label
	}
	switch why := whyNoNeed(a, value); {
	case why != "":
		x.quote(a, p.party, l.row, l.Column, why)
	case hasOwn && named == own.Row && a.isMarked && own.Row == 1: // it refuses yes already
	case hasOwn && named >= 0 && (named == own.Row || cells[named].Accepts):
		cells[own.Row], cells[named] = Cell{Needs: l.limit}, Cell{Needs: l.limit}
	case hasOwn && named >= 0 && l.aspect == redLineAspect:
		cells[named].Refuses = l.limit
		x.noteCell(l.row, l.at, "it was read as a value that %s refuses.", p.party.Name)
	default:
		x.quote(a, p.party, l.row, l.Column, fmt.Sprintf("it is not read, because %s could need this or refuse it. Repeat its own position for a need, or that of another for a refusal.", p.party.Name))
	}
}

// whyNoNeed says why a red line on a value would say more than its author has, or returns "". Who needs 50%
// may take 60%, or 40%.
func whyNoNeed(a *Article, value string) string {
	own := 0 // how often the value itself is counted
	if a.rowNamed(value) >= 0 {
		own = 1
	}
	isShared := func(unit string) bool { return a.values.units[unit] > own }
	unit, isNumber := bareNumber(value)
	isOnlyNumber := own == 1 && a.values.numbers == 1 && len(a.Rows) > 1
	isAmongWords := isOnlyNumber && strings.ContainsFunc(unit, unicode.IsLetter) // "1967 borders"
	switch f, isFigure := (&figures{habit: bothThousands}).read(value); {
	case isFigure && isDoubtful(f.bounds) && own == 0:
		return twoSides(f.written)
	case isFigure && f.bounds != nil && hasQuotedBound(a, f.unit):
		return "its limit is not read, because a position in its row is a bound that is kept as words. " + boundApart
	case isFigure && f.bounds != nil:
		return "its limit is not read, because the values of its row are not all numbers in one unit. " +
			"Use a single unit, or repeat a value exactly."
	case isNumber && !isAmongWords && !hasComparison(value):
		return twoSides(value)
	case isNumber && hasComparison(value), slices.ContainsFunc(unitsIn(key(value)), isShared):
		return "its limit is not read, because it does not say which numbers are refused. Write only numbers in this row, and a limit such as “at least 40%” or “at most 40%”."
	}
	return ""
}

func twoSides(number string) string {
	return "its limit is not read, because it does not say which side is refused. " + bothSpellings(number)
}

func bothSpellings(number string) string {
	return fmt.Sprintf("For a limit on the number, write “at least %s” or “at most %[1]s”.", number)
}

// limitsOf says what a column of limits holds.
func limitsOf(p *Party, c *Column) string {
	if c.aspect == unknownAspect {
		return "words on " + p.Name + ", " + quotedSays
	}
	return "the " + c.part() + "s of " + p.Name
}
