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

func (r *reader) readDraft(c *Column) *Draft {
	d, why := &Draft{Title: c.Heading, Choices: map[*Article]Choice{}}, " is a draft"
	if r.hasAny(c, isTick) {
		why = " has an x, so it is a draft"
	}
	for _, a := range r.Articles {
		for i, row := range a.Rows {
			word, choice := r.word(row.at, c.at), Choice{Row: i, Number: row.From}
			twice := d.has(a)
			switch repeats := word == r.word(row.at, r.value); {
			case isUnticked(word) && !repeats, word == "0" && (a.isRange() && (row.From > 0 || row.To < 0) || !a.isRange() && !repeats):
				continue
			case unknown().MatchString(word) && !repeats:
				r.unknown = append(r.unknown, r.place(row.at, c.at))
				continue
			case isUnticked(word) && a.Kind == terms.KindFlag: // FALSE beside FALSE is an empty box
				continue
			case !a.isRange() && !isTick(word) && word != "1" && !repeats:
				r.mistake(row.at, c.at, "%s%s, but this cell has %s. A draft has only an x at each of its values; a party has no x.", d.Title, why, grid.Quoted(r.cell(row.at, c.at)))
				continue
			case twice && a.isRange():
				r.mistake(row.at, c.at, "%s has two values for %s. Keep one number.", d.Title, a.name())
			case twice:
				r.mistake(row.at, c.at, "%s has two values for %s. Keep one x.", d.Title, a.name())
			case !a.isRange():
			case !isTick(word):
				choice.Number = r.readNumber(a, row, c.at)
			case row.From != row.To:
				r.mistake(row.at, c.at, "%s is a range. In place of the x, write the number that %s has, from %s to %s.", a.name(), d.Title, row.From, row.To)
			}
			d.Choices[a] = choice
		}
	}
	if r.walk != 0 && !isUnticked(r.word(r.walk, c.at)) && !r.spreads(r.walk, c.at) {
		r.mistake(r.walk, c.at, "%s is a draft, and only a party can walk away. Empty this cell.", d.Title)
	}
	return d
}

// readNumber reads the number of a draft in a range.
func (r *reader) readNumber(a *Article, row Row, column int) terms.Number {
	n, inThousands, err := r.numberIn(a, row.at, column, r.cell(row.at, column))
	switch {
	case err != nil:
		r.mistake(row.at, column, "%v.", err)
	case n < row.From || n > row.To:
		r.mistake(row.at, column, "%s is not in %s. Write the number in the row whose interval contains it.", n, grid.Quoted(row.Label))
	case (n-row.From)%a.Step != 0:
		r.mistake(row.at, column, "%s goes in steps of %s, and %s falls between two steps. "+
			"Change the number, or write a smaller step after the interval, such as: by 0.5.", a.name(), a.Step, n)
	case inThousands:
		r.noteCell(row.at, column, "it was read as %s.", n)
		fallthrough
	default:
		return n
	}
	return row.From
}

// heading returns the title of a draft, with its proposer or a private label. A title that would make it private is quoted.
func (d *Draft) heading() string {
	title := d.Title
	if saysPrivate(title) {
		title = inQuotes(title)
	}
	switch {
	case d.Working && d.By != nil:
		return title + " (assumed for " + d.By.Name + ")"
	case d.Working:
		return title + working
	case d.By != nil:
		return title + " (by " + d.By.Name + ")"
	}
	return title + " (by " + cmp.Or(d.jointly, "the mediator") + ")"
}

// partyNamed returns a party of the sheet or of the scenario into which it returns, or nil.
func (r *reader) partyNamed(name string) *Party {
	named := func(p *Party) bool { return bare(p.Name) == bare(name) }
	return cmp.Or(first(r.Parties, named), first(cmp.Or(r.Into, &Sheet{}).Parties, named))
}

var nameGap = grid.Pattern(`(?i),? and |, | ?[&/] ?`)

// namesProposer reports whether a heading has "(by …)" with a party or the mediator, alone or among others.
// "(by Friday)" names none.
func (r *reader) namesProposer(heading string) bool {
	by := author().FindStringSubmatch(heading)
	if by == nil {
		return false
	}
	isKnown := func(name string) bool { return isMediator(name) || r.partyNamed(name) != nil }
	return isKnown(by[2]) || slices.ContainsFunc(nameGap().Split(by[2], -1), isKnown) || r.exportedAs(heading) != nil
}

// exportedAs returns the scenario's plan that an export gives some heading, if it is proposed and no single party's.
func (r *reader) exportedAs(heading string) *Draft {
	return first(cmp.Or(r.Into, &Sheet{}).Drafts, func(old *Draft) bool {
		return !old.Working && old.By == nil && key(old.heading()) == key(heading)
	})
}

// oldDraft returns the draft with some title in the scenario into which the sheet returns, or nil.
func (r *reader) oldDraft(title string) *Draft {
	return first(cmp.Or(r.Into, &Sheet{}).Drafts, func(old *Draft) bool { return key(old.Title) == key(title) })
}

// withoutAuthor returns a heading without "(by North)" or "(assumed for North)".
func withoutAuthor(heading string) string {
	for _, label := range []pattern{author, assumedFor} {
		if m := label().FindStringSubmatch(heading); m != nil {
			return m[1]
		}
	}
	return heading
}

// privateTitle returns the title of a draft whose heading calls it private.
func (r *reader) privateTitle(c *Column) string {
	// The scenario can have the label in the title. That plan must become private, and not get a private twin.
	for _, title := range []string{c.Heading, withoutAuthor(c.Heading), strings.TrimSuffix(c.Heading, working)} {
		if r.oldDraft(title) != nil {
			return title
		}
	}
	titleOf := func(c *Column) string { return unquoted(withoutAuthor(c.unlabelled())) }
	title := titleOf(c)
	isNamesake := func(o *Column) bool { return o != c && key(titleOf(o)) == key(title) }
	if title == "" || slices.ContainsFunc(r.open(), isNamesake) { // the next round knows a plan by its title
		return c.Heading
	}
	return title
}

// findAuthor reads "(by North)", "(assumed for North)" or a private label in the heading of a draft, and
// says what the column holds. A draft without a proposer is private, unless [binder.keepProposed] finds it proposed.
func (r *reader) findAuthor(c *Column, d *Draft) {
	by, assumed := author().FindStringSubmatch(c.Heading), assumedFor().FindStringSubmatch(c.Heading)
	switch exported := r.exportedAs(c.Heading); {
	case c.isPrivate(): // this overrules an author
		d.Title, d.Working, d.isPrivate = r.privateTitle(c), true, true
		if !strings.HasSuffix(c.Heading, working) {
			r.note("%s is kept private, as its heading says, so no party’s copy shows it.", grid.Quoted(d.Title))
		}
	case exported != nil:
		d.Title = exported.Title
	case r.oldDraft(c.Heading) != nil, by == nil && assumed == nil:
		d.isUnsaid, d.Working = true, true
	case assumed != nil:
		d.Title, d.By, d.Working = cmp.Or(unquoted(assumed[1]), c.Heading), r.partyNamed(assumed[2]), true
	case r.partyNamed(by[2]) != nil:
		d.By = r.partyNamed(by[2])
		d.Title = unquoted(by[1])
		if d.Title == "" || bare(d.Title) == bare(d.By.Name) {
			d.Title = paperOf(d.By)
		}
	case isMediator(by[2]):
		d.Title = cmp.Or(unquoted(by[1]), c.Heading)
	case r.namesProposer(c.Heading):
		d.Title = cmp.Or(unquoted(by[1]), c.Heading)
		c.Doubt = fmt.Sprintf("No party is called %s, so the plan is not attributed to any party.", grid.Quoted(by[2]))
	default:
		d.isUnsaid, d.Working = true, true
		if r.oldDraft(unquoted(by[1])) != nil {
			d.Title = unquoted(by[1])
		}
		c.Doubt = fmt.Sprintf("No party is called %s.", grid.Quoted(by[2]))
	}
	d.column = c
	r.describe(d)
}

// describe says what the column of a draft holds.
func (s *Sheet) describe(d *Draft) {
	holds := "a draft"
	switch {
	case d.Working && d.By != nil:
		holds = "the assumed position of " + d.By.Name
	case d.Working:
		holds = "a private draft"
	case d.By != nil:
		holds = "a plan proposed by " + d.By.Name
	}
	d.column.Says = holds + s.gaps(d, " that leaves out ")
}

// howToPropose returns a note on the drafts that are private only because their headings name no proposer, or nil.
func (s *Sheet) howToPropose() []string {
	var titles []string
	for _, d := range s.Drafts {
		if d.isUnsaid && d.Working {
			titles = append(titles, grid.Quoted(d.Title))
		}
	}
	if titles == nil {
		return nil
	}
	return []string{"No proposer is named for " + text.Join(titles, "and") + ". " +
		"To propose a private draft, write (by the mediator) or (by PARTY) after its name."}
}

// keepProposed lets a proposed plan stay as it is if its heading names no proposer. Another title or other values in
// such a column may be a private idea, so the title is ignored, and the values are a mistake.
func (b *binder) keepProposed() {
	for _, d := range b.Drafts {
		old := b.old.Draft(d.ID)
		if !d.isUnsaid || old == nil || old.Working {
			continue
		}
		if Renamed(old.Title, d.Title) {
			b.Notes = append(b.Notes, fmt.Sprintf("%s names no proposer, so the proposed plan %s keeps its title. "+
				"To rename it, write (by the mediator) or (by PARTY) after the new name.", grid.Quoted(d.Title), grid.Quoted(old.Title)))
		}
		d.Title, d.Working = old.Title, false
		b.describe(d)
		if a := first(b.Articles, func(a *Article) bool { return d.Value(a) != old.Value(b.was[a]) }); a != nil {
			b.wrong = append(b.wrong, fmt.Sprintf("%s changes %s in a proposed plan, but names no proposer. "+
				"If the change was proposed, write the heading %s. To try it out as a private draft, add a column with another title.",
				grid.Quoted(d.column.Heading), a.name(), inQuotes(old.heading())))
		}
	}
}

// Changes says how a draft differs from the scenario's in who has tabled it. A heading that is silent changes nothing.
func (d *Draft) Changes(old *Draft) (tabled, untabled bool) {
	if d.isPrivate && old.By != nil { // as an assumed position, it would still be in that party's copy
		return false, true
	}
	return !d.isUnsaid && old.Working && !d.Working, !d.isUnsaid && !old.Working && d.Working
}

// gaps names the articles that a draft leaves out, after some words.
func (s *Sheet) gaps(d *Draft, words string) string {
	const mostNamed = 40
	var names []string
	for _, a := range s.Articles {
		if !d.has(a) && len(names) < mostNamed {
			names = append(names, a.name())
		}
	}
	if more := len(s.Articles) - len(d.Choices) - len(names); more > 0 {
		names = append(names, fmt.Sprint(more, " more"))
	}
	if len(names) == 0 {
		return ""
	}
	return words + text.Join(names, "and")
}
