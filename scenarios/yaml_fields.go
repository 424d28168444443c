package scenarios

import (
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// This file reads and copies a tree before the parser has checked or respelled it.

func wordAt(text string, at Position) *node { return &node{kind: scalar, text: text, pos: at} }

// pairs returns the entries of a mapping, and none for any other node or nil.
func (n *node) pairs() []entry {
	if n == nil || n.kind != mapping {
		return nil
	}
	return n.entries
}

// fieldIndex is like [node.index] for a key that has only the letters a to z. It is much faster if the key is missing.
func (n *node) fieldIndex(key string) int {
	isUnusual := func(r rune) bool { return r < '_' || r > 'z' }
	for i := range n.pairs() {
		written := n.entries[i].key
		if written == key || strings.ContainsFunc(written, isUnusual) && spelling.Key(written) == key {
			return i
		}
	}
	return -1
}

// field returns the value of such a key, or nil.
func (n *node) field(key string) *node {
	if i := n.fieldIndex(key); i >= 0 {
		return n.entries[i].value
	}
	return nil
}

// hasField reports whether a mapping has at least one of some such keys.
func (n *node) hasField(keys ...string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return n.fieldIndex(key) >= 0 })
}

// isAmong reports whether a word is one of the known ones, in any spelling.
func isAmong(word string, known []string) bool {
	return slices.Contains(known, word) || len(sameWords(word, known)) > 0
}

// steps returns the steps of a file.
func (n *node) steps() []entry {
	if script := n.field("script"); script != nil && script.kind == list {
		return script.entries
	}
	return nil
}

// copied returns a node whose entries can be changed.
func (n *node) copied() *node {
	c := *n
	c.entries = slices.Clone(n.entries)
	return &c
}

// with returns a copy of a mapping in which a field has a value. A new one comes last, except for a time.
func (n *node) with(key string, v *node) *node {
	c, added := *n, []entry{{key: key, pos: v.pos, value: v}}
	switch i := n.fieldIndex(key); {
	case i >= 0:
		c.entries = slices.Clone(n.entries)
		c.entries[i].value = v
	case key == "at":
		c.entries = slices.Concat(added, n.entries)
	default:
		c.entries = slices.Concat(n.entries, added)
	}
	return &c
}

// isImplied reports whether [node.with] has added a field. In the file, a key and its value have different positions.
func (n *node) isImplied(key string) bool {
	i := n.fieldIndex(key)
	return i >= 0 && n.entries[i].pos == n.entries[i].value.pos
}

// saysSame reports whether two nodes differ at most in case, in spaces and in the order of their keys.
func (n *node) saysSame(other *node) bool {
	plain := func(n *node) []string {
		parts := []string{n.yaml()}
		if n.kind == mapping {
			parts = namesOf(n.entries, (*entry).pair)
		}
		for i, part := range parts {
			parts[i] = strings.ToLower(strings.ReplaceAll(part, " ", ""))
		}
		slices.Sort(parts)
		return parts
	}
	return slices.Equal(plain(n), plain(other))
}

// asTyped is like [node.yaml], but adds and removes no quotes without need, since they can decide the kind of a term.
func (n *node) asTyped() string {
	switch {
	case n.kind == list:
		return "[" + strings.Join(namesOf(n.entries, func(e *entry) string { return e.value.asTyped() }), ", ") + "]"
	case n.kind == mapping:
		pair := func(e *entry) string { return WriteText(e.key) + ": " + e.value.asTyped() }
		return "{" + strings.Join(namesOf(n.entries, pair), ", ") + "}"
	case n.quoted:
		return strconv.Quote(n.text)
	case n.kind == null, strings.ContainsAny(n.text, ",[]{}#?>|\n"), strings.Contains(n.text+" ", ": "):
		return n.yaml()
	}
	return n.text
}
