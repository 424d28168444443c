package advice

import (
	"regexp"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// Quotation is the pattern of a text in straight quotation marks, within one line.
const Quotation = `\B"[^" \n][^"\n]*"\B`

var quotation = regexp.MustCompile(Quotation)

// Wrap breaks a text into lines with the function wrap, but keeps marked commands whole. A command that
// is too long for the width, or contains a quotation mark, stands unquoted on a line of its own.
// Wrap calls wrap for the text before and after such a line. It returns at least one line.
func Wrap(text string, width int, wrap func(string) []string) (lines []string) {
	p := newPassage(text, width)
	for {
		m, at := firstMark(text)
		if at < 0 {
			break
		}
		p.add(text[:at])
		text = text[at+len(m.text):]
		if p.fits(m.text, text) && !strings.Contains(m.line, `"`) {
			p.addWhole(m.text)
			continue
		}
		if strings.HasSuffix(p.text, "(") && strings.HasPrefix(text, ")") {
			p.text, text = strings.TrimSuffix(p.text, "("), text[1:]
		}
		lines = append(lines, p.endWith(m, wrap)...)
		text = afterOwnLine(text)
		if text == "" {
			return lines
		}
		text = strings.TrimPrefix(text, "\n")
	}
	p.add(text)
	return append(lines, p.flush(wrap)...)
}

// punctuation matches what would end the clause of a command, also after the line break that [Quoted] adds.
var punctuation = regexp.MustCompile(`^(?:[ \n]?[.,;:]\B)? *`)

// afterOwnLine returns the text that follows a command on a line of its own, without the clause's punctuation.
func afterOwnLine(text string) string { return text[len(punctuation.FindString(text)):] }

// passage is text that is waiting to be wrapped. Each part that must stay whole is replaced by a word of the same
// width: one head, and then fillers. Both are characters that the text does not have.
type passage struct {
	width        int
	head, filler string
	text         string
	whole        []string // the replaced parts, in order
}

func newPassage(text string, width int) *passage {
	last := '\ue000' // the characters for private use begin here
	unused := func() string {
		for last++; strings.ContainsRune(text, last); {
			last++
		}
		return string(last)
	}
	return &passage{width: width, head: unused(), filler: unused()}
}

// add appends text that has no marked command.
func (p *passage) add(text string) {
	done := 0
	for _, at := range quotation.FindAllStringIndex(text, -1) {
		p.text += text[done:at[0]]
		done = at[0]
		if part := text[at[0]:at[1]]; p.fits(part, text[at[1]:]) {
			p.addWhole(strings.ReplaceAll(part, "\u00a0", " ")) // as the wrappers do with the rest
			done = at[1]
		}
	}
	p.text += text[done:]
}

func (p *passage) addWhole(part string) {
	p.text += p.head + strings.Repeat(p.filler, max(0, ansi.StringWidth(part)-1))
	p.whole = append(p.whole, part)
}

// fits reports whether a line can hold the next part, with the punctuation that touches it.
func (p *passage) fits(part, following string) bool {
	if end := strings.IndexAny(following, " \n"); end >= 0 {
		following = following[:end]
	}
	preceding := p.text[strings.LastIndexAny(p.text, " \n")+1:]
	return ansi.StringWidth(preceding+part+following) <= p.width
}

// endWith returns the lines of the passage, followed by a command on a line of its own.
func (p *passage) endWith(m mark, wrap func(string) []string) (lines []string) {
	before := strings.TrimRight(p.text, " ")
	margin := indent
	beginsLine := before == "" || strings.HasSuffix(before, "\n")
	if beginsLine && m.text == m.line {
		margin = p.text[len(before):]
	}
	p.text = strings.TrimRight(strings.TrimSuffix(before, "\n"), " ")
	if before != "" {
		lines = p.flush(wrap)
	}
	return append(lines, margin+m.line)
}

// flush wraps the passage, puts the replaced parts back, and leaves the passage empty.
func (p *passage) flush(wrap func(string) []string) []string {
	lines := wrap(p.text)
	for i, line := range lines {
		pieces := strings.Split(strings.ReplaceAll(line, p.filler, ""), p.head)
		for k := 1; k < len(pieces); k++ {
			pieces[k], p.whole = p.whole[0]+pieces[k], p.whole[1:]
		}
		lines[i] = strings.Join(pieces, "")
	}
	p.text, p.whole = "", nil
	return lines
}
