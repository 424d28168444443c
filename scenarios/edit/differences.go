package edit

import (
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// EditsTo returns the edits that give the file the keys and values of another text. Their paths are those of
// [Places.Literal]. It returns nil if either text is not a YAML mapping.
func (l *Places) EditsTo(text string) []Edit {
	to := Locate("", []byte(text)).root
	if l == nil || l.root.Pairs() == nil || to.Pairs() == nil {
		return nil
	}
	return differ{Places: l, replacesSteps: true}.mappingEdits(nil, l.root, to)
}

// differ finds the edits that turn the tree of a file into another.
type differ struct {
	*Places
	replacesSteps bool // a step that gains a key is replaced, since a reader takes an addition there for a new step
}

func below(path []string, key string) []string { return append(slices.Clip(path), key) }

func (l differ) mappingEdits(path []string, from, to *syntax.Node) (edits []Edit) {
	for i, e := range to.Entries {
		if old, found := from.ExactPair(e.Key); found {
			edits = append(edits, l.valueEdits(below(path, e.Key), old, e)...)
			continue
		}
		added := Edit{Path: below(path, spelling.WriteText(e.Key)), Values: []string{e.Value.AsTyped()}, Last: i > 0, Alone: true}
		edits = append(edits, added)
	}
	for _, key := range from.KeysNotIn(to) {
		edits = append(edits, Edit{Path: below(path, key), Alone: true})
	}
	return edits
}

func (l differ) valueEdits(path []string, old, now syntax.Entry) []Edit {
	from, to := old.Value, now.Value
	isScript := len(path) == 1 && strings.EqualFold(path[0], "script")
	isStep := len(path) == 2 && strings.EqualFold(path[0], "script")
	switch {
	case from == to:
		return nil
	case isStep && l.replacesSteps && len(to.Entries) > len(from.Entries):
	case old.Alias, from.Kind != to.Kind, len(from.Entries) == 0, len(to.Entries) == 0:
	case from.Kind == syntax.List && (isScript || len(from.Entries) == len(to.Entries) && from.Entries[0].Value.Kind == syntax.Mapping):
		return l.listEdits(path, from.Entries, to.Entries)
	case from.Kind == syntax.Mapping && l.canEditKeys(from, to):
		return l.mappingEdits(path, from, to)
	}
	text := to.AsTyped()
	if text == from.AsTyped() && old.Alias == now.Alias {
		return nil
	}
	if l.keepsLines {
		comments := l.commentsIn(l.offset(old.From), l.offset(old.To)) // each keeps a line
		text += strings.Repeat("\n", max(0, old.To.Line-old.From.Line-len(comments)))
	}
	return []Edit{{Path: path, Values: []string{text}, Alone: true, KeepComments: true}}
}

// canEditKeys reports whether a mapping can become another key by key. Otherwise it is replaced.
func (l differ) canEditKeys(from, to *syntax.Node) bool {
	if len(from.KeysNotIn(to)) > 0 || slices.ContainsFunc(from.Entries, func(e syntax.Entry) bool { return e.Merged }) {
		return false
	}
	hasBraces := from.Flow && from.Pos != from.Entries[0].Pos
	return len(from.Entries) == len(to.Entries) || hasBraces || !from.Flow && !l.keepsLines
}

func (l differ) listEdits(path []string, from, to []syntax.Entry) (edits []Edit) {
	for i := 0; i < len(from) || len(to) > 0; {
		item, surplus := below(path, strconv.Itoa(i)), len(to)-len(from[i:])
		switch {
		case surplus == 0, i < len(from) && len(to) > 0 && isSameStep(from[i].Value, to[0].Value):
			edits = append(edits, l.valueEdits(item, from[i], to[0])...)
			i, to = i+1, to[1:]
		case surplus > 0:
			edits = append(edits, Edit{Path: item, Values: []string{to[0].Value.AsTyped()}, Before: i < len(from), Alone: true})
			to = to[1:]
		default:
			edits = append(edits, Edit{Path: item, Alone: true})
			i++
		}
	}
	return edits
}

// isSameStep reports whether two steps differ at most in their time and in the keys of a plan.
func isSameStep(a, b *syntax.Node) bool {
	rest := func(step *syntax.Node) string {
		return syntax.Value{Node: step}.Lacking("at").Lacking(syntax.ProposalKeys...).YAML()
	}
	return rest(a) == rest(b)
}
