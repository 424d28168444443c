package yamltree

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios/lazy"
)

// fix replaces a part of the text before the library reads it. Each has only one possible meaning,
// unless it stands inside a text, and there it is not made.
type fix struct {
	at, end int // the bytes that are replaced
	with    string
	purpose purpose

	from, to int // what the fix is about: both quotes of a pair stand or fall together
}

type purpose uint8

const (
	spacing    purpose = iota // a space or a mark between words
	escaping                  // an escape sequence that the library does not know
	indenting                 // a space at the beginning of a line
	commenting                // a space before #
	beginning                 // the dash or the key with which a line begins
	enclosing                 // quotes, or a key in brackets
)

// changesValue reports whether a fix would change a value that valid YAML has.
func (f fix) changesValue(s span) bool {
	if f.purpose == commenting {
		return s.text || s.quoted
	}
	return !s.key && (f.from > s.from || f.purpose == enclosing || s.text && (f.purpose == beginning || f.with == ""))
}

// changesText reports whether a fix lies inside of a scalar of the mended text.
func (f fix) changesText(s span) bool {
	return f.from > s.from && f.purpose != indenting && f.purpose != escaping
}

// outside returns the fixes except those that lie in a scalar and change it.
func outside(fixes []fix, scalars []span, changes func(fix, span) bool) []fix {
	return slices.DeleteFunc(slices.Clone(fixes), func(f fix) bool {
		i, _ := slices.BinarySearchFunc(scalars, f.from+1, func(s span, at int) int { return cmp.Compare(s.from, at) })
		return i > 0 && f.to <= scalars[i-1].to && changes(f, scalars[i-1])
	})
}

// Dashes has what word processors write for the dash of a list.
const Dashes = "–—−‐‑•◦▪·"

// pattern compiles an expression in which ␣ is a space or an invisible mark, and WORD an id.
func pattern(s string) lazy.Regexp {
	return lazy.Compile("(?m)" + strings.NewReplacer("␣", `[\t\p{Zs}\p{Cf}]`, "WORD", `\pL[\pL\pM\d_.-]*`).Replace(s))
}

var (
	gluedKey   = pattern(`\AWORD(?::[^\s/]|：)`)
	spacedLine = pattern(`^ +[^\s#]`)
)

// rules has the fixes that replace the second group of a pattern. The first group is what the fix
// is about.
var rules = []struct {
	pattern lazy.Regexp
	with    string
	purpose purpose
}{
	{pattern(`\A(?:␣*(?:#.*)?\n)*((` + "```" + `\w*))␣*$`), "", beginning}, // the fences of Markdown
	{pattern(`^((` + "```" + `))\s*\z`), "", beginning},
	{pattern(`^((%YAML +1\.2))`), "%YAML 1.1", beginning}, // the library reads both, but refuses this line
	{pattern(`^((\t[ \t]*| +\t[ \t]*))(?:#|$)`), "", indenting},
	{pattern(`^␣*(([-` + Dashes + `]))\{`), "- ", beginning},
	{pattern(`^␣*(([*` + Dashes + `]))␣`), "-", beginning},
	{pattern(`^␣*[-*` + Dashes + `]((\t))`), " ", spacing},
	{pattern(`["'}\]]((#))`), " #", spacing},
	{pattern(`^␣*(WORD(:))[^\s/]`), ": ", beginning},
	{pattern(`^␣*(?:- )?(WORD(：))`), ": ", beginning},
	{pattern(`[{,]␣*(WORD(:))[^\s/]`), ": ", enclosing},
}

// inBraces matches a key in braces, opens a group, and matches the beginning of a text without quotes.
const inBraces = `[{,]\s*(?:WORD|\d+):␣+([^\s"'\[\]{},&*!|>#“„«‘][^,\[\]{}#\n]*`

var (
	leadingTabs = pattern(`^\t+`)
	gluedItem   = pattern(`^␣*- (WORD)(:)[^\s/]`)
	curlyQuotes = pattern(`(?:^|␣|[\[{,])([“„«‘])(.*?)([”“»’])␣*(?:[,}\]:#]|$)`)
	needsQuotes = pattern(`:␣+((?:>=?␣*\d|%|!=)(?:[^,}\]#\n]|,\d)*?|-)␣*(?:,\D|,?$|[}\]#])`)
	colonInside = pattern(inBraces + `: [^,\[\]{}#\n]*[^\s,\[\]{}#])`) // {saying: Our answer: yes}
	colonAtEnd  = pattern(inBraces + `:)␣*[,}]`)
	surrogates  = pattern(`(?i)\\ud[89ab][[:xdigit:]]{2}\\ud[c-f][[:xdigit:]]{2}`)
	oddAnchor   = pattern(`(?:^|[ \t\[{,])[&*]([\pL\pM\d_.-]*[^\s\w*,\[\]{}:-][\pL\pM\d_.-]*)`)
)

// findFixes returns all fixes that a text could need, in the order of the text.
func findFixes(text string, o Options) (all []fix) {
	add := func(at, end int, with string, p purpose, from, to int) {
		all = append(all, fix{at, end, with, p, from, to})
	}
	each := func(p lazy.Regexp) [][]int { return p().FindAllStringSubmatchIndex(text, -1) }
	for _, r := range rules {
		for _, m := range each(r.pattern) {
			if !isColonBeforeSpace(text[m[4]:]) {
				add(m[4], m[5], r.with, r.purpose, m[2], m[3])
			}
		}
	}
	if !spacedLine().MatchString(text) { // beside spaces, a tab has no certain width
		for _, m := range each(leadingTabs) {
			add(m[0], m[1], strings.Repeat("  ", m[1]-m[0]), indenting, m[0], m[1])
		}
	}
	for _, m := range each(gluedItem) {
		if o.IsKey(text[m[2]:m[3]]) && !isColonBeforeSpace(text[m[4]:]) { // "- doi:10.1000/1" is a word
			add(m[4], m[5], ": ", beginning, m[2], m[5])
		}
	}
	for _, m := range each(curlyQuotes) {
		before := strings.TrimRight(textfile.Plain(text[max(0, m[2]-16):m[2]]), " \t")
		if inner := text[m[4]:m[5]]; strings.ContainsAny(inner, ",:#[]{}") && strings.LastIndexAny(before, ":,[{-\n") == len(before)-1 {
			add(m[2], m[7], "'"+strings.ReplaceAll(inner, "'", "''")+"'", enclosing, m[2], m[7])
		}
	}
	for _, m := range slices.Concat(each(needsQuotes), each(colonInside), each(colonAtEnd)) {
		add(m[2], m[3], "'"+strings.ReplaceAll(text[m[2]:m[3]], "'", "''")+"'", enclosing, m[2], m[3])
	}
	for _, m := range each(surrogates) { // JSON writes an emoji as two escape sequences
		var char string
		_ = json.Unmarshal([]byte(`"`+text[m[0]:m[1]]+`"`), &char) // the pattern matches only valid JSON
		add(m[0], m[1], char, escaping, m[0], m[1])
	}
	for _, m := range each(oddAnchor) { // the library allows only ASCII letters and digits in its name
		add(m[2], m[3], fmt.Sprintf("x%x", text[m[2]:m[3]]), spacing, m[2], m[3])
	}
	all = append(all, oddSpaces(text)...)
	slices.SortStableFunc(all, func(a, b fix) int { return cmp.Compare(a.at, b.at) })
	return all
}

// isColonBeforeSpace reports whether a text begins with a colon and a space of another kind.
func isColonBeforeSpace(s string) bool {
	return strings.HasPrefix(textfile.Plain(s[:min(len(s), 8)]), ": ")
}

// oddSpaces returns the fixes that turn other spaces into ordinary ones, and remove invisible marks.
func oddSpaces(text string) (all []fix) {
	p := indenting
	for at, r := range text {
		plain := string(r)
		if r >= utf8.RuneSelf {
			plain = textfile.Plain(plain)
		}
		switch end := at + utf8.RuneLen(r); {
		case plain != string(r) && p == spacing && strings.HasPrefix(text[end:], "#"):
			all = append(all, fix{at, end, plain, commenting, at, end})
		case plain != string(r):
			all = append(all, fix{at, end, plain, p, at, end})
		case r == '\n':
			p = indenting
		case r != ' ' && r != '\t':
			p = spacing
		}
	}
	return all
}
