package textfile

import (
	"bufio"
	"bytes"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"
)

const utf8Mark = "\ufeff"

// unicodeForm returns the byte order mark with which a file begins, and the encoding that its first
// bytes show. The encoding is nil for UTF-8, and if they show none.
func unicodeForm(src []byte) (mark string, e encoding.Encoding) {
	little, big := unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	for _, form := range []struct {
		mark     string
		encoding encoding.Encoding
	}{
		{utf8Mark, nil},
		{"\xff\xfe\x00\x00", utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)},
		{"\x00\x00\xfe\xff", utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)},
		{"\xff\xfe", little},
		{"\xfe\xff", big},
	} {
		if bytes.HasPrefix(src, []byte(form.mark)) {
			return form.mark, form.encoding
		}
	}
	switch { // without a mark, two ASCII characters show UTF-16
	case len(src) < 4:
	case src[0] != 0 && src[1] == 0 && src[2] != 0 && src[3] == 0:
		return "", little
	case src[0] == 0 && src[1] != 0 && src[2] == 0 && src[3] != 0:
		return "", big
	}
	return "", nil
}

// declaration matches the declaration of XML, or a comment in one of the first two lines, as Python,
// Emacs and Vim read it.
var declaration = regexp.MustCompile(`^(?:\s*<\?xml[^>]*encoding\s*=\s*["']|(?:[^\r\n]*\r?\n)?[ \t]*#[^\r\n]*coding[:=][ \t]*)([\w-]{1,40})`)

// declared returns the name of the encoding that a file declares. It returns "" if there is none,
// and also for UTF-8 and ASCII: programs write these names whatever the encoding is.
func declared(src []byte) string {
	m := declaration.FindSubmatch(src[:min(len(src), 512)])
	if m == nil {
		return ""
	}
	if name := encodingKey(string(m[1])); strings.HasPrefix(name, "utf") || strings.HasSuffix(name, "ascii") {
		return ""
	}
	return string(m[1])
}

// encodingKey gives the usual names of an encoding one form: "1251" for cp1251 and Windows-1251.
func encodingKey(name string) string {
	return strings.NewReplacer("-", "", "_", "", " ", "", "windows", "", "ibm", "", "code page", "", "cp", "").Replace(strings.ToLower(name))
}

// singleByte returns the encoding with a name, or nil. It knows only encodings with one byte for a
// character: the tables for Chinese, Japanese and Korean would add a megabyte to the workbench.
func singleByte(name string) encoding.Encoding {
	key := encodingKey(name)
	if other, ok := map[string]string{"latin1": "1252", "iso88591": "1252", "latin2": "iso88592", "latin9": "iso885915", "macroman": "macintosh", "tis620": "874"}[key]; ok {
		key = other // as in browsers, Latin-1 means Windows-1252
	}
	for _, e := range charmap.All {
		if c, ok := e.(*charmap.Charmap); ok && encodingKey(c.String()) == key {
			return c
		}
	}
	return nil
}

// mostlyUTF8 reports whether a file has at least as many characters in UTF-8 beyond ASCII as it has
// bytes that are not UTF-8. To read such a file as Windows-1252 would garble these characters.
func mostlyUTF8(src []byte) bool {
	balance := 0
	for len(src) > 0 {
		r, size := utf8.DecodeRune(src)
		if size > 1 {
			balance++
		} else if r == utf8.RuneError {
			balance--
		}
		src = src[size:]
	}
	return balance >= 0
}

// firstInvalid returns the index of the first byte that is not UTF-8.
func firstInvalid(src []byte) (i int) {
	for i < len(src) {
		r, size := utf8.DecodeRune(src[i:])
		if r == utf8.RuneError && size == 1 {
			break
		}
		i += size
	}
	return i
}

// Encode returns a new text of the file as the file was saved: with its encoding, its byte order
// mark and its line ends. If the encoding lacks a letter of the text, the result is UTF-8 with a
// mark, so that nothing is lost.
func (f *File) Encode(text string) []byte {
	text = f.WithLineEnds(text)
	if f.encoding == nil {
		return []byte(f.mark + text)
	}
	if b, err := f.encoding.NewEncoder().String(text); err == nil {
		if again, err := Decode([]byte(f.mark + b)); err == nil && again.original == text {
			return []byte(f.mark + b)
		}
	}
	return []byte(utf8Mark + text)
}

// NewReader returns the text of a stream that Parley wrote in UTF-8, such as a trace, and that
// another program may have saved again: as UTF-16, with a byte order mark, or with other line ends.
func NewReader(r io.Reader) io.Reader {
	in := bufio.NewReader(r)
	start, err := in.Peek(4)
	mark, e := unicodeForm(start)
	_, _ = in.Discard(len(mark)) // cannot fail: Peek has seen these bytes
	if r = in; err != nil && err != io.EOF {
		r = io.MultiReader(in, failing{err}) // Peek has taken the error from the stream
	}
	if e != nil {
		r = transform.NewReader(r, e.NewDecoder())
	}
	return &lineReader{r: r}
}

// failing is a stream that only returns an error.
type failing struct{ err error }

func (f failing) Read([]byte) (int, error) { return 0, f.err }
