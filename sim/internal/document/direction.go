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

// pieces divides a text by direction.
func pieces(s string) (all []piece) {
	if s = legible(s); !rtl.MatchString(s) {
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
			all = append(append(append(all, piece{"“", false}), pieces(strings.TrimSuffix(quoted, "”"))...), piece{"”", false})
		} else {
			all = append(all, piece{name, true})
		}
		at = m[1]
	}
	return append(all, piece{s[at:], false})
}

// isolated escapes a text, and puts each right-to-left piece between two marks.
func isolated(s string, escape func(string) string, begin, end string) string {
	var b strings.Builder
	for _, p := range pieces(s) {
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
