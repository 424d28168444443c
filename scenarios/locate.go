package scenarios

import (
	"slices"

	"github.com/parley-sim/parley/node/textfile"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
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
