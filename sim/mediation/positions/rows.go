package positions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/text"
)

// rowReader groups the rows by their articles.
type rowReader struct {
	*reader
	others   []*Column           // the drafts and the parties
	numbers  *Column             // such as "No."; can be nil
	a        *Article            // the article of the row above; nil if there is none
	titleRow int                 // where its title stands
	dropped  bool                // its title is struck out
	byTitle  map[string]*Article // the articles so far: the rows of one can be anywhere
	titled   map[string]int      // how many rows have a title
	untitled bool                // some value has its title only in a row above
	hasWalk  bool                // some row says "Walks away below"
}

func (r *reader) findArticles() {
	x := &rowReader{reader: r, others: r.open(), byTitle: map[string]*Article{}, titled: map[string]int{}}
	if r.inWords && len(x.others) == 0 && r.Into == nil {
		r.mistake(r.header, r.title, "No column beside the issues is read as a party or a draft. Head a column with the name of each party.")
		return
	}
	x.others = append(x.others, slices.DeleteFunc(r.quotedColumns(), func(c *Column) bool { return c.isAside })...)
	x.numbers = first(r.columns, func(c *Column) bool { return numberHead().MatchString(key(c.Heading)) })
	for i := r.body; i < len(r.words); i++ {
		x.hasWalk = x.hasWalk || remarks.WalkRow().MatchString(cmp.Or(r.word(i, r.title), r.word(i, r.value)))
		x.titled[r.word(i, r.title)]++
	}
	for i := r.body; i < len(r.words) && len(r.mistakes) <= maxMistakes && len(r.Articles) <= maxArticles; i++ {
		if why := x.whyNotRead(i); why != "" {
			r.noteRow(i, why)
		} else if !x.readWalkRow(i) {
			x.readRow(i)
		}
	}
	x.begin(nil, 0)
	r.skipGaps()
	r.allArticles, r.wordRows = slices.Clone(r.Articles), map[string]bool{}
	for _, a := range r.Articles {
		a.sheetRows = terse.Each(a.Rows, func(row Row) int { return row.at })
	}
	for title := range x.titled {
		r.wordRows[title] = r.inWords
	}
	// Parley 0.4.0 and earlier wrote each title once, and no trades. Such a sheet must not lift them.
	r.hasTrades = !x.untitled && !r.inWords
	if len(r.Articles) > maxArticles {
		r.mistake(r.Articles[maxArticles].Rows[0].at, r.title,
			"A sheet can have at most %d terms, and this one exceeds the limit. Split the sheet.", maxArticles)
	}
	if len(r.Articles) == 0 && len(r.mistakes) == 0 {
		r.mistake(r.body, r.title, "The sheet has no term. Write one below the headings.")
	}
}

// marks returns the keys that the drafts and parties have in a row.
func (x *rowReader) marks(i int) (all []string) {
	for _, c := range x.others {
		if word := x.word(i, c.at); word != "" && !x.spreads(i, c.at) {
			all = append(all, word)
		}
	}
	return all
}

// isKnown reports whether the scenario into which the sheet returns has the article or the value of a row.
func (x *rowReader) isKnown(i int) bool {
	old := x.known[x.word(i, x.title)]
	if x.word(i, x.title) == "" && x.a != nil {
		old = x.known[key(x.a.Title)]
	}
	return old != nil && (x.inWords || old.hasLabel(x.label(i)))
}

// whyNotRead says why a row has no value, or returns "".
func (x *rowReader) whyNotRead(i int) string {
	title, label, marks := x.word(i, x.title), x.label(i), x.marks(i)
	continues := title == "" || x.a != nil && title == key(x.a.Title)
	isOwn := title != "" && !x.g.Cells[i][x.title].Copy // it can have been sorted, so the rows around it tell nothing
	onlyNumbers := len(marks) > 0 && !slices.ContainsFunc(marks, func(word string) bool { return !isNumeral(word) && !strings.HasPrefix(word, "=") })
	if x.dropped = x.dropped && title == ""; x.isStruck(i, x.title) && !x.isStruck(i, x.value) && (!x.g.Cells[i][x.title].Copy || x.dropped) {
		x.begin(nil, 0)
		x.dropped = true
	} else if x.isStruck(i, x.title) && !x.g.Cells[i][x.title].Copy { // the first value is struck out with its whole row
		x.dropped = false
		x.begin(&Article{Term: terms.Term{Title: x.g.Cells[i][x.title].Text}}, i)
	}
	switch {
	case x.dropped:
		return "its term is struck out, so the row is not read."
	case x.isStruck(i, x.value):
		if !continues {
			x.begin(&Article{Term: terms.Term{Title: x.cell(i, x.title)}}, i)
		}
		return "its value is struck out, so the row is not read."
	case x.isKnown(i):
	case title == x.word(x.header, x.title) && label == x.word(x.header, x.value) && title != "":
		return "it repeats the headings, and is not read."
	case title == "" && label == "" && marks == nil:
		return "it has no term and no value, like a section heading or a remark, and is not read."
	case x.spreads(i, x.title), x.inWords && marks == nil:
		return "it has no values, so it is not read."
	case marks == nil && (continues || x.titled[title] > 1) && label != "" && (footnoteRow().MatchString(label) || title == "" && x.a == nil && x.walk != 0),
		x.inWords && title == "" && len(marks) == 1 && footnoteRow().MatchString(marks[0]):
		return "it looks like a footnote, and is not read."
	case marks == nil && continues && !isOwn && label != "" && x.isSection(i):
		return "it looks like the heading of a section, and is not read."
	case sumRow().MatchString(title) && label == "" && onlyNumbers,
		sumRow().MatchString(label) && continues && !isOwn && onlyNumbers && (x.a == nil || len(x.a.Rows) > 1),
		sumRow().MatchString(label) && isOwn && onlyNumbers && x.titled[title] > 2:
		return "it looks like a sum, and is not read. If it is a value, give it a longer name."
	case x.inWords && remarks.Head().MatchString(title):
		return "it has remarks, and is not read. If it is an issue, give it a longer name."
	case !x.inWords && remarks.LikeWalkRow().MatchString(cmp.Or(title, label)) && (title == "" || label == "") && (x.hasWalk || !onlyNumbers):
		return fmt.Sprintf("it is not read. Walk-aways are points in one row, %s.", text.Quoted(walksAway))
	}
	return ""
}

// isSection reports whether a value such as "B. Settlement" stands before a new article, or is merged over its row.
func (x *rowReader) isSection(i int) bool {
	if slices.ContainsFunc(x.others, func(c *Column) bool { return x.spreads(i, c.at) }) {
		return true
	}
	return sectionRow().MatchString(x.label(i)) && i+1 < len(x.words) && x.word(i+1, x.title) != "" &&
		(x.a == nil || x.word(i+1, x.title) != key(x.a.Title) && len(x.a.Rows) > 0 && !sectionRow().MatchString(key(x.a.Rows[0].Label)))
}

func (x *rowReader) readWalkRow(i int) bool {
	column := x.title
	if x.word(i, column) == "" && x.value >= 0 {
		column = x.value
	}
	switch word := x.word(i, column); {
	case x.isKnown(i) || x.inWords:
		return false
	case remarks.LikeWalkRow().MatchString(word) && (column == x.value || x.label(i) == ""):
		x.noteRow(i, "its numbers were read as the points below which each party walks away.")
	case !remarks.WalkRow().MatchString(word):
		return false
	}
	if x.walk != 0 {
		x.mistake(i, column, "Row %d has the walk-aways already. Keep one such row.", x.line(x.walk))
	}
	for _, c := range x.columns {
		if c.at != column && (c.Role == RoleValue || c.Role == RoleWording) && !x.spreads(i, c.at) {
			x.noteCell(i, c.at, "it is in the walk-away row, and is not read.")
		}
	}
	x.walk, x.HasWalkAways = i, true
	x.begin(nil, 0)
	return true
}

// begin ends the present article, and begins another unless that is nil.
func (x *rowReader) begin(a *Article, row int) {
	switch {
	case x.a == nil:
	case len(x.a.Rows) == 0:
		if !x.isStruck(x.titleRow, x.value) && x.marks(x.titleRow) == nil { // with marks, the row has had its mistake
			x.noteRow(x.titleRow, "it has no values, so it is not read."+x.shortHint(x.titleRow))
		}
	case x.byTitle[key(x.a.Title)] != nil && x.inWords:
		x.mistake(x.titleRow, x.title, "%s is the title of an earlier issue. Keep one row for it, or change one title.", grid.Quoted(x.a.Title))
	default:
		if x.isStruck(x.titleRow, x.title) {
			x.note("%s, %s: it is still the title of the rows below it, which are not struck out.", x.place(x.titleRow, x.title), grid.Quoted(x.a.Title))
		}
		for _, c := range x.columns {
			if c.Role == RoleWording && x.titleRow != x.a.Rows[0].at && !x.isStruck(x.titleRow, x.value) && !x.spreads(x.titleRow, c.at) {
				x.noteCell(x.titleRow, c.at, "its row has no value, so it is not read.")
			}
		}
		x.add(x.a)
	}
	x.a, x.titleRow = a, row
}

// add adds an article, or its rows to the earlier one with its title.
func (x *rowReader) add(a *Article) {
	earlier := x.byTitle[key(a.Title)]
	if earlier == nil {
		if x.numbers != nil {
			a.number = strings.TrimSuffix(x.word(x.titleRow, x.numbers.at), ".")
		}
		x.byTitle[key(a.Title)], x.Articles = a, append(x.Articles, a)
		return
	}
	earlier.Rows = append(earlier.Rows, a.Rows...)
	if len(earlier.Rows) > maxValues {
		x.mistake(earlier.Rows[maxValues].at, x.value, "A term can have at most %d values, and this one exceeds the limit.", maxValues)
	}
}

func (x *rowReader) readRow(i int) {
	title, label := x.word(i, x.title), x.label(i)
	if title != "" && (x.a == nil || title != key(x.a.Title) || x.inWords) {
		x.begin(&Article{Term: terms.Term{Title: x.cell(i, x.title)}}, i)
	}
	switch bare := x.marks(i) == nil; {
	case x.a == nil || x.inWords && title == "":
		x.mistake(i, x.title, "This row has no term. Write the title of its term here.")
	case x.inWords:
		x.a.Rows = []Row{{at: i}} // the columns give the values
	case label == "" && !bare && isAboutLimits(title):
		x.mistake(i, x.title, "Limits belong beside the values, not in a separate row. "+
			"Write “refuses”, “needs” or “accepts” beside each value that this row is about, and delete it.")
	case label == "" && !bare:
		x.mistake(i, x.value, "This row has no value. Write the value that its other cells are about.%s", x.shortHint(i))
	case label == "" && i != x.titleRow:
		x.noteRow(i, "it has no value, and is not read.")
	case label == "":
	case len(x.a.Rows) == maxValues:
		x.mistake(i, x.value, "A term can have at most %d values, and this one exceeds the limit.", maxValues)
	default:
		apart := bare && title == "" && (x.line(i) > x.line(i-1)+1 || len(label) > 40 && strings.HasSuffix(label, "."))
		if !x.isKnown(i) && (apart || (sumRow().MatchString(label) || isWalkRow(label)) && !slices.ContainsFunc(x.marks(i), isPosition)) {
			x.note("Row %d, %s: it was read as a value of %s. If that is wrong, delete the row.", x.line(i),
				grid.Quoted(x.cell(i, x.value)), x.a.name())
		}
		x.untitled = x.untitled || title == ""
		x.a.Rows = append(x.a.Rows, Row{Label: x.cell(i, x.value), at: i})
	}
}

// shortHint tells of a row whose cells may have moved to the left: a browser can drop an empty first cell.
func (r *reader) shortHint(row int) string {
	if r.g.Short[r.g.Rows[row]] {
		return " The row has one cell fewer than the others: if its empty first cell is missing, start it with a tab."
	}
	return ""
}

// hasLabel reports whether the label of some row has this key. The rows must not change any more.
func (a *Article) hasLabel(word string) bool {
	if a.labels == nil {
		a.labels = map[string]bool{}
		for _, row := range a.Rows {
			a.labels[key(row.Label)] = true
		}
	}
	return a.labels[word]
}
