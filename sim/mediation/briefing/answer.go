package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/text"
)

// Answer says whether the parties have a deal, or can have one. It is the top of page 1 and of the
// workbench.
type Answer struct {
	Headline string   `json:"headline,omitempty"` // "": the verdict on the draft is all that is known
	Lead     []Phrase `json:"lead,omitempty"`
	Tables   []Table  `json:"tables,omitempty"`
	Offers   []Offer  `json:"offers,omitempty"`

	look    text.Look // of the headline, in a terminal
	gist    gist
	inShort []string // the sentences of the lead without which the headline does not tell the answer
}

// short returns the answer in as few sentences as tell it.
func (a *Answer) short() string { return strings.Join(append([]string{a.Headline}, a.inShort...), " ") }

// gist has the facts on which a headline rests. Two rounds have the same answer if these are equal,
// whatever its words are.
type gist struct {
	kind     kind
	counts   []int
	outcomes map[string]string // if it says what happened: by plan
}

type kind int

const (
	happened kind = iota
	onlyDiffer
	inWords
	noDeal
	notKnown
	dealExists
	dealIsNear
	needsConsent
	outvotes
	passes
	wouldBeAdopted
)

func (a *Answer) headline(k kind, look text.Look, words string, counts ...int) {
	a.Headline, a.look, a.gist = words, look, gist{kind: k, counts: counts}
}

// Phrase is a part of the lead. If it names an article, Term is its id.
type Phrase struct {
	Text string `json:"text"`
	Term string `json:"term,omitempty"`
}

// Table has one cell less in each row than its head has titles.
type Table struct {
	Title string   `json:"title"`
	Note  string   `json:"note,omitempty"`
	Alarm bool     `json:"alarm,omitempty"`
	Head  []string `json:"head"`
	Rows  []Row    `json:"rows"`

	widths []int  // in percent
	above  string // what its columns no longer repeat: see tidy
}

// Row is about an article, a step or an incident.
type Row struct {
	Term   string `json:"term,omitempty"`
	Number string `json:"number,omitempty"`
	Title  string `json:"title"`
	Note   string `json:"note,omitempty"`
	Cells  []Cell `json:"cells"`

	style     doc.Style
	continues bool   // it has the title of the row before it
	line      Line   // the same for a terminal
	intro     string // what a terminal prints before the rows of a clash
}

// Cell has some words, and a note below them.
type Cell struct {
	Text string            `json:"text"`
	Note string            `json:"note,omitempty"`
	Set  map[string]string `json:"set,omitempty"` // see Offer

	style doc.Style
	amid  string // if it names parties: the same inside a sentence
}

func (t *Talks) cellOf(parties []string) Cell {
	return Cell{Text: t.names(parties...), amid: t.amid(parties...)}
}

// Offer is a text that can pass.
type Offer struct {
	Text string            `json:"text"`
	Set  map[string]string `json:"set"` // its changes to the draft, as a file writes them; "" leaves an article out

	inTable bool // a table says the same
}

func (a *Answer) say(sentences ...string) {
	for _, s := range filled(sentences...) {
		a.Lead = append(a.Lead, Phrase{Text: terse.Only(a.Lead != nil, " ") + s})
	}
}

// lead returns the sentences below the headline.
func (a *Answer) lead() string {
	return strings.Join(terse.Each(a.Lead, func(x Phrase) string { return x.Text }), "")
}

// blocks returns an answer for a document: at the top of a page, or below a heading.
func (a *Answer) blocks(top bool) (all []doc.Block) {
	level := doc.Subheading
	all = []doc.Block{doc.Paragraph{Kind: doc.Prose, Text: doc.In(doc.Bold, a.Headline).And(doc.Plain, terse.Only(a.Lead != nil, " "+a.lead()))}}
	if top {
		level, all = doc.Heading, []doc.Block{doc.Say(doc.Headline, a.Headline), doc.Say(doc.Lead, a.lead())}
	}
	for _, x := range a.Tables {
		all = append(all, x.blocks(level)...)
	}
	for _, o := range a.Offers {
		if !o.inTable {
			all = append(all, doc.Say(doc.Prose, o.Text))
		}
	}
	return all
}

// blocks returns a table for a document, below its title if it has one.
func (x *Table) blocks(level doc.Kind) (all []doc.Block) {
	t := &doc.Table{Head: x.Head, Widths: x.widths}
	for _, r := range x.Rows {
		cells := terse.Each(r.Cells, func(c Cell) doc.Text { return doc.In(c.style, c.Text).And(doc.Below, c.Note) })
		if !r.continues {
			t.Groups = append(t.Groups, doc.Group{Alarm: x.Alarm, Number: r.Number, Title: doc.Wording(r.style, r.Title).And(doc.Below, r.Note)})
		}
		last := &t.Groups[len(t.Groups)-1]
		last.Rows = append(last.Rows, cells)
	}
	if x.Title != "" {
		all = append(all, titled(level, x.Title, x.Note))
	}
	if x.above != "" {
		all = append(all, doc.Say(doc.Prose, x.above))
	}
	return append(all, t)
}

// tidy takes out the columns that are empty, and those of some columns of names that have the same
// name in each row. That name then stands above the table. names has the beginning of this sentence,
// by the column's place in Row.Cells.
func (x *Table) tidy(names map[int]string) {
	for column := len(x.Head) - 2; column >= 0; column-- {
		first := x.Rows[0].Cells[column]
		same := !slices.ContainsFunc(x.Rows, func(r Row) bool { return r.Cells[column].Text != first.Text || r.Cells[column].Note != "" })
		if !same || len(x.Head) == 2 || first.Text != "" && (len(x.Rows) == 1 || names[column] == "") {
			continue
		}
		if first.Text != "" {
			x.above = strings.TrimSpace(names[column] + first.amid + ". " + x.above)
		}
		for i, w := range x.widths { // the others share its width
			if i != column+1 {
				x.widths[i] = w * 100 / (100 - x.widths[column+1])
			}
		}
		x.Head, x.widths = slices.Delete(x.Head, column+1, column+2), slices.Delete(x.widths, column+1, column+2)
		for i := range x.Rows {
			x.Rows[i].Cells = slices.Delete(x.Rows[i].Cells, column, column+1)
		}
	}
}

func heading(title, note string) doc.Paragraph { return titled(doc.Heading, title, note) }

func titled(level doc.Kind, title, note string) doc.Paragraph {
	return doc.Paragraph{Kind: level, Text: doc.In(doc.Plain, title).And(doc.Muted, terse.Only(note != "", " · "+note))}
}
