// Package positions reads and writes the spreadsheet in which analysts keep positions.
// docs/analysts/spreadsheets.md describes its layouts. The package has no files, and does not play
// scenarios.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// A sheet is read in two steps: [guess] finds its shape, and [read] takes the cells in that shape.
// Every cell that is not empty ends up in the [Sheet], in a note that names it or its row or its
// column, or in a mistake.
//
// Headings decide the layout, and no guess overrules them. The same positions mean the same in each layout,
// and in any order. Every name under the heading Party is a party, and so is the name at the top of a column
// that has a red line, unless that name is only "Draft" or a word for remarks, such as "Notes".
//
// # Cells that the manual leaves out
//
// With one row for each value, a range can be split over several rows. A bound can be written as
// "max 600k" or "refuses more than 20", and points can follow a word, as in "needs 20 points". In the column
// Wording, {value} stands for the plan's number.
//
// A trade can name the other article by its number: "only with 2: The UN". Its condition can be a bound:
// "max 4,500; 6,000 if 2 is 300 kg or less". Among positions in words, the condition follows the position:
// "At signature; only with Monitors: The UN".
//
// Among positions in words, a party's column becomes a private draft, such as "Position of North".
// "Same as South" copies South's value, but not its "(red line)". "No position" is an empty cell, but "any"
// becomes a value of that name. In a row that has a bound, an assumed position such as "35 or more" counts
// as 35. A proposed plan must keep its exact words, so if it has such a cell, the row stays a list of words,
// and the bound is not read. A user who records an unread red line in the YAML deletes its entry from "unread".
//
// An article becomes yes-or-no if all its cells are marks for and against. Those include "agree" and 1 (for),
// and "opposes" and -1 (against). Grades, such as "++" or 1 to 5, are not marks: each becomes a value of its article.
//
// A number that is stored as text is read as in a scenario file. "1,500" can mean 1500 or 1.5, so the article's
// other numbers decide, and a note says so. If they do not settle it, that is a mistake. Numbers are read to six
// decimal places.
package positions

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/matrix"
)

// Sheet is what a spreadsheet means.
type Sheet struct {
	Layout   Layout // "" if none was found
	Title    string // above the headings; can be ""
	AsOf     string // the date above the headings; can be ""
	Articles []*Article
	Drafts   []*Draft
	Parties  []*Party
	Columns  []*Column // how each column was read
	Notes    []string  // what was not read, or could mean something else

	Unread []Unread // the limits that stay in their author's words

	HasWalkAways bool // it has the row for them
	HasWording   bool // it has the column for it
	inWords      bool // it has one row for each article, and positions in words or marks
	needsTwo     bool // it is of a scenario whose rules allow no choice with one value
	hasTrades    bool // an empty cell of it says that there is no trade

	wordRows map[string]bool       // in words: the keys of the titles of all rows, also of those without values
	parts    map[part]bool         // the columns that can have unread cells
	repeated map[string]bool       // the titles that occur twice, and so got an id
	byName   map[string][]*Article // see articleNamed
}

// Article is a term, and its rows.
type Article struct {
	terms.Term  // with Title, Kind and, for a range, Min, Max, Step and Unit
	Rows        []Row
	stepless    bool            // the scenario has no step, so Step is the finest that its numbers need
	hadOpenEnds bool            // the sheet gives the range no ends
	sheetStep   terms.Number    // the step as the sheet has it, if the scenario has given it a finer one
	labels      map[string]bool // see hasLabel
	number      string          // from a column such as "No."
	edges       []edge          // the bounds that the scenario names: see takeStep
	values      wordValues
	sheetRows   []int // the rows of the table from which it was read
	isMarked    bool  // it is a row of marks for and against
	withheld    *bool // nil unless its title has a word for remarks
}

// edge is a comparison with which a limit begins or ends, such as "> 50".
type edge struct {
	op terms.Op
	n  terms.Number
}

// Row is a value of an article, or a stretch of a range.
type Row struct {
	Label    string
	Value    string // as a scenario file writes it; "" in a range
	Wording  string // can have {value}
	From, To terms.Number
	at       int         // the row of the grid
	low      terms.Value // in the sheet of a scenario: the value, or the first of the stretch
	asRead   string      // the key of the label in the sheet, if Bind has put another in its place
}

// Draft is a column with a text.
type Draft struct {
	ID, Title string
	By        *Party              // whose paper it is or, of a working text, whose assumed position; or nil
	Working   bool                // nobody has tabled it
	Choices   map[*Article]Choice // an article without one is left out
	isAssumed bool                // it is made of a party's column in words
	isUnsaid  bool                // its heading does not say whether somebody has tabled it
	isPrivate bool                // its heading makes it private
	jointly   string              // the names of its proposers, if it has several
	column    *Column             // from which it was read
}

// Choice is a row of an article and, in a range, the number.
type Choice struct {
	Row    int
	Number terms.Number
}

// Party is a column with positions.
type Party struct {
	ID, Name string
	Cells    map[*Article][]Cell // one for each row
	WalkAway *terms.Number
	noVote   bool

	Written, Refers map[*Article][]string // see [scenarios.Party]
}

// Cell is what a party makes of a value.
type Cell struct {
	Refuses, Needs  Limit
	Accepts, Scored bool
	Points          terms.Number
	trades          []trade // it takes the value only with each of these
	edges           []edge  // the bounds that the party itself names in the range: see within
}

// IsLimit reports whether the party refuses or needs the value.
func (c Cell) IsLimit() bool { return c.Refuses != 0 || c.Needs != 0 }

// Limit says how well a limit is known.
type Limit uint8

// The limit 0 is none.
const (
	Unsure Limit = iota + 1
	Firm
)

// Role says what a column holds.
type Role string

// The roles of columns.
const (
	RoleArticle  Role = "article"
	RoleValue    Role = "value"
	RoleDraft    Role = "draft"
	RoleParty    Role = "party"
	RoleBridge   Role = "bridge"   // values that are in no paper, where each article has one row
	RolePosition Role = "position" // where each party and issue has a row
	RoleWording  Role = "wording"
	RoleNotes    Role = "notes"
)

// Roles lists the roles.
var Roles = []Role{RoleArticle, RoleValue, RoleDraft, RoleParty, RolePosition, RoleBridge, RoleWording, RoleNotes}

// Column says how a column was read.
type Column struct {
	Name    string `json:"name"` // such as C
	Heading string `json:"heading"`
	Role    Role   `json:"role"`
	Says    string `json:"says"`  // what it holds, as in "a party that refuses 2 values"
	Doubt   string `json:"doubt"` // a sentence, if it could have another role
	Instead Role   `json:"-"`     // that role; "" for a party, or of a party a draft

	at       int    // in the grid
	group    string // the heading above its own, such as Drafts
	owner    string // its heading without the aspect
	aspect   aspect
	isMade   bool // it has the limits of a party that has a row, so the sheet has no such heading
	isQuoted bool // it is not read, and the briefing quotes it
	isChosen bool // the user has given it its role
	isAside  bool // it is quoted, though its heading names no limit

	inPrivateGroup bool // the heading above its own has a private label
}

func (c *Column) String() string {
	return strings.TrimSpace(fmt.Sprintf("%s, %s: %s. %s", c.Name, grid.Quoted(c.Heading), c.Says, c.Doubt))
}

// Mistakes names each wrong cell, and its cure.
type Mistakes []string

func (m Mistakes) Error() string { return strings.Join(m, "\n") }

// Party returns the column of a capital, or nil.
func (s *Sheet) Party(id string) *Party {
	return first(s.Parties, func(p *Party) bool { return p.ID == id })
}

// Draft returns the column of a plan, or nil.
func (s *Sheet) Draft(id string) *Draft {
	return first(s.Drafts, func(d *Draft) bool { return d.ID == id })
}

// Article returns the rows of a term, or nil.
func (s *Sheet) Article(id string) *Article {
	return first(s.Articles, func(a *Article) bool { return a.ID == id })
}

func first[T any](all []*T, is func(*T) bool) *T {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i]
	}
	return nil
}

// name names an article in a message.
func (a *Article) name() string {
	number, heading := matrix.Split(&a.Term)
	return matrix.List([]*matrix.Article{{Number: number, Heading: heading}})
}

// isRange reports whether the rows are stretches. A short list of numbers has values instead.
func (a *Article) isRange() bool { return a.Kind == terms.KindQuantity && a.Rows[0].Value == "" }

// rearrange gives an article other rows. Row i gets the cells of the former row from[i], or none if
// that is -1. A draft keeps its value.
func (s *Sheet) rearrange(a *Article, rows []Row, from []int) {
	for _, p := range s.Parties {
		if p.Cells[a] == nil {
			continue
		}
		cells := make([]Cell, len(rows))
		for i, j := range from {
			if j >= 0 {
				cells[i] = p.Cells[a][j]
			}
		}
		p.Cells[a] = cells
	}
	for _, d := range s.Drafts {
		if c, set := d.Choices[a]; set {
			i := slices.Index(from, c.Row)
			for a.isRange() && rows[i].To < c.Number {
				i++
			}
			d.Choices[a] = Choice{i, c.Number}
		}
	}
	a.Rows, a.labels = rows, nil
}
