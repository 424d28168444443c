package positions

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/text"
)

// This file keeps the limits that could not be read, so that the briefing can quote them.

// Unread is a cell that may be a limit, in its author's words.
type Unread struct {
	party          *Party   // nil if no heading says whose it is
	article        *Article // nil if its row is none
	heading, words string
	isAside        bool // its heading names no limit
}

// part is a column that can have such cells.
type part struct {
	party *Party // or nil
	name  string // the key of its heading, without the party
}

const quotedSays = "not read, but quoted in the briefing"

// quote gives a column of limits that belong to no party its role.
func (c *Column) quote(doubt string) {
	c.Role, c.Says, c.Doubt, c.isQuoted = RoleNotes, quotedSays, doubt, true
}

// quoteUnread has the briefing quote the columns that are not read, since no list of headings can tell which of
// them have limits. That spares only one whose heading says what else it has, unless a cell looks like a limit.
func (x *guesser) quoteUnread() {
	isLimit := func(word string) bool { return hasDigit(word) && isLimitText(word) || remarks.MentionsRedLine(word) }
	for _, c := range x.columnsWith(RoleNotes) {
		isSetAside := x.wanted[c] != "" || c.aspect.isLimit() || x.isStruck(x.body-1, c.at) // also the limits of such a party
		if c.isQuoted || isSetAside || c.Heading == "" || x.isEmpty(c) {
			continue
		}
		if isLabel(c.Heading) && !x.hasAny(c, isLimit) {
			continue
		}
		c.Says = cmp.Or(c.Says, "notes, which are not read") + ", but quoted in the briefing"
		c.isQuoted, c.isAside = true, true
	}
}

// isLabel reports whether a heading is one such as Source, Priority or Seats.
func isLabel(heading string) bool {
	head := key(heading)
	is := func(p pattern) bool { return p().MatchString(head) }
	isKnown := slices.ContainsFunc([]pattern{remarks.Head, remarks.NotesWord, numberHead, doubtHead, aboutPartyHead, partiesHead, idSuffix}, is) || isArticleHead(head)
	return isKnown && !isWalkRow(head)
}

func (t *table) quotedColumns() []*Column {
	return slices.DeleteFunc(slices.Clone(t.columns), func(c *Column) bool { return !c.isQuoted })
}

// headingOf returns the heading under which the briefing quotes a column.
func headingOf(p *Party, c *Column) string {
	if p == nil {
		return c.Heading
	}
	return text.UpperFirst(c.part())
}

func (s *Sheet) addPart(p *Party, c *Column) { s.addPartNamed(p, headingOf(p, c)) }

func (s *Sheet) addPartNamed(p *Party, heading string) {
	if s.parts == nil {
		s.parts = map[part]bool{}
	}
	s.parts[part{p, key(heading)}] = true
}

// quote keeps a cell in its author's words, and says why unless that is "". p can be nil.
func (r *reader) quote(a *Article, p *Party, row int, c *Column, why string) {
	u := Unread{p, a, headingOf(p, c), shortened(r.cell(row, c.at)), c.isAside}
	switch {
	case !r.inWords:
		u.heading += ", at " + text.Quoted(r.cell(row, r.value))
	case len(a.Rows) == 0 && p != nil && !c.aspect.isLimit(): // the row is "Red lines"
		u.article, u.heading = nil, a.Title
	case len(a.Rows) == 0:
		u.article, u.heading = nil, a.Title+", "+u.heading
	}
	if r.Unread = append(r.Unread, u); why != "" {
		r.noteCell(row, c.at, "%s", why)
	}
}

func shortened(cell string) string {
	const longest = 2000
	if letters := []rune(cell); len(letters) > longest {
		return string(letters[:longest]) + "…"
	}
	return cell
}

// says reports whether a cell has more than a dash, or a word for "unknown".
func (r *reader) says(row int, c *Column) bool {
	word := r.word(row, c.at)
	if unknown().MatchString(word) || noPosition().MatchString(word) {
		r.unknown = append(r.unknown, r.place(row, c.at))
		return false
	}
	return !isBlank(word)
}

// quoteColumns keeps the cells of the columns whose limits belong to no party.
func (r *reader) quoteColumns() {
	for _, c := range r.quotedColumns() {
		r.addPart(nil, c)
		for _, a := range r.allArticles {
			for _, row := range a.sheetRows {
				if c.isAside && hasContent(r.word(row, c.at)) || !c.isAside && r.says(row, c) {
					r.quote(a, nil, row, c, "")
				}
			}
		}
	}
	r.quoteEntries()
}

func hasContent(word string) bool {
	return !isBlank(word) && !unknown().MatchString(word) && !noPosition().MatchString(word)
}

// quoteEntries keeps the cells of such columns in a sheet whose parties have rows.
func (r *reader) quoteEntries() {
	articles, parties := map[string]*Article{}, map[string]*Party{}
	for _, a := range r.Articles {
		articles[key(a.Title)] = a
	}
	for _, p := range r.Parties {
		parties[key(p.Name)] = p
	}
	for _, e := range r.quoted {
		u := Unread{party: parties[r.keyOf(e.party.Text)], heading: e.column.Heading, isAside: true}
		if u.party == nil {
			u.heading += " (" + e.party.Text + ")"
		}
		r.addPartNamed(u.party, u.heading)
		if e.issue == nil {
			r.wordRows[key(u.heading)] = true
		} else if u.article = articles[r.keyOf(e.issue.Text)]; u.article == nil {
			u.heading = e.issue.Text + ", " + u.heading
		}
		if e.value != nil {
			u.heading += ", at " + text.Quoted(e.value.Text)
		}
		if e.cell != nil && hasContent(r.keyOf(e.cell.Text)) {
			u.words = shortened(e.cell.Text)
			r.Unread = append(r.Unread, u)
		}
	}
}

// isAboutLimits reports whether the key of a title is one such as "Red lines", which names no issue.
func isAboutLimits(title string) bool {
	owner, a := splitAspect(title)
	return owner == "" && a.isLimit() || isWalkRow(title) && title != "threshold"
}

// quoteRow keeps the cells of a row such as "Red lines", "Border: fallback" or "Our assessment", and reports whether it is one.
func (x *wordReader) quoteRow(a *Article) bool {
	title, at := key(a.Title), a.Rows[0].at
	hasWords := func(h *holder) bool {
		return h.column != nil && !isBlank(x.word(at, h.column.at)) && !isNumeral(x.word(at, h.column.at))
	}
	issue, aspect := splitAspect(a.Title)
	why, isAside := "it seems to contain limits rather than an issue, so it is not read. "+
		"If it is an issue, give it another title.", false
	switch {
	case x.known[title] != nil:
		return false
	case remarks.Are(a.Title) && !x.isChosen[title]:
		why, isAside = "it has remarks, and is not read. If it is an issue, give it a longer name.", true
	case isAboutLimits(title), aspect.isLimit() && x.wordRows[key(issue)]:
	case !isWalkRow(title) || slices.ContainsFunc(x.holders, hasWords):
		return false
	}
	a.Rows = nil
	x.noteRow(at, why)
	for _, h := range x.holders {
		for _, c := range append([]*Column{h.column}, h.limits...) {
			if c != nil && x.says(at, c) {
				x.quote(a, h.party, at, c, "")
				x.Unread[len(x.Unread)-1].isAside = isAside
			}
		}
	}
	return true
}

func (u Unread) inScenario() model.Unread {
	return model.Unread{Party: cmp.Or(u.party, &Party{}).ID, Term: cmp.Or(u.article, &Article{}).ID, Heading: u.heading, Words: u.words}
}

// WriteUnread writes an item of the key "unread" of a scenario file.
func WriteUnread(u model.Unread) string {
	var all []string
	for _, x := range [][2]string{{"party", u.Party}, {"term", u.Term}, {"heading", u.Heading}, {"words", u.Words}} {
		if x[1] != "" {
			all = append(all, x[0]+": "+scenarios.WriteText(x[1]))
		}
	}
	return "{" + strings.Join(all, ", ") + "}"
}

// UnreadAfter returns the unread words of a scenario once the sheet, which must be bound, has gone into it.
// Those stay whose cell the sheet does not have.
func (s *Sheet) UnreadAfter(old []model.Unread) []model.Unread {
	fresh := terse.Each(s.Unread, Unread.inScenario)
	isFresh, wasThere := map[model.Unread]bool{}, map[model.Unread]bool{}
	for _, u := range fresh {
		isFresh[u] = true
	}
	var all []model.Unread
	for _, u := range old {
		if wasThere[u] = true; isFresh[u] || !s.hasCellOf(u) {
			all = append(all, u)
		}
	}
	return append(all, slices.DeleteFunc(fresh, func(u model.Unread) bool { return wasThere[u] })...)
}

// UnreadBeyond returns those unread words of a scenario whose cells the bound sheet does not have.
func (s *Sheet) UnreadBeyond(old []model.Unread) []model.Unread {
	return slices.DeleteFunc(slices.Clone(old), s.hasCellOf)
}

func (s *Sheet) hasCellOf(u model.Unread) bool {
	p, heading := s.Party(u.Party), key(u.Heading)
	if p == nil && u.Party != "" {
		return false
	}
	if u.Term != "" {
		name, _, _ := strings.Cut(heading, ", at ")
		return s.Article(u.Term) != nil && s.parts[part{p, name}]
	}
	row, name, found := strings.CutLast(heading, ", ")
	return s.wordRows[heading] || found && row != "" && s.wordRows[row] && s.parts[part{p, name}]
}
