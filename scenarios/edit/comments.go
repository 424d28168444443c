package edit

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// A comment belongs to the key or item on its line or, if it has a line of its own, to the next one: of
// several that begin together, to the outermost. A comment after a lone dash belongs to its item. A new value
// is written on one line, which has no room for comments. So if the old value has some, the new one gets a line for
// each of its keys and items, and each of them gets the comments that it had.

// commented is a key or an item of a replaced value, with its comments.
type commented struct {
	name   string // the key, or the text of an item
	value  *syntax.Node
	isItem bool
	above  []string
	beside string // with the spaces before it
	parts  []*commented
	isUsed bool // the new value has it, too
}

// lineOwners has the parts of a value that the comments of each line can belong to.
type lineOwners struct {
	begin map[int][]*commented // those that begin in the line, the outermost first
	end   map[int]*commented   // the innermost whose brackets close there
}

// commentedEntry returns an entry with the comments in a part of the text.
func (l *Places) commentedEntry(e syntax.Entry, from, to int) *commented {
	owners := lineOwners{map[int][]*commented{}, map[int]*commented{}}
	root := outline(e, false, owners)
	var above []string
	var dash *commented // has the comments up to a dash whose item begins in a later line
	line := e.From.Line
	for text := range strings.Lines(l.text[from:to]) {
		code, comment := strings.TrimSuffix(text, "\n"), ""
		if found := l.commentsIn(from, from+len(text)); found != nil {
			code = strings.TrimSuffix(code, found[0])
			comment = code[len(strings.TrimRight(code, " \t")):] + found[0]
		}
		switch begun, ended := owners.begin[line], owners.end[line]; {
		case begun != nil:
			if dash != nil {
				begun[0].above, begun[0].beside = dash.above, dash.beside
				begun = begun[min(1, len(begun)-1):]
			}
			inner := begun[len(begun)-1]
			begun[0].above = append(begun[0].above, above...)
			if comment != "" {
				inner.above, inner.beside = inner.comments(), comment
			}
			above, dash = nil, nil
		case ended != nil && ended != root && comment != "":
			ended.above = append(ended.above, strings.TrimSpace(comment))
		case strings.TrimSpace(code) == "-" && dash == nil:
			above, dash = nil, &commented{above: above, beside: comment}
		case comment != "":
			above = append(above, strings.TrimSpace(comment))
		}
		from, line = from+len(text), line+1
	}
	root.above = append(root.above, above...) // they stand before a closing bracket
	return root
}

// outline lists the parts of an entry, and notes their lines.
func outline(e syntax.Entry, isItem bool, owners lineOwners) *commented {
	c := &commented{name: e.Key, value: e.Value, isItem: isItem}
	if isItem {
		c.name = e.Value.Text
	}
	owners.begin[e.Pos.Line] = append(owners.begin[e.Pos.Line], c)
	if e.Value.Flow {
		owners.end[e.To.Line] = c
	}
	switch n := e.Value; {
	case e.Alias, n.Flow && n.Pos.Line == e.Pos.Line && e.To.Line == e.Pos.Line:
	case n.Kind == syntax.Scalar && n.Pos.Line > e.Pos.Line: // like a list with one item
		c.parts = []*commented{outline(syntax.Entry{Pos: n.Pos, Value: n}, true, owners)}
	default:
		for _, x := range n.Entries {
			if !x.Merged {
				c.parts = append(c.parts, outline(x, n.Kind == syntax.List, owners))
			}
		}
	}
	return c
}

// unused returns the parts at any depth that the new value has not taken yet.
func (c *commented) unused() (all []*commented) {
	for _, part := range c.parts {
		if !part.isUsed {
			all = append(all, part)
		}
		all = append(all, part.unused()...)
	}
	return all
}

// comments returns those of c itself, each for a line of its own.
func (c *commented) comments() []string {
	if c.beside == "" {
		return c.above
	}
	return append(slices.Clone(c.above), strings.TrimSpace(c.beside))
}

func (c *commented) hasCommentedParts() bool {
	return slices.ContainsFunc(c.parts, func(part *commented) bool { return part.comments() != nil || part.hasCommentedParts() })
}

func (c *commented) isCalled(name string) bool {
	return c.name != "" && spelling.Key(syntax.IDFromName(c.name)) == spelling.Key(syntax.IDFromName(name))
}

// layouter writes a new value with the comments of the old one.
type layouter struct {
	*Places            // of the new value
	old     *commented // the whole old value
}

// counterpart returns what an entry of a new list or mapping was in the old one, which has no comments if it is new.
func (w layouter) counterpart(old *commented, parent *syntax.Node, e syntax.Entry) *commented {
	candidates, name := slices.DeleteFunc(slices.Clone(old.parts), func(c *commented) bool { return c.isUsed }), e.Key
	switch {
	case parent.Kind == syntax.List && e.Value.Kind != syntax.Scalar:
		if isLastSide := len(candidates) == 1 && len(old.parts) == len(parent.Entries) && e.Value.Kind == syntax.List; isLastSide {
			return take(candidates[0])
		}
		return take(mostAlike(candidates, e.Value))
	case parent.Kind == syntax.List: // it can come from another list, such as the other side of a partition
		name = e.Value.Text
		candidates = append(candidates, slices.DeleteFunc(w.old.unused(), func(c *commented) bool { return !c.isItem })...)
	case old.value.Kind == syntax.List: // its items have become keys
		candidates = append(candidates, old.unused()...)
	case e.Value.YAML() == old.value.YAML(): // the old value is now one level deeper
		return &commented{value: old.value, parts: old.parts}
	}
	if i := slices.IndexFunc(candidates, func(c *commented) bool { return c.isCalled(name) }); i >= 0 {
		return take(candidates[i])
	}
	return take(nil)
}

func take(c *commented) *commented {
	if c == nil {
		return &commented{value: &syntax.Node{}}
	}
	c.isUsed = true
	return c
}

// mostAlike returns the item that shares the most words with a list or a mapping, or nil if none shares any.
// Of two such items it takes the shorter: a side of a partition with one capital shares no more than that.
func mostAlike(items []*commented, n *syntax.Node) (best *commented) {
	words, most := map[string]bool{}, 0
	n.Each(func(part *syntax.Node) { words[part.Text] = part.Kind == syntax.Scalar })
	for _, item := range items {
		shared := 0
		item.value.Each(func(part *syntax.Node) {
			if words[part.Text] {
				shared++
			}
		})
		isShorter := best != nil && shared == most && len(item.value.Entries) < len(best.value.Entries)
		if item.value.Kind == n.Kind && (shared > most || isShorter) {
			best, most = item, shared
		}
	}
	return best
}

// gainsComments reports whether a list has an item that had comments in another list.
func (w layouter) gainsComments(n *syntax.Node) bool {
	others := slices.DeleteFunc(w.old.unused(), func(c *commented) bool { return !c.isItem || c.comments() == nil })
	return n.Kind == syntax.List && slices.ContainsFunc(n.Entries, func(e syntax.Entry) bool {
		return slices.ContainsFunc(others, func(c *commented) bool { return c.isCalled(e.Value.Text) })
	})
}

// value returns what follows the colon or the dash of an entry, and the lines below that, which are not indented yet.
// Within brackets, the parameter "comma" is what ends the value; otherwise it is "".
func (w layouter) value(old *commented, e syntax.Entry, inFlow bool, comma string) (rest string, below []string) {
	n, text := e.Value, strings.TrimSpace(w.text[w.offset(e.From):w.offset(e.To)])
	if n.Kind == syntax.Scalar {
		if i := slices.IndexFunc(old.parts, func(c *commented) bool { return c.isItem && c.isCalled(n.Text) }); i >= 0 {
			item := take(old.parts[i])
			return old.beside, append(item.above, text+comma+item.beside)
		}
	}
	if len(n.Entries) == 0 || !old.hasCommentedParts() && !w.gainsComments(n) {
		return " " + text + comma + old.beside, nil
	}
	if inFlow = inFlow || old.value.Flow; !inFlow {
		return old.beside, w.entries(old, n, false)
	}
	return " " + text[:1] + old.beside, append(w.entries(old, n, true), text[len(text)-1:]+comma)
}

// entries returns the lines for the keys or items of a node.
func (w layouter) entries(old *commented, n *syntax.Node, inFlow bool) (lines []string) {
	for i, e := range n.Entries {
		was, comma := w.counterpart(old, n, e), ""
		if inFlow && i < len(n.Entries)-1 {
			comma = ","
		}
		rest, below := w.value(was, e, inFlow, comma)
		lines = append(lines, was.above...)
		switch {
		case n.Kind == syntax.Mapping:
			key := strings.TrimRight(w.text[w.offset(e.Pos):w.offset(e.From)], ": ")
			lines = append(lines, key+":"+rest)
		case inFlow:
			lines = append(lines, strings.TrimSpace(rest))
		case rest == "" && below[0][0] != '#': // the first key or item follows the dash
			lines, below = append(lines, "- "+below[0]), below[1:]
		default:
			lines = append(lines, "-"+rest)
		}
		for _, line := range below {
			lines = append(lines, "  "+line)
		}
	}
	return lines
}

// replacedWithComments returns the replacement of an entry's value, if that has comments which one line would lose.
// Of several values for an item, the first gets them.
func (l *Places) replacedWithComments(parent *syntax.Node, entry syntax.Entry, e *Edit) (s splice, ok bool) {
	from, to := l.offset(entry.From), l.endOf(entry, true)
	isBlock := len(entry.Value.Entries) > 0 && !entry.Value.Flow && !entry.Alias
	isBelowKey := entry.Value.Kind == syntax.Scalar && !entry.Alias && entry.Value.Pos.Line > entry.Pos.Line
	if isBlock || isBelowKey || len(e.Values) > 1 {
		to = l.endOf(entry, parent.Flow)
	}
	if l.keepsLines || l.commentsIn(from, to) == nil {
		return s, false
	}
	w := layouter{Locate("", []byte("v: "+e.Values[0])), l.commentedEntry(entry, from, to)}
	if len(w.root.Pairs()) != 1 {
		return s, false
	}
	rest, below := w.value(w.old, w.root.Entries[0], parent.Flow, "")
	newLine := l.newLine(l.offset(entry.Pos))
	switch {
	case parent.Kind == syntax.List && rest == "": // the first key follows the dash
		rest, below = below[0], below[1:]
	case parent.Kind == syntax.List:
		rest = strings.TrimPrefix(rest, " ")
	case isBlock && entry.Value.Kind == w.root.Entries[0].Value.Kind:
		newLine = l.newLine(l.offset(entry.Value.Pos))
	default:
		newLine += "  "
	}
	s = splice{from, to, strings.Join(append([]string{rest}, below...), newLine)}
	if after, _, _ := strings.Cut(l.text[to:], "\n"); after != "" && below == nil && w.old.beside != "" {
		s.text += newLine // the comment would take in the rest of the line
	}
	_, gap := l.layout(parent)
	for _, value := range e.Values[1:] {
		s.text += gap + value
	}
	if e.Key != "" {
		s.from, s.text = l.offset(entry.Pos), e.Key+":"+s.text
	}
	homeless := w.old.above
	for _, part := range w.old.unused() {
		if e.KeepComments {
			homeless = append(homeless, part.comments()...)
		}
	}
	return l.withLinesAbove(s, homeless), true
}

// withLinesAbove returns a replacement that also adds lines above the one in which it begins.
func (l *Places) withLinesAbove(s splice, lines []string) splice {
	if lines == nil {
		return s
	}
	start := l.lineStart(s.from)
	before := l.text[start:s.from]
	indent := strings.TrimSuffix(before, strings.TrimLeft(before, " \t"))
	return splice{start, s.to, indent + strings.Join(lines, "\n"+indent) + "\n" + before + s.text}
}
