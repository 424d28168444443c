package edit

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// Paths lead to a capital by its id, also if the file has the capitals in a list.

// capitalPath returns the path at which the file has a capital, or one of its keys.
func (l *Places) capitalPath(long []string) []string {
	capitals := l.node("capitals")
	if capitals == nil || capitals.Kind != syntax.List {
		return long
	}
	isIt := func(name string) bool { return name == long[1] || syntax.DerivedID(name) == long[1] }
	for _, e := range capitals.Entries {
		if e.Value.Kind == syntax.Mapping && slices.ContainsFunc(e.Value.Entries, func(x syntax.Entry) bool { return isIt(x.Key) }) {
			return slices.Insert(long, 1, e.Key)
		}
		if isIt(e.Value.Text) && len(long) == 2 {
			return []string{"capitals", e.Key}
		}
	}
	return long
}

// isOfListedCapital reports whether an edit names a capital by its id, in a file that lists them.
func (l *Places) isOfListedCapital(e Edit) bool {
	if e.Path[0] != "capitals" || len(e.Path) < 2 {
		return false
	}
	capitals := l.node("capitals")
	_, notIndex := strconv.Atoi(e.Path[1])
	return capitals != nil && (capitals.Kind == syntax.List || capitals.Kind == syntax.Scalar) && notIndex != nil
}

// editedCapitals makes edits of which one is about a listed capital. The list stays if it only gains or
// loses an id. Otherwise it becomes a mapping, which has room for keys.
func (l *Places) editedCapitals(edits []Edit) (string, error) {
	capitals := syntax.Value{Node: l.node("capitals")}
	if e := edits[0]; len(edits) == 1 && len(e.Path) == 2 && capitals.Kind == syntax.List {
		item := l.writtenPath(e.Path)[:2]
		switch {
		case len(e.Values) == 0:
			e.Path = item
			return l.editedAsWritten([]Edit{e})
		case e.Values[0] == "{}" && l.node(item...) == nil:
			e.Values = []string{spelling.WriteText(e.Path[1])}
			e.Path = []string{"capitals", strconv.Itoa(len(capitals.Entries))}
			return l.editedAsWritten([]Edit{e})
		}
	}
	var entries []syntax.Entry
	for _, item := range capitals.AsItems() {
		entries = append(entries, item.Entries...)
		if item.Kind == syntax.Scalar {
			entries = append(entries, syntax.Entry{Key: item.Text, Value: &syntax.Node{Kind: syntax.Mapping}})
		}
	}
	byID := Edit{Path: []string{"capitals"}, Values: []string{capitals.WithEntries(entries).YAML()}, KeepComments: true, Alone: true}
	text, err := l.editedAsWritten([]Edit{byID})
	if err != nil {
		return "", err
	}
	return Locate("", []byte(text)).literal().Edited(edits...)
}
