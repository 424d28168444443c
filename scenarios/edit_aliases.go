package scenarios

import (
	"errors"
	"slices"
	"strings"
)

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
