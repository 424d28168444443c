// Package textfile turns the bytes of a file that a user brings into text, and back. Every such
// file goes through it: scenarios, answers, hosts, config, progress, traces, sweeps and domains.
// This package serves the parley command. To read a scenario, use [github.com/parley-sim/parley/scenarios].
//
// [Decode] reads a whole file, [JSON] a whole JSON file, and [NewReader] a stream of lines. [Replace] writes one.
// [Unmarshal] decodes JSON input, from a file or not.
// The package knows nothing of what the text says. It is public only because node, scenarios and sim
// all need it.
package textfile

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// File is the text of a file. It remembers how the file was saved: see [File.Encode].
type File struct {
	Text string // UTF-8 without a byte order mark; every line end is "\n"

	hasMark bool   // the file begins with a byte order mark
	lineEnd string // of its first line
}

// Error says why a file is not text, and what to do.
type Error struct {
	Line, Column int // from 1, in characters; both are 0 if the fault is one of the whole file
	Text         string
}

// Error returns the text, after the line if there is one.
func (e *Error) Error() string {
	if e.Line == 0 {
		return e.Text
	}
	return fmt.Sprintf("line %d: %s", e.Line, e.Text)
}

// errorAt returns an error at an index of a text.
func errorAt(text string, i int, format string, args ...any) *Error {
	before := unixLines(text[:i])
	column := utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:])
	return &Error{1 + strings.Count(before, "\n"), 1 + column, fmt.Sprintf(format, args...)}
}

// Decode reads a file in UTF-8, or in UTF-16 with a byte order mark.
//
// The error is an [*Error]. It names files that are no plain text, such as those of Word.
func Decode(src []byte) (*File, error) {
	body, _, _ := transform.Bytes(unicode.BOMOverride(transform.Nop), src) // never fails: invalid UTF-16 becomes U+FFFD
	if what := otherFormat(body); what != "" {
		return nil, &Error{Text: what}
	}
	text := strings.TrimSuffix(string(body), "\x1a") // "copy a+b" of Windows ends a file with this character
	isUTF8 := utf8.Valid(src)                        // then U+FFFD is a character of the file
	if i := strings.IndexFunc(text, func(r rune) bool { return r == 0 || r == utf8.RuneError && !isUTF8 }); i >= 0 {
		return nil, errorAt(text, i, `the file is not UTF-8; save it with the encoding UTF-8 (in Excel, choose Save As > "CSV UTF-8")`)
	}
	return &File{Text: unixLines(text), hasMark: !bytes.Equal(body, src), lineEnd: usualEnds.FindString(text)}, nil
}

// Encode returns a new text of the file in UTF-8, with the file's line ends, and with a byte order mark if it had one.
func (f *File) Encode(text string) []byte {
	if f.hasMark {
		text = "\ufeff" + text
	}
	return []byte(f.WithLineEnds(text))
}

// NewReader returns the text of a stream that Parley wrote in UTF-8, such as a trace, and that
// another program may have saved again: as UTF-16, with a byte order mark, or with other line ends.
func NewReader(r io.Reader) io.Reader {
	return &lineReader{r: transform.NewReader(r, unicode.BOMOverride(transform.Nop))}
}

// otherFormat names a file that is no plain text, and says what to do. It returns "" for all other
// files.
func otherFormat(src []byte) string {
	const save = "copy the text into a plain text editor, or save it as plain text (UTF-8)"
	for _, format := range []struct{ begins, text string }{
		{`{\rtf`, "this is rich text (RTF), not plain text; in TextEdit, choose Format > Make Plain Text, and save again; in WordPad or Word, save as plain text"},
		{"PK\x03\x04", "this is a zip file (possibly a Word, Excel, Pages or LibreOffice document), not plain text; " + save},
		{"\xd0\xcf\x11\xe0", "this is a Word or Excel document, not plain text; " + save},
		{"%PDF-", "this is a PDF file, not plain text; " + save},
		{"\x1f\x8b", "this file is compressed with gzip; decompress it first"},
		{"<!doctype html", "this is a web page (HTML), not plain text; download the raw file, or " + save},
		{"<html", "this is a web page (HTML), not plain text; download the raw file, or " + save},
	} {
		start := bytes.TrimLeft(src, " \t\r\n")
		if start = start[:min(len(start), len(format.begins))]; string(start) == format.begins || format.begins[0] == '<' && bytes.EqualFold(start, []byte(format.begins)) {
			return format.text
		}
	}
	return ""
}

// Plain prepares a part of a file that is not prose, such as an id or a number. It turns no-break
// and other wide or narrow spaces into ordinary ones, and removes invisible marks.
func Plain(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r < 0xa0:
		case r == 0xa0, r >= 0x2000 && r <= 0x200a, r == 0x202f, r == 0x205f, r == 0x3000:
			return ' '
		// U+200C and U+200D stay: they belong to the spelling of words in Persian and in scripts of India.
		case r == 0xad, r == 0x61c, r == 0x200b, r == 0x200e, r == 0x200f, r >= 0x202a && r <= 0x202e, r == 0x2060, r >= 0x2066 && r <= 0x2069, r == 0xfeff:
			return -1
		}
		return r
	}, s)
}
