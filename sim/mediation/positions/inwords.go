package positions

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// This file reads the positions of a sheet that has one row for each article: words, or marks for and against.

// wordReader reads the rows of such a sheet.
type wordReader struct {
	*reader
	holders []*holder
	names   holderNames
	marking *marking
	isBound func(word string) bool
	likes   []string // the cells that refer to another
}

// readInWords makes each cell a value or a mark. A party's column is what is assumed of it, unless its
// heading says that it has tabled these words.
func (r *reader) readInWords(open []*Column) {
	x := &wordReader{reader: r, holders: r.holders(open)}
	x.names = namesOf(x.holders)
	x.isBound = remembered(func(word string) bool { return hasDigit(word) && isLimitText(word) })
	for _, h := range x.holders {
		if h.party == nil {
			r.addPart(x.partyOf(h), h.column)
		}
	}
	r.Articles = slices.DeleteFunc(r.Articles, x.quoteRow)
	rows := terse.Each(r.Articles, func(a *Article) []*position { return x.positions(a.Rows[0].at) })
	keys := make([][]string, len(rows))
	for i, a := range r.Articles {
		if !x.readRangeRow(a, rows[i]) {
			keys[i] = partyKeys(rows[i])
		}
	}
	x.marking = markingOf(keys)
	allAreMarks := !slices.ContainsFunc(keys, func(row []string) bool { return x.marking.count(row)[noSide] > 0 && !x.marking.isRow(row, false) })
	marked := 0
	for i, a := range r.Articles {
		a.isMarked = len(keys[i]) > 0 && x.isMarkRow(r.known[key(a.Title)], keys[i], allAreMarks)
		switch {
		case a.isRange():
		case a.isMarked:
			marked++
			x.readMarkRow(a, rows[i])
		default:
			x.readWordRow(a, rows[i])
		}
	}
	all := slices.Clone(r.Articles)
	r.Articles = slices.DeleteFunc(r.Articles, func(a *Article) bool { return len(a.Rows) == 0 })
	for i, a := range all {
		x.readConditions(a, rows[i])
		for _, p := range rows[i] {
			if p.isPrivate {
				x.keepPrivate(a, p)
			}
			x.keepWords(a, p, rows[i])
		}
	}
	for _, a := range r.Articles {
		x.withhold(a)
	}
	if len(r.Articles) == 0 {
		r.mistakeAt(r.place(min(r.body, len(r.words)-1), r.title), "The sheet has no position. Write what each party wants.")
	}
	x.addDrafts()
	if marked > 0 {
		r.note("%s", x.marking.note(marked))
	}
	if x.marking.scale {
		r.note("Numbers alone give no limits. For marks, use only 1 (for), 0 (neutral) and -1 (against).")
	}
	if x.likes != nil {
		r.note("Read as a reference to another position: %s.", text.Join(x.likes, "and"))
	}
}

// isMarkRow reports whether the parties' keys in a row are marks. If the scenario has yes and no as values,
// they stay values. old can be nil.
func (x *wordReader) isMarkRow(old *Article, keys []string, allAreMarks bool) bool {
	if old != nil && old.Kind != terms.KindFlag {
		return false
	}
	isOther := func(word string) bool { return !isBlank(word) && !isOneOf(word, "yes", "no") }
	if old != nil && !slices.ContainsFunc(keys, isOther) {
		if asMarks, isKnown := x.Into.hasAsMarks(old); isKnown {
			return asMarks
		}
	}
	return x.marking.isRow(keys, allAreMarks)
}

// hasAsMarks reports whether the assumed positions on a flag came from marks, which also accept or refuse yes.
func (s *Sheet) hasAsMarks(a *Article) (asMarks, isKnown bool) {
	yes := slices.IndexFunc(a.Rows, func(row Row) bool { return row.Value == "true" })
	for _, d := range s.Drafts {
		if !d.Working || d.By == nil || !d.has(a) || yes < 0 {
			continue
		}
		c := d.By.Cells[a][yes]
		if !c.Accepts && !c.IsLimit() {
			return false, true
		}
		asMarks = asMarks || c.Accepts && d.Choices[a].Row == yes
	}
	return asMarks, asMarks
}

// hasPositionOf reports whether the scenario has an assumed position of a party, which its marks then change, too.
func (x *wordReader) hasPositionOf(p *Party) bool {
	isIts := func(d *Draft) bool { return d.Working && d.By != nil && bare(d.By.Name) == bare(p.Name) }
	return x.Into != nil && slices.ContainsFunc(x.Into.Drafts, isIts)
}

// partyKeys returns the keys of what the parties themselves have in a row.
func partyKeys(row []*position) (keys []string) {
	for _, p := range row {
		if p.party != nil && p.like == nil && p.word != "" {
			keys = append(keys, p.word)
		}
	}
	return keys
}

// readMarkRow makes the article a flag, whose yes each party accepts, needs or refuses.
func (x *wordReader) readMarkRow(a *Article, row []*position) {
	at := a.Rows[0].at
	a.Rows = nil
	a.addValue("yes", at)
	a.addValue("no", at)
	a.readFlag()
	for _, p := range row {
		s := x.marking.side(p.word)
		if p.party == nil && isX(p.word) {
			s = side{stance{accepts: true}, plainSide}
		}
		switch {
		case s.kind == noSide && !isBlank(p.word):
			x.quote(a, p.party, at, p.column, "it is neither for nor against, so it is not read.")
		case s.accepts && s.unsure && p.conditions == nil:
			x.unknown = append(x.unknown, x.place(at, p.column.at))
		case s.refuses:
			p.draft.Choices[a] = Choice{Row: 1}
		case s.needs, s.accepts && !s.unsure:
			p.draft.Choices[a] = Choice{Row: 0}
		}
		if p.party == nil {
			continue
		}
		if s.kind != noSide && p.conditions == nil {
			x.marking.use(s, p.label)
		}
		cells := []Cell{s.cell(), {}}
		if p.need != 0 && s.accepts {
			cells[0] = Cell{Needs: p.need}
		}
		p.party.Cells[a] = cells
		x.readLimits(a, p, row)
	}
}

// readWordRow gives the article the values of its cells. Without any, it has no rows.
func (x *wordReader) readWordRow(a *Article, row []*position) {
	at := a.Rows[0].at
	a.Rows = nil
	graded := slices.ContainsFunc(partyKeys(row), isGrade)
	for _, p := range row {
		if p.conditions != nil && p.word == onlyTrade {
			x.mistake(at, p.column.at, "This trade is missing its value. Write the value before it, as in: At once; "+
				"only with 6: Automatic.")
		}
		mayBeAgainst := x.marking.pluses && isMinus(p.word)
		if isBlank(p.word) && !(mayBeAgainst && graded) {
			if mayBeAgainst {
				x.noteCell(at, p.column.at, "its row is in words, so it was not read as a position. If it is one, write it in words.")
			}
			continue
		}
		p.draft.Choices[a], p.inWords = Choice{Row: a.addValue(p.label, at)}, true
		if x.marking.side(p.word).kind == plainSide && !isNumeral(p.word) {
			x.noteCell(at, p.column.at, "most of its row is in words, so it was read as the name of a value.")
		}
	}
	for _, p := range slices.Backward(row) { // all see a value as the first paper spells it
		if c, asks := p.draft.Choices[a]; asks && x.isTabled(p.holder) {
			a.Rows[c.Row].Label = p.label
		}
	}
	for _, p := range row {
		for _, l := range x.limitCells(p) {
			if value := x.fallbackOf(a, l, row); value != "" {
				a.addValue(value, at)
			}
		}
	}
	unread := first(row, func(p *position) bool { return p.isPrivate })
	if unread != nil && len(a.Rows) == 0 && x.known[key(a.Title)] == nil {
		a.addValue(unread.reference, at) // without the article, a version would tell that the other cell is empty
	}
	for _, p := range row {
		if p.party != nil && len(a.Rows) > 0 {
			p.party.Cells[a] = make([]Cell, len(a.Rows))
		}
	}
	for _, p := range row {
		x.readNeed(a, p)
		x.readLimits(a, p, row)
	}
	if len(a.Rows) == 0 {
		x.noteRow(at, "it has no values, so it is not read as a term.")
		return
	}
	if a.readFlag() {
		return
	}
	a.Kind = terms.KindChoice
	if len(a.Rows) == 1 && x.Into == nil {
		x.note("%s", x.widen(a))
	}
}

// partyOf returns the party of a holder, or the author of its paper, or nil.
func (x *wordReader) partyOf(h *holder) *Party {
	if h.party != nil {
		return h.party
	}
	if m := author().FindStringSubmatch(h.column.unlabelled()); m != nil {
		return first(x.Parties, func(p *Party) bool { return bare(p.Name) == bare(m[2]) })
	}
	return nil
}

// readConditions reads the trades of a row, once all articles have their values.
func (x *wordReader) readConditions(a *Article, row []*position) {
	for _, p := range row {
		party := x.partyOf(p.holder)
		c, set := p.draft.Choices[a]
		switch {
		case p.conditions == nil:
		case party == nil || !set && !a.isMarked:
			x.noteCell(p.row, p.column.at, "its trade does not apply to any party’s value, and is not read.")
		default:
			party.Cells[a][c.Row].trades = x.readTrades(a, p.conditions, p.row, p.column.at)
		}
	}
}

// addDrafts adds the holders' texts, and says what each column holds.
func (x *wordReader) addDrafts() {
	var assumed *Party
	for _, h := range x.holders {
		for _, c := range h.limits {
			c.Says = limitsOf(h.party, c)
		}
		c, d := h.column, h.draft
		switch {
		case c == nil:
		case c.Role == RoleBridge:
			c.Says = text.Count(len(d.Choices), "further value") + ", in no plan"
		case h.party == nil && len(d.Choices) == 0:
			c.Says = "a draft without values, which is left out"
		case h.party == nil:
			x.Drafts = append(x.Drafts, d)
			x.findAuthor(c, d)
		case len(d.Choices) == 0, d.isAssumed && !h.inWords && !x.hasPositionOf(h.party):
			c.Says = "a party " + h.party.summaryInWords()
		default:
			x.Drafts, c.Says = append(x.Drafts, d), "a party, and its plan"
			if d.isAssumed {
				assumed, c.Says = h.party, "a party, and its assumed position"
			}
			if c.isPrivate() && author().MatchString(c.unlabelled()) {
				x.note("%s is kept private, as its heading says, so no other party’s copy shows it.", grid.Quoted(c.Heading))
			}
			c.Says += x.gaps(d, ", which leaves out ")
			if h.party.count(Cell.IsLimit) > 0 {
				c.Says += "; it " + strings.TrimPrefix(h.party.summaryInWords(), "that ")
			}
		}
	}
	if assumed != nil {
		x.note("A position in words is your assumption, so only that party’s own copy shows it. "+
			"If a party has proposed this exact wording, say so after its name: %s.",
			grid.Quoted(assumed.Name+" (by "+assumed.Name+")"))
		x.note("A position says what a party wants, not what it refuses. For a need, write (red line) after it. " +
			"If anything will do, leave the cell empty.")
	}
}

// summaryInWords does not count the stretches of a range, which a sheet in words does not show.
func (p *Party) summaryInWords() string {
	rest, bounds := &Party{Cells: map[*Article][]Cell{}}, 0
	for a, cells := range p.Cells {
		if len(a.Rows) > 0 && a.isRange() && slices.ContainsFunc(cells, Cell.IsLimit) {
			bounds++
			cells = terse.Each(cells, func(c Cell) Cell { return Cell{Accepts: c.Accepts} })
		}
		rest.Cells[a] = cells
	}
	return rest.summary(bounds)
}

// widen gives a choice with one value a second, since a choice needs two. It returns a note.
func (s *Sheet) widen(a *Article) string {
	other := Row{Label: "Something else", Wording: a.Rows[0].Wording, at: a.Rows[0].at}
	if key(a.Rows[0].Label) == key(other.Label) {
		other.Label = "Not agreed"
	}
	s.rearrange(a, []Row{a.Rows[0], other}, []int{0, -1})
	return fmt.Sprintf("%s has only one value, so %s was added as a second.", text.UpperFirst(a.name()), grid.Quoted(other.Label))
}
