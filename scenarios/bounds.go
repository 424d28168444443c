package scenarios

import (
	"errors"
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/textfile"
)

// MaxSize limits the size of a file, in bytes.
const MaxSize = 1 << 20

// readText returns the text of a file: see [textfile.Decode]. It ends the reading if the file is too
// large, or is not text.
func (p *reader) readText(src []byte) *textfile.File {
	if len(src) > MaxSize {
		p.stop(Position{1, 1}, "", "the file is too large (limit: %d bytes)", MaxSize)
	}
	f, err := textfile.Decode(src)
	if wrong := (*textfile.Error)(nil); errors.As(err, &wrong) {
		p.stop(Position{max(1, wrong.Line), max(1, wrong.Column)}, "", "%s", wrong.Text)
	}
	text := f.Text
	p.lines = strings.Split(text, "\n")
	if i := strings.IndexFunc(text, func(r rune) bool { return r < ' ' && r != '\n' && r != '\t' || r == 0x7f || r == utf8.RuneError }); i >= 0 {
		line := text[strings.LastIndexByte(text[:i], '\n')+1 : i]
		at := Position{1 + strings.Count(text[:i], "\n"), 1 + utf8.RuneCountInString(line)}
		if text[i] > 0x7f {
			p.stop(at, "", "a character was lost when the file was saved or converted; retype it and save the file as UTF-8")
		}
		p.stop(at, "", "unexpected control character 0x%02x; delete it", text[i])
	}
	if f.Note != "" {
		p.doubtAt(Position{f.NoteLine, 1}, "", "%s", f.Note)
	}
	return f
}

// checkKeys ends the reading if a mapping has too many keys.
func (p *reader) checkKeys(at Position, keys int) {
	if keys > maxEntries {
		p.stop(at, "", "too many keys in one mapping (limit: %d)", maxEntries)
	}
}
