package model

// Document is a YAML text or a part of it, with aliases resolved and without quotes. It is for
// files that are not scenarios. They have the same limits, such as
// [github.com/parley-sim/parley/scenarios.MaxSize].
type Document struct {
	Kind  string      // "an empty value", "a word", "a list" or "a mapping"
	Text  string      // the text of a word
	Keys  []string    // the keys of a mapping
	Items []*Document // the items of a list, or the values of a mapping in the order of Keys
}
