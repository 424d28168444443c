// Package document writes a document of headings, paragraphs and tables as HTML, as Markdown or for
// Word. The HTML and the Word file print on A4. Whatever a text contains, it stays text. The package
// knows nothing of scenarios.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package document

// Document has parts, each of which begins a new page.
type Document struct {
	Title  string // such as "Briefing for Kyiv"; it stands at the top of each part
	Notice string // such as "Confidential"; it stands on every page
	Foot   string
	Parts  [][]Block
}

// Block is a [Paragraph], a [List], [Bullets] or a [Table].
type Block interface{ block() }

func (Paragraph) block() {}
func (List) block()      {}
func (Bullets) block()   {}
func (*Table) block()    {}

// Paragraph is a heading or some prose.
type Paragraph struct {
	Kind Kind
	Text Text
}

// Kind says what a paragraph is for. Its value is the class of its style.
type Kind string

// The kinds of paragraph.
const (
	Prose      Kind = "prose"
	Above      Kind = "above" // a line above the headline
	Headline   Kind = "headline"
	Lead       Kind = "lead"
	Caveat     Kind = "caveat" // in a frame
	Heading    Kind = "heading"
	Subheading Kind = "subheading"
)

// List is a list with dashes.
type List []string

// Bullets is a list whose items have styles.
type Bullets []Text

func (l List) bullets() (all Bullets) {
	for _, item := range l {
		all = append(all, In(Plain, item))
	}
	return all
}

// Table has a head, and rows in groups. A page break divides only a group that is higher than half a page.
type Table struct {
	Head   []string
	Widths []int // of the columns, in percent
	Names  int   // so many of the last heads are bold, such as the names of parties
	Roomy  bool  // more space between rows
	Groups []Group
}

// Group is some rows with one title.
type Group struct {
	Alarm bool // the rows have the colour of a refusal

	Number string // of an article or a step
	Title  Text   // the first cell of all rows; without rows, it takes the whole width
	Rows   [][]Text
}

// Text is some words in several styles.
type Text []Span

// Span is some words in one style.
type Span struct {
	Style Style
	Words string

	whole bool // see Wording
}

// Style says how words look. Its value is the class of its style.
type Style string

// The styles. Each colour has a sign with it, so that a page in grey says as much.
const (
	Plain Style = ""
	Bold  Style = "bold"
	Muted Style = "muted"
	Below Style = "below" // small, on a line of its own
	Yes   Style = "yes"   // after ✓
	No    Style = "no"    // after ✕
	Ask   Style = "ask"   // after ?; it begins a line
)

var signs = map[Style]string{Yes: "✓\u00a0", No: "✕\u00a0", Ask: "?\u00a0"}

// beginsLine reports whether a line ends before span i.
func (t Text) beginsLine(i int) bool { return i > 0 && (t[i].Style == Below || t[i].Style == Ask) }

// head returns the head of a column.
func (t *Table) head(column int) Text {
	if column >= len(t.Head)-t.Names {
		return In(Bold, t.Head[column])
	}
	return In(Plain, t.Head[column])
}

// In returns words in a style, or no text if they are empty.
func In(style Style, words string) Text {
	if words == "" {
		return nil
	}
	return Text{{Style: style, Words: words}}
}

// Wording is like [In], for words that somebody else wrote as one piece. They have one direction:
// that of most of their words.
func Wording(style Style, words string) Text {
	t := In(style, words)
	if t != nil {
		t[0].whole = true
	}
	return t
}

// And returns the text with more words.
func (t Text) And(style Style, words string) Text {
	return append(t[:len(t):len(t)], In(style, words)...)
}

// Len returns the number of characters.
func (t Text) Len() (n int) {
	for _, s := range t {
		n += len([]rune(s.Words))
	}
	return n
}

// Say returns a paragraph of plain words.
func Say(kind Kind, words string) Paragraph { return Paragraph{kind, In(Plain, words)} }
