package scenarios

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// maxID limits the length of a name in a file, in characters.
const maxID = 64

// idRune reports whether a character is allowed in a name that the author of the file invents, such
// as the id of a plan.
func idRune(r rune) bool { return baseRune(r) || markRune(r) }

func baseRune(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '-' || r == '_' || r == '.'
}

// markRune reports whether a character belongs to the letter before it: an accent, a vowel of Hindi,
// Thai or Arabic, or one of the two joiners that Persian and Sinhala need.
func markRune(r rune) bool { return unicode.IsMark(r) || r == 0x200c || r == 0x200d }

// isID reports whether a word is allowed as a name.
func isID(t string) bool {
	first, _ := utf8.DecodeRuneInString(t)
	return t != "" && utf8.RuneCountInString(t) <= maxID && baseRune(first) && strings.Trim(t, "-_.") == t && !strings.Contains(t, "..") &&
		!strings.ContainsFunc(t, func(r rune) bool { return !idRune(r) })
}

// id reads a name that the author has invented. It returns "" if the name is not allowed. A name
// with marks is stored in NFC.
func (p *reader) id(v value) string {
	t := p.word(v)
	plain := spelling.Word(t)
	if isID(t) && (plain == t || !strings.ContainsFunc(t, markRune)) {
		return t
	}
	if isID(plain) {
		p.respell(v, respelling{to: plain})
		p.reject(v, "duplicate name %q (two spellings that look identical); remove one", plain)
		return ""
	}
	hint, joined := p.spaceHint(v.pos.Line), strings.Join(strings.Fields(plain), "-")
	hasSpaces := hint == "" && isID(joined)
	if hasSpaces {
		hint = "remove the spaces: " + joined
		p.meant[v.pos] = respelling{from: t, to: joined}
	} else if hint == "" && strings.Contains(t, "..") {
		hint = "remove the repeated dot"
	} else if hint == "" && idFrom(t) != "" && printable(t) == t {
		hint = "rename it to " + idFrom(t) + " throughout the file"
	}
	rule := "letters and digits, optionally separated by - _ or ."
	if v.path == child("capitals", t) || v.path == child("plans", t) {
		rule = "letters, digits, spaces and -_." + nameSigns + " (starting with a letter or digit)"
	}
	p.problem(v.pos, v.path, hint, "invalid name %s; use at most %d characters: %s", quote(t), maxID, rule)
	if hasSpaces {
		p.assume(v, joined)
	}
	p.broken[spelling.Key(t)] = t != ""
	return ""
}
