package syntax

import (
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/model"
)

// Each calls visit for a node, and for all that is written inside of it.
func (n *Node) Each(visit func(*Node)) {
	visit(n)
	for _, e := range n.Entries {
		if !e.Alias && !e.Merged {
			e.Value.Each(visit)
		}
	}
}

// YAML writes a node on one line, so that it is read as the same node.
func (n *Node) YAML() string {
	switch n.Kind {
	case Null:
		return "null"
	case List:
		return "[" + strings.Join(NamesOf(n.Entries, func(e *Entry) string { return e.Value.YAML() }), ", ") + "]"
	case Mapping:
		return "{" + strings.Join(NamesOf(n.Entries, func(e *Entry) string { return spelling.WriteText(e.Key) + ": " + e.Value.YAML() }), ", ") + "}"
	}
	if _, err := ReadFlag(n.Text); err == nil && spelling.PlainText().MatchString(n.Text) { // true stays true, also for other readers
		return n.Text
	}
	return spelling.WriteText(n.Text)
}

// ExactPair returns the entry of a mapping that has a key in the same spelling.
func (n *Node) ExactPair(key string) (Entry, bool) {
	if i := slices.IndexFunc(n.Entries, func(e Entry) bool { return e.Key == key }); i >= 0 {
		return n.Entries[i], true
	}
	return Entry{}, false
}

// KeysNotIn returns the keys of a mapping that another one lacks.
func (n *Node) KeysNotIn(other *Node) []string {
	return slices.DeleteFunc(NamesOf(n.Entries, func(e *Entry) string { return e.Key }), Value{Node: other}.Has)
}

// Child returns the value of a key, or an item of a list. It returns nil if there is none. A value
// that is not a list counts as a list with one item: the child "0" is the value itself.
func (n *Node) Child(key string) *Node {
	if i := n.Index(key); i >= 0 {
		return n.Entries[i].Value
	}
	if key == "0" && n.Kind != List {
		return n
	}
	return nil
}

// Index returns the index of the entry with a key, or -1. If no entry has exactly this key, it
// takes one that spells it otherwise: Troops for troops.
func (n *Node) Index(key string) int {
	i := slices.IndexFunc(n.Entries, func(e Entry) bool { return e.Key == key })
	if i < 0 && n.Kind == Mapping {
		loose := spelling.Key(key)
		i = slices.IndexFunc(n.Entries, func(e Entry) bool { return spelling.Key(e.Key) == loose })
	}
	if i < 0 && n.Kind == Mapping && key != "" {
		i = slices.IndexFunc(n.Entries, func(e Entry) bool { return DerivedID(e.Key) == key })
	}
	return i
}

// Paths and edits are about the long form. This file turns them into those of the file as it is written.

// HasKey reports whether a node, which can be nil, has a key in any spelling.
func (n *Node) HasKey(key string) bool { return n != nil && n.Index(key) >= 0 }

// kind says what a [Node] is.
type kind uint8

const (
	Null   kind = iota // a missing value
	Scalar             // a word, a number or a text
	List
	Mapping // keys with their values
)

func (k kind) String() string {
	return [...]string{"an empty value", "a single value", "a list", "a mapping"}[k]
}

// Node is a part of a YAML file. An alias such as *north becomes the node that it stands for. So
// one node can be at several places of the tree.
type Node struct {
	Kind    kind
	Text    string // the text of a scalar, without its quotes; a number stays as it is written, such as 010
	Pos     model.Position
	Entries []Entry // the keys of a mapping, or the items of a list
	Flow    bool    // the list or mapping is written in brackets, or inside of the brackets of a list
	Quoted  bool    // the scalar is written in quotes
	Named   bool    // it has an anchor, such as &north
	Cut     string  // a comment that looks like the rest of the scalar, such as " #4"

	CutAtNumber bool // that comment is on the same line, and begins with a digit
}

// Entry is a key of a mapping or an item of a list, with its value.
type Entry struct {
	Name string // what the file has in place of the key, if that was derived: see names.go

	Key   string         // in a list, the index
	Pos   model.Position // where the key or the item begins
	Value *Node
	Bare  bool           // the key has no colon, like c in {a: b, c}
	From  model.Position // directly after the key and its colon, or after an anchor such as &north; in a list: where the item begins
	To    model.Position // directly after the value

	Alias  bool // the value is written as an alias
	Merged bool // the key comes from another mapping, by <<
}

// String writes the node as YAML on one line: {from: kyiv, to: moscow}. It shortens long texts.
func (n *Node) String() string {
	parts := NamesOf(n.Entries, func(e *Entry) string {
		if n.Kind == List {
			return e.Value.String()
		}
		return e.Key + ": " + e.Value.String()
	})
	switch n.Kind {
	case List:
		return "[" + strings.Join(parts, ", ") + "]"
	case Mapping:
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return message.Clip(n.Text)
}

// The limits for a file, so that no file takes much time or memory.
const (
	MaxDepth   = 48         // levels of nesting
	MaxEntries = 5_000      // keys of one mapping
	maxWork    = 10_000_000 // the most work that a file may cause: see [Reader.AddWork]
	NodeWork   = 10         // the work that one node causes
)

// ChildPath returns the path of a key, such as capitals.kyiv. The parameter "path" is the path of the
// mapping that has the key.
func ChildPath(path, key string) string {
	if strings.ContainsFunc(key, func(r rune) bool { return !idRune(r) }) || key == "" {
		key = message.Quote(key)
	}
	if path == "" {
		return key
	}
	return path + "." + key
}

// MaxSize limits the size of a file, in bytes.
const MaxSize = 1 << 20

// ReadText returns the text of a file: see [textfile.Decode]. It ends the reading if the file is too
// large, or is not text.
func (p *Reader) ReadText(src []byte) *textfile.File {
	if len(src) > MaxSize {
		p.Stop(model.Position{Line: 1, Column: 1}, "", "the file is too large (limit: %d bytes)", MaxSize)
	}
	f, err := textfile.Decode(src)
	if wrong := (*textfile.Error)(nil); errors.As(err, &wrong) {
		p.Stop(model.Position{Line: max(1, wrong.Line), Column: max(1, wrong.Column)}, "", "%s", wrong.Text)
	}
	text := f.Text
	p.Lines = strings.Split(text, "\n")
	if i := strings.IndexFunc(text, func(r rune) bool { return r < ' ' && r != '\n' && r != '\t' || r == 0x7f || r == utf8.RuneError }); i >= 0 {
		line := text[strings.LastIndexByte(text[:i], '\n')+1 : i]
		at := model.Position{Line: 1 + strings.Count(text[:i], "\n"), Column: 1 + utf8.RuneCountInString(line)}
		if text[i] > 0x7f {
			p.Stop(at, "", "a character was lost when the file was saved or converted; retype it and save the file as UTF-8")
		}
		p.Stop(at, "", "unexpected control character 0x%02x; delete it", text[i])
	}
	return f
}

// CheckKeys ends the reading if a mapping has too many keys.
func (p *Reader) CheckKeys(at model.Position, keys int) {
	if keys > MaxEntries {
		p.Stop(at, "", "too many keys in one mapping (limit: %d)", MaxEntries)
	}
}
