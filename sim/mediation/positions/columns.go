package positions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// readColumns reads the drafts, the parties and the wording.
func (r *reader) readColumns() {
	open := r.skipWithheldPlans(r.checkNames())
	if len(open) > maxDrafts+maxParties {
		r.mistake(r.header, open[maxDrafts+maxParties].at, "A sheet can have at most %d drafts and %d parties. "+
			"Split the sheet.", maxDrafts, maxParties)
		return
	}
	if r.inWords {
		r.readInWords(open)
	} else {
		r.readMarks(open)
	}
	r.quoteColumns()
	for _, c := range r.columns {
		switch c.Role {
		case RoleArticle:
			if c.Says = text.Count(len(r.Articles), "term"); r.inWords {
				c.Says += r.ranges()
			}
		case RoleValue:
			c.Says = "their values" + r.ranges()
		case RoleWording:
			r.readWording(c)
		case RoleNotes:
			c.Says = cmp.Or(c.Says, "notes, which are not read")
		}
	}
	switch {
	case len(r.mistakes) > 0:
	case len(r.Parties) == 0 && r.Into == nil:
		r.mistakeAt(r.endOfHeadings(), "The sheet has no parties. Add a party’s name and positions, or give a column the role “party”.")
	case len(r.Parties) > maxParties || len(r.Drafts) > maxDrafts:
		r.mistake(r.header, open[len(open)-1].at, "A sheet can have at most %d drafts and %d parties. Split the sheet.",
			maxDrafts, maxParties)
	}
}

// endOfHeadings names the cell after the last heading or, in a sheet that was turned, its first party.
func (r *reader) endOfHeadings() string {
	if r.isTurned {
		return r.place(0, max(r.title, r.value)+1)
	}
	return r.place(r.header, len(r.g.Columns))
}

// checkNames returns the open columns that have a name of their own.
func (r *reader) checkNames() (all []*Column) {
	named := map[string]*Column{}
	for _, c := range r.open() {
		switch before := named[key(c.Heading)]; {
		case c.Heading == "":
			if i := slices.IndexFunc(r.counted(), func(i int) bool { return r.word(i, c.at) != "" }); i >= 0 {
				r.mistake(r.body-1, c.at, "This column has no heading, but row %d has something in it. Write the name of a draft or a party, or Notes.", r.line(r.counted()[i]))
			}
		case before != nil:
			r.mistake(r.body-1, c.at, "Column %s is also called %s. Rename one of them.", before.Name, grid.Quoted(c.Heading))
		default:
			named[key(c.Heading)], all = c, append(all, c)
		}
	}
	return all
}

// counted returns the rows whose cells count.
func (r *reader) counted() (rows []int) {
	for _, a := range r.Articles {
		for _, row := range a.Rows {
			rows = append(rows, row.at)
		}
	}
	if r.walk != 0 {
		rows = append(rows, r.walk)
	}
	return rows
}

// readMarks reads the columns of a sheet that has a row for each value.
func (r *reader) readMarks(open []*Column) {
	drafts := map[*Column]*Draft{}
	for _, c := range open {
		if c.Role == RoleDraft {
			drafts[c] = r.readDraft(c)
			r.Drafts = append(r.Drafts, drafts[c])
		}
	}
	for _, c := range open { // after the drafts, because a party's limit can cut a row in two
		if c.Role == RoleParty && !c.aspect.isLimit() {
			r.readParty(c)
		}
	}
	for _, c := range open {
		if d := drafts[c]; d != nil {
			r.findAuthor(c, d)
		}
	}
}

// ranges says which articles were read as ranges.
func (r *reader) ranges() string {
	var s strings.Builder
	for _, a := range r.Articles {
		if a.isRange() {
			fmt.Fprintf(&s, "; %s is a range from %s to %s", a.name(), a.Min, strings.TrimSpace(a.Max.String()+" "+a.Unit))
		}
		if a.isRange() && !a.stepless {
			fmt.Fprintf(&s, " in steps of %s", a.Step)
		}
	}
	return s.String()
}

// readWording reads the language of each value. One text with {value} is for all values of its article.
func (r *reader) readWording(c *Column) {
	if r.HasWording {
		r.mistake(r.body-1, c.at, "Another column has the wording already. Keep one.")
	}
	r.HasWording, c.Says = true, "the wording of the terms"
	for _, a := range r.Articles {
		general := ""
		for i, row := range a.Rows {
			if isBlank(r.word(row.at, c.at)) {
				continue
			}
			wording := r.cell(row.at, c.at)
			if r.inWords && a.Kind != terms.KindFlag && !strings.Contains(wording, "{value}") {
				if wording += " {value}"; i == 0 {
					r.noteCell(row.at, c.at, "each value is appended to this wording. Write {value} to put it elsewhere.")
				}
			}
			if r.inWords && row.Value == "false" && !strings.Contains(wording, "{value}") && len(a.Rows) > 1 {
				continue // the language of a flag is that of yes
			}
			if a.Rows[i].Wording = wording; general == "" && strings.Contains(wording, "{value}") {
				general = wording
			}
		}
		for i, row := range a.Rows {
			if r.word(row.at, c.at) == "" {
				a.Rows[i].Wording = general
			}
		}
	}
}
