package edit

import (
	"errors"
	"slices"

	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// unshared returns a text with the same meaning, in which no other place shares a value that an edit
// with [Edit.Alone] changes. Each round can uncover one more level of aliases.
func (l *Places) unshared(edits []Edit) (*Places, error) {
	for range 2 * syntax.MaxDepth {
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
		if l = l.relocated(text); err != nil || l.root == nil {
			break
		}
	}
	return nil, errors.New("cannot change a value that is shared through a YAML alias; replace each alias with a copy first")
}

// unshare returns the next replacements that an edit needs, or none.
func (l *Places) unshare(e *Edit) (changes []splice) {
	changed := map[*syntax.Node]bool{}
	parent, n, own := l.root, l.root, syntax.Entry{}
	for depth, key := range e.Path {
		changed[n] = true
		i, isLast := n.Index(key), depth == len(e.Path)-1
		merges := slices.ContainsFunc(n.Entries, func(x syntax.Entry) bool { return x.Merged })
		if i < 0 {
			break
		}
		x := n.Entries[i]
		switch {
		case merges && depth > 0 && (x.Merged && !isLast || isLast && len(e.Values) == 0):
			// A key from << can be overruled, but not be removed or changed in part.
			if s, ok := l.replacedWithComments(parent, own, &Edit{Values: []string{n.YAML()}, KeepComments: true}); ok {
				return []splice{s}
			}
			return []splice{l.copyAt(own.From, own.To, n, own.Pos == own.From)}
		case x.Alias && !isLast:
			return []splice{l.copyAt(x.From, x.To, x.Value, n.Kind == syntax.List)}
		case isLast && !x.Alias && !x.Merged && !e.Before:
			x.Value.Each(func(part *syntax.Node) { changed[part] = true })
		}
		parent, n, own = n, x.Value, x
	}
	for _, a := range *l.all {
		if changed[a.Value] {
			changes = append(changes, l.copyAt(a.From, a.To, a.Value, true))
		}
	}
	return changes
}

// copyAt returns the replacement that writes a value out. Unless it is exact, the place begins
// directly after a colon.
func (l *Places) copyAt(from, to model.Position, n *syntax.Node, exact bool) splice {
	s := splice{l.offset(from), l.offset(to), n.YAML()}
	if !exact {
		s.text = " " + s.text
	}
	return s
}
