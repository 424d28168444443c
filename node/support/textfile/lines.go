package textfile

import (
	"bytes"
	"io"
	"regexp"
	"strings"
)

var (
	usualEnds = regexp.MustCompile(`\r\n?|\n`)
	rareEnds  = regexp.MustCompile(`[\x{85}\x{2028}\x{2029}]`)
)

// unixLines replaces every line end by "\n". The line ends of Unicode, which a stored scenario can have, count
// only if the text has several, and no others: YAML and JSON allow them inside of a line.
func unixLines(text string) string {
	text = strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
	if strings.Contains(strings.TrimRight(text, "\n"), "\n") || len(rareEnds.FindAllStringIndex(text, 3)) < 3 {
		return text
	}
	return rareEnds.ReplaceAllString(text, "\n")
}

// WithLineEnds ends each line of a new text of the file like the first line of the file.
func (f *File) WithLineEnds(text string) string {
	if f.lineEnd == "" {
		return text
	}
	return strings.NewReplacer("\r\n", f.lineEnd, "\n", f.lineEnd).Replace(text)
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
