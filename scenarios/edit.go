package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/textfile"
	"github.com/parley-sim/parley/scenarios/internal/lazy"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/yamltree"
)

// Places is the text of a scenario file, with the position of each part.
type Places struct {
	text  string         // with "\n" as its line end
	saved *textfile.File // how the file was saved
	root  *node          // nil if the file could not be read
	all   *[]alias       // the aliases in the text; a pointer, so that Places stays comparable

	parsed *func() *parser // reads the scenario, for what its short forms stand for
}

// Locate finds the position of each part of a scenario file. If the file cannot be read, the result
// has no positions.
func Locate(file string, src []byte) *Places {
	p := newParser(file)
	places := &Places{}
	_ = p.catch(func() { places = p.places(src) })
	return places
}

// At returns the position of the value at a path of keys. A number is an index in a list, from 0:
// ("procedures", "plan", "stages", "0", "rule"). A value that is not a list counts as a list with
// one item. If the path does not exist, At returns false, and the position of the last part of the
// path that exists. The path of a long form also leads to a short form that stands for it.
func (l *Places) At(path ...string) (at Position, found bool) {
	if l == nil || l.root == nil {
		return Position{}, false
	}
	n := l.root
	at = n.pos
	for _, key := range l.writtenPath(path) {
		next := n.child(key)
		if next == nil {
			return at, false
		}
		n, at = next, next.pos
	}
	return at, true
}

// child returns the value of a key, or an item of a list. It returns nil if there is none. A value
// that is not a list counts as a list with one item: the child "0" is the value itself.
func (n *node) child(key string) *node {
	if i := n.index(key); i >= 0 {
		return n.entries[i].value
	}
	if key == "0" && n.kind != list {
		return n
	}
	return nil
}

// index returns the index of the entry with a key, or -1. If no entry has exactly this key, it
// takes one that spells it otherwise: Troops for troops.
func (n *node) index(key string) int {
	i := slices.IndexFunc(n.entries, func(e entry) bool { return e.key == key })
	if i < 0 && n.kind == mapping {
		loose := spelling.Key(key)
		i = slices.IndexFunc(n.entries, func(e entry) bool { return spelling.Key(e.key) == loose })
	}
	if i < 0 && n.kind == mapping && key != "" {
		i = slices.IndexFunc(n.entries, func(e entry) bool { return derivedID(e.key) == key })
	}
	return i
}

// Keys returns the keys of the mapping at a path, or the indexes of a list.
func (l *Places) Keys(path ...string) []string {
	if _, found := l.Written(path...); !found {
		return nil
	}
	return namesOf(l.node(l.writtenPath(path)...).entries, func(e *entry) string { return e.key })
}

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

	// KeepComments says that the comments in a removed or replaced value stay, each on a line of its own.
	KeepComments bool
}

// splice replaces a part of the text.
type splice struct {
	from, to int    // the part is text[from:to] of the old text
	text     string // the new text of this part
}

// Edited returns the text of the file after some edits. Everything else stays, also comments and line
// ends, but the text is UTF-8: [textfile.File.Encode] gives it the encoding of the file. Only
// comments in or next to a removed or replaced value can be lost. There is an error if an edit
// cannot be made, or if two edits overlap. A short form stays, if it can say what the edit says.
func (l *Places) Edited(edits ...Edit) (string, error) {
	if l == nil || l.root == nil {
		return "", errors.New("cannot edit a missing or unreadable file")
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
		if all = append(all, s); e.KeepComments {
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
		next := parent.child(key)
		if next == nil || next.kind == null {
			if len(e.Values) == 0 {
				return splice{}, errNothingToRemove
			}
			return l.splice(&Edit{Path: e.Path[:i+1], Values: []string{nestedYAML(e.Path[i+1:], e.Values)}, Last: e.Last}, removed)
		}
		parent = next
	}
	if _, err := strconv.Atoi(key); parent.kind != mapping && (err != nil || parent.kind != list) {
		return splice{}, errors.New("cannot add an entry here: the enclosing YAML value is not a mapping; " +
			"correct it in the file first")
	}
	n, i := len(parent.entries), parent.index(key)
	if parent.flow && i < 0 && parent.kind == mapping && l.text[l.offset(parent.pos)] != '{' {
		return splice{}, errors.New("cannot add a second key to a mapping without braces; wrap it in { } first")
	}
	if own := slices.IndexFunc(parent.entries, func(x entry) bool { return x.merged }); own >= 0 && (i < own || e.Alone) {
		// The keys from << stand elsewhere in the text. A key of the mapping itself comes before them.
		parent, n = &node{kind: mapping, pos: parent.pos, flow: parent.flow, entries: parent.entries[:own]}, own
		if i >= own {
			i = -1
		}
	}
	if i < 0 && len(e.Values) == 0 {
		return splice{}, errNothingToRemove
	}
	if at := l.offset(parent.pos); n == 0 && !parent.flow { // the mapping has only <<
		return splice{at, at, key + ": " + e.Values[0] + l.newLine(at)}, nil
	} else if n == 0 && strings.HasPrefix(strings.TrimLeft(l.text[at+1:], " \t\n"), "<<") {
		return splice{at + 1, at + 1, key + ": " + e.Values[0] + ", "}, nil
	} else if n == 0 {
		return splice{at, at + strings.IndexAny(l.text[at:], "}]") + 1, nestedYAML(e.Path[last:], e.Values)}, nil
	}
	flow, gap := l.layout(parent)
	values := strings.Join(e.Values, gap)
	added := values
	if parent.kind == mapping {
		added = key + ": " + values
	}
	start := func(i int) int { return l.offset(parent.entries[i].pos) }
	value := func(i int) (from, to int) { // where the text of the i-th value begins and ends
		from = l.offset(parent.entries[i].from)
		return from, max(from, l.offset(parent.entries[i].to))
	}
	end := func(i int) int { // without brackets, a comment after an entry belongs to this entry
		_, to := value(i)
		if rest, _, _ := strings.Cut(l.text[to:], "\n"); !flow {
			to += len(rest)
		}
		return to
	}
	followed := i >= 0 && slices.ContainsFunc(parent.entries[i+1:], func(x entry) bool { // a key or an item after this one stays
		return !removed[strings.Join(append(slices.Clone(e.Path[:last]), x.key), "\x00")]
	})
	switch {
	case i < 0 && last == 0 && !flow: // a new part of the file stands at its end, after the last comments
		at := end(n - 1)
		at += len(lastComments().FindString(l.text[at:]))
		return splice{at, at, gap + added}, nil
	case i < 0 && (parent.kind == list || e.Last):
		return splice{end(n - 1), end(n - 1), gap + added}, nil
	case i < 0:
		return splice{start(0), start(0), added + gap}, nil
	case len(e.Values) > 0 && e.Before && parent.kind == list && i > 0:
		// The item itself stays untouched: an anchor or any number of spaces can stand before it.
		return splice{end(i - 1), end(i - 1), gap + added}, nil
	case len(e.Values) > 0 && e.Before && parent.kind == list:
		at := l.offset(parent.pos)
		if flow {
			return splice{at + 1, at + 1, added + gap}, nil
		}
		return splice{at, at, "- " + added + l.newLine(at)}, nil
	case len(e.Values) > 0:
		from, to := value(i)
		if e.Key != "" {
			return splice{start(i), to, e.Key + ": " + values}, nil
		}
		if parent.entries[i].bare {
			return splice{from, to, ": " + values}, nil
		}
		return splice{from, to, strings.TrimPrefix(added, key+":")}, nil
	case followed && flow:
		return splice{start(i), start(i + 1), ""}, nil
	case followed: // the comments above the next key or item stay
		from, rest := start(i), strings.TrimLeft(l.text[end(i):], " \t\n\u00a0")
		if parent.kind == list {
			from = strings.LastIndexAny(l.text[:from], dashes)
		}
		return splice{from, len(l.text) - len(rest), ""}, nil
	case i > 0:
		return splice{end(i - 1), end(i), ""}, nil
	case parent.kind == list:
		return splice{}, errors.New("cannot remove the last item; remove the whole list instead")
	case flow:
		return splice{start(0), end(0), ""}, nil
	}
	_, to := value(0)
	return splice{start(0), to, "{}"}, nil
}

// layout reports whether a mapping or a list is written in brackets, which YAML calls flow style.
// It also returns the text between two of its entries, such as ", ".
func (l *Places) layout(n *node) (flow bool, gap string) {
	if n.flow {
		return true, ", "
	}
	if n.kind == list {
		return false, l.newLine(l.offset(n.pos)) + "- "
	}
	return false, l.newLine(l.offset(n.entries[0].pos))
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
func (l *Places) offset(p Position) int {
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

// Written says how a file writes a value.
type Written struct {
	Word string // its text without quotes, if it is a single word or text
	YAML string // the value on one line

	// Shared says that the value has an anchor or is an alias, or is part of a value that an alias repeats.
	// A change of it could thus change other places.
	Shared bool

	// HasAnchor says that the value or a part of it has an anchor, which would be removed with it.
	HasAnchor bool
}

// Written returns how the file writes the value at a path: see [Places.At].
func (l *Places) Written(path ...string) (w Written, found bool) {
	if l == nil || l.root == nil {
		return w, false
	}
	n := l.root
	for _, key := range l.writtenPath(path) {
		i := n.index(key)
		if i < 0 {
			return Written{}, false
		}
		e := n.entries[i]
		n = e.value
		isRepeated := n.named && slices.ContainsFunc(*l.all, func(a alias) bool { return a.value == n })
		w.Shared = w.Shared || e.merged || isRepeated
	}
	w.Word, w.YAML = n.text, n.yaml()
	w.Shared = w.Shared || n.named && n.kind == scalar
	n.each(func(part *node) { w.HasAnchor = w.HasAnchor || part.named })
	return w, true
}

// commentsOf returns the insertion that saves the comments which a replacement would remove, if there are any.
func (l *Places) commentsOf(s splice) []splice {
	comments := l.commentsIn(s.from, s.to)
	if len(comments) == 0 {
		return nil
	}
	lineStart := strings.LastIndexByte(l.text[:s.from], '\n') + 1
	if before := l.text[lineStart:s.from]; strings.TrimSpace(before) == "" {
		gap := "\n" + before
		return []splice{{s.from, s.from, strings.Join(comments, gap) + gap}}
	}
	line, _, _ := strings.Cut(l.text[lineStart:], "\n")
	gap := "\n" + strings.TrimSuffix(line, strings.TrimLeft(line, " \t"))
	rest, _, _ := strings.Cut(l.text[s.to:], "\n")
	lineEnd := s.to + len(rest)
	return []splice{{lineEnd, lineEnd, gap + strings.Join(comments, gap)}}
}

// commentsIn returns the comments that begin in a part of the text.
func (l *Places) commentsIn(from, to int) (comments []string) {
	for at := from; at < to; at++ {
		beginsWord := at == 0 || strings.IndexByte(" \t\n", l.text[at-1]) >= 0
		if l.text[at] != '#' || !beginsWord || l.isInText(at) {
			continue
		}
		comment, _, _ := strings.Cut(l.text[at:], "\n")
		comments = append(comments, comment)
		at += len(comment)
	}
	return comments
}

// isInText reports whether an index of the text is inside a value such as "item #2".
func (l *Places) isInText(at int) (is bool) {
	l.root.each(func(n *node) {
		for _, e := range n.entries {
			if e.value.kind != scalar || e.alias || !strings.Contains(e.value.text, "#") {
				continue
			}
			is = is || l.offset(e.value.pos) < at && at < l.offset(e.to)
		}
	})
	return is
}

// alias is a place at which the text has an alias such as *north.
type alias struct {
	from, to Position
	value    *node
}

// unshared returns a text with the same meaning, in which no other place shares a value that an edit
// with [Edit.Alone] changes. Each round can uncover one more level of aliases.
func (l *Places) unshared(edits []Edit) (*Places, error) {
	for range 2 * maxDepth {
		var changes []splice
		for i := range edits {
			if edits[i].Alone && len(changes) == 0 {
				changes = l.unshare(&edits[i])
			}
		}
		if len(changes) == 0 {
			return l, nil
		}
		text, err := l.spliced(changes)
		if l = Locate("-", []byte(text)); err != nil || l.root == nil {
			break
		}
	}
	return nil, errors.New("cannot change a value that is shared through a YAML alias; replace each alias with a copy first")
}

// unshare returns the next replacements that an edit needs, or none.
func (l *Places) unshare(e *Edit) (changes []splice) {
	changed := map[*node]bool{}
	n, own := l.root, entry{}
	for depth, key := range e.Path {
		changed[n] = true
		i, isLast := n.index(key), depth == len(e.Path)-1
		merges := slices.ContainsFunc(n.entries, func(x entry) bool { return x.merged })
		if i < 0 {
			break
		}
		x := n.entries[i]
		switch {
		case merges && depth > 0 && (x.merged && !isLast || isLast && len(e.Values) == 0):
			// A key from << can be overruled, but not be removed or changed in part.
			return []splice{l.copyAt(own.from, own.to, n, own.pos == own.from)}
		case x.alias && !isLast:
			return []splice{l.copyAt(x.from, x.to, x.value, n.kind == list)}
		case isLast && !x.alias && !x.merged && !e.Before:
			x.value.each(func(part *node) { changed[part] = true })
		}
		n, own = x.value, x
	}
	for _, a := range *l.all {
		if changed[a.value] {
			changes = append(changes, l.copyAt(a.from, a.to, a.value, true))
		}
	}
	return changes
}

// copyAt returns the replacement that writes a value out. Unless it is exact, the place begins
// directly after a colon.
func (l *Places) copyAt(from, to Position, n *node, exact bool) splice {
	s := splice{l.offset(from), l.offset(to), n.yaml()}
	if !exact {
		s.text = " " + s.text
	}
	return s
}

// each calls visit for a node, and for all that is written inside of it.
func (n *node) each(visit func(*node)) {
	visit(n)
	for _, e := range n.entries {
		if !e.alias && !e.merged {
			e.value.each(visit)
		}
	}
}

// yaml writes a node on one line, so that it is read as the same node.
func (n *node) yaml() string {
	switch n.kind {
	case null:
		return "null"
	case list:
		return "[" + strings.Join(namesOf(n.entries, func(e *entry) string { return e.value.yaml() }), ", ") + "]"
	case mapping:
		return "{" + strings.Join(namesOf(n.entries, func(e *entry) string { return WriteText(e.key) + ": " + e.value.yaml() }), ", ") + "}"
	}
	if _, err := ReadFlag(n.text); err == nil && plainText().MatchString(n.text) { // true stays true, also for other readers
		return n.text
	}
	return WriteText(n.text)
}
