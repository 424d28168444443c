package syntax

import (
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file reads and copies a tree before the parser has checked or respelled it.

// WordAt returns a node with one word, at a position of the file.
func WordAt(text string, at model.Position) *Node { return &Node{Kind: Scalar, Text: text, Pos: at} }

// Pairs returns the entries of a mapping, and none for any other node or nil.
func (n *Node) Pairs() []Entry {
	if n == nil || n.Kind != Mapping {
		return nil
	}
	return n.Entries
}

// fieldIndex is like [Node.Index] for a key that has only the letters a to z. It is much faster if the key is missing.
func (n *Node) fieldIndex(key string) int {
	isUnusual := func(r rune) bool { return r < '_' || r > 'z' }
	for i := range n.Pairs() {
		written := n.Entries[i].Key
		if written == key || strings.ContainsFunc(written, isUnusual) && spelling.Key(written) == key {
			return i
		}
	}
	return -1
}

// Field returns the value of such a key, or nil.
func (n *Node) Field(key string) *Node {
	if i := n.fieldIndex(key); i >= 0 {
		return n.Entries[i].Value
	}
	return nil
}

// HasField reports whether a mapping has at least one of some such keys.
func (n *Node) HasField(keys ...string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return n.fieldIndex(key) >= 0 })
}

// IsAmong reports whether a word is one of the known ones, in any spelling.
func IsAmong(word string, known []string) bool {
	return slices.Contains(known, word) || len(SameWords(word, known)) > 0
}

// Steps returns the steps of a file.
func (n *Node) Steps() []Entry {
	if script := n.Field("script"); script != nil && script.Kind == List {
		return script.Entries
	}
	return nil
}

// Copied returns a node whose entries can be changed.
func (n *Node) Copied() *Node {
	c := *n
	c.Entries = slices.Clone(n.Entries)
	return &c
}

// With returns a copy of a mapping in which a field has a value. A new one comes last, except for a time.
func (n *Node) With(key string, v *Node) *Node {
	c, added := *n, []Entry{{Key: key, Pos: v.Pos, Value: v}}
	switch i := n.fieldIndex(key); {
	case i >= 0:
		c.Entries = slices.Clone(n.Entries)
		c.Entries[i].Value = v
	case key == "at":
		c.Entries = slices.Concat(added, n.Entries)
	default:
		c.Entries = slices.Concat(n.Entries, added)
	}
	return &c
}

// IsImplied reports whether [Node.With] has added a field. In the file, a key and its value have different positions.
func (n *Node) IsImplied(key string) bool {
	i := n.fieldIndex(key)
	return i >= 0 && n.Entries[i].Pos == n.Entries[i].Value.Pos
}

// SaysSame reports whether two nodes differ at most in case, in spaces and in the order of their keys.
func (n *Node) SaysSame(other *Node) bool {
	plain := func(n *Node) []string {
		parts := []string{n.YAML()}
		if n.Kind == Mapping {
			parts = NamesOf(n.Entries, (*Entry).Pair)
		}
		for i, part := range parts {
			parts[i] = strings.ToLower(strings.ReplaceAll(part, " ", ""))
		}
		slices.Sort(parts)
		return parts
	}
	return slices.Equal(plain(n), plain(other))
}

// AsTyped is like [Node.YAML], but adds and removes no quotes without need, since they can decide the kind of a term.
func (n *Node) AsTyped() string {
	switch {
	case n.Kind == List:
		return "[" + strings.Join(NamesOf(n.Entries, func(e *Entry) string { return e.Value.AsTyped() }), ", ") + "]"
	case n.Kind == Mapping:
		pair := func(e *Entry) string { return spelling.WriteText(e.Key) + ": " + e.Value.AsTyped() }
		return "{" + strings.Join(NamesOf(n.Entries, pair), ", ") + "}"
	case n.Quoted:
		return strconv.Quote(n.Text)
	case n.Kind == Null, strings.ContainsAny(n.Text, ",[]{}#?>|\n"), strings.Contains(n.Text+" ", ": "):
		return n.YAML()
	}
	return n.Text
}
