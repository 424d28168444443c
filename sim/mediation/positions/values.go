package positions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/matrix"
)

// readValues finds out whether each article is a flag, a range or a choice.
func (r *reader) readValues() {
	if r.inWords {
		return
	}
	r.checkTitles()
	if len(r.mistakes) > 0 {
		return
	}
	ticked := slices.DeleteFunc(r.open(), func(c *Column) bool { return !r.hasAny(c, isTick) })
	for _, a := range r.Articles {
		if len(r.mistakes) <= maxMistakes && r.areDistinct(a) {
			r.readKind(a, ticked)
		}
	}
}

// checkTitles finds a title that was changed in only some rows of its article.
func (r *reader) checkTitles() {
	byNumber, byLabel := map[string]*Article{}, map[string]*Article{} // byLabel: the article that lacks this value of the scenario
	for _, a := range r.Articles {
		number, _ := matrix.Split(&a.Term)
		old := r.known[key(a.Title)]
		if number != "" && (old != nil || len(a.Rows) > 1 && r.Into == nil) {
			byNumber[number] = a
		}
		for i := 0; old != nil && old.Kind != terms.KindFlag && i < len(old.Rows); i++ {
			if label := key(old.Rows[i].Label); !a.hasLabel(label) {
				byLabel[label] = a
			}
		}
		a.labels = nil
	}
	for _, a := range r.Articles {
		number, _ := matrix.Split(&a.Term)
		label := key(a.Rows[0].Label)
		other := cmp.Or(byNumber[number], byLabel[label])
		if other == nil || other == a || r.known[key(a.Title)] != nil {
			continue
		}
		old := r.known[key(other.Title)]
		isLacked := func(row Row) bool {
			return old != nil && old.hasLabel(key(row.Label)) && !other.hasLabel(key(row.Label))
		}
		isAlone := len(a.Rows) == 1 && old == nil && !isOneOf(label, "yes", "no", "true", "false") && !strings.ContainsFunc(label, unicode.IsDigit)
		switch {
		case isAlone && r.Into == nil: // two terms can also share a number
			r.noteCell(a.Rows[0].at, r.title, "it was read as a separate term. If its value belongs to %s, write the same title in all rows.",
				grid.Quoted(other.Title))
		case isAlone, !slices.ContainsFunc(a.Rows, func(row Row) bool { return !isLacked(row) }):
			r.mistake(a.Rows[0].at, r.title, "%s has a value of %s. Write the same title in all rows of a term.",
				grid.Quoted(a.Title), grid.Quoted(other.Title))
		}
		other.labels = nil
	}
}

func (r *reader) areDistinct(a *Article) bool {
	seen := map[string]int{}
	for _, row := range a.Rows {
		word := r.word(row.at, r.value)
		if before, twice := seen[word]; twice {
			r.mistake(row.at, r.value, "%s is in row %d, too. Keep one row for each value of %s.", grid.Quoted(row.Label), r.line(before), a.name())
			return false
		}
		seen[word] = row.at
	}
	return true
}

// readFlag makes the article a flag if it has only yes and no.
func (a *Article) readFlag() bool {
	values := map[string]bool{}
	for _, row := range a.Rows {
		if !isOneOf(row.Label, "yes", "no", "true", "false") {
			return false
		}
		values[fmt.Sprint(isOneOf(row.Label, "yes", "true"))] = true
	}
	if len(values) < len(a.Rows) {
		return false
	}
	a.Kind = terms.KindFlag
	for i := range a.Rows {
		a.Rows[i].Value = fmt.Sprint(isOneOf(a.Rows[i].Label, "yes", "true"))
	}
	return true
}

func (r *reader) readKind(a *Article, ticked []*Column) {
	old := r.known[key(a.Title)]
	isOld := func(row Row) bool { return old != nil && old.hasLabel(key(row.Label)) }
	isStretch := func(row Row) bool { return !isOld(row) && looksLikeRange(row.Label) }
	cutsScale := old != nil && old.Kind == terms.KindQuantity && slices.ContainsFunc(a.Rows, isStretch) // as a party's copy does
	switch words, isQuoted := cutQuotes(a.Rows[0].Label); {
	case len(a.Rows) == 1 && isQuoted && looksLikeRange(words) && !isOld(a.Rows[0]):
		a.Kind, a.Rows[0].Label = terms.KindChoice, words
		r.noteSingleValue(a)
	case a.readFlag():
	case old != nil && !old.isRange() && !cutsScale && slices.ContainsFunc(a.Rows, isOld): // such as the words 1-2 and 3-4
		a.Kind = terms.KindChoice
	case old != nil && !slices.ContainsFunc(a.Rows, func(row Row) bool { return !isOld(row) }):
		a.takeStretches(old)
	case r.readRange(a, ticked, old):
	case len(a.Rows) == 1 && r.Into == nil && r.mayBeMisread(a.Rows[0].at):
		r.mistake(a.Rows[0].at, r.value, "%s has only one value. Add a row with another, or write “yes”.%s", a.name(),
			r.shortHint(a.Rows[0].at))
	default:
		a.Kind = terms.KindChoice
		r.noteSingleValue(a)
	}
}

// mayBeMisread reports whether a row lacks a cell, or its column of values was only guessed. Then a term with
// one value is more likely a mistake.
func (r *reader) mayBeMisread(row int) bool {
	values := r.columns[r.value]
	isNamed := values.isChosen || headed([]string{key(values.Heading)}, valueHeads) >= 0
	return !isNamed || r.g.Short[r.g.Rows[row]]
}

// noteSingleValue points out a new choice with one value, unless [Sheet.Bind] will refuse it.
func (r *reader) noteSingleValue(a *Article) {
	if len(a.Rows) > 1 || r.known[key(a.Title)] != nil || r.Into != nil && r.Into.needsTwo {
		return
	}
	r.noteCell(a.Rows[0].at, r.value, "it was read as the only value of %s. If it has others, add a row for each.", a.name())
}

// looksLikeRange reports whether a value such as "2025-2026" would be read as a range if it stood alone.
// An export quotes such a value.
func looksLikeRange(label string) bool {
	s, err := bothThousands.rowStretch(label)
	return s != nil || err != nil
}

// takeStretches makes the article a range with some stretches of old, whatever its unit looks like. They
// can be sorted, and those between them can be filtered out.
func (a *Article) takeStretches(old *Article) {
	stretches := map[string]Row{}
	for _, row := range old.Rows {
		stretches[key(row.Label)] = row
	}
	for i, row := range a.Rows {
		a.Rows[i].From, a.Rows[i].To = stretches[key(row.Label)].From, stretches[key(row.Label)].To
	}
	slices.SortFunc(a.Rows, func(x, y Row) int { return cmp.Compare(x.From, y.From) })
	a.Kind, a.Min, a.Max, a.Step, a.Unit = old.Kind, a.Rows[0].From, a.Rows[len(a.Rows)-1].To, old.Step, old.Unit
	if a.Max == old.Rows[len(old.Rows)-1].To {
		a.Max = old.Max // it can lie between two steps
	}
}

// readRange reads the rows as stretches of one range, and reports whether they are meant so. They
// are words if drafts choose among them with an x alone: "1 to 2 weeks", "2025-2026".
func (r *reader) readRange(a *Article, ticked []*Column, old *Article) bool {
	x := r.rangeOf(a, r.habit, old)
	if !x.stretched && (old == nil || !old.isRange() || x.wrong != nil) {
		return false
	}
	inThousands := false
	if x.wrong != nil && r.habit == "" {
		if y := r.rangeOf(a, bothThousands, old); y.wrong == nil && r.rangeOf(a, bothDecimal, old).wrong != nil {
			x, inThousands = y, true
		}
	}
	var ticks, inStretch, numbers bool
	for _, row := range x.Rows {
		for _, c := range ticked {
			word := r.word(row.at, c.at)
			ticks, inStretch, numbers = ticks || isTick(word), inStretch || isTick(word) && row.From != row.To, numbers || !isTick(word) && !isUnticked(word)
		}
	}
	if len(a.Rows) > 1 && (ticks && x.wrong != nil || inStretch && !numbers) {
		return false
	}
	for _, m := range x.wrong {
		r.mistake(m.row, r.value, "%s", m.text)
	}
	if inThousands {
		r.noteCell(x.Rows[0].at, r.value,
			"the numbers of %s were read in thousands, up to %s, because otherwise they do not form a range.", a.name(), x.Max)
	}
	a.Term, a.Rows, a.hadOpenEnds = x.Term, x.Rows, x.hadOpenEnds
	return true
}

// reading is an article whose rows have been read as stretches.
type reading struct {
	Article
	stretched bool // some row has two ends
	wrong     []wrongRow
}

type wrongRow struct {
	row  int
	text string
}

func (r *reader) rangeOf(a *Article, h habit, old *Article) *reading {
	x := &reading{Article: Article{Term: terms.Term{Title: a.Title, Kind: terms.KindQuantity}, Rows: slices.Clone(a.Rows)}}
	wrong := func(row Row, format string, args ...any) {
		if len(x.wrong) <= maxMistakes {
			x.wrong = append(x.wrong, wrongRow{row.at, fmt.Sprintf(format, args...)})
		}
	}
	for i, row := range x.Rows {
		s, err := h.stretchOn(old, row.Label)
		x.stretched = x.stretched || (s != nil || err != nil) && !openRow().MatchString(row.Label)
		op, _ := scenarios.SplitComparison(row.Label)
		if number, unit := cutUnit(row.Label); s == nil && err == nil && number != "" && op == terms.OpIn {
			s = &Stretch{Unit: unit}
			if s.From, err = h.read(number); r.g.Cells[row.at][r.value].Kind == grid.Number {
				s.From, err = r.number(row.at, r.value, "")
			}
			s.To = s.From
		}
		switch {
		case err != nil:
			wrong(row, "%v.", err)
		case op != terms.OpIn:
			wrong(row, "%s is a range, but %s has only one end. Write both, like this: 10 to 30 km.", a.name(), grid.Quoted(row.Label))
		case s == nil:
			wrong(row, "%s is a range, but %s is not an interval within it. Write it like this: 0 to 9 km.", a.name(),
				grid.Quoted(row.Label))
		case s.Unit != "" && key(s.Unit) != key(cmp.Or(x.Unit, s.Unit)), s.Step != 0 && s.Step != cmp.Or(x.Step, s.Step):
			wrong(row, "The rows of %s differ in their unit or step. Use the same in all of them.", a.name())
		default:
			x.Rows[i].From, x.Rows[i].To, x.Unit, x.Step = s.From, s.To, cmp.Or(x.Unit, s.Unit), cmp.Or(x.Step, s.Step)
		}
	}
	slices.SortStableFunc(x.Rows, func(a, b Row) int { return cmp.Compare(a.From, b.From) })
	if x.wrong == nil && slices.ContainsFunc(x.Rows, Row.isOpen) { // among other words, "any number" is a word
		x.stretched = true
		r.closeEnds(&x.Article, old)
	}
	if !x.stretched && old != nil {
		x.Step = old.Step
	}
	x.Step = cmp.Or(x.Step, terms.One)
	for i, row := range x.Rows {
		switch {
		case x.wrong != nil:
		case (row.To-row.From)%x.Step != 0:
			wrong(row, "Steps of %s do not lead from %s to %s. Write the step after the interval, such as: by 0.5.", x.Step,
				row.From, row.To)
		case i > 0 && row.From != x.Rows[i-1].To+x.Step:
			end, step := x.Rows[i-1].To, ""
			if row.From > end {
				step = ", or write the step after each interval: by " + (row.From - end).String()
			}
			wrong(row, "The interval in row %d ends at %s, and both ends are inclusive. Start this one at %s%s.",
				r.line(x.Rows[i-1].at), end, end+x.Step, step)
		}
	}
	x.Min, x.Max = x.Rows[0].From, x.Rows[len(x.Rows)-1].To
	return x
}
