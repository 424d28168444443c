package edit

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/internal/yamltree"
	"github.com/parley-sim/parley/scenarios/lazy"
	"github.com/parley-sim/parley/scenarios/model"
)

// Edit changes one place of a file's text.
type Edit struct {
	// Path is the path of a key or of an item in a list, as for [Places.At]. An index after the
	// last item adds an item.
	Path []string

	// Values has the new value, as YAML on one line. Several values can replace an item of a list:
	// each of them becomes an item. If Values is empty, the key or the item is removed.
	Values []string

	// Last says that a new key is added after the other keys of its mapping, and not before them.
	// If the file has no brackets around it, a new key at its top level is always added at the end.
	Last bool

	// Before says that Values become new items before the item of a list at Path, which stays.
	Before bool

	// Alone says that other places keep their value, also if they share it with this place by an
	// alias. Such an alias is replaced by a copy of the value.
	Alone bool

	// Key, if it is not "", replaces the key at Path. Values must then have its value.
	Key string

	// KeepComments says that the edit only writes the same in another form. So a comment stays even if its key
	// or item goes, on a line of its own.
	KeepComments bool
}

// splice replaces a part of the text.
type splice struct {
	from, to int    // the part is text[from:to] of the old text
	text     string // the new text of this part
}

// Edited returns the text of the file after some edits. Everything else stays, also comments and line
// ends, but the text is UTF-8 without a byte order mark: see [textfile.File.Encode]. A
// comment stays beside its key or item, and goes with it. There is an error if an edit
// cannot be made, or if two edits overlap. A short form stays, if it can say what the edit says.
// What the file implies is written out where the edit would otherwise change it.
func (l *Places) Edited(edits ...Edit) (string, error) {
	if l == nil || l.root == nil {
		return "", errors.New("cannot edit a missing or unreadable file")
	}
	if l.implied != nil && !syntax.Every(edits, isOfHeading) {
		return l.editedKeepingMeaning(edits)
	}
	if slices.ContainsFunc(edits, l.isOfListedCapital) {
		return l.editedCapitals(edits)
	}
	if l.needsDeclaration(edits) {
		return l.editedAfterDeclaration(edits)
	}
	return l.editedAsWritten(l.asWritten(edits))
}

// editedAsWritten makes edits whose paths are those of the file.
func (l *Places) editedAsWritten(edits []Edit) (string, error) {
	own, err := l.unshared(edits)
	if err != nil {
		return "", err
	}
	text, err := own.edited(edits)
	return l.saved.WithLineEnds(text), err
}

// edited makes edits where the file has the values, also if aliases share them.
func (l *Places) edited(edits []Edit) (string, error) {
	removed := map[string]bool{}
	for _, e := range edits {
		if len(e.Values) == 0 {
			removed[strings.Join(e.Path, "\x00")] = true
		}
	}
	var all []splice
	for _, e := range edits {
		s, err := l.splice(&e, removed)
		if err != nil {
			return "", fmt.Errorf("%s: %w", strings.Join(e.Path, "."), err)
		}
		if all = append(all, s); e.KeepComments && (l.keepsLines || len(e.Values) == 0) {
			all = append(all, l.commentsOf(s)...)
		}
	}
	return l.spliced(all)
}

// spliced returns the text after some replacements.
func (l *Places) spliced(all []splice) (string, error) {
	slices.SortStableFunc(all, func(a, b splice) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	var b strings.Builder
	at := 0
	for _, s := range all {
		if s.from < at {
			return "", errors.New("cannot apply overlapping edits")
		}
		b.WriteString(l.text[at:s.from] + s.text)
		at = s.to
	}
	return b.String() + l.text[at:], nil
}

// lastComments matches the comments after the last value of a file, but no line ... or --- after them.
var lastComments = lazy.Compile(`^(\s*\n[ \t]*#.*)*`)

// dashes has the characters that can begin an item of a list.
const dashes = "-*" + yamltree.Dashes

var errNothingToRemove = errors.New("nothing to remove: the file has no such key or item")

// splice returns the change that an edit makes to the text. The change depends on what the other
// edits remove. So the parameter "removed" has the paths of all keys and items that any edit
// removes.
func (l *Places) splice(e *Edit, removed map[string]bool) (splice, error) {
	last := len(e.Path) - 1
	parent, key := l.root, e.Path[last]
	for i, key := range e.Path[:last] {
		next := parent.Child(key)
		if next == nil || next.Kind == syntax.Null {
			if len(e.Values) == 0 {
				return splice{}, errNothingToRemove
			}
			return l.splice(&Edit{Path: e.Path[:i+1], Values: []string{nestedYAML(e.Path[i+1:], e.Values)}, Last: e.Last}, removed)
		}
		parent = next
	}
	if _, err := strconv.Atoi(key); parent.Kind != syntax.Mapping && (err != nil || parent.Kind != syntax.List) {
		return splice{}, errors.New("cannot add an entry here: the enclosing YAML value is not a mapping; " +
			"correct it in the file first")
	}
	n, i := len(parent.Entries), parent.Index(key)
	if parent.Flow && i < 0 && parent.Kind == syntax.Mapping && l.text[l.offset(parent.Pos)] != '{' {
		return splice{}, errors.New("cannot add a second key to a mapping without braces; wrap it in { } first")
	}
	if own := slices.IndexFunc(parent.Entries, func(x syntax.Entry) bool { return x.Merged }); own >= 0 && (i < own || e.Alone) {
		// The keys from << stand elsewhere in the text. A key of the mapping itself comes before them.
		parent, n = &syntax.Node{Kind: syntax.Mapping, Pos: parent.Pos, Flow: parent.Flow, Entries: parent.Entries[:own]}, own
		if i >= own {
			i = -1
		}
	}
	if i < 0 && len(e.Values) == 0 {
		return splice{}, errNothingToRemove
	}
	if at := l.offset(parent.Pos); n == 0 && !parent.Flow { // the mapping has only <<
		return splice{at, at, key + ": " + e.Values[0] + l.newLine(at)}, nil
	} else if n == 0 && strings.HasPrefix(strings.TrimLeft(l.text[at+1:], " \t\n"), "<<") {
		return splice{at + 1, at + 1, key + ": " + e.Values[0] + ", "}, nil
	} else if n == 0 && len(l.commentsIn(at, at+strings.IndexAny(l.text[at:], "}]"))) > 0 {
		inBrackets := nestedYAML(e.Path[last:], e.Values)
		return splice{at + 1, at + 1, inBrackets[1 : len(inBrackets)-1]}, nil
	} else if n == 0 {
		return splice{at, at + strings.IndexAny(l.text[at:], "}]") + 1, nestedYAML(e.Path[last:], e.Values)}, nil
	}
	flow, gap := l.layout(parent)
	values := strings.Join(e.Values, gap)
	added := values
	if parent.Kind == syntax.Mapping {
		added = key + ": " + values
	}
	start := func(i int) int { return l.offset(parent.Entries[i].Pos) }
	value := func(i int) (from, to int) { // where the text of the i-th value begins and ends
		from = l.offset(parent.Entries[i].From)
		return from, max(from, l.offset(parent.Entries[i].To))
	}
	end := func(i int) int { return l.endOf(parent.Entries[i], flow) }
	followed := i >= 0 && slices.ContainsFunc(parent.Entries[i+1:], func(x syntax.Entry) bool { // a key or an item after this one stays
		return !removed[strings.Join(append(slices.Clone(e.Path[:last]), x.Key), "\x00")]
	})
	if s, ok := l.spliceAmongComments(parent, i, e, added, followed); ok {
		return s, nil
	}
	switch {
	case i < 0 && last == 0 && !flow: // a new part of the file stands at its end, after the last comments
		at := end(n - 1)
		at += len(lastComments().FindString(l.text[at:]))
		return splice{at, at, gap + added}, nil
	case i < 0 && (parent.Kind == syntax.List || e.Last):
		return splice{end(n - 1), end(n - 1), gap + added}, nil
	case i < 0:
		return splice{start(0), start(0), added + gap}, nil
	case len(e.Values) > 0 && e.Before && parent.Kind == syntax.List && i > 0:
		// The item itself stays untouched: an anchor or any number of spaces can stand before it.
		return splice{end(i - 1), end(i - 1), gap + added}, nil
	case len(e.Values) > 0 && e.Before && parent.Kind == syntax.List:
		at := l.offset(parent.Pos)
		if flow {
			return splice{at + 1, at + 1, added + gap}, nil
		}
		return splice{at, at, "- " + added + l.newLine(at)}, nil
	case len(e.Values) > 0:
		from, to := value(i)
		if e.Key != "" {
			return splice{start(i), to, e.Key + ": " + values}, nil
		}
		if parent.Entries[i].Bare {
			return splice{from, to, ": " + values}, nil
		}
		return splice{from, to, strings.TrimPrefix(added, key+":")}, nil
	case followed && flow:
		return splice{start(i), start(i + 1), ""}, nil
	case followed: // the comments above the next key or item stay
		from, rest := start(i), strings.TrimLeft(l.text[end(i):], " \t\n\u00a0")
		if parent.Kind == syntax.List {
			from = strings.LastIndexAny(l.text[:from], dashes)
		}
		return splice{from, len(l.text) - len(rest), ""}, nil
	case i > 0 && !flow: // a comment that an empty line sets apart stays
		before := strings.TrimRight(l.text[:max(end(i-1), l.lineStart(start(i)))], " \t\n")
		return splice{max(end(i-1), len(before)), end(i), ""}, nil
	case i > 0:
		return splice{end(i - 1), end(i), ""}, nil
	case parent.Kind == syntax.List:
		return splice{}, errors.New("cannot remove the last item; remove the whole list instead")
	case flow:
		return splice{start(0), end(0), ""}, nil
	}
	return splice{start(0), end(0), "{}"}, nil
}

// endOf returns where the text of an entry ends. Without brackets, a comment after an entry belongs to this entry.
func (l *Places) endOf(e syntax.Entry, flow bool) int {
	to := max(l.offset(e.From), l.offset(e.To))
	if rest, _, _ := strings.Cut(l.text[to:], "\n"); !flow {
		to += len(rest)
	}
	return to
}

// layout reports whether a mapping or a list is written in brackets, which YAML calls flow style.
// It also returns the text between two of its entries, such as ", ".
func (l *Places) layout(n *syntax.Node) (flow bool, gap string) {
	if n.Flow {
		return true, ", "
	}
	if n.Kind == syntax.List {
		return false, l.newLine(l.offset(n.Pos)) + "- "
	}
	return false, l.newLine(l.offset(n.Entries[0].Pos))
}

// newLine returns a line end, and the spaces or tabs that lead to the column of an index of the text.
func (l *Places) newLine(at int) string {
	return "\n" + strings.Map(func(r rune) rune {
		if r == '\t' {
			return r
		}
		return ' '
	}, strings.ReplaceAll(textfile.Plain(l.text[strings.LastIndexByte(l.text[:at], '\n')+1:at]), "-\t", "\t"))
}

// nestedYAML writes a value together with the keys and lists around it that the file does not have
// yet. For the path "a", "0" and the value 5, it returns {a: [5]}.
func nestedYAML(path, values []string) string {
	if len(path) == 0 {
		return strings.Join(values, ", ")
	}
	inner := nestedYAML(path[1:], values)
	if _, err := strconv.Atoi(path[0]); err == nil {
		return "[" + inner + "]"
	}
	return "{" + path[0] + ": " + inner + "}"
}

// offset converts a position to an index in the text. A position after the end of a line counts as
// the end of this line.
func (l *Places) offset(p model.Position) int {
	at := 0
	for range p.Line - 1 {
		next := strings.IndexByte(l.text[at:], '\n') + 1
		if next == 0 {
			return len(l.text)
		}
		at += next
	}
	line, _, _ := strings.Cut(l.text[at:], "\n")
	for i := range line { // columns count characters, not bytes
		if p.Column--; p.Column <= 0 {
			return at + i
		}
	}
	return at + len(line)
}

// WithID returns the text of a valid file so that it has its id under any name. No line moves.
func WithID(src []byte, id string) []byte {
	places := Locate("", src)
	if _, has := places.At("scenario"); has {
		return src
	}
	text, err := places.Edited(Edit{Path: []string{"scenario"}, Values: []string{spelling.WriteText(id)}, Last: true})
	if err != nil {
		return src
	}
	return []byte(text)
}
