package document

import (
	"regexp"
	"strings"
	"unicode"
)

// The sentences of a document run from left to right. Without help, two names in Arabic or Hebrew
// with a comma or a number between them change places. So each such name is isolated.

const rtlLetter = `\p{Arabic}\p{Hebrew}\p{Syriac}\p{Thaana}\p{Nko}\p{Adlam}،؛؟ـ`

var (
	rtl = regexp.MustCompile(`[` + rtlLetter + `]`)

	// rtlName matches a quotation, or else right-to-left words up to a sign that could belong to
	// the sentence around them. The point of a number such as "١." belongs to the name.
	rtlName = regexp.MustCompile(`“[^“”]*”|(?:[٠-٩۰-۹]+\. )?[` + rtlLetter + `](?:[` + rtlLetter + `\pM\x{200c}\x{200d}]|[ \d"'/-]+[` + rtlLetter + `])*`)
)

// piece is a part of a text with one direction.
type piece struct {
	words       string
	rightToLeft bool
}

// isMostlyRightToLeft reports whether most words of a text are of a right-to-left script. Of as many,
// the first decides.
func isMostlyRightToLeft(s string) bool {
	if !rtl.MatchString(s) {
		return false
	}
	words, lead := strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) }), 0
	for _, word := range words {
		if rtl.MatchString(word) {
			lead++
		} else {
			lead--
		}
	}
	return lead > 0 || lead == 0 && len(words) > 0 && rtl.MatchString(words[0])
}

// isRightToLeft reports whether a text is one wording that runs from right to left.
func (t Text) isRightToLeft() bool {
	return len(t) == 1 && t[0].whole && isMostlyRightToLeft(t[0].Words)
}

// pieces divides a span by direction.
func (s Span) pieces() []piece {
	if s.whole {
		return wording(s.Words)
	}
	return pieces(s.Words)
}

// wording is like pieces, for words that belong together: a Latin word in them does not divide them.
func wording(s string) []piece {
	if isMostlyRightToLeft(s) {
		return []piece{{legible(s), true}}
	}
	return pieces(s)
}

// pieces divides a text by direction.
func pieces(s string) (all []piece) {
	s = legible(s)
	if !rtl.MatchString(s) {
		return []piece{{s, false}}
	}
	if inner := strings.Trim(s, " ·:;,“”"); !strings.ContainsFunc(rtl.ReplaceAllString(s, ""), unicode.IsLetter) {
		before, after, _ := strings.Cut(s, inner) // what joins the text to its neighbours keeps their direction
		return []piece{{before, false}, {inner, true}, {after, false}}
	}
	at := 0
	for _, m := range rtlName.FindAllStringIndex(s, -1) {
		name := s[m[0]:m[1]]
		all = append(all, piece{s[at:m[0]], false})
		if quoted, is := strings.CutPrefix(name, "“"); is {
			all = append(append(append(all, piece{"“", false}), wording(strings.TrimSuffix(quoted, "”"))...), piece{"”", false})
		} else {
			all = append(all, piece{name, true})
		}
		at = m[1]
	}
	return append(all, piece{s[at:], false})
}

// isolated escapes pieces, and puts each right-to-left one between two marks.
func isolated(all []piece, escape func(string) string, begin, end string) string {
	var b strings.Builder
	for _, p := range all {
		if p.rightToLeft {
			b.WriteString(begin + escape(p.words) + end)
		} else {
			b.WriteString(escape(p.words))
		}
	}
	return b.String()
}

// legible puts a text on one line. It drops what XML forbids, and the marks that would turn the
// words after the text around.
func legible(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t' || r == '\n' || r == '\r':
			return ' '
		case unicode.IsControl(r) || r == 0xfffe || r == 0xffff || r >= 0x202a && r <= 0x202e || r >= 0x2066 && r <= 0x2069:
			return -1
		}
		return r
	}, s)
}
