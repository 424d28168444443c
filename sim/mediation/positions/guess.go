package positions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// The files guess*.go find the shape of a sheet. What the user has chosen comes first, and then what a heading
// says. Cells never decide the layout. The marks of the manual, such as x and "refuses", tell a draft from a party.

type guesser struct {
	table
	Options
	layout    Layout
	wanted    map[*Column]Role // what the user has chosen
	unmatched []string         // the choices that fit no column so far

	areParties bool // the names of the columns have stood under a heading such as Party
}

// guess returns the shape of a table. After a mistake, the shape has what was found until then.
//
// Columns without positions, such as Source, Priority and Notes, are skipped, and so are rows such as a total.
// Among positions in words, a column or row of remarks, such as "Our assessment", is skipped too. Remarks might
// describe a red line, so the mediator's briefing quotes them. If each row is a party, a role that the user gives
// to a name, as with --column Chair=notes, applies to the row of that name.
func guess(t table, o Options) (shape, Mistakes) {
	s, mistakes := guessWith(t, o)
	if s.layout != "" || o.Layout != "" || o.Roles == nil {
		return s, mistakes
	}
	// A column that she has set aside may have told the layout, which her choice must not take away.
	unchosen, _ := guessWith(t, Options{Into: o.Into})
	o.Layout = unchosen.layout
	return guessWith(t, o)
}

func guessWith(t table, o Options) (shape, Mistakes) {
	t.notes = nil
	x := &guesser{table: t, Options: o, wanted: map[*Column]Role{}, unmatched: o.Roles}
	var names []*Column
	steps := []func(){x.findHeadings, x.chooseLayout, x.giveRoles, x.quoteUnread, func() { names = x.rolesOfNames() }}
	for _, step := range steps {
		if step(); len(x.mistakes) > 0 {
			break
		}
	}
	for c := range x.wanted {
		c.isChosen = true
	}
	plain := func(c *Column) Column { return *c }
	return shape{x.layout, x.header, x.body, terse.Each(x.columns, plain), terse.Each(names, plain), x.notes}, x.mistakes
}

// rolesOfNames gives roles to the names in a column of parties, since a row can also be a draft or have notes.
func (x *guesser) rolesOfNames() []*Column {
	if !x.layout.hasPartiesInRows() {
		x.checkChoices()
		return nil
	}
	trial := x.table  // the reader says what is wrong with the rows
	trial.notes = nil // so that it cannot write into ours
	turned, ok := trial.turned(x.layout)
	if !ok {
		return nil
	}
	y := &guesser{table: turned, Options: x.Options, layout: x.layout, wanted: map[*Column]Role{}, unmatched: x.unmatched}
	y.areParties = partiesHead().MatchString(key(x.columnWith(RoleParty).Heading))
	y.wantRoles(y.columns[max(y.title, y.value)+1:])
	y.checkChoices()
	y.rolesBesideArticles()
	y.quoteUnread()
	x.mistakes = y.mistakes
	return y.columns
}

// wantRoles notes the roles that the user has chosen for some columns.
func (x *guesser) wantRoles(columns []*Column) {
	choices := x.unmatched
	x.unmatched = nil
	for _, choice := range choices {
		at := strings.LastIndexByte(choice, '=')
		name, role := key(choice[:max(at, 0)]), Role(key(choice[at+1:]))
		c := cmp.Or(first(columns, func(c *Column) bool { return key(c.Name) == name }), first(columns, func(c *Column) bool { return key(c.Heading) == name }))
		switch {
		case name == "" || !slices.Contains(Roles, role):
			x.mistakes = append(x.mistakes, fmt.Sprintf("%s is not a valid column role. Specify a column and one of the roles "+
				"%s, such as: C=notes.", grid.Quoted(choice), strings.Trim(fmt.Sprint(Roles), "[]")))
		case c == nil:
			x.unmatched = append(x.unmatched, choice)
		case x.wanted[c] != "" && x.wanted[c] != role:
			x.mistakes = append(x.mistakes, fmt.Sprintf("Column %s is given two roles, %s and %s. Choose one.", c.Name, x.wanted[c], role))
		default:
			x.wanted[c] = role
		}
	}
}

func (x *guesser) checkChoices() {
	for _, choice := range x.unmatched {
		x.mistakes = append(x.mistakes, fmt.Sprintf("The sheet has no column %s. Write its letter or its heading.", grid.Quoted(choice[:strings.LastIndexByte(choice, '=')])))
	}
}

// chosenAs returns the first column to which the user has given a role, or nil.
func (x *guesser) chosenAs(role Role) *Column {
	if role == RoleArticle && x.Layout == ByParty { // then that column is one issue, and does not list them
		return nil
	}
	return first(x.columns, func(c *Column) bool { return x.wanted[c] == role })
}

// candidates returns the columns that can hold positions, or what they are about.
func (x *guesser) candidates() []*Column {
	return slices.DeleteFunc(slices.Clone(x.columns), func(c *Column) bool {
		if role := x.wanted[c]; role != "" {
			return role == RoleNotes || role == RoleWording
		}
		head := key(c.Heading)
		isAside := remarks.Head().MatchString(head) || numberHead().MatchString(head) || wordingHead().MatchString(head)
		return isAside || head == "" && x.isEmpty(c)
	})
}

// between returns the candidates that stand after one column of the grid, and before another.
func (x *guesser) between(left, right int) []*Column {
	return slices.DeleteFunc(x.candidates(), func(c *Column) bool { return c.at <= left || c.at >= right })
}

func isFilled(word string) bool { return word != "" }

// knownRole returns the role of a heading in the scenario into which the sheet returns, or "".
func (x *guesser) knownRole(c *Column) Role {
	switch head := key(c.Heading); {
	case x.Into == nil:
	case slices.ContainsFunc(x.Into.Parties, func(p *Party) bool { return key(p.Name) == head }):
		return RoleParty
	case slices.ContainsFunc(x.Into.Drafts, func(d *Draft) bool { return key(d.Title) == head || key(d.heading()) == head }):
		return RoleDraft
	case hasPrivateLabel(c.Heading):
		if x.knownRole(&Column{Heading: c.unlabelled()}) == RoleDraft {
			return RoleDraft
		}
	}
	return ""
}
