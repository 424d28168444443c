// Package textfile turns the bytes of a file that a user brings into text, and back. Every such
// file goes through it: scenarios, answers, hosts, config, progress, traces, sweeps and domains.
// This package serves the parley command. To read a scenario, use [github.com/parley-sim/parley/scenarios].
//
// [Decode] reads a whole file, [JSON] a whole JSON file, and [NewReader] a stream of lines. [Replace] writes one.
// The package knows nothing of what the text says. It is public only because node, scenarios and sim
// all need it.
package textfile

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
)

// File is the text of a file. It remembers how the file was saved: see [File.Encode].
type File struct {
	Text string // UTF-8 without a byte order mark; every line end is "\n"

	// Note says for the user that some letters may be wrong, and what to do. It is "" if there is
	// no doubt. NoteLine is the line, from 1, of the first doubtful letter.
	Note     string
	NoteLine int

	mark     string            // the byte order mark, as the file has it
	encoding encoding.Encoding // nil for UTF-8
	original string            // Text with the line ends of the file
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

// Decode reads the bytes of a file. The first of these decides the encoding: a byte order mark, the
// zero bytes of UTF-16, valid UTF-8, and a declaration such as <?xml encoding="windows-1251"?> or
// "# encoding: windows-1251". Any other file is read as Windows-1252, with a note.
//
// The error is an [*Error]. It names files that are no plain text, such as those of Word.
func Decode(src []byte) (*File, error) {
	if what := otherFormat(src); what != "" {
		return nil, &Error{Text: what}
	}
	f := &File{}
	f.mark, f.encoding = unicodeForm(src)
	body, guessed := src[len(f.mark):], false
	if f.encoding == nil && !utf8.Valid(body) {
		name := declared(body)
		switch f.encoding = singleByte(name); {
		case f.mark != "" || f.encoding == nil && mostlyUTF8(body):
			i := firstInvalid(body)
			return nil, errorAt(string(body), i, "invalid UTF-8 byte 0x%02x; retype this character and save the file as UTF-8",
				body[i])
		case f.encoding == nil && name != "":
			return nil, &Error{Text: fmt.Sprintf("unsupported encoding %q; save the file as UTF-8", name)}
		case f.encoding == nil:
			f.encoding, guessed = charmap.Windows1252, true
		}
	}
	if f.encoding != nil {
		body, _ = f.encoding.NewDecoder().Bytes(body) // these decoders never fail: they write U+FFFD
	}
	f.original = strings.TrimSuffix(string(body), "\x1a") // "copy a+b" of Windows ends a file with this character
	f.Text = unixLines(f.original)
	if what := otherFormat([]byte(f.Text[:min(len(f.Text), 64)])); what != "" {
		return nil, &Error{Text: what}
	}
	if i := strings.IndexByte(f.Text, 0); i >= 0 {
		return nil, errorAt(f.Text, i, "unexpected NUL byte: the file is binary or mixes encodings (>> in Windows PowerShell can "+
			"cause this); save it as UTF-8 text")
	}
	f.doubt(guessed)
	return f, nil
}

// doubt writes the note, if the encoding was guessed or if another program has guessed wrongly.
func (f *File) doubt(guessed bool) {
	at, note := -1, ""
	if guessed {
		at = strings.IndexFunc(f.Text, func(r rune) bool { return r >= utf8.RuneSelf })
		note = "the file is not UTF-8 and was read as Windows-1252; if %q looks wrong, save the file as UTF-8"
	} else if found := findGarbled(f.Text); found != nil {
		at = found[0]
		note = `%q looks like garbled UTF-8 (> in Windows PowerShell can cause this); ` +
			`retype these characters, or get a fresh copy with "parley scenarios ID -o FILE"`
	}
	if at < 0 {
		return
	}
	word := f.Text[strings.LastIndexAny(f.Text[:at], " \t\n\"'{[>")+1:]
	if end := strings.IndexAny(word, " \t\n\"',}]<"); end >= 0 {
		word = word[:end]
	}
	f.Note, f.NoteLine = fmt.Sprintf(note, fmt.Sprintf("%.30s", word)), 1+strings.Count(f.Text[:at], "\n")
}

// garbled matches UTF-8 of common letters and quotes, read as Windows-1252 or as code page 437 or 850.
var garbled = regexp.MustCompile(`Ã[\x{a1}-\x{a9}\x{b1}-\x{ba}\x{bc}]|â€|ΓÇ|ÔÇ|\pL├[^\s─]`)

func findGarbled(text string) []int {
	if !strings.ContainsAny(text, "Ã€Ç├") { // much quicker than the pattern
		return nil
	}
	return garbled.FindStringIndex(text)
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
