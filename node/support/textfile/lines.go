package textfile

import (
	"bytes"
	"cmp"
	"io"
	"regexp"
	"strings"
)

var (
	usualEnds = regexp.MustCompile(`\r\n?|\n`)
	rareEnds  = regexp.MustCompile(`[\x{85}\x{2028}\x{2029}]`)
)

// endsOf returns what ends a line in a text. The line ends of Unicode count only if the text has
// several, and no others: YAML and JSON allow them inside of a line.
func endsOf(text string) *regexp.Regexp {
	if strings.ContainsAny(strings.TrimRight(text, "\r\n"), "\r\n") || len(rareEnds.FindAllStringIndex(text, 3)) < 3 {
		return usualEnds
	}
	return anyEnds
}

var anyEnds = regexp.MustCompile(usualEnds.String() + "|" + rareEnds.String())

// unixLines replaces every line end by "\n".
func unixLines(text string) string {
	if endsOf(text) == anyEnds {
		return anyEnds.ReplaceAllString(text, "\n")
	}
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
}

// WithLineEnds gives a new text of the file the line ends of the file. If these are mixed, a line
// that the file has keeps its end, and a new line ends like the line above it.
func (f *File) WithLineEnds(text string) string {
	if f.original == f.Text {
		return text
	}
	ends, from, end := map[string][]string{}, 0, "" // ends: by the text of a line, in the order of the file
	for _, at := range endsOf(f.original).FindAllStringIndex(f.original, -1) {
		line := f.original[from:at[0]]
		ends[line], from = append(ends[line], f.original[at[0]:at[1]]), at[1]
		if end == "" {
			end = ends[line][0]
		}
	}
	var b strings.Builder
	for line := range strings.Lines(strings.ReplaceAll(text, "\r\n", "\n")) {
		line, ended := strings.CutSuffix(line, "\n")
		if own := ends[line]; len(own) > 0 {
			end, ends[line] = own[0], own[1:]
		}
		if b.WriteString(line); ended {
			b.WriteString(cmp.Or(end, "\n"))
		}
	}
	return b.String()
}

// lineReader replaces "\r\n" and "\r" by "\n".
type lineReader struct {
	r       io.Reader
	afterCR bool
}

func (l *lineReader) Read(p []byte) (int, error) {
	for {
		n, err := l.r.Read(p)
		if !l.afterCR && bytes.IndexByte(p[:n], '\r') < 0 {
			return n, err
		}
		out := p[:0]
		for _, c := range p[:n] {
			switch {
			case c == '\r':
				out = append(out, '\n')
			case c != '\n' || !l.afterCR:
				out = append(out, c)
			}
			l.afterCR = c == '\r'
		}
		if len(out) > 0 || n == 0 || err != nil {
			return len(out), err
		}
	}
}
