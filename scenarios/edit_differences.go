package scenarios

import (
	"slices"
	"strconv"
	"strings"
)

// EditsTo returns the edits that give the file the keys and values of another text. Their paths are those of
// [Places.Literal]. It returns nil if either text is not a YAML mapping.
func (l *Places) EditsTo(text string) []Edit {
	to := Locate("", []byte(text)).root
	if l == nil || l.root.pairs() == nil || to.pairs() == nil {
		return nil
	}
	return differ{Places: l, replacesSteps: true}.mappingEdits(nil, l.root, to)
}

// differ finds the edits that turn the tree of a file into another.
type differ struct {
	*Places
	replacesSteps bool // a step that gains a key is replaced, since a reader takes an addition there for a new step
}

// exactPair returns the entry of a mapping that has a key in the same spelling.
func (n *node) exactPair(key string) (entry, bool) {
	if i := slices.IndexFunc(n.entries, func(e entry) bool { return e.key == key }); i >= 0 {
		return n.entries[i], true
	}
	return entry{}, false
}

// keysNotIn returns the keys of a mapping that another one lacks.
func (n *node) keysNotIn(other *node) []string {
	return slices.DeleteFunc(namesOf(n.entries, func(e *entry) string { return e.key }), value{node: other}.has)
}

func below(path []string, key string) []string { return append(slices.Clip(path), key) }

func (l differ) mappingEdits(path []string, from, to *node) (edits []Edit) {
	for i, e := range to.entries {
		if old, found := from.exactPair(e.key); found {
			edits = append(edits, l.valueEdits(below(path, e.key), old, e)...)
			continue
		}
		added := Edit{Path: below(path, WriteText(e.key)), Values: []string{e.value.asTyped()}, Last: i > 0, Alone: true}
		edits = append(edits, added)
	}
	for _, key := range from.keysNotIn(to) {
		edits = append(edits, Edit{Path: below(path, key), Alone: true})
	}
	return edits
}

func (l differ) valueEdits(path []string, old, now entry) []Edit {
	from, to := old.value, now.value
	isScript := len(path) == 1 && strings.EqualFold(path[0], "script")
	isStep := len(path) == 2 && strings.EqualFold(path[0], "script")
	switch {
	case from == to:
		return nil
	case isStep && l.replacesSteps && len(to.entries) > len(from.entries):
	case old.alias, from.kind != to.kind, len(from.entries) == 0, len(to.entries) == 0:
	case from.kind == list && (isScript || len(from.entries) == len(to.entries) && from.entries[0].value.kind == mapping):
		return l.listEdits(path, from.entries, to.entries)
	case from.kind == mapping && l.canEditKeys(from, to):
		return l.mappingEdits(path, from, to)
	}
	text := to.asTyped()
	if text == from.asTyped() && old.alias == now.alias {
		return nil
	}
	if l.keepsLines {
		comments := l.commentsIn(l.offset(old.from), l.offset(old.to)) // each keeps a line
		text += strings.Repeat("\n", max(0, old.to.Line-old.from.Line-len(comments)))
	}
	return []Edit{{Path: path, Values: []string{text}, Alone: true, KeepComments: true}}
}

// canEditKeys reports whether a mapping can become another key by key. Otherwise it is replaced.
func (l differ) canEditKeys(from, to *node) bool {
	if len(from.keysNotIn(to)) > 0 || slices.ContainsFunc(from.entries, func(e entry) bool { return e.merged }) {
		return false
	}
	hasBraces := from.flow && from.pos != from.entries[0].pos
	return len(from.entries) == len(to.entries) || hasBraces || !from.flow && !l.keepsLines
}

func (l differ) listEdits(path []string, from, to []entry) (edits []Edit) {
	for i := 0; i < len(from) || len(to) > 0; {
		item, surplus := below(path, strconv.Itoa(i)), len(to)-len(from[i:])
		switch {
		case surplus == 0, i < len(from) && len(to) > 0 && isSameStep(from[i].value, to[0].value):
			edits = append(edits, l.valueEdits(item, from[i], to[0])...)
			i, to = i+1, to[1:]
		case surplus > 0:
			edits = append(edits, Edit{Path: item, Values: []string{to[0].value.asTyped()}, Before: i < len(from), Alone: true})
			to = to[1:]
		default:
			edits = append(edits, Edit{Path: item, Alone: true})
			i++
		}
	}
	return edits
}

// isSameStep reports whether two steps differ at most in their time and in the keys of a plan.
func isSameStep(a, b *node) bool {
	rest := func(step *node) string { return value{node: step}.lacking("at").lacking(proposalKeys...).yaml() }
	return rest(a) == rest(b)
}
