package edit

import (
	"strconv"

	"github.com/parley-sim/parley/scenarios/internal/parser"
)

// WithFormat returns a text with the line "format", unless it has one or cannot be edited. No line moves.
func WithFormat(src []byte, format int) []byte {
	places := Locate("", src)
	if places.root == nil || places.root.HasField("format") {
		return src
	}
	text, err := places.literal().Edited(Edit{Path: []string{"format"}, Values: []string{strconv.Itoa(format)}, Last: true})
	if err != nil {
		return src
	}
	return []byte(text)
}

// WithEarlierFormat is [WithFormat] for the format in which 0.20.0 read the text, so that an edited copy keeps that reading.
func WithEarlierFormat(src []byte) []byte {
	root := Locate("", src).root
	if root == nil {
		return src
	}
	return WithFormat(src, parser.EarlierFormat(root))
}

// keptAccepted adds "format: 2" to an edited text if only the edit has made it one that can be refused for its format.
func (l *Places) keptAccepted(edited string) string {
	if !l.root.HasField("capitals") || l.root.HasField("format") || parser.EarlierFormat(l.root) == 1 {
		return edited
	}
	if root := Locate("", []byte(edited)).root; root == nil || parser.EarlierFormat(root) == 2 {
		return edited
	}
	return string(WithFormat([]byte(edited), 2))
}
