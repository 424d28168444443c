package yamltree

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"

	"github.com/parley-sim/parley/node/support/textfile"
)

// converter turns the library's nodes into ours. The library says only where a node begins, so the
// converter finds the end in the text.
type converter struct {
	options  Options
	original string
	text     []rune  // what the library reads: the original after the fixes
	origin   []int32 // for each character of text, and for its end: the index in original
	lines    []int   // the index in text at which each line begins

	at  int // the index in original that position was last asked about
	pos Position

	documents []*Node
	scalars   []span // in the order of the text
	suspect   bool   // a word looks as if the text needed mending
}

// role is the place of a node in its parent.
type role struct{ key, text bool }

// span is the place of a scalar in the original text, in bytes.
type span struct {
	from, to int
	quoted   bool
	role
}

// The library follows YAML 1.1, in which some characters end a line and others are forbidden. It
// gets characters for private use instead of them.
const disguise = 0xf0000

func needsDisguise(r rune) bool {
	return r >= 0x80 && r <= 0x9f || r == 0x2028 || r == 0x2029 || r == 0xfeff || r == 0xfffe || r == 0xffff
}

func undisguise(r rune) rune {
	if needsDisguise(r - disguise) {
		return r - disguise
	}
	return r
}

func newConverter(original string, fixes []fix, o Options) *converter {
	c := &converter{options: o, original: original, lines: []int{0}, pos: Position{1, 1},
		text: make([]rune, 0, len(original)), origin: make([]int32, 0, len(original)+1)}
	add := func(r rune, at int) {
		if needsDisguise(r) {
			r += disguise
		}
		if c.text, c.origin = append(c.text, r), append(c.origin, int32(at)); r == '\n' {
			c.lines = append(c.lines, len(c.text))
		}
	}
	next := 0
	for at, r := range original {
		for ; len(fixes) > 0 && fixes[0].at <= at; fixes = fixes[1:] {
			if f := fixes[0]; f.at >= next { // of two fixes of one place, the first counts
				for _, r := range f.with {
					add(r, f.at)
				}
				if f.with == ": " { // the space is where a new value would be written
					c.origin[len(c.origin)-1] = int32(f.end)
				}
				next = f.end
			}
		}
		if at >= next {
			add(r, at)
		}
	}
	c.origin = append(c.origin, int32(len(original)))
	return c
}

// index returns the index in c.text of a position that the library reports.
func (c *converter) index(line, column int) int {
	if line > len(c.lines) {
		return len(c.text)
	}
	return min(c.lines[line-1]+max(column, 1)-1, len(c.text))
}

// position returns the position in the original of a character of c.text. It counts from the last
// answer, so that a long line does not take long.
func (c *converter) position(i int) Position {
	to := int(c.origin[i])
	if to < c.at {
		if between := c.original[to:c.at]; !strings.Contains(between, "\n") {
			c.pos.Column -= utf8.RuneCountInString(between)
			c.at = to
		} else {
			c.pos = Position{c.pos.Line - strings.Count(between, "\n"), 1}
			c.at = strings.LastIndexByte(c.original[:to], '\n') + 1
		}
	}
	for _, r := range c.original[c.at:to] {
		if c.pos.Column++; r == '\n' {
			c.pos = Position{c.pos.Line + 1, 1}
		}
	}
	c.at = to
	return c.pos
}

// is reports whether the character at an index is one of some ASCII characters.
func (c *converter) is(i int, set string) bool {
	return i < len(c.text) && c.text[i] < utf8.RuneSelf && strings.IndexByte(set, byte(c.text[i])) >= 0
}

// until returns the index of the next character that is in a set, or the end of the text.
func (c *converter) until(i int, set string) int {
	for i < len(c.text) && !c.is(i, set) {
		i++
	}
	return i
}

// skip returns the index of the next character that is no space, no comment and not in a set.
func (c *converter) skip(i int, set string) int {
	for c.is(i, blank+"#") || c.is(i, set) {
		if c.is(i, "#") {
			i = c.until(i, "\n")
		} else {
			i++
		}
	}
	return i
}

const blank = " \t\n"

// convert converts a node and all that is in it.
func (c *converter) convert(from *yaml.Node, r role) *Node {
	n, _ := c.node(from, r, -1)
	return n
}

// node also returns the index at which the node ends. For the value of a key, slot is the index
// after the colon; otherwise it is -1.
func (c *converter) node(from *yaml.Node, r role, slot int) (n *Node, end int) {
	n = &Node{Kind: Scalar, Text: from.Value, Anchor: from.Anchor, Flow: from.Style&yaml.FlowStyle != 0}
	if from.Style&yaml.TaggedStyle != 0 {
		n.Tag = from.Tag
		c.suspect = c.suspect || n.Tag == "!=" // a comparison without quotes
	}
	n.Plain = from.Kind == yaml.ScalarNode && from.Style&^yaml.TaggedStyle == 0
	start, empty := c.index(from.Line, from.Column), n.Plain && n.Text == ""
	if n.Plain && n.Tag == "" && c.is(start, "!") { // the library drops a tag without a name
		n.Tag = "!"
	}
	if empty && slot >= 0 && n.Anchor+n.Tag == "" {
		start = slot
	}
	for _, property := range []string{n.Anchor, n.Tag} { // they can stand in any order
		if at := c.skip(start, ""); property != "" && c.is(at, "&!") {
			start = c.until(at, blank+",]}")
			slot = start
		}
	}
	if slot >= 0 {
		n.Slot = c.position(slot)
	}
	if !empty {
		start = c.skip(start, "")
	}
	n.Pos = c.position(start)
	switch from.Kind {
	case yaml.AliasNode:
		n.Kind, end = Alias, min(start+1+utf8.RuneCountInString(n.Text), len(c.text))
	case yaml.ScalarNode:
		end = c.scalar(n, from, r, start)
	default:
		end = c.collection(n, from, start)
	}
	n.End = c.position(end)
	return n, end
}

// collection converts the items of a list or a mapping, and returns its end.
func (c *converter) collection(n *Node, from *yaml.Node, start int) (end int) {
	if n.Kind, end = List, start+1; from.Kind == yaml.MappingNode {
		n.Kind = Mapping
	}
	for i, x := range from.Content {
		r, slot, bare := role{key: n.Kind == Mapping && i%2 == 0}, -1, false
		if n.Kind == Mapping && !r.key {
			r.text, slot = c.options.IsText(n.Items[i-1].Text), c.skip(end, "")+1
			if bare = !c.is(slot-1, ":"); bare {
				slot = end
			}
		}
		var item *Node
		item, end = c.node(x, r, slot)
		item.Bare, n.Items = bare, append(n.Items, item)
	}
	if n.Flow && c.is(start, map[Kind]string{List: "[", Mapping: "{"}[n.Kind]) {
		end = c.skip(end, ",:?") + 1
	}
	return min(end, len(c.text))
}

// scalar completes a scalar, and returns its end.
func (c *converter) scalar(n *Node, from *yaml.Node, r role, start int) (end int) {
	if from.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle) != 0 {
		end = c.afterQuotes(start)
	} else {
		if end = start; !n.Plain { // the text begins in the line after | or >
			end = c.until(start, blank)
		}
		end = c.afterText(end, n.Text, !n.Plain)
	}
	n.Text = strings.Map(undisguise, n.Text)
	if n.Plain {
		if n.Text = strings.ReplaceAll(n.Text, "\t", " "); from.Tag == "!!null" {
			n.Kind = Null
		}
		first, _ := utf8.DecodeRuneInString(n.Text)
		c.suspect = c.suspect || n.Text != "" && first > unicode.MaxASCII && !unicode.IsLetter(first) || (r.key || strings.Contains(n.Text, "#")) && textfile.Plain(n.Text) != n.Text ||
			strings.ContainsAny(n.Text, ":：") && gluedKey().MatchString(n.Text)
	}
	s := span{int(c.origin[start]), int(c.origin[end]), !n.Plain, r}
	n.Source, n.Rest, c.scalars = c.original[s.from:s.to], c.original[s.to:], append(c.scalars, s)
	return end
}

// afterQuotes returns the index after the quote that closes the one at start.
func (c *converter) afterQuotes(start int) int {
	for i := start + 1; i < len(c.text); i++ {
		switch r, quote := c.text[i], c.text[start]; {
		case quote == '"' && r == '\\', quote == '\'' && r == quote && c.is(i+1, "'"):
			i++
		case r == quote:
			return i + 1
		}
	}
	return len(c.text)
}

// afterText returns the index after a text without quotes. Such a text differs from its source only
// in spaces and line ends.
func (c *converter) afterText(i int, text string, nextLine bool) int {
	for _, r := range text {
		if r == ' ' || r == '\t' || r == '\n' {
			continue
		}
		if nextLine {
			i, nextLine = c.until(i, "\n"), false
		}
		for c.is(i, blank) {
			i++
		}
		i++
	}
	return min(i, len(c.text))
}
