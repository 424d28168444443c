package scenarios

import (
	"slices"
	"strconv"
)

// Paths lead to a capital by its id, also if the file has the capitals in a list.

// capitalPath returns the path at which the file has a capital, or one of its keys.
func (l *Places) capitalPath(long []string) []string {
	capitals := l.node("capitals")
	if capitals == nil || capitals.kind != list {
		return long
	}
	isIt := func(name string) bool { return name == long[1] || derivedID(name) == long[1] }
	for _, e := range capitals.entries {
		if e.value.kind == mapping && slices.ContainsFunc(e.value.entries, func(x entry) bool { return isIt(x.key) }) {
			return slices.Insert(long, 1, e.key)
		}
		if isIt(e.value.text) && len(long) == 2 {
			return []string{"capitals", e.key}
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
	return capitals != nil && (capitals.kind == list || capitals.kind == scalar) && notIndex != nil
}

// editedCapitals makes edits of which one is about a listed capital. The list stays if it only gains or
// loses an id. Otherwise it becomes a mapping, which has room for keys.
func (l *Places) editedCapitals(edits []Edit) (string, error) {
	capitals := value{node: l.node("capitals")}
	if e := edits[0]; len(edits) == 1 && len(e.Path) == 2 && capitals.kind == list {
		item := l.writtenPath(e.Path)[:2]
		switch {
		case len(e.Values) == 0:
			e.Path = item
			return l.editedAsWritten([]Edit{e})
		case e.Values[0] == "{}" && l.node(item...) == nil:
			e.Values = []string{WriteText(e.Path[1])}
			e.Path = []string{"capitals", strconv.Itoa(len(capitals.entries))}
			return l.editedAsWritten([]Edit{e})
		}
	}
	var entries []entry
	for _, item := range capitals.asItems() {
		entries = append(entries, item.entries...)
		if item.kind == scalar {
			entries = append(entries, entry{key: item.text, value: &node{kind: mapping}})
		}
	}
	byID := Edit{Path: []string{"capitals"}, Values: []string{capitals.withEntries(entries).yaml()}, KeepComments: true, Alone: true}
	text, err := l.editedAsWritten([]Edit{byID})
	if err != nil {
		return "", err
	}
	return Locate("", []byte(text)).literal().Edited(edits...)
}
