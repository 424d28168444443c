package positions

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// What a scenario can hold.
const (
	maxArticles = 2000
	maxValues   = 5000 // of one article
	maxDrafts   = 1000
	maxParties  = 999 // beside the mediator
)

// Options say more about a sheet than its cells do.
type Options struct {
	Roles  []string // such as "C=notes" or "Priority=party"
	Layout Layout   // "": the one that fits

	// Command is the command line that reads the sheet, which a question repeats with each answer. It is "" in the page.
	Command string

	// Into is the sheet of the scenario into which this one returns, or nil. What it has keeps its role,
	// and the sheet can be a part of it.
	Into *Sheet
}

// Read reads a spreadsheet. If the error is [Mistakes], the sheet has only its layout, columns and notes.
func Read(g *grid.Grid, o Options) (*Sheet, error) {
	t := newTable(g, remembered(key))
	t.notes = slices.Concat(g.Notes, t.notes)
	s, mistakes := guess(t, o)
	t = t.withShape(s)
	if mistakes != nil {
		return &Sheet{Layout: s.layout, Columns: t.columns, Notes: t.notes}, mistakes
	}
	return read(t, s, o.Into)
}

// reader reads the cells of a table that has a column for each party, and a role for each column.
type reader struct {
	*Sheet
	table
	Into        *Sheet
	known       map[string]*Article // those of Into, by the keys of their titles
	allArticles []*Article          // also the rows in words that turn out to be none
	isChosen    map[string]bool     // the keys of the headings of a sheet with a column for each issue; true if she has said that it is one
	walk        int                 // the row "Walks away below"; 0: there is none
	unknown     []string            // the cells that say that a position is not known
	rounded     []string            // the pasted points whose stored numbers are not known
}

// read reads a table in the shape that it has been given.
func read(source table, s shape, into *Sheet) (*Sheet, error) {
	sheet := &Sheet{Layout: s.layout}
	sheet.Title, sheet.AsOf = source.readTitle()
	t := source
	if s.layout.hasPartiesInRows() {
		var ok bool
		if t, ok = source.turned(s.layout); !ok {
			return &Sheet{Layout: s.layout, Columns: source.columns, Notes: source.notes}, source.mistakes
		}
		t.setColumns(s.names)
	}
	sheet.inWords = t.value < 0
	r := &reader{Sheet: sheet, table: t, Into: into, known: map[string]*Article{}}
	r.isChosen = map[string]bool{}
	for _, c := range source.columnsWith(RoleArticle) {
		r.isChosen[key(c.owner)] = c.isChosen && s.layout == ByParty
	}
	for _, a := range cmp.Or(into, &Sheet{}).Articles {
		r.known[key(a.Title)] = a
	}
	// After a mistake, the next step would not know what the cells mean.
	for _, step := range []func(){r.findArticles, r.checkFormulas, r.readValues, r.readColumns, r.noteGaps} {
		if step(); len(r.mistakes) > 0 {
			break
		}
	}
	sheet.Columns, sheet.Notes = r.shownColumns(source.columns), r.notes
	if len(r.mistakes) == 0 {
		return sheet, nil
	}
	return &Sheet{Layout: s.layout, Columns: sheet.Columns, Notes: r.notes}, r.mistakes
}

func (r *reader) noteGaps() {
	if len(r.unknown) > 0 {
		r.note("Not known, so nothing is recorded: %s.", text.Join(slices.Compact(r.unknown), "and"))
	}
	if len(r.rounded) > 0 {
		r.note("Pasted points may be rounded, as in %s: 19.6 can be displayed as 20. "+
			"For the stored numbers, open the workbook itself.", r.rounded[0])
	}
	if len(r.Unread) > 0 {
		r.note("Your briefing quotes %s that Parley could not read.", text.Count(len(r.Unread), "cell"))
	}
}

// shownColumns returns the columns of the sheet and, if it has been turned, its parties and drafts after them.
func (r *reader) shownColumns(source []*Column) []*Column {
	all := source
	if r.isTurned {
		all = slices.Concat(source, r.columns[max(r.title, r.value)+1:])
	}
	return slices.DeleteFunc(all, func(c *Column) bool {
		isEmpty := c.Heading == "" && (r.isTurned && c.Role == RoleNotes || c.Says == "" && len(r.mistakes) == 0)
		return isEmpty || c.isMade
	})
}

// checkFormulas refuses the cells that count, and whose content is not known.
func (r *reader) checkFormulas() {
	rows := []int{r.header, r.body - 1, r.walk}
	for _, a := range r.Articles {
		for _, row := range a.Rows {
			rows = append(rows, row.at)
		}
	}
	for _, i := range rows {
		for _, c := range r.columns {
			switch x := r.g.Cells[i][c.at]; {
			case x == nil || x.Struck || c.Role == RoleNotes && (!c.isQuoted || c.isAside) || i < r.header:
			case strings.ContainsRune(x.Text, unicode.ReplacementChar):
				r.mistake(i, c.at, "A letter was lost here when the file was saved or converted. Type it again, and save the file as UTF-8.")
			case x.Kind != grid.Failed:
			case strings.HasPrefix(x.Text, "="):
				r.mistake(i, c.at, "The workbook has no result for the formula %s. "+
					"Open it in a spreadsheet, recalculate it and save it again, or write the result here.", grid.Quoted(x.Text))
			default:
				r.mistake(i, c.at, "The formula here gives the error %s. Correct it, or write what it should give.", x.Text)
			}
		}
	}
}

// number reads a cell, or the part of it that is given.
func (r *reader) number(row, column int, part string, units ...string) (terms.Number, error) {
	if c := r.g.Cells[row][column]; c.Kind == grid.Number {
		return rounded(c.Stored)
	}
	return r.read(strings.TrimPrefix(part, "+"), units...)
}

// numberIn reads a number of a range from a cell, or the part of it that is given.
func (r *reader) numberIn(a *Article, row, column int, part string) (n terms.Number, inThousands bool, err error) {
	if c := r.g.Cells[row][column]; c.Kind == grid.Number {
		n, err = rounded(c.Stored)
		return n, false, err
	}
	return a.read(part, r.habit)
}

// read reads a number of a range. If that has whole steps, 800,000 is no fraction.
func (a *Article) read(number string, h habit) (n terms.Number, inThousands bool, err error) {
	units := []string{a.Unit, currencies.Replace(a.Unit)}
	n, err = h.read(strings.TrimPrefix(number, "+"), units...)
	if err != nil && a.Step%terms.One == 0 {
		if large, wrong := bothThousands.read(number, units...); wrong == nil && a.Min <= large && large <= a.Max {
			return large, true, nil
		}
	}
	return n, false, err
}
