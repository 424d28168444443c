package model

// Document is a YAML text or a part of it, with aliases resolved and without quotes. It is for
// files that are not scenarios. They have the same limits, such as
// [github.com/parley-sim/parley/scenarios.MaxSize].
type Document struct {
	Kind  DocumentKind
	Text  string      // the text of a word
	Keys  []string    // the keys of a mapping
	Items []*Document // the items of a list, or the values of a mapping in the order of Keys
}

// DocumentKind says what a [Document] is. Messages can print it.
type DocumentKind string

// The kinds of a document.
const (
	DocumentEmpty   DocumentKind = "an empty value"
	DocumentWord    DocumentKind = "a word"
	DocumentList    DocumentKind = "a list"
	DocumentMapping DocumentKind = "a mapping"
)
